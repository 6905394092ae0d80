// SPDX-License-Identifier: Apache-2.0
#include "ui/keyhistory/historylist.h"

#include "core/edit/keyspace.h"
#include "core/history/keyhistory.h"
#include "ui/keyhistory/changecelldelegate.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"
#include "ui/values/valuechangeview.h"
#include "ui/widgets/columnpolicy.h"
#include "ui/widgets/headersort.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/rowtable.h"
#include "ui/widgets/taborder.h"
#include "ui/workspace/pageframe.h"

#include <QHeaderView>
#include <QMenu>
#include <QScrollBar>

#include <algorithm>
#include <utility>

namespace etcdscope {

HistoryList::HistoryList(KeySpace &keys, HistoryModel::Scope scope, QWidget *parent)
    : QSplitter(Qt::Vertical, parent)
    , m_features(keys.store().features())
    , m_model(new HistoryModel(keys, scope, this))
    , m_table(new RowTable(*m_model, {10, 0, 0, 16, 0}, this))
    , m_note(new NoteLine(Glyph::Information, QStringLiteral("historyNote"), this))
    , m_cause(new NoteLine(Glyph::Clock, QStringLiteral("historyCause"), this))
    , m_view(new ValueChangeView(QStringLiteral("history"), this))
{
    m_table->setObjectName(QStringLiteral("historyTable"));
    m_table->setAccessibleName(tr("Changes"));
    m_table->setItemDelegateForColumn(HistoryModel::ChangeColumn, new ChangeCellDelegate(this));
    m_table->setVerticalScrollMode(QAbstractItemView::ScrollPerItem);
    explainFixedOrder(*m_table->horizontalHeader(), tr("The newest change is always first."));
    const bool isFolder = scope == HistoryModel::Scope::Folder;
    ColumnPolicy &columns = *ColumnPolicy::of(*m_table);
    columns.setRule(HistoryModel::TimeColumn,
                    {.min = 10, .max = 20, .priority = 0, .isWanted = m_features.changes});
    columns.setRule(HistoryModel::KeyColumn, {.min = 18, .max = 60, .isWanted = isFolder});
    columns.setRule(HistoryModel::ChangeColumn, {.min = 24, .max = ColumnRule::unlimited});
    m_table->setContextMenuPolicy(Qt::ActionsContextMenu);
    m_table->addAction(columns.menu().menuAction());
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored); // to fit a small screen
    setChildrenCollapsible(false);
    addWidget(newPane({.content = m_table, .notes = {m_note}}, this));
    addWidget(newPane({.content = m_view, .notes = {m_cause}}, this));
    setSizes({5'000, 5'000});
    setFirstFocus(*this, m_table);

    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &HistoryList::showChosen);
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            &HistoryList::showChosen);
    connect(m_model, &HistoryModel::valuesRead, this, &HistoryList::showChosen);
    connect(m_model, &QAbstractItemModel::modelReset, this, &HistoryList::showChosen);
    connect(m_model, &QAbstractItemModel::rowsInserted, this, [this](const QModelIndex &, int, int last) {
        QScrollBar *const bar = m_table->verticalScrollBar();
        if (bar->value() == 0)
            return;
        bar->setMaximum(bar->maximum() + last + 1); // the table adjusts it only later
        bar->setValue(bar->value() + last + 1);     // the rows on screen stay
    });
    showChosen();
}

void HistoryList::addTool(QWidget *tool)
{
    m_view->addTool(tool);
}

void HistoryList::setVersions(const VersionRefs &versions)
{
    constexpr qsizetype maxKeptRows = 20; // each is searched in all rows
    const int top = m_table->verticalScrollBar()->value();
    const auto topVersion =
        top > 0 && top < m_model->rowCount() ? std::optional(m_model->versionAt(top)) : std::nullopt;
    std::vector<KeyVersion> selected;
    for (const int row : selectedRows(maxKeptRows))
        selected.push_back(m_model->versionAt(row));
    if (chosenRow() >= 0)
        selected.push_back(m_model->versionAt(chosenRow())); // the last one becomes the current row

    m_isReplacingRows = true;
    m_model->setVersions(versions);
    m_table->setAutoScroll(false);
    for (const KeyVersion &version : selected) {
        if (const int row = m_model->rowOf(version); row >= 0)
            m_table->selectionModel()->setCurrentIndex(m_model->index(row, 0), QItemSelectionModel::Select |
                                                                                   QItemSelectionModel::Rows);
    }
    m_table->setAutoScroll(true);
    if (topVersion) {
        m_table->doItemsLayout();
        m_table->verticalScrollBar()->setValue(m_model->rowOf(*topVersion));
    }
    m_isReplacingRows = false;
    showChosen();
}

