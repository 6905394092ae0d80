// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/review/differenceview.h"

#include "ui/edit/review/differencetable.h"
#include "ui/edit/review/reviewpage.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/lists/listhabits.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/workspace/pageframe.h"

#include <QAbstractButton>
#include <QButtonGroup>
#include <QEvent>
#include <QHBoxLayout>
#include <QSplitter>

#include <algorithm>
#include <utility>

namespace etcdscope {

DifferenceView::DifferenceView(const QString &name, DifferenceModel &model, QWidget *parent)
    : QWidget(parent)
    , m_model(model)
    , m_filters(new QButtonGroup(this))
    , m_filterRow(new FrameRow(FrameRow::Kind::Head, this))
    , m_overflowRow(new FrameRow(FrameRow::Kind::Second, this))
    , m_table(new DifferenceTable(name, model, this))
    , m_empty(new EmptyView(this))
    , m_review(new ReviewPage(this))
    , m_halves(new QSplitter(this))
{
    m_empty->setObjectName(name + QLatin1String("Empty"));
    m_filters->setExclusive(false);
    m_filterRow->parts().addLayout(newSegments(
        *m_filters,
        {{QString(), "Different"}, {QString(), "OnlySource"}, {QString(), "OnlyTarget"}, {QString(), "Same"}},
        m_filterRow));
    m_filterRow->parts().addStretch();
    for (QAbstractButton *const filter : m_filters->buttons()) {
        filter->setObjectName(name + filter->objectName());
        filter->setChecked(m_filters->id(filter) != int(DifferenceModel::Kind::Same));
    }
    m_review->nothing().setContent({}, tr("Select keys that differ to see their changes."));
    m_halves->addWidget(
        newPane({.header = m_filterRow, .facts = m_overflowRow, .content = m_table, .empty = m_empty}, this));
    m_halves->addWidget(m_review);
    m_halves->setChildrenCollapsible(false);
    m_halves->setSizes({5'840, 6'360});
    framePage(*this, {.content = m_halves});
    setFirstFocus(*this, m_table);

    connect(m_filters, &QButtonGroup::idToggled, this, &DifferenceView::applyFilters);
    connect(&model, &DifferenceModel::modelReset, this, &DifferenceView::updateVisibleParts);
    connect(&model, &DifferenceModel::checksChanged, this, &DifferenceView::rowsOrSelectionChanged);
    connect(&model, &DifferenceModel::reviewItemsChanged, this, &DifferenceView::reviewSelection);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &DifferenceView::reviewSelection);
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            &DifferenceView::rowsOrSelectionChanged);
    connect(m_table, &DifferenceTable::linkActivated, this,
            [this](int row) { emit linkActivated(m_model.itemOfRow(row)); });
    updateVisibleParts();
}

void DifferenceView::setFilters(const Labels &titles, const Labels &counts)
{
    QList<QAbstractButton *> shown;
    for (size_t kind = 0; kind < titles.size(); ++kind) {
        QAbstractButton *const filter = m_filters->button(int(kind));
        filter->setText(withPlainAmpersands(titles[kind] + QStringLiteral("  ") + counts[kind]));
        filter->setVisible(!titles[kind].isEmpty());
        if (!titles[kind].isEmpty())
            shown += filter;
    }
    joinButtons(shown);
}

void DifferenceView::setExtraFilter(QWidget *control)
{
    m_extraFilter = control;
    m_filterRow->parts().addWidget(control);
}

void DifferenceView::setReviewTitle(const QString &title)
{
    m_review->setTitle(title);
}

void DifferenceView::setEmptyText(const QString &title, const QString &explanation)
{
    m_title = title;
    m_explanation = explanation;
    updateEmptyText();
}

std::optional<size_t> DifferenceView::currentItem() const
{
    const QModelIndex current = m_table->currentIndex();
    return current.isValid() ? std::optional(m_model.itemOfRow(current.row())) : std::nullopt;
}

void DifferenceView::applyFilters()
{
    DifferenceModel::Kinds kinds;
    for (size_t kind = 0; kind < kinds.size(); ++kind)
        kinds[kind] = m_filters->button(int(kind))->isChecked();
    m_model.setShownKinds(kinds);
}

