// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/history/historylist.h"

#include "core/base/async/chained.h"
#include "core/base/async/onworker.h"
#include "core/edit/writes/keyspace.h"
#include "ui/edit/review/reviewpage.h"
#include "ui/edit/values/diff/valuechangeview.h"
#include "ui/keys/history/changecelldelegate.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/lists/columnpolicy.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/lists/headersort.h"
#include "ui/widgets/lists/namefit.h"
#include "ui/widgets/lists/rowtable.h"
#include "ui/widgets/noteline.h"
#include "ui/workspace/pageframe.h"

#include <QHeaderView>
#include <QMenu>
#include <QScrollBar>

#include <algorithm>
#include <memory>
#include <utility>

namespace etcdscope {

namespace {

QString revisionsText(const StoreFeatures &features, qint64 first, qint64 last)
{
    if (first == last)
        return positionText(features, last);
    return (features.history ? HistoryList::tr("revisions %1 to %2") : HistoryList::tr("indexes %1 to %2"))
        .arg(formatNumber(first), formatNumber(last));
}

ReviewItem reviewItemOfChange(const KeyChange &change, const StoreFeatures &features)
{
    const bool isKnown = change.before.isKnown() && change.after.isKnown();
    return {.key = change.key,
            .before = change.before.isKnown() ? change.before.bytes : change.after.bytes,
            .after = change.after.isKnown() ? change.after.bytes : change.before.bytes,
            .isBeforeKnown = isKnown,
            .note = revisionsText(features, change.firstRevision, change.revision),
            .alert = isKnown ? QString()
                             : HistoryList::tr("A value is no longer available, so there is no diff.")};
}

} // namespace

HistoryList::HistoryList(KeySpace &keys, QWidget *parent)
    : QSplitter(Qt::Vertical, parent)
    , m_keys(keys)
    , m_features(keys.store().features())
    , m_model(new HistoryModel(keys, this))
    , m_table(new RowTable(*m_model, {10, 0, 0, 16, 0}, this))
    , m_note(new NoteLine(Glyph::Information, QStringLiteral("historyNote"), this))
    , m_cause(new NoteLine(Glyph::Clock, QStringLiteral("historyCause"), this))
    , m_view(new ValueChangeView(QStringLiteral("history"), this))
    , m_review(new ReviewPage(this))
{
    m_table->setObjectName(QStringLiteral("historyTable"));
    m_table->setAccessibleName(tr("Changes"));
    m_table->setItemDelegate(new NameDelegate(HistoryModel::KeyColumn, this));
    m_table->setItemDelegateForColumn(HistoryModel::ChangeColumn, new ChangeCellDelegate(this));
    m_table->setVerticalScrollMode(QAbstractItemView::ScrollPerItem);
    explainFixedOrder(*m_table->horizontalHeader(), tr("The newest change is always first."));
    ColumnPolicy &columns = *ColumnPolicy::of(*m_table);
    columns.setRule(HistoryModel::TimeColumn,
                    {.min = 10, .max = 20, .priority = 0, .isWanted = m_features.changes});
    columns.setRule(HistoryModel::KeyColumn, {.min = 18, .max = 40});
    columns.setRule(HistoryModel::ChangeColumn, {.min = 30, .max = ColumnRule::unlimited});
    m_table->setContextMenuPolicy(Qt::ActionsContextMenu);
    m_table->addAction(columns.menu().menuAction());
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored); // to fit a small screen
    m_table->setMinimumHeight(2 * listRowHeight(fontMetrics())); // or the note would cover it there
    setChildrenCollapsible(false);
    addWidget(newPane({.content = m_table, .notes = {m_note}}, this));
    addWidget(newPane({.content = m_view, .empty = m_review, .notes = {m_cause}}, this));
    setSizes({5'000, 5'000});
    setFirstFocus(*this, m_table);

    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &HistoryList::updateSelection);
    connect(m_model, &HistoryModel::valuesRead, this, [this] {
        if (isOneSpanOfKey())
            showSelection();
    });
    QScrollBar *const bar = m_table->verticalScrollBar();
    connect(bar, &QScrollBar::valueChanged, this, [this](int top) {
        if (!m_isReplacingRows)
            m_topId = top > 0 && top < m_model->rowCount() ? std::optional(m_model->idOf(top)) : std::nullopt;
    });
    connect(m_model, &QAbstractItemModel::rowsInserted, this,
            [this, bar](const QModelIndex &, int, int last) {
                for (int &row : m_selected)
                    row += last + 1;
                if (bar->value() == 0)
                    return;
                bar->setMaximum(bar->maximum() + last + 1); // the table adjusts it only later
                bar->setValue(bar->value() + last + 1);     // the rows on screen stay
            });
    showSelection();
}

