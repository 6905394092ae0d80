// SPDX-License-Identifier: Apache-2.0
#include "app/tabs/tabhandover.h"

#include "core/analysis/timeline/sessionobservers.h"
#include "core/analysis/timeline/timelinerecorder.h"
#include "core/connections/session/session.h"
#include "core/edit/writes/storage/savedwork.h"
#include "core/keys/feed/livefeed.h"
#include "core/values/preferences/preferences.h"
#include "ui/window/frame/mainwindow.h"
#include "ui/window/frame/sessionview.h"

#include <algorithm>

namespace etcdscope {

namespace {

constexpr int handoverPollInterval = 50; // milliseconds

SavedWork workIn(KeySpace &keys)
{
    return workOf(keys.drafts(), keys.journal(), keys.stage(), keys.templates());
}

/// Moves unsaved edits, staged changes and change history. Returns false, and clears nothing, if some fail.
bool moveWork(KeySpace &from, KeySpace &to)
{
    for (const QByteArray &key : from.drafts().keys())
        from.drafts().collect(key);
    to.preferences().copyFrom(from.preferences());
    SavedWork work = workIn(from);
    work.drafts.clear(); // workIn() omits large drafts and decrypted text, so copy the drafts in full
    for (const QByteArray &key : from.drafts().keys())
        work.drafts += *from.drafts().find(key);
    work.newKey = from.drafts().newKey();
    work.masks = from.drafts().masks()->all();
    if (!to.pending().restore(work, to.templates()))
        return false;
    if (WorkKeeper *const keeper = to.workKeeper()) {
        if (!from.workPath().isEmpty())
            work.secrets = from.workKeeper()->secrets().stored;
        keeper->addStoredSecrets(work);
        (void)keeper->save(); // a failed save shows its own message in the tab
    }
    from.stopKeepingWork();
    from.pending().clear();
    if (!from.journal().log()) // otherwise closing the former tab would warn that its undo is lost
        from.journal().clear();
    return true;
}

bool hasConfirmedHistory(const LiveFeed &feed)
{
    return feed.state() == LiveFeed::State::Live || feed.isPolling();
}

/// Copies when each revision was seen to the new tab's feed, because the timeline file may lack the latest
/// times. Waits until `to` is live, because a feed may clear these times before that.
void copyRevisionTimes(const LiveFeed &from, LiveFeed &to, SessionView &next)
{
    if (!hasConfirmedHistory(from))
        return;
    auto *const waiting = new QObject(&next);
    const auto copyIfLive = [&to, &next, waiting, marks = from.clock().marks(), cluster = from.clusterId()] {
        if (!hasConfirmedHistory(to) && !to.lastError())
            return;
        to.disconnect(waiting);
        waiting->deleteLater();
        // Copy nothing if `to` has an error or another ID: the cluster may have been restored meanwhile.
        if (!hasConfirmedHistory(to) || to.clusterId() != cluster)
            return;
        to.clock().addEarlierMarks(marks);
        if (TimelineRecorder *const recorder = next.observers().recorder())
            recorder->saveSoon();
    };
    QObject::connect(&to, &LiveFeed::stateChanged, waiting, copyIfLive);
    copyIfLive();
}

} // namespace

bool TabHandover::wouldReopeningLoseWork(SessionView &former)
{
    const Session &session = former.session();
    return std::ranges::any_of(session.links(), [&session](Link *link) {
        return session.settings().profile.isNull() ||
               (link->keys().workPath().isEmpty() && !workIn(link->keys()).isEmpty());
    });
}

TabHandover::TabHandover(MainWindow &window, SessionView &former, SessionView &next)
    : QObject(&next)
    , m_window(window)
    , m_former(&former)
    , m_next(next)
{
    if (former.session().isReadOnly() && !former.session().settings().readOnly) // set by the user
        next.session().setReadOnly(true);
    if (!next.session().settings().keepWork)
        former.session().stopKeepingWork();
    next.showWorkspace(former.currentWorkspace());
    connect(&m_poll, &QTimer::timeout, this, &TabHandover::finishIfReady);
    m_poll.start(handoverPollInterval);
}

KeySpace *TabHandover::destinationOf(Link &link) const
{
    const SessionSettings &before = m_former->session().settings();
    const SessionSettings &now = m_next.session().settings();
    // Compare addresses, not cluster ids: all servers that are started with the default flags share one id.
    const bool isSameAddress = now.tunnel == before.tunnel && now.basePath == before.basePath &&
                               std::ranges::any_of(before.endpoints.urls(), [&now](const QUrl &url) {
                                   return now.endpoints.urls().contains(url);
                               });
    Link *const other = m_next.session().linkOf(link.api());
    return isSameAddress && other ? &other->keys() : nullptr;
}

bool TabHandover::canMoveWorkToNewTab() const
{
    Session &former = m_former->session();
    const Session &next = m_next.session();
    const auto canMove = [&](Link *link) {
        KeySpace &from = link->keys();
        KeySpace *const to = destinationOf(*link);
        if (from.writer().writesUnderWay() > 0) // these writes are not in the journal yet
            return false;
        if (workIn(from).isEmpty())
            return to || !next.isLookingForMore();
        // If the former tab saves its work on disk, wait until the new tab can save it too.
        return to && (to->drafts().isKept() || !from.drafts().isKept());
    };
    return next.firstLink() && !former.jobs().isWriting() && std::ranges::all_of(former.links(), canMove);
}

void TabHandover::finishIfReady()
{
    if (m_former && !canMoveWorkToNewTab())
        return;
    m_poll.stop();
    deleteLater();
    if (!m_former)
        return;
    const QJsonObject states = m_former->workspaceStates();
    bool isAllMoved = true;
    for (Link *const link : m_former->session().links()) {
        if (KeySpace *const destination = destinationOf(*link)) {
            copyRevisionTimes(link->keys().feed(), destination->feed(), m_next);
            isAllMoved = moveWork(link->keys(), *destination) && isAllMoved;
        }
    }
    m_next.restoreWorkspaces(states);
    if (!isAllMoved)
        return;
    if (m_former->session().settings().profile.isNull()) { // an unsaved address: delete its local data
        m_former->session().setKeepsHistory(false);
        m_former->session().stopKeepingWork();
    }
    m_window.replaceTab(*m_former, m_next);
}

} // namespace etcdscope
