// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/values/diff/diffview.h"

#include "core/base/async/onworker.h"
#include "ui/edit/values/diff/changesummarylabel.h"
#include "ui/widgets/layout/layouts.h"

#include <QScrollBar>
#include <QtMath>

#include <algorithm>
#include <utility>

namespace etcdscope {

DiffView::DiffView(const QString &name, Height height, QWidget *parent)
    : QWidget(parent)
    , m_name(name)
    , m_height(height)
    , m_summary(new ChangeSummaryLabel(this))
    , m_sides(new QHBoxLayout)
{
    m_summary->setObjectName(name + QStringLiteral("ChangedFields"));
    if (height == Height::OfContent)
        m_summary->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    QVBoxLayout *const layout = newColumn(this);
    layout->addWidget(m_summary);
    layout->addLayout(m_sides, 1);
    m_left = addSide();
}

RowTextView *DiffView::addSide()
{
    auto *const side = new RowTextView(this);
    side->setObjectName(m_name + QStringLiteral("Rows"));
    side->setAccessibleName(tr("Diff"));
    side->addActions(actions());
    m_sides->addWidget(side, 1);
    connect(side, &RowTextView::changeRequested, side, [side](bool forward) {
        if (const int row = side->nextChange(forward); row >= 0)
            side->goToRow(row);
    });
    connect(side, &RowTextView::unfoldRequested, this, [this, side](qsizetype line) { unfold(*side, line); });
    if (m_left) {
        connect(m_left->verticalScrollBar(), &QScrollBar::valueChanged, side->verticalScrollBar(),
                &QScrollBar::setValue);
        connect(side->verticalScrollBar(), &QScrollBar::valueChanged, m_left->verticalScrollBar(),
                &QScrollBar::setValue);
        setTabOrder(m_left, side);
    }
    return side;
}

void DiffView::compare(const ReviewRows::Source &source)
{
    m_unfolding.cancel();
    m_source = source;
    m_comparing = onWorker(
        this, [source](const StopToken &stop) { return ReviewRows::of(source, stop); },
        [this](const ReviewRows &rows) {
            setRows(m_source, rows);
            emit compared(rows);
        });
}

void DiffView::clear()
{
    setRows({}, {});
}

void DiffView::setRows(const ReviewRows::Source &source, const ReviewRows &rows)
{
    m_comparing.cancel();
    m_unfolding.cancel();
    m_source = source;
    m_summary->setSummary(rows.summary);
    if (!m_right && !rows.right.isEmpty())
        m_right = addSide();
    const bool mayScrollSideways =
        std::ranges::any_of(rows.left + rows.right, [](const TextRow &row) { return row.text.size() > 24; });
    for (const auto &[side, lines] : {std::pair{m_left, rows.left}, {m_right, rows.right}}) {
        if (!side)
            continue;
        side->setRows(lines);
        side->setVisible(!lines.isEmpty() || (side == m_left && m_height == Height::Available));
        if (m_height == Height::OfContent)
            fitToRows(*side, mayScrollSideways);
    }
    layout()->activate(); // lay out now, because the caller may scroll to a row next
}

void DiffView::fitToRows(RowTextView &side, bool mayScrollSideways)
{
    constexpr qsizetype maxVisible = 30;
    side.setFixedHeight(int(std::min(side.rows().size(), maxVisible)) * textLineHeight(side.fontMetrics()) +
                        2 * qCeil(side.document()->documentMargin()) + 2 +
                        (mayScrollSideways ? side.horizontalScrollBar()->sizeHint().height() : 0));
}

void DiffView::unfold(RowTextView &side, qsizetype line)
{
    if (m_comparing.isActive()) // the shown rows are outdated, and about to be replaced
        return;
    m_source.lines.unfolded += line;
    m_unfolding = onWorker(
        this, [source = m_source](const StopToken &stop) { return ReviewRows::of(source, stop); },
        [this, &side](const ReviewRows &rows) {
            const int top = side.verticalScrollBar()->value();
            const int current = side.currentRow();
            setRows(m_source, rows);
            side.goToRow(current);
            side.verticalScrollBar()->setValue(top);
        });
}

} // namespace etcdscope
