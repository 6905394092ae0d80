// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/page/parts/foldersorter.h"

#include "core/apps/tables/slots.h"
#include "core/apps/tables/tablelayout.h"
#include "core/edit/writes/keyspace.h"
#include "core/models/keytreemodel.h"
#include "ui/keys/browser/keybrowser.h"
#include "ui/keys/page/parts/folderpage.h"
#include "ui/keys/page/parts/keynavigator.h"
#include "ui/keys/page/parts/keypanel.h"
#include "ui/keys/tables/tablepanel.h"
#include "ui/keys/tree/keytreeview.h"
#include "ui/workspace/actionregistry.h"

#include <QAction>
#include <QHeaderView>

#include <algorithm>
#include <array>

namespace etcdscope {

namespace {

struct SortableColumn
{
    int inTree;
    TableColumn::Kind inTable;
    const char *actionId;
};

constexpr std::array<SortableColumn, 4> sortableColumns{
    {{KeyTreeModel::NameColumn, TableColumn::Kind::Key, "table.sortByKey"},
     {KeyTreeModel::ValueColumn, TableColumn::Kind::Field, "table.sortByValue"},
     {KeyTreeModel::SizeColumn, TableColumn::Kind::Size, "table.sortBySize"},
     {KeyTreeModel::RevisionColumn, TableColumn::Kind::Revision, "table.sortByRevision"}}};

} // namespace

FolderSorter::FolderSorter(KeyNavigator &navigator)
    : QObject(&navigator)
    , m_navigator(navigator)
{
    connect(navigator.browser().tree().header(), &QHeaderView::sectionClicked, this, &FolderSorter::sortBy);
    KeyPanel &panel = navigator.panel();
    for (const SortableColumn &column : sortableColumns) {
        const QAction *const action =
            panel.registry().add(&panel, {.id = column.actionId,
                                          .text = tr("Sort Folder by “%1”").arg(titleOf(column.inTree)),
                                          .group = tr("Table"),
                                          .effect = ActionRegistry::Effect::Reads});
        connect(action, &QAction::triggered, this, [this, column] { sortBy(column.inTree); });
    }
}

QString FolderSorter::titleOf(int treeColumn) const
{
    if (treeColumn == KeyTreeModel::NameColumn) // not the header's text, which includes the environment
        return tr("Key");
    return m_navigator.browser()
        .tree()
        .keys()
        .headerData(treeColumn, Qt::Horizontal, Qt::DisplayRole)
        .toString();
}

void FolderSorter::sortBy(int treeColumn)
{
    const KeyTarget shown = m_navigator.shownTarget();
    const QByteArray slot = slotOf(shown.bytes);
    const qsizetype folderSize = directorySize(shown.bytes, m_navigator.keys().index().separator());
    const QByteArray prefix = slot.isEmpty() ? shown.bytes.first(folderSize) : slot;
    if (prefix.isEmpty())
        return emit m_navigator.statusMessageRequested(
            tr("The tree is always in byte order. Select a folder to sort its keys."));
    const auto column = std::ranges::find(sortableColumns, treeColumn, &SortableColumn::inTree);
    const QString title = titleOf(treeColumn);
    if (column == sortableColumns.end())
        return emit m_navigator.statusMessageRequested(
            tr("A folder cannot be sorted by “%1”. Choose another column.").arg(title));
    m_navigator.showTable(prefix, !slot.isEmpty());
    FolderPage &page = m_navigator.panel().folderPage();
    page.sortBy({column->inTable}, shown.isDirectory());
    if (shown.isKey())
        page.table().selectKeys({shown.bytes});
    // Report the order in the status line, because the sort arrow may be scrolled out of view.
    emit m_navigator.statusMessageRequested(page.table().table().query().isDescending
                                                ? tr("Sorted by “%1”, descending").arg(title)
                                                : tr("Sorted by “%1”, ascending").arg(title));
}

} // namespace etcdscope
