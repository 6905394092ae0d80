// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/preferences/formatrules.h"
#include "core/transfer/survey.h"

#include <QWidget>

#include <array>

class QStackedWidget;

namespace etcdscope {

class EmptyView;
class PairModel;
class RowTable;
class ValueChangeView;

/// How both values of a pair are read. `formats` are those of the survey's source and destination.
[[nodiscard]] Encoding encodingOfPair(const KeyPair &pair, const std::array<FormatRules, 2> &formats);

/// The preview of a copy: the keys that differ, with both values side by side. Below them is the diff of the
/// current key.
class PairList final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(PairList)

public:
    /// The object names of its parts are `name` + "Rows" and "Empty".
    PairList(const QString &name, QWidget *parent);

    /// "TTL 10 min", "no TTL" or "lease expired", for KeyPair::seconds.
    [[nodiscard]] static QString expiryText(qint64 seconds);

    /// The formats that the user chose on each side. Those of the source come first.
    void setFormats(const std::array<FormatRules, 2> &formats);
    /// Says that KeyPair::Sort::Ended stands for leases whose times the source does not have.
    void setLeasesUnknown(bool areUnknown);
    void showNothing(const QString &title, const QString &explanation);
    /// Shows a preview: the names in the destination, and what a copy would do.
    void showCopy(const QList<SharedPair> &rows, const CopyChoices &choices);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    [[nodiscard]] bool hasRoomForValues() const;
    void showCurrent();

    PairModel *m_model;
    QStackedWidget *m_stack;
    EmptyView *m_empty;
    RowTable *m_table;
    ValueChangeView *m_difference;
};

} // namespace etcdscope
