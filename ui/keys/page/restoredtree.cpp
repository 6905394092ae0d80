// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/page/restoredtree.h"

#include "core/connections/session/session.h"
#include "ui/keys/editor/keytabbar.h"
#include "ui/keys/page/keyspaceview.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/keys/page/parts/keynavigator.h"
#include "ui/keys/page/parts/keypanel.h"
#include "ui/keys/page/parts/keytabs.h"
#include "ui/keys/tree/keytreeview.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

RestoredTree::RestoredTree(Session &session, KeysWorkspace &workspace, const TreePlace &place,
                           const QList<TreePlace> &all)
    : QObject(&workspace)
    , m_session(session)
    , m_workspace(workspace)
    , m_place(place)
    , m_all(all)
{
    // Queued: the workspace makes its view of a new link first.
    connect(&session, &Session::linkAdded, this, &RestoredTree::look, Qt::QueuedConnection);
    look();
}

void RestoredTree::addRemaining(TreePlace &place) const
{
    if (m_place.api && place.api != m_place.api)
        return;
    for (const QByteArray &prefix : m_place.expanded) {
        if (!place.expanded.contains(prefix))
            place.expanded += prefix;
    }
    if (m_place.key || !m_place.folder.isEmpty()) {
        place.key = m_place.key;
        place.folder = m_place.folder;
    }
}

void RestoredTree::look()
{
    const auto links = m_session.links();
    const auto link = std::ranges::find_if(
        links, [this](const Link *one) { return m_place.api.value_or(one->api()) == one->api(); });
    if (m_view || link == links.end())
        return;
    m_view = m_workspace.viewOf((*link)->keys());
    for (const KeyTab &tab : std::as_const(m_place.tabs))
        m_view->panel().tabBar().pin(tab);
    m_view->tabs().addClosedKeys(m_place.closed);
    const LiveFeed &feed = m_view->keys().feed();
    connect(&feed, &LiveFeed::stateChanged, this, &RestoredTree::proceed, Qt::QueuedConnection);
    connect(&feed, &LiveFeed::applied, this, &RestoredTree::proceed, Qt::QueuedConnection);
    proceed();
}

/// The keyboard goes to the first row by itself, and this class goes to the keys of the places.
bool RestoredTree::isUntouched(const KeySpaceView &view) const
{
    const KeyTreeView &tree = view.tree();
    if (tree.lineOf(tree.currentIndex()) <= 0)
        return true;
    const KeyTarget target = tree.currentTarget();
    return std::ranges::any_of(m_all, [&](const TreePlace &one) {
        return one.api == view.keys().store().api() &&
               (target.isKey() ? one.key : one.folder) == target.bytes;
    });
}

void RestoredTree::proceed()
{
    const LiveFeed &feed = m_view->keys().feed();
    if (feed.state() != LiveFeed::State::Live && !feed.isFromCache())
        return;
    const KeySpaceView &open = m_workspace.openView();
    if (std::exchange(m_place.isOpen, false) && &open != m_view && isUntouched(open))
        m_workspace.openKeySpace(m_view->keys());
    if (const auto key = std::exchange(m_place.key, std::nullopt); key && isUntouched(*m_view))
        m_view->goToKey(*key);
    if (const QByteArray folder = std::exchange(m_place.folder, {});
        !folder.isEmpty() && isUntouched(*m_view))
        m_view->navigator().goToTab(KeyTab::ofFolder(folder));
    QByteArrayList later;
    for (const QByteArray &prefix : std::as_const(m_place.expanded)) {
        if (m_view->keys().index().findDirectory(prefix))
            m_view->openDirectory(prefix, false);
        else
            later += prefix;
    }
    // On demand, what is in a directory comes when that is open; else all there is is there.
    const bool onDemand = feed.mode() == LoadMode::OnDemand;
    const bool gotOn = later.size() < m_place.expanded.size();
    m_place.expanded = later;
    if (later.isEmpty() || !onDemand || (!gotOn && !feed.isReading()))
        deleteLater();
}

} // namespace etcdscope
