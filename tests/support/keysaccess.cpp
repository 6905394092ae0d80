// SPDX-License-Identifier: Apache-2.0
#include "tests/support/keysaccess.h"

#include "ui/keys/page/keyspaceview.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/keys/tree/keytreeview.h"
#include "ui/widgets/fields/filterfield.h"
#include "ui/window/frame/sessionview.h"

namespace etcdscope {

namespace {

KeysWorkspace *workspaceOf(const SessionView &view)
{
    return qobject_cast<KeysWorkspace *>(view.workspace("keys"));
}

KeySpaceView *viewOf(const SessionView &view, const KeySpace *keys)
{
    const KeysWorkspace *workspace = workspaceOf(view);
    if (!workspace)
        return nullptr;
    return keys ? workspace->viewOf(*keys) : &workspace->openView();
}

template<class T> T *partOf(const SessionView &view, const KeySpace *keys = nullptr)
{
    const KeySpaceView *shown = viewOf(view, keys);
    return shown ? shown->findChild<T *>() : nullptr;
}

} // namespace

KeySpace *openKeySpace(const SessionView &view)
{
    const KeySpaceView *open = viewOf(view, nullptr);
    return open ? &open->keys() : nullptr;
}

FilterField *keyFilter(const SessionView &view)
{
    const KeySpaceView *shown = viewOf(view, nullptr);
    return shown ? shown->findChild<FilterField *>(QStringLiteral("keyFilter")) : nullptr;
}

KeyTreeView *keyTree(const SessionView &view, const KeySpace *keys)
{
    return partOf<KeyTreeView>(view, keys);
}

void expandDirectory(const SessionView &view, const QByteArray &prefix, bool children, const KeySpace *keys)
{
    if (KeySpaceView *shown = viewOf(view, keys))
        shown->openDirectory(prefix, children);
}

void selectKey(const SessionView &view, const QByteArray &key, const KeySpace *keys)
{
    if (KeySpaceView *shown = viewOf(view, keys))
        shown->goToKey(key);
}

void showKeySpace(const SessionView &view, const KeySpace &keys)
{
    if (KeysWorkspace *workspace = workspaceOf(view))
        workspace->openKeySpace(keys);
}

} // namespace etcdscope
