// SPDX-License-Identifier: Apache-2.0
#include "app/storage/workshelf.h"

#include "app/cli/connectionnames.h"
#include "app/storage/historykeeper.h"
#include "app/storage/keychainnotice.h"
#include "app/storage/workoffer.h"
#include "core/connections/session/session.h"
#include "core/edit/writes/storage/savedwork.h"
#include "core/edit/writes/storage/workkeysource.h"
#include "core/values/preferences/preferences.h"
#include "ui/window/frame/sessionview.h"

#include <QDir>
#include <QFileInfo>

#include <utility>

namespace etcdscope {

namespace {

/// Whether the cluster may still turn out to need a login. Until then it is not known whose work is wanted.
bool mayAskForLogin(KeySpace &keys)
{
    const LiveFeed &feed = keys.feed();
    if (feed.lastError())
        return feed.lastError()->kind == ErrorKind::Unauthenticated;
    return !feed.position().isValid() && keys.index().keyCount() == 0;
}

} // namespace

WorkShelf::WorkShelf(SessionView &view, const QString &folder, WorkKeySource *workKeys)
    : QObject(&view)
    , m_view(view)
    , m_folder(folder)
    , m_workKeys(workKeys)
    , m_notice(new KeychainNotice(view, workKeys))
    , m_messages(view, workKeys, *m_notice)
    , m_cleanup(view, folder, workKeys, m_messages)
{
    connect(&view.session(), &Session::statusChanged, this, &WorkShelf::look);
    connect(&view.session(), &Session::keepingWorkStopped, this, &WorkShelf::followSettings);
    connect(&view.session(), &Session::keepsHistoryChanged, this, &WorkShelf::followSettings);
    if (workKeys)
        connect(workKeys, &WorkKeySource::keyAdded, this, &WorkShelf::keepHistories);
    followSettings();
}

void WorkShelf::followSettings()
{
    if (keepsOnlyHistory(m_view) && m_workKeys) {
        letFinish(m_workKeys->loadOrCreateEncryptionKey(), this,
                  [this](const Result<void> &) { keepHistories(); });
    } else if (keepsOnlyHistory(m_view)) {
        keepHistories();
    } else if (!m_view.session().settings().keepWork) {
        for (Place &place : m_places) {
            place.offer->setHistoryKeeper(nullptr);
            if (place.history)
                std::exchange(place.history, nullptr)->stopAndMoveEditsToTab();
        }
        m_cleanup.cleanUpWorkFiles();
    }
}

/// A key that is known stays known, so a keeper that starts with one never writes in the clear.
void WorkShelf::keepHistories()
{
    if (!keepsOnlyHistory(m_view))
        return;
    m_cleanup.cleanUpWorkFiles();
    for (auto [link, place] : m_places.asKeyValueRange()) {
        if (hasWorkKey(m_workKeys)) {
            keepHistory(link->keys(), place);
            continue;
        }
        place.offer->findOtherWorkFilesToRestore();
        if (!link->keys().journal().runs().empty() ||
            !WorkKeeper::filesIn(m_folder, QFileInfo(place.path).fileName()).isEmpty())
            m_messages.reportHistoryNotKept();
    }
}

void WorkShelf::keepHistory(KeySpace &space, Place &place)
{
    if (place.history)
        return;
    auto *const history = new HistoryKeeper(space, place.path, this);
    place.history = history;
    WorkKeeper &keeper = history->keeper();
    place.offer->setHistoryKeeper(&keeper);
    m_messages.connectHistoryKeeper(keeper);
    connect(&keeper, &WorkKeeper::restored, this, [this, history] {
        if (const SavedWork stored = history->storedWork(); stored.hasUnwritten())
            m_cleanup.proposeRestoringEdits(stored, history->keeper().path(),
                                            [history] { history->removeStoredEdits(); });
    });
    connect(&keeper, &WorkKeeper::restored, place.offer, &WorkOffer::findOtherWorkFilesToRestore);
    startKeeper(space, keeper);
}

void WorkShelf::look()
{
    bool mayAsk = false;
    const auto links = m_view.session().links();
    for (Link *link : links) {
        const auto &status = link->pulse().status();
        if (!status || status->clusterId == 0 || m_places.contains(link))
            continue;
        KeySpace &keys = link->keys();
        if (!m_followed.contains(link)) {
            m_followed.insert(link);
            keepPreferences(*link);
            connect(&keys.feed(), &LiveFeed::stateChanged, this, &WorkShelf::look);
            connect(&keys.feed(), &LiveFeed::firstRows, this, &WorkShelf::look);
            connect(&keys.journal(), &Journal::settled, this,
                    [this, &keys](quint64 run) { m_messages.reportInterruptedRun(keys.journal(), run); });
        }
        if (m_view.session().user().isEmpty() && mayAskForLogin(keys))
            continue;
        const QString path = pathFor(*link);
        auto *const offer = new WorkOffer(m_view, keys, path, m_workKeys, *m_notice);
        m_places.insert(link, {.path = path, .offer = offer});
        m_cleanup.addLink(*link);
        connect(&keys.journal(), &Journal::added, this, [this] {
            // The keychain may be there by now. If not, this is the time to say so.
            if (keepsOnlyHistory(m_view) && !hasWorkKey(m_workKeys) &&
                !m_messages.hasReportedHistoryNotKept())
                followSettings();
        });
        if (m_view.session().settings().keepWork) {
            WorkKeeper &keeper = keys.keepWork(path);
            m_messages.connectEditKeeper(keys, keeper);
            startKeeper(keys, keeper);
            connect(&keeper, &WorkKeeper::restored, offer, &WorkOffer::findOtherWorkFilesToRestore);
        } else {
            if (!keepsOnlyHistory(m_view))
                offer->findOtherWorkFilesToRestore();
            mayAsk = true;
        }
    }
    if (mayAsk)
        followSettings();
}

/// The keys of the two APIs are apart, and so is the work on them.
QString WorkShelf::pathFor(Link &link) const
{
    return QDir(m_folder).filePath(WorkName{.connection = shelfName(m_view.session().settings()),
                                            .cluster = link.pulse().status()->clusterId,
                                            .user = WorkName::tagOf(m_view.session().user()),
                                            .isV2 = link.api() == Api::V2}
                                       .fileName());
}

void WorkShelf::startKeeper(KeySpace &space, WorkKeeper &keeper)
{
    const auto noteOrigin = [&keeper, &session = m_view.session()] {
        const QByteArray user = session.user();
        keeper.addOrigin({.connection = session.name(),
                          .users = user.isEmpty() ? QByteArrayList() : QByteArrayList{user}});
    };
    // Somebody who has only signed in has no share in the work.
    connect(&space.journal(), &Journal::added, &keeper, noteOrigin);
    connect(&space.drafts(), &DraftStore::changed, &keeper, noteOrigin);
    connect(&space.drafts(), &DraftStore::newKeyChanged, &keeper, noteOrigin);
    connect(&space.stage(), &Stage::edited, &keeper, noteOrigin);
    noteOrigin();
    keeper.useKeys(m_workKeys);
    if (m_view.session().settings().keepSecrets && !keepsOnlyHistory(m_view))
        keeper.keepSecrets();
    m_messages.connectKeeper(keeper);
    keeper.start();
}

/// They belong to the connection, whichever cluster answers there.
void WorkShelf::keepPreferences(Link &link)
{
    Preferences &preferences = link.keys().preferences();
    connect(&preferences, &Preferences::failed, this, [this](const QString &path) {
        m_view.showProblem(tr("Your choice could not be saved to disk. It lasts until this tab is closed."),
                           path);
    });
    preferences.keepIn(preferencesPath(QFileInfo(m_folder).path(), m_view.session().settings(), link.api()),
                       m_view.session().settings().keepWork);
}

} // namespace etcdscope
