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

class KeySpace;
class PrefixField;
class TxnForm;

/// One comparison or one operation of a TxnForm. Keys and values are typed in their printable form.
class TxnRow final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TxnRow)

public:
    TxnRow(KeySpace &keys, const Condition &condition, QWidget *parent);
    TxnRow(KeySpace &keys, const Step &step, QWidget *parent);

    /// These set `problem` if a field cannot be read.
    [[nodiscard]] Condition condition(QString &problem) const;
    [[nodiscard]] Step step(QString &problem) const;

signals:
    void changed();
    void removalRequested();

private:
    enum Kind { Value, Exists, Absent, Version, Create, Mod, Lease, Put, Get, Delete, Nested };
    enum Extent { Single, Prefix, Span, OpenEnd };

    TxnRow(KeySpace &keys, const QList<std::pair<QString, Kind>> &kinds, QWidget *parent);
    QComboBox *addBox(const char *name, const QString &words, const QStringList &choices);
    template<typename Line> Line *addLine(Line *line, const char *name, const QString &words, int stretch);
    void present(Kind kind, const KeyRange &range, const QString &operand);
    void arrange();
    [[nodiscard]] Kind kind() const;
    [[nodiscard]] KeyRange range(QString &problem) const;

    KeySpace &m_keys;
    QHBoxLayout *m_fields;
    QComboBox *m_kind;
    QComboBox *m_extent;
    PrefixField *m_key;
    QLineEdit *m_end;
    QComboBox *m_relation;
    QLineEdit *m_operand;
    QComboBox *m_lease;
    TxnForm *m_nested = nullptr;
};

} // namespace etcdscope
