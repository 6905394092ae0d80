// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/commands/keycontext.h"

#include "core/edit/keyspace.h"
#include "core/session/link.h"
#include "ui/keyeditor/keypage.h"
#include "ui/keys/parts/keynavigator.h"
#include "ui/workspace/workspace.h"

namespace etcdscope {

KeyContext KeyContext::forChecking() const
{
    KeyContext context = *this;
    context.target = navigator.currentTarget();
    context.hasSeveral = navigator.hasSeveralRowsSelected();
    return context;
}

KeyContext KeyContext::forRunning(bool checked) const
{
    page.flush();
    KeyContext context = forChecking();
    context.isChecked = checked;
    return context;
}

KeyContext KeyContext::withTableRows(const QList<KeyTarget> &rows) const
{
    KeyContext context = *this;
    context.tableRows = rows;
    context.target = rows.first();
    context.hasSeveral = rows.size() > 1;
    return context;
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

SelectedKeys KeyContext::selection() const
{
    return tableRows.isEmpty() ? navigator.selection()
                               : within(selectionOf(target, separator()), keys().feed().ranges());
}

bool KeyContext::targetsResults(ResultAction action) const
{
    return tableRows.isEmpty() && navigator.targetsResults(action);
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
