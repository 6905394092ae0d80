// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/conflictview.h"

#include "ui/text/format.h"
#include "ui/widgets/announce.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/rowtextview.h"
#include "ui/widgets/taborder.h"

#include <QLabel>
#include <QScrollBar>
#include <QSplitter>
#include <QVBoxLayout>

#include <utility>

namespace etcdscope {

ConflictView::ConflictView(QWidget *parent)
    : QWidget(parent)
    , m_summary(new QLabel(this))
{
    setObjectName(QStringLiteral("conflictView"));
    m_summary->setObjectName(QStringLiteral("conflictSummary"));
    m_summary->setWordWrap(true);
    auto *const columns = new QSplitter(this);
    columns->setObjectName(QStringLiteral("conflictColumns"));
    columns->setChildrenCollapsible(false);
    const std::array names{QStringLiteral("conflictBase"), QStringLiteral("conflictMine"),
                           QStringLiteral("conflictTheirs")};
    for (size_t side = 0; side < 3; ++side) {
        auto *const column = new QWidget(columns);
        auto *const layout = new QVBoxLayout(column);
        layout->setContentsMargins(0, 0, 0, 0);
        layout->setSpacing(0);
        m_titles[side] = new CutLabel(column);
        m_titles[side]->setContentsMargins(side == 0 ? 16 : 8, 0, 8, 5);
        QFont bold = m_titles[side]->font();
        bold.setBold(true);
        m_titles[side]->setFont(bold);
        m_rows[side] = new RowTextView(column);
        m_rows[side]->setObjectName(names[side]);
        m_rows[side]->setAccessibleDescription(tr("Alt+Down and Alt+Up move between changes."));
        m_titles[side]->setBuddy(m_rows[side]);
        layout->addWidget(m_titles[side]);
        layout->addWidget(newLine(column));
        layout->addWidget(m_rows[side], 1);
        columns->addWidget(column);
        connect(m_rows[side], &RowTextView::changeRequested, this,
                [this, side](bool forward) { goToChange(m_rows[side], forward); });
    }
    scrollTogether(&QAbstractScrollArea::verticalScrollBar);
    scrollTogether(&QAbstractScrollArea::horizontalScrollBar);
    setTitles(tr("Base"), tr("Mine"), tr("Theirs"));
    setFirstFocus(*this, m_rows[Mine]);
    auto *const layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(8);
    m_summary->setContentsMargins(16, 0, 16, 0);
    layout->addWidget(m_summary);
    layout->addWidget(columns, 1);
}

void ConflictView::scrollTogether(QScrollBar *(QAbstractScrollArea::*bar)() const)
{
    for (const RowTextView *const leader : m_rows) {
        connect((leader->*bar)(), &QScrollBar::valueChanged, this, [this, bar](int value) {
            if (std::exchange(m_isFollowing, true))
                return; // a side with shorter lines must not pull the others back
            for (const RowTextView *const rows : m_rows)
                (rows->*bar)()->setValue(value);
            m_isFollowing = false;
        });
    }
}

void ConflictView::setTitles(const QString &base, const QString &mine, const QString &theirs)
{
    const std::array titles{base, mine, theirs};
    for (size_t side = 0; side < 3; ++side) {
        m_titles[side]->setText(titles[side]);
        m_rows[side]->setAccessibleName(titles[side]);
    }
}

void ConflictView::setMerge(ThreeWayRows merge)
{
    QStringList sentences{
        merge.conflicts == 0
            ? tr("No conflicts: the changes do not overlap.")
            : tr("%Ln conflict(s): both sides changed the lines marked “!”.", nullptr, int(merge.conflicts))};
    if (merge.mine + merge.theirs > 0)
        sentences += tr("Only one side changed the lines marked “*”.");
    if (merge.both > 0)
        sentences += tr("Both made the same change to the lines marked “=”.");
    m_summary->setText(sentences.join(u' '));
    auto &sides = merge.sides;
    int first = -1;
    for (int row = 0; first < 0 && row < sides[Mine].size(); ++row) {
        const auto isWanted = [&](Side side) {
            return merge.conflicts > 0 ? sides[side][row].gutter.endsWith(u'!')
                                       : sides[side][row].kind == RowKind::Changed ||
                                             sides[side][row].kind == RowKind::Filler;
        };
        if (isWanted(Mine) || isWanted(Theirs))
            first = row;
    }
    for (size_t side = 0; side < 3; ++side)
        m_rows[side]->setRows(std::move(sides[side]));
    if (first < 0)
        return;
    goToRow(first);
    constexpr int longestSpoken = 200;
    for (const Side side : {Mine, Theirs})
        sentences += tr("%1: %2.", "whose value, a line of it")
                         .arg(m_titles[side]->text(), m_rows[side]->rows()[first].text.left(longestSpoken));
    announce(*this, sentences.join(u' '));
}

QString ConflictView::summary() const
{
    return m_summary->text();
}

void ConflictView::goToChange(const RowTextView *from, bool forward)
{
    // A change of one side shows in that column only: the nearest of all three counts.
    const int here = from->currentRow();
    int nearest = -1;
    for (RowTextView *const rows : m_rows) {
        if (rows->currentRow() != here)
            rows->goToRow(here);
        const int row = rows->nextChange(forward);
        if (row >= 0 && row != here && (nearest < 0 || (forward ? row < nearest : row > nearest)))
            nearest = row;
    }
    goToRow(nearest >= 0 ? nearest : here);
}

void ConflictView::goToRow(int row)
{
    for (RowTextView *const rows : m_rows)
        rows->goToRow(row);
    for (RowTextView *const rows : m_rows)
        rows->showEmphasis();
}

} // namespace etcdscope
