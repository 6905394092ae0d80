// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/page/commands/keycontext.h"

#include "core/connections/session/link.h"
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/openkey.h"
#include "ui/keys/browser/keybrowser.h"
#include "ui/keys/browser/search/searchbar.h"
#include "ui/keys/editor/keypage.h"
#include "ui/keys/page/parts/folderpage.h"
#include "ui/keys/page/parts/keynavigator.h"
#include "ui/keys/page/parts/keypanel.h"
#include "ui/keys/tables/tablepanel.h"
#include "ui/widgets/lists/listandpage.h"
#include "ui/workspace/tablocation.h"
#include "ui/workspace/workspace.h"

namespace etcdscope {

KeyContext KeyContext::forChecking() const
{
    KeyContext context = *this;
    const CommandTarget now(navigator);
    context.source = now.source();
    context.target = now.row();
    context.hasSeveral = now.hasSeveral();
    context.refusal = now.refusal();
    return context;
}

KeyContext KeyContext::forRunning(bool checked, bool needsRows) const
{
    page.flush();
    KeyContext context = forChecking();
    context.isChecked = checked;
    if (!needsRows || !context.refusal.isEmpty())
        return context;
    const CommandTarget now(navigator);
    // Listing many rows of the tree takes time, and most commands need only their ranges.
    if (now.source() != CommandTarget::Source::List || !now.hasSeveral())
        context.listedRows = now.rows(CommandTarget::maxRows);
    context.selection = now.keys();
    context.areAllStaged = now.hasSeveral() && context.selection.isEmpty();
    return context;
}

QList<KeyTarget> KeyContext::rows(int limit) const
{
    return source == CommandTarget::Source::List && hasSeveral ? browser.selectedRows(limit)
                                                               : listedRows.mid(0, limit);
}

KeySpace &KeyContext::keys() const
{
    return link.keys();
}

StoreFeatures KeyContext::features() const
{
    return keys().store().features();
}

char KeyContext::separator() const
{
    return keys().index().separator();
}

bool KeyContext::isOpenKey() const
{
    return !isOnOtherPage() && !hasSeveral && target.isKey() && target.bytes == key.key() &&
           !panel.forms().shownForm();
}

RowPanel *KeyContext::table() const
{
    const bool isShown = panel.hasFolderPage() && navigator.tab().shows(panel.folderPage());
    return isShown ? &panel.folderPage().shownPanel() : nullptr;
}

TablePanel *KeyContext::keyTable() const
{
    return qobject_cast<TablePanel *>(table());
}

TablePanel *KeyContext::typedTable() const
{
    return keyTable() && keyTable()->table().scope().isSlot ? keyTable() : nullptr;
}

/// The results are meant while a search is active, unless a key's page covers them. Beside text matches,
/// Watch and Delete apply to the open key or folder instead, because its page has buttons for them.
bool KeyContext::targetsResults(ResultAction action) const
{
    if (source == CommandTarget::Source::Table || isOnOtherPage() || !browser.search().isActive() ||
        navigator.parts().coversList())
        return false;
    const bool isOfferedByPage = action == ResultAction::Watch || action == ResultAction::Delete;
    return !isOfferedByPage || browser.isWide() || hasSeveral || target.kind == KeyTarget::Kind::None;
}

void KeyContext::showTargetOnKeysPage() const
{
    if (!isOnOtherPage())
        return;
    emit navigator.tab().revealRequested(&navigator.parts());
    if (!listedRows.isEmpty()) // the page must not highlight another key behind the command's sheet
        navigator.goToKey(hasSeveral ? QByteArray() : target.bytes);
}

void KeyContext::showStatus(const QString &text) const
{
    emit navigator.statusMessageRequested(text);
}

void KeyContext::navigateTo(const Destination &destination) const
{
    Workspace::lead(&page, destination);
}

} // namespace etcdscope
