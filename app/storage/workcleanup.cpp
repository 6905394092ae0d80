// SPDX-License-Identifier: Apache-2.0
#include "app/storage/workcleanup.h"

#include "app/cli/connectionnames.h"
#include "app/storage/workmessages.h"
#include "app/storage/workoffer.h"
#include "core/connections/profiles/profilestore.h"
#include "core/connections/session/session.h"
#include "core/edit/writes/storage/savedwork.h"
#include "core/edit/writes/storage/workfiles.h"
#include "core/edit/writes/storage/workkeysource.h"
#include "ui/window/frame/messagestack.h"
#include "ui/window/frame/sessionview.h"

#include <QDir>
#include <QFile>

#include <algorithm>
#include <chrono>

namespace etcdscope {

bool keepsOnlyHistory(SessionView &view)
{
    return view.session().settings().keepHistory && !view.session().settings().keepWork;
}

bool hasWorkKey(const WorkKeySource *source)
{
    return source && source->loadedKeys().latest();
}

void cleanUpAfterCrashes(const QString &folder, const ProfileStore &profiles)
{
    for (const QString &path : WorkKeeper::filesIn(folder, QStringLiteral("*.work"))) {
        // The log does not record this consent, so the connection has to tell.
        const auto profile = profiles.profile(QUuid::fromString(WorkName::of(path).connection));
        if (!profile || !profile->keepWork || !profile->keepSecrets)
            removeValuesLeftByCrash(path);
    }
}

WorkCleanup::WorkCleanup(SessionView &view, const QString &folder, WorkKeySource *workKeys,
                         WorkMessages &messages)
    : m_view(view)
    , m_folder(folder)
    , m_workKeys(workKeys)
    , m_messages(messages)
{
    m_retry.setSingleShot(true);
    m_retry.setInterval(std::chrono::seconds(2));
    connect(&m_retry, &QTimer::timeout, this, &WorkCleanup::cleanUpWorkFiles);
}

void WorkCleanup::cleanUpWorkFiles()
{
    const QDir folder(m_folder);
    const QString pattern = shelfName(m_view.session().settings()) + QLatin1String("-*.work");
    const QStringList files = WorkKeeper::filesIn(m_folder, pattern);
    for (const QString &copy : folder.entryList({pattern + QLatin1String(".copy")}, QDir::Files))
        QFile::remove(folder.filePath(copy)); // the saved progress of an unfinished copy of keys
    if (keepsOnlyHistory(m_view) && hasWorkKey(m_workKeys)) // WorkKeyring will encrypt the files
        return;
    for (const QString &path : files) {
        if (m_locked.contains(path))
            continue;
        withWorkKeys( // a history-only session passes no encryption keys, so its encrypted files stay
            keepsOnlyHistory(m_view) ? nullptr : m_workKeys, this,
            [path](WorkKeys &keys) { return WorkKeeper::removeJournal(path, &keys); },
            [this, path](const std::optional<SavedWork> &left, bool isKeyMissing) {
                if (isKeyMissing && keepsOnlyHistory(m_view))
                    return;
                if (isKeyMissing) {
                    m_locked.insert(path);
                    m_messages.reportMissingKey(path, {}, [this, path] {
                        m_locked.remove(path);
                        cleanUpWorkFiles();
                    });
                } else if (!left) {
                    m_retry.start(); // the file is open in another tab
                } else if (left->hasUnwritten()) {
                    proposeRestoringEdits(*left, path, [path] { (void)WorkKeeper::remove(path); });
                }
            });
    }
}

void WorkCleanup::proposeRestoringEdits(const SavedWork &left, const QString &path,
                                        const std::function<void()> &remove)
{
    const auto links = m_view.session().links();
    const WorkName name = WorkName::of(path);
    const auto found = std::ranges::find_if(links, [&](Link *link) {
        const auto &status = link->pulse().status();
        const bool isSameCluster = status && status->clusterId == name.cluster;
        return m_links.contains(link) && isSameCluster && (link->api() == Api::V2) == name.isV2;
    });
    if (found == links.end() || m_offered.contains(path) ||
        !name.belongsToUser(m_view.session().user(), left.origin))
        return;
    m_offered.insert(path);
    KeySpace &space = (*found)->keys();
    QByteArrayList keys;
    for (const Draft &draft : left.drafts)
        keys += draft.key;
    if (!left.newKey.isEmpty())
        keys += left.newKey.name.toUtf8();
    for (const SharedChange &change : left.staged)
        keys += change->write.key;
    const QByteArray topic = "left " + path.toUtf8();
    const auto restore = [this, &space, remove, left, topic] {
        m_view.messages().dismiss(topic);
        // Delete the file only if all its edits were restored. The tab's own edit of a key is never replaced.
        if (space.pending().restoreUnwritten(left))
            remove();
    };
    const auto discard = [this, remove, topic] {
        m_view.messages().dismiss(topic);
        remove();
    };
    m_view.messages().show(
        topic,
        {.severity = Severity::Warning,
         .text =
             tr("%n unsaved edit(s) from an earlier session: %1. This session does not keep edits on disk.",
                nullptr, int(keys.size()))
                 .arg(shortKeyList(keys)),
         .buttons = {
             {.text = tr("Continue Editing"),
              .objectName = QStringLiteral("keptEdits.restore"),
              .clicked = restore},
             {.text = tr("Discard"), .objectName = QStringLiteral("keptEdits.delete"), .clicked = discard}}});
}

} // namespace etcdscope
