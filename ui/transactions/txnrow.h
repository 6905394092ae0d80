// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keystore.h"

#include <QList>
#include <QStringList>
#include <QWidget>

class QComboBox;
class QHBoxLayout;
class QLineEdit;

namespace etcdscope {

class TxnForm;

/// One comparison or one operation of a TxnForm. Keys and values are typed in their printable form.
class TxnRow final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TxnRow)

public:
    TxnRow(const StoreFeatures &features, const Condition &condition, QWidget *parent);
    TxnRow(const StoreFeatures &features, const Step &step, QWidget *parent);

    /// These set `problem` if a field cannot be read.
    [[nodiscard]] Condition condition(QString &problem) const;
    [[nodiscard]] Step step(QString &problem) const;

signals:
    void changed();
    void removalRequested();

private:
    enum Kind { Value, Exists, Absent, Version, Create, Mod, Lease, Put, Get, Delete, Nested };
    enum Extent { Single, Prefix, Span, OpenEnd };

    TxnRow(const StoreFeatures &features, const QList<std::pair<QString, Kind>> &kinds, QWidget *parent);
    QComboBox *addBox(const char *name, const QString &words, const QStringList &choices);
    QLineEdit *addLine(const char *name, const QString &words, int stretch);
    void present(Kind kind, const KeyRange &range, const QString &operand);
    void arrange();
    [[nodiscard]] Kind kind() const;
    [[nodiscard]] KeyRange range(QString &problem) const;

    const StoreFeatures m_features;
    QHBoxLayout *m_fields;
    QComboBox *m_kind;
    QComboBox *m_extent;
    QLineEdit *m_key;
    QLineEdit *m_end;
    QComboBox *m_relation;
    QLineEdit *m_operand;
    QComboBox *m_lease;
    TxnForm *m_nested = nullptr;
};

} // namespace etcdscope
