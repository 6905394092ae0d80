// SPDX-License-Identifier: Apache-2.0
#include "app/tabs/arrival.h"

#include "app/cli/commandline.h"
#include "core/connections/session/session.h"
#include "core/edit/writes/openkey.h"
#include "ui/keys/page/keyspaceview.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/keys/page/parts/keynavigator.h"
#include "ui/window/frame/sessionview.h"

#include <chrono>
#include <utility>

namespace etcdscope {

namespace {

// A view reads a value some moments after its key was selected, and paints it after that.
constexpr std::chrono::milliseconds quietTime(400);

bool goesOnForEver(const Operation &operation)
{
    return operation.method.contains("Watch") || operation.method.endsWith("LeaseTimeToLive");
}

} // namespace

Arrival::Arrival(SessionView &view, const CommandLine &commandLine)
    : QObject(&view)
    , m_view(view)
    , m_expand(commandLine.expand)
    , m_expandChildren(commandLine.expandChildren)
    , m_key(commandLine.key)
{
    m_quiet.setSingleShot(true);
    connect(&m_quiet, &QTimer::timeout, this, [this] {
        m_arrived = true; // a later heartbeat is quiet again, but not another arrival
        emit arrived();
    });
    connect(&view, &SessionView::aboutToBeDestroyed, this, [this] { delete this; });
    Session &session = view.session();
    connect(&session.network(), &NetworkAccess::operationStarted, this, &Arrival::operationStarted);
    connect(&session.network(), &NetworkAccess::operationFinished, this, &Arrival::operationFinished);
    connect(&session, &Session::opened, this, &Arrival::followSession);
    connect(&session, &Session::linkAdded, this, &Arrival::followKeys);
    connect(&session, &Session::statusChanged, this, &Arrival::proceed);
    followSession(); // a snapshot is open already
}

void Arrival::followSession()
{
    for (Link *link : m_view.session().links())
        followKeys(link);
}

void Arrival::followKeys(Link *link)
{
    const LiveFeed *const feed = &link->keys().feed();
    connect(feed, &LiveFeed::stateChanged, this, &Arrival::proceed);
    connect(feed, &LiveFeed::firstRows, this, &Arrival::proceed);
    connect(feed, &LiveFeed::positionChanged, this, &Arrival::proceed);
    proceed();
}

/// All keys there are going to be, as far as they can be had at all beside those of the first API.
bool Arrival::isThere() const
{
    const Session &session = m_view.session();
    if (!session.firstLink() || session.isLookingForMore())
        return false;
    const LiveFeed &first = session.firstLink()->keys().feed();
    const LiveFeed::State last = session.links().back()->keys().feed().state();
    return first.state() == LiveFeed::State::Live &&
           (last == LiveFeed::State::Live || last == LiveFeed::State::Failed);
}

void Arrival::operationStarted(const Operation &operation)
{
    if (goesOnForEver(operation))
        return;
    m_underWay.insert(operation.id);
    m_quiet.stop();
}

void Arrival::operationFinished(const Operation &operation)
{
    if (m_underWay.remove(operation.id))
        restartQuiet();
}

void Arrival::proceed()
{
    Link *const first = m_view.session().firstLink();
    // The key opens with the first rows. Later it would take away the key that the user has opened meanwhile.
    const bool opensKey = m_key && first && first->keys().index().rowCount(rootDirectory) > 0;
    if (m_done || !(isThere() || opensKey))
        return;
    auto *const keys = qobject_cast<KeysWorkspace *>(m_view.workspace("keys"));
    if (m_key) {
        const QByteArray key = *std::exchange(m_key, std::nullopt);
        const bool hasTyped = keys->openView().navigator().location().origin == Location::Origin::TypedName;
        // As the first row it may be open already, and going there again would close its history.
        if (!hasTyped && keys->current().key() != key)
            keys->goToKey(key);
    }
    if (!isThere())
        return;
    m_done = true;
    for (const QByteArray &prefix : m_expand)
        keys->openView().openDirectory(prefix, false);
    for (const QByteArray &prefix : m_expandChildren)
        keys->openView().openDirectory(prefix, true);
    restartQuiet();
}

void Arrival::restartQuiet()
{
    if (m_done && !m_arrived && m_underWay.isEmpty())
        m_quiet.start(quietTime);
}

} // namespace etcdscope