QList<int> HistoryList::selectedRows(qsizetype limit) const
{
    QList<int> rows;
    for (const QItemSelectionRange &range : m_table->selectionModel()->selection()) {
        for (int row = range.top(); range.isValid() && row <= range.bottom() && rows.size() < limit; ++row)
            rows += row;
    }
    std::ranges::sort(rows);
    rows.erase(std::ranges::unique(rows).begin(), rows.end());
    return rows;
}

int HistoryList::chosenRow() const
{
    const QModelIndex current = m_table->currentIndex();
    return m_table->selectionModel()->isSelected(current) ? current.row() : selectedRows(1).value(0, -1);
}

void HistoryList::choose(int row)
{
    m_table->selectionModel()->setCurrentIndex(m_model->index(row, 0), QItemSelectionModel::ClearAndSelect |
                                                                           QItemSelectionModel::Rows);
}

void HistoryList::showChosen()
{
    if (m_isReplacingRows)
        return;
    const int row = chosenRow();
    const QList<int> selected = selectedRows(KeyHistory::mostVersions);
    const bool isPair = selected.size() > 1 && !m_model->isHeading(selected.first()) &&
                        m_model->versionAt(selected.first()).key == m_model->versionAt(selected.last()).key;
    m_cause->setText(row < 0 || isPair ? QString() : m_model->causeText(row));
    if (row < 0)
        m_view->showNothing(m_model->rowCount() > 0 ? tr("No change selected") : QString());
    else if (isPair)
        showChange(selected.first(), selected.last());
    else if (const KeyVersion &version = m_model->versionAt(row); m_model->isHeading(row))
        m_view->showNothing(
            tr("%Ln key(s) changed at once", nullptr, int(version.version)),
            tr("They changed in one transaction, or with one lease. Select one to see its diff."));
    else if (version.source == KeyVersion::Source::Gone)
        m_view->showNothing(tr("Compacted"), m_features.changes
                                                 ? tr("The cluster only knows how many versions there were.")
                                                 : tr("The snapshot only has the number of these versions."));
    else if (version.keepsValue)
        m_view->showNothing(tr("Value unchanged"), tr("It only sets the key's lease."));
    else
        showChange(row, -1);
    emit chosenChanged();
}

void HistoryList::showChange(int row, int olderRow)
{
    const PastValue before = olderRow < 0 ? m_model->valueBefore(row) : m_model->valueAfter(olderRow);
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
    const QString title = titleOf(row, olderRow, after);
    m_view->present(before.isKnown() ? title : tr("%1 · previous value unknown").arg(title),
                    before.isKnown() ? before.bytes : after.bytes, after.bytes,
                    m_model->encodingOf(version.key));
}

QString HistoryList::titleOf(int row, int olderRow, const PastValue &after) const
{
    const auto nameOf = [this](int one) {
        const qint64 revision = m_model->versionAt(one).revision;
        return revision > 0 ? positionText(m_features, revision) : tr("a request in the WAL");
    };
    const KeyVersion &version = m_model->versionAt(row);
    QStringList parts{olderRow < 0 ? nameOf(row)
                                   : QStringLiteral("%1 → %2").arg(nameOf(olderRow), nameOf(row))};
    if (m_model->scope() == HistoryModel::Scope::Folder)
        parts.prepend(shortName(version.key));
    else if (olderRow < 0 && version.version > 0 && !version.isDeletion)
        parts += tr("version %1").arg(formatNumber(version.version));
    if (olderRow < 0 && after.lease.idIfKnown() != 0)
        parts += tr("lease %1").arg(leaseText(after.lease.stored()));
    return parts.join(QStringLiteral(" · "));
}

} // namespace etcdscope