void HistoryList::setSource(const ChangeSource *source)
{
    m_isReplacingRows = true;
    m_model->setSource(source);
    m_isReplacingRows = false;
    m_topId.reset();
    if (source)
        ColumnPolicy::of(*m_table)->setWanted(HistoryModel::KeyColumn, !source->scope().isKey);
    updateSelection();
}

void HistoryList::setChanges(const std::vector<HistoryModel::Change> &changes)
{
    m_isReplacingRows = true;
    m_model->setChanges(changes);
    selectIds(m_selectedIds);
    for (int row = 0; m_topId && row < m_model->rowCount(); ++row) {
        if (m_model->idOf(row) == m_topId) {
            m_table->doItemsLayout();
            m_table->verticalScrollBar()->setValue(row);
            break;
        }
    }
    m_isReplacingRows = false;
    updateSelection();
}

int HistoryList::selectIds(const RowIds &ids)
{
    if (ids.isEmpty())
        return -1;
    const qint64 oldest = std::min_element(ids.begin(), ids.end())->first;
    const qint64 newest = std::max_element(ids.begin(), ids.end())->first;
    // Comparing revisions is far cheaper than looking up each of 100,000 rows.
    const auto isWanted = [&ids, oldest, newest, this](int row) {
        const qint64 revision = m_model->versionAt(row).revision;
        return (revision <= 0 || (revision >= oldest && revision <= newest)) &&
               ids.contains(m_model->idOf(row));
    };
    QItemSelection selection;
    for (int row = 0, count = m_model->rowCount(); row < count; ++row) {
        const int first = row;
        while (row < count && isWanted(row))
            ++row;
        if (row > first)
            selection.select(m_model->index(first, 0),
                             m_model->index(row - 1, HistoryModel::ColumnCount - 1));
    }
    if (selection.isEmpty())
        return -1;
    m_table->setAutoScroll(false);
    m_table->selectionModel()->setCurrentIndex(selection.first().topLeft(), QItemSelectionModel::NoUpdate);
    m_table->selectionModel()->select(selection, QItemSelectionModel::ClearAndSelect);
    m_table->setAutoScroll(true);
    return selection.first().top();
}

