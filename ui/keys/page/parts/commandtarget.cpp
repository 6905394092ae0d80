// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/page/parts/commandtarget.h"

#include "core/edit/writes/keyspace.h"
#include "core/keys/query/keybatches.h"
#include "ui/keys/browser/keybrowser.h"
#include "ui/keys/page/parts/keynavigator.h"
#include "ui/keys/page/parts/keypanel.h"
#include "ui/text/format.h"
#include "ui/widgets/lists/listandpage.h"
#include "ui/workspace/tablocation.h"

namespace etcdscope {

CommandTarget::CommandTarget(const KeyNavigator &navigator)
    : m_navigator(navigator)
    , m_source(findSource())
{
    switch (m_source) {
    case Source::Panel:
        m_row = navigator.shownTarget();
        break;
    case Source::List:
        m_row = navigator.browser().currentTarget();
        m_count = navigator.selectedListRows();
        break;
    case Source::Table:
        m_row = rows(1).value(0);
        m_count = navigator.panel().selectedTableRowCount();
        break;
    case Source::OtherPage:
        m_row = rows(1).value(0);
        m_count = rows(2).size();
        break;
    }
}

CommandTarget::Source CommandTarget::findSource() const
{
    KeyPanel &panel = m_navigator.panel();
    const ListAndPage &parts = m_navigator.parts();
    const KeyBrowser &list = m_navigator.browser();
    if (!m_navigator.tab().shows(parts))
        return Source::OtherPage;
    if (panel.selectedTableRowCount() > 0)
        return Source::Table;
    if (parts.coversList())
        return panel.showsSeveral() ? Source::List : Source::Panel;
    // A bulk operation in the panel may have deleted the location's key.
    if (parts.showsOnlyList() || panel.showsRun() || list.selectedRows(2).size() > 1)
        return Source::List;
    return m_navigator.isAt(list.currentTarget()) ? Source::List : Source::Panel;
}

QString CommandTarget::refusal() const
{
    if (m_source == Source::OtherPage)
        return m_navigator.tab().selection().refusal;
    return m_source == Source::Table && m_count > maxRows
               ? tr("Select at most %1 rows.").arg(formatNumber(maxRows))
               : QString();
}

/// Tables and other pages also list keys that were deleted, or are only staged.
void CommandTarget::addStates(QList<KeyTarget> &rows) const
{
    KeySpace &space = m_navigator.keys();
    const StoreFeatures features = space.store().features();
    for (KeyTarget &row : rows) {
        row.isExplicit = row.isDirectory() && features.explicitDirectories;
        const bool wouldBeListed = space.feed().isComplete() && !features.hiddenKeys &&
                                   space.feed().ranges().covers(KeyRange::single(row.bytes));
        if (row.isKey() && wouldBeListed && !indexedItem(space.index(), row.bytes))
            (space.stage().find(row.bytes) ? row.isStaged : row.isGoing) = true;
    }
}

QList<KeyTarget> CommandTarget::rows(int limit) const
{
    if (m_source == Source::List && hasSeveral())
        return m_navigator.browser().selectedRows(limit);
    if (m_source == Source::List || m_source == Source::Panel)
        return m_row.bytes.isEmpty() ? QList<KeyTarget>() : QList{m_row};
    if (!m_allRows.isEmpty())
        return m_allRows.mid(0, limit);
    QList<KeyTarget> found;
    const PageSelection &selected = m_navigator.tab().selection();
    if (m_source == Source::Table) {
        found = m_navigator.panel().selectedTableRows(limit);
    } else if (selected.api == m_navigator.keys().store().api()) {
        for (const QByteArray &key : selected.keys.mid(0, limit))
            found += m_navigator.rowOfName(key);
    }
    addStates(found);
    if (found.size() < limit || limit >= maxRows)
        m_allRows = found;
    return found;
}

SelectedKeys CommandTarget::keys() const
{
    const char separator = m_navigator.keys().index().separator();
    SelectedKeys selected;
    if (m_source == Source::List) {
        selected = m_navigator.browser().selection();
    } else {
        for (const KeyTarget &row : rows(maxRows)) {
            const SelectedKeys one = selectionOf(row, separator);
            selected.parts.insert(selected.parts.end(), one.parts.begin(), one.parts.end());
            selected.rows += one.rows;
            if (!one.isEmpty())
                selected.only = selected.isOne() ? row : KeyTarget();
        }
    }
    return within(selected, m_navigator.keys().feed().ranges());
}

} // namespace etcdscope
