// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/preferences/formatrules.h"
#include "core/transfer/survey.h"

#include <QWidget>

#include <optional>

class QStackedWidget;

namespace etcdscope {

class EmptyView;
class PairModel;
class RowTable;
class RuledComparison;
class ValueChangeView;

/// The keys in which two places differ, with both values side by side. Below them is the difference of the
/// key that the user stands on.
class PairList final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(PairList)

public:
    /// The object names of its parts are `name` + "Rows" and "Empty".
    PairList(const QString &name, QWidget *parent);

    /// The formats that the user chose on each side. Those of the source come first.
    void setFormats(const FormatRules &source, const FormatRules &destination);
    /// Says that KeyPair::Sort::Ended stands for leases whose times the source does not have.
    void setLeasesUnknown(bool areUnknown);
    /// Says that the right side of a comparison is the older one, and so the red one.
    void setRightOlder(bool isOlder) { m_isRightOlder = isOlder; }
    void showNothing(const QString &title, const QString &explanation);
    /// Shows a preview: the names in the destination, and what a copy would do.
    void showCopy(const QList<SharedPair> &rows, const CopyChoices &choices);
    /// Shows a comparison: the names without their prefixes. The source is the left side, unless `isSwapped`.
    void showComparison(const std::shared_ptr<const RuledComparison> &comparison, const Mapping &mapping,
                        bool isSwapped = false);

    [[nodiscard]] QList<SharedPair> selected() const;
    /// Null if there is no current row.
    [[nodiscard]] SharedPair current() const;
    [[nodiscard]] bool hasSelection() const;

signals:
    void selectionChanged();

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    [[nodiscard]] bool hasRoomForValues() const;
    void showRows();
    void showCurrent();

    PairModel *m_model;
    QStackedWidget *m_stack;
    EmptyView *m_empty;
    RowTable *m_table;
    ValueChangeView *m_difference;
    bool m_isRightOlder = false;
};

} // namespace etcdscope
