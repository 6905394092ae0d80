// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/differenceview.h"

#include "ui/review/reviewpage.h"
#include "ui/text/format.h"
#include "ui/transfer/differencetable.h"
#include "ui/widgets/emptyview.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/fullwidthbutton.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/taborder.h"
#include "ui/workspace/pageframe.h"

#include <QAbstractButton>
#include <QButtonGroup>
#include <QEvent>
#include <QHBoxLayout>
#include <QSplitter>

#include <utility>

namespace etcdscope {

DifferenceView::DifferenceView(QWidget *parent)
    : QWidget(parent)
    , m_model(new DifferenceModel(this))
    , m_filters(new QButtonGroup(this))
    , m_filterRow(new FrameRow(FrameRow::Kind::Head, this))
    , m_table(new DifferenceTable(*m_model, this))
    , m_empty(new EmptyView(this))
    , m_review(new ReviewPage(this))
    , m_halves(new QSplitter(this))
{
    m_empty->setObjectName(QStringLiteral("differencesEmpty"));
    m_filters->setExclusive(false);
    m_filterRow->parts().addLayout(newSegments(*m_filters,
                                               {{QString(), "differencesDifferent"},
                                                {QString(), "differencesOnlySource"},
                                                {QString(), "differencesOnlyTarget"},
                                                {QString(), "differencesSame"}},
                                               m_filterRow));
    m_filterRow->parts().addStretch();
    for (QAbstractButton *const filter : m_filters->buttons())
        filter->setChecked(m_filters->id(filter) != int(ComparedKey::Kind::Same));
    m_review->nothing().setContent({}, tr("Select keys that differ to see their changes."));
    m_halves->addWidget(newPane({.header = m_filterRow, .content = m_table, .empty = m_empty}, this));
    m_halves->addWidget(m_review);
    m_halves->setChildrenCollapsible(false);
    m_halves->setSizes({5'840, 6'360});
    framePage(*this, {.content = m_halves});
    setFirstFocus(*this, m_table);

    connect(m_filters, &QButtonGroup::idToggled, this, &DifferenceView::applyFilters);
    connect(m_model, &DifferenceModel::modelReset, this, &DifferenceView::updateVisibleParts);
    connect(m_model, &DifferenceModel::checksChanged, this, &DifferenceView::rowsOrSelectionChanged);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &DifferenceView::reviewSelection);
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            &DifferenceView::rowsOrSelectionChanged);
    connect(m_table, &DifferenceTable::editRequested, this,
            [this](int row) { emit editRequested(m_model->keyAt(row)); });
    updateVisibleParts();
}

void DifferenceView::showNothing(const QString &title, const QString &explanation)
{
    showComparison({}, {}, title, explanation);
}

void DifferenceView::showComparison(CheckedComparison comparison, const Counts &counts, const QString &title,
                                    const QString &explanation)
{
    m_counts = counts;
    m_title = title;
    m_explanation = explanation;
    labelFilters();
    m_model->setComparison(std::move(comparison));
}

void DifferenceView::setPending(PendingInTarget pending)
{
    const bool concernsReview =
        !pending.edits.isEmpty() || !m_model->pendingChangesInTarget().edits.isEmpty();
    m_model->setPending(std::move(pending));
    if (concernsReview)
        reviewSelection();
}

void DifferenceView::setDisplaySettings(const ComparisonLook &look)
{
    m_model->setDisplaySettings(look);
    m_review->setTitle(tr("What changes in %1").arg(look.target));
    labelFilters();
    reviewSelection();
}

const ComparedKey *DifferenceView::currentKey() const
{
    return m_table->currentIndex().isValid() ? &m_model->keyAt(m_table->currentIndex().row()) : nullptr;
}

void DifferenceView::labelFilters()
{
    const ComparisonLook &look = m_model->displaySettings();
    const bool hasOneName = look.source == look.target;
    const std::array titles{
        tr("Different"), hasOneName ? tr("Only in source") : tr("Only in %1").arg(look.source),
        hasOneName ? tr("Only in target") : tr("Only in %1").arg(look.target), tr("Same")};
    for (size_t kind = 0; kind < titles.size(); ++kind)
        m_filters->button(int(kind))->setText(
            withPlainAmpersands(titles[kind] + QStringLiteral("  ") + formatNumber(m_counts[kind])));
}

void DifferenceView::applyFilters()
{
    DifferenceModel::Kinds kinds;
    for (size_t kind = 0; kind < kinds.size(); ++kind)
        kinds[kind] = m_filters->button(int(kind))->isChecked();
    m_model->setShownKinds(kinds);
}

void DifferenceView::updateVisibleParts()
{
    const bool hasRows = m_model->rowCount() > 0;
    const bool hasKeys = !m_model->comparison().states.empty();
    if (m_counts[0] + m_counts[1] + m_counts[2] > 0)
        m_empty->setContent(tr("No keys are shown"), tr("Turn on a filter above to see its keys."));
    else
        m_empty->setContent(m_title, m_explanation);
    m_filterRow->setVisible(hasKeys);
    m_empty->setVisible(!hasRows);
    m_table->setVisible(hasRows);
    m_review->setVisible(hasRows);
    if (!hasRows) // clear the diff too: a model reset drops the selection without a signal
        reviewSelection();
    emit rowsOrSelectionChanged();
}

void DifferenceView::reviewSelection()
{
    const std::shared_ptr<const RuledComparison> result = m_model->comparison().result;
    std::vector<const ComparedKey *> keys;
    for (const int row : m_table->selectedRowNumbers()) {
        if (const ComparedKey &key = m_model->keyAt(row); key.kind != ComparedKey::Kind::Same)
            keys.push_back(&key);
    }
    const auto count = qsizetype(keys.size());
    m_review->setItems(count, [this, result, keys = std::move(keys)](qsizetype at) {
        const ComparedKey *const key = keys[size_t(at)];
        ReviewItem item = m_model->reviewItem(*result, *key);
        // The review pane stores the item, so a weak pointer avoids keeping a large comparison alive.
        const auto edit = [this, key, weak = std::weak_ptr(result)] {
            if (const auto alive = weak.lock(); alive && alive == m_model->comparison().result)
                emit editRequested(*key);
        };
        if (const QString text = m_model->editLinkText(*key); !text.isEmpty())
            item.remedies += ReviewItem::Act{withPlainAmpersands(text), "differencesEditForTarget", edit};
        return item;
    });
}

bool DifferenceView::event(QEvent *event)
{
    if (event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest)
        chooseOrientation();
    return QWidget::event(event);
}

/// Puts the diff beside the list, or below it in a narrow window that is tall enough for both.
void DifferenceView::chooseOrientation()
{
    // From this width on, the diff is beside the list. It is a window of 1,100 pixels minus the page buttons.
    constexpr int minWideWidth = 1'040;
    // Rows of height needed to put the diff below the list: six keys, three diff lines, headers, an alert.
    constexpr int minStackedRows = 20;
    const bool isWide = width() >= minWideWidth;
    if (auto *const fullWidth = m_review->findChild<FullWidthButton *>())
        fullWidth->setVisible(isWide);
    const bool isLow = height() < minStackedRows * listRowHeight(fontMetrics());
    const bool fitsBoth = width() > m_filterRow->minimumSizeHint().width() + m_halves->handleWidth() +
                                        m_review->minimumSizeHint().width();
    m_halves->setOrientation(isWide || (isLow && fitsBoth) ? Qt::Horizontal : Qt::Vertical);
}

} // namespace etcdscope