void DifferenceView::updateEmptyText()
{
    const auto differs = [](const DifferenceModel::State &state) {
        return state.kind != DifferenceModel::Kind::Same;
    };
    if (std::ranges::any_of(m_model.states(), differs))
        m_empty->setContent(tr("No keys are shown"), tr("Change the filters above to see more keys."));
    else
        m_empty->setContent(m_title, m_explanation);
}

void DifferenceView::updateVisibleParts()
{
    const bool hasRows = m_model.rowCount() > 0;
    updateEmptyText();
    for (QAbstractButton *const filter : m_filters->buttons())
        filter->setEnabled(!m_model.isLocked());
    m_filterRow->setVisible(!m_model.states().empty());
    m_empty->setVisible(!hasRows);
    m_table->setVisible(hasRows);
    arrangeHalves();
    if (!hasRows) // clear the diff too: a model reset drops the selection without a signal
        reviewSelection();
    emit rowsOrSelectionChanged();
}

void DifferenceView::reviewSelection()
{
    std::vector<size_t> items;
    for (const int row : selectedRowsOf(*m_table)) {
        if (const size_t item = m_model.itemOfRow(row);
            m_model.states()[item].kind != DifferenceModel::Kind::Same)
            items.push_back(item);
    }
    const auto count = qsizetype(items.size());
    m_review->setItems(count, [this, makeItem = m_model.reviewItems(), generation = m_model.generation(),
                               items = std::move(items)](qsizetype at) {
        const size_t item = items[size_t(at)];
        ReviewItem made = makeItem(item);
        const auto activate = [this, item, generation] {
            if (generation == m_model.generation())
                emit linkActivated(item);
        };
        if (generation == m_model.generation() && !m_model.linkOf(item).isEmpty())
            made.remedies += ReviewItem::Act{withPlainAmpersands(m_model.linkOf(item)),
                                             "differencesEditForTarget", activate};
        return made;
    });
}

bool DifferenceView::event(QEvent *event)
{
    if (event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest)
        arrangeHalves();
    return QWidget::event(event);
}

void DifferenceView::placeExtraFilter()
{
    const bool isWanted = m_extraFilter && !m_extraFilter->isHidden() && !m_filterRow->isHidden();
    const QHBoxLayout &parts = m_filterRow->parts();
    const QMargins margins = parts.contentsMargins();
    const bool overflows =
        isWanted && margins.left() + parts.itemAt(0)->sizeHint().width() + parts.spacing() +
                            m_extraFilter->sizeHint().width() + margins.right() >
                        (m_halves->orientation() == Qt::Horizontal ? m_halves->sizes().first() : width());
    m_overflowRow->setVisible(overflows);
    if (FrameRow *const row = overflows ? m_overflowRow : m_filterRow;
        isWanted && m_extraFilter->parentWidget() != row) {
        const bool hadFocus = m_extraFilter->hasFocus();
        row->parts().addWidget(m_extraFilter);
        m_extraFilter->show();
        if (hadFocus)
            m_extraFilter->setFocus();
    }
}

/// Puts the diff beside the list, or below it in a narrow window that is tall enough for both.
void DifferenceView::arrangeHalves()
{
    // From this width on, the diff is beside the list. It is a window of 1,100 pixels minus the page buttons.
    constexpr int minWideWidth = 1'040;
    // Rows of height needed to put the diff below the list: six keys, three diff lines, headers, an alert.
    constexpr int minStackedRows = 20;
    const bool isWide = width() >= minWideWidth;
    const bool isLow = height() < minStackedRows * listRowHeight(fontMetrics());
    constexpr int minTitleDigits = 10; // the diff's title shrinks to one word
    const bool fitsBoth = width() > m_filterRow->minimumSizeHint().width() + m_halves->handleWidth() +
                                        m_review->minimumSizeHint().width() +
                                        minTitleDigits * fontMetrics().horizontalAdvance(u'0');
    const bool isBeside = isWide || (isLow && fitsBoth);
    m_halves->setOrientation(isBeside ? Qt::Horizontal : Qt::Vertical);
    placeExtraFilter();
    // In a very low view the list gets all the room, because neither part could be read above the other.
    constexpr int minLinesForBoth = 15;
    m_review->setVisible(m_model.rowCount() > 0 &&
                         (isBeside || height() >= minLinesForBoth * fontMetrics().height()));
}

} // namespace etcdscope