void HistoryList::selectRows(int first, int last)
{
    m_table->selectionModel()->setCurrentIndex(m_model->index(first, 0), QItemSelectionModel::NoUpdate);
    m_table->selectionModel()->select({m_model->index(first, 0), m_model->index(last, 0)},
                                      QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
}

void HistoryList::updateSelection()
{
    if (m_isReplacingRows)
        return;
    std::vector<std::pair<int, int>> ranges;
    for (const QItemSelectionRange &range : m_table->selectionModel()->selection())
        ranges.emplace_back(range.top(), range.bottom());
    std::ranges::sort(ranges);
    const size_t countBefore = m_selected.size();
    const RowIds before = std::exchange(m_selectedIds, {});
    m_selected.clear();
    int next = 0;
    for (const auto &[top, bottom] : ranges) {
        int last = bottom;
        for (next = std::max(next, top); next <= last && m_selected.size() <= maxSelected; ++next) {
            if (next <= bottom)
                m_selectedIds += m_model->idOf(next);
            last = std::max(last, next + m_model->headedRows(next));
            if (!m_model->isHeading(next))
                m_selected.push_back(next);
        }
    }
    // A combined diff is not read again because other rows have come.
    if (m_selected.size() > 1 && m_selected.size() == countBefore && m_selectedIds == before)
        return;
    m_selectedKeys.clear();
    QSet<QByteArray> seen;
    for (const int row : m_selected) {
        if (const QByteArray &key = m_model->versionAt(row).key; !seen.contains(key))
            m_selectedKeys += *seen.insert(key);
    }
    showSelection();
}

KeyChanges HistoryList::selectedChanges() const
{
    KeyChanges changes;
    changes.reserve(m_selected.size());
    for (const int row : m_selected)
        changes.push_back(m_model->source()->changeAt(m_model->placeOf(row)));
    if (const int row = chosenRow(); row >= 0 && m_model->source()->log()) { // only the model reads a WAL
        for (const auto &[state, read] : {std::pair(&changes[0].before, m_model->valueBefore(row)),
                                          std::pair(&changes[0].after, m_model->valueAfter(row))})
            *state = read.isKnown() ? read : *state;
    }
    return changes;
}

/// Whether the diff is that of two values: one change is selected, or all changes of a key between them.
bool HistoryList::isOneSpanOfKey() const
{
    return m_selected.size() == 1 ||
           (m_model->isOfOneKey() && !m_selected.empty() &&
            m_model->placeOf(m_selected.front()) - m_model->placeOf(m_selected.back()) + 1 ==
                m_selected.size());
}

void HistoryList::showSelection()
{
    const int row = chosenRow();
    const bool isCombined = !m_selected.empty() && !isOneSpanOfKey() && m_selected.size() <= maxSelected;
    m_combining.cancel();
    m_review->setItems(0, {});
    m_review->setVisible(isCombined);
    m_view->setVisible(!isCombined);
    if (row >= 0)
        m_model->askForCause(row);
    m_cause->setText(row < 0 ? QString() : m_model->causeText(row));
    if (m_selected.empty())
        m_view->showNothing(m_model->rowCount() > 0 ? tr("No change selected") : QString());
    else if (m_selected.size() > maxSelected)
        m_view->showNothing(
            tr("Too many changes"),
            tr("Select at most %1 changes, or use Summary.").arg(formatNumber(qint64(maxSelected))));
    else if (isCombined)
        showCombinedDiff();
    else if (row >= 0 && m_model->versionAt(row).source == KeyVersion::Source::Gone)
        m_view->showNothing(tr("Compacted"), m_features.changes
                                                 ? tr("The cluster only knows how many versions there were.")
                                                 : tr("The snapshot only has the number of these versions."));
    else if (row >= 0 && m_model->versionAt(row).keepsValue)
        m_view->showNothing(tr("Value unchanged"), tr("It only sets the key's lease."));
    else
        showChange(m_selected.front(), m_selected.back());
    emit selectionUpdated();
}

void HistoryList::showCombinedDiff()
{
    m_review->setTitle(selectionTitle());
    m_review->nothing().setContent(tr("Loading…"), {});
    m_combining = chained<KeyChanges>(
        readStates(m_keys.store(), selectedChanges(), m_model->source()->span().oldest), this,
        [this](Result<KeyChanges> read) {
            if (!read)
                return answered<KeyChanges>(read.error());
            return onWorker<KeyChanges>(this, [all = std::make_shared<KeyChanges>(std::move(*read))] {
                return combinedChanges(std::move(*all));
            });
        });
    m_combining.then(this, [this](Result<KeyChanges> combined) {
        if (!combined)
            return m_review->nothing().setContent(
                tr("These values are unavailable"),
                combined.error().kind == ErrorKind::TooLarge
                    ? tr("They have more than 64 MiB. Select fewer changes.")
                    : errorText(combined.error()));
        const auto changes = std::make_shared<const KeyChanges>(std::move(*combined));
        m_review->setItems(std::ssize(*changes), [this, changes](qsizetype i) {
            ReviewItem item = reviewItemOfChange((*changes)[size_t(i)], m_features);
            item.encoding = m_model->encodingOf(item.key);
            return item;
        });
    });
}

void HistoryList::showChange(int row, int oldestRow)
{
    const PastValue before = m_model->valueBefore(oldestRow);
    const PastValue after = m_model->valueAfter(row);
    if (before.state == PastValue::State::Loading || after.state == PastValue::State::Loading)
        return m_view->showNothing(tr("Loading…"));
    const KeyVersion &version = m_model->versionAt(row);
    if (const PastValue &shown = version.isDeletion ? before : after; !shown.isKnown()) {
        return m_view->showNothing(tr("This value is unavailable"),
                                   shown.error            ? errorText(*shown.error)
                                   : version.logStep >= 0 ? tr("The WAL does not have it, or has changed.")
                                   : m_features.history   ? tr("It was compacted.")
                                                          : tr("The v2 API keeps no old values."));
    }
    const QString title = titleOf(row, oldestRow, after);
    if (!before.bytes && !after.bytes)
        return m_view->showNothing(title, tr("The key was created and deleted again."));
    m_view->present(before.isKnown() ? title : tr("%1 · previous value unknown").arg(title),
                    before.isKnown() ? before.bytes : after.bytes, after.bytes,
                    m_model->encodingOf(version.key));
}

QString HistoryList::selectionTitle() const
{
    const QString count = tr("%Ln change(s)", nullptr, int(m_selected.size()));
    const qint64 first = m_model->versionAt(m_selected.back()).revision;
    const qint64 last = m_model->versionAt(m_selected.front()).revision;
    return first > 0 && last > 0 ? tr("%1, %2").arg(count, revisionsText(m_features, first, last)) : count;
}

QString HistoryList::titleOf(int row, int oldestRow, const PastValue &after) const
{
    if (row != oldestRow)
        return selectionTitle();
    const KeyVersion &version = m_model->versionAt(row);
    QStringList parts{version.revision > 0 ? positionText(m_features, version.revision)
                                           : tr("a request in the WAL")};
    if (!m_model->isOfOneKey())
        parts.prepend(shortName(version.key));
    else if (version.version > 0 && !version.isDeletion)
        parts += tr("version %1").arg(formatNumber(version.version));
    if (after.lease.idIfKnown() != 0)
        parts += tr("lease %1").arg(leaseText(after.lease.stored()));
    return parts.join(QStringLiteral(" · "));
}

} // namespace etcdscope
