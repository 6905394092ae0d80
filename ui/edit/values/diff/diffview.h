// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "ui/edit/values/diff/reviewrows.h"

#include <QWidget>

class QHBoxLayout;

namespace etcdscope {

class ChangeSummaryLabel;

/// The change of one value, as every review shows it: the changed fields, and below them the line diff.
/// Alt+Down and Alt+Up go to the next and previous change.
class DiffView final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(DiffView)

public:
    enum class Height {
        Available, ///< the view fills the available height
        OfContent  ///< the view is as tall as its rows, for one of many diffs in a scroll area
    };

    /// Its parts are named `name` + "ChangedFields" and `name` + "Rows". The right side of a side-by-side
    /// diff is created later, and gets the actions() of this widget.
    DiffView(const QString &name, Height height, QWidget *parent);

    /// Computes the diff on a worker. The previous diff stays visible until the new one is ready.
    void compare(const ReviewRows::Source &source);
    /// Shows `rows`, which the caller has computed with ReviewRows::of(source).
    void setRows(const ReviewRows::Source &source, const ReviewRows &rows);
    /// Also cancels compare().
    void clear();
    /// The view that shows the unified diff, or the old side of a side-by-side diff.
    [[nodiscard]] RowTextView *unifiedOrLeftView() const { return m_left; }

signals:
    /// The result of compare() is shown.
    void compared(const ReviewRows &rows);

private:
    [[nodiscard]] RowTextView *addSide();
    void fitToRows(RowTextView &side, bool mayScrollSideways);
    void unfold(RowTextView &side, qsizetype line);

    const QString m_name;
    const Height m_height;
    ChangeSummaryLabel *m_summary;
    QHBoxLayout *m_sides;
    RowTextView *m_left = nullptr;
    RowTextView *m_right = nullptr; // created for the first side-by-side diff
    ReviewRows::Source m_source;
    Call<void> m_comparing;
    Call<void> m_unfolding;
};

} // namespace etcdscope
