// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/threewayrows.h"

#include <QWidget>

#include <array>

class QLabel;

namespace etcdscope {

class RowTextView;

/// Shows the three texts of a merge side by side: base, mine and theirs. The columns scroll together, and
/// corresponding lines are at the same height. '*' marks a change by one side, '=' the same change by both,
/// '!' a conflict. Read-only; the owner offers what to do. Alt+Down and Alt+Up go to the next and previous
/// change.
class ConflictView final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ConflictView)

public:
    enum Side { Base, Mine, Theirs };

    explicit ConflictView(QWidget *parent = nullptr);

    /// Sets the headings, such as "Base, revision 812", "Mine", "Theirs, revision 815".
    void setTitles(const QString &base, const QString &mine, const QString &theirs);

    /// Shows a merge, scrolled to its first conflict. The caller computes the rows with threeWayRows(), on a
    /// worker thread if the values are large.
    void setMerge(ThreeWayRows merge);

    [[nodiscard]] RowTextView *rows(Side side) const { return m_rows[size_t(side)]; }
    [[nodiscard]] QString summary() const;

private:
    void scrollTogether(QScrollBar *(QAbstractScrollArea::*bar)() const);
    void goToChange(const RowTextView *from, bool forward);
    void goToRow(int row);

    std::array<QLabel *, 3> m_titles{};
    std::array<RowTextView *, 3> m_rows{};
    QLabel *m_summary;
    bool m_isFollowing = false; // the sides are following the one that was scrolled
};

} // namespace etcdscope
