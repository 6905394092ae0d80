// SPDX-License-Identifier: Apache-2.0
#include "app/storage/workoffer.h"

#include "app/storage/keychainnotice.h"
#include "app/storage/workmessages.h"
#include "core/base/async/chained.h"
#include "core/base/files/fileaccess.h"
#include "core/base/files/fileclaim.h"
#include "core/connections/session/session.h"
#include "core/edit/writes/storage/savedwork.h"
#include "core/edit/writes/storage/workkeysource.h"
#include "core/values/preferences/preferences.h"
#include "ui/text/format.h"
#include "ui/window/frame/messagestack.h"
#include "ui/window/frame/sessionview.h"

#include <QCryptographicHash>
#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>

#include <utility>

namespace etcdscope {

namespace {

constexpr int lookAgainPause = 2'000; // milliseconds

QByteArray topicOfWork(const QString &path)
{
    return "work " + path.toUtf8();
}

} // namespace

WorkName WorkName::of(const QString &path)
{
    static const QRegularExpression pattern(
        QStringLiteral(R"(^(.+)-([0-9a-f]{16})(?:-u([0-9a-f]+))?(-v2)?\.work$)"));
    const QRegularExpressionMatch match = pattern.match(QFileInfo(path).fileName());
    return {.connection = match.captured(1),
            .cluster = match.captured(2).toULongLong(nullptr, 16),
            .user = match.captured(3),
            .isV2 = match.capturedLength(4) > 0};
}

QString WorkName::tagOf(const QByteArray &user)
{
    return user.isEmpty() ? QString()
                          : QString::fromLatin1(
                                QCryptographicHash::hash(user, QCryptographicHash::Sha256).toHex().first(16));
}

QString WorkName::fileName() const
{
    return QStringLiteral("%1-%2%3%4.work")
        .arg(connection)
        .arg(cluster, 16, 16, QLatin1Char('0'))
        .arg(user.isEmpty() ? QString() : QStringLiteral("-u") + user,
             isV2 ? QStringLiteral("-v2") : QString());
}

bool WorkName::belongsToUser(const QByteArray &name, const WorkOrigin &origin) const
{
    return origin.users.contains(name) || (user.isEmpty() ? origin.users.isEmpty() : user == tagOf(name));
}

WorkOffer::WorkOffer(SessionView &view, KeySpace &keys, const QString &ownPath, WorkKeySource *workKeys,
                     KeychainNotice &notice)
    : QObject(&view)
    , m_view(view)
    , m_keys(keys)
    , m_ownPath(ownPath)
    , m_workKeys(workKeys)
    , m_notice(notice)
    , m_user(view.session().user())
{
    m_again.setSingleShot(true);
    m_again.setInterval(lookAgainPause);
    connect(&m_again, &QTimer::timeout, this, &WorkOffer::findOtherWorkFilesToRestore);
    connect(&view.session(), &Session::refreshed, this, [this] {
        const QByteArray user = m_view.session().user();
        if (std::exchange(m_user, user) == user)
            return;
        for (const QString &path : std::exchange(m_seen, {}))
            m_view.messages().dismiss(topicOfWork(path));
        findOtherWorkFilesToRestore();
    });
}

WorkKeeper *WorkOffer::ownKeeper() const
{
    return m_historyKeeper ? m_historyKeeper : m_keys.workKeeper();
}

void WorkOffer::findOtherWorkFilesToRestore()
{
    const WorkName own = WorkName::of(m_ownPath);
    const WorkKeeper *const keeper = ownKeeper();
    for (const QString &path : WorkKeeper::filesIn(QFileInfo(m_ownPath).path(), QStringLiteral("*.work"))) {
        const WorkName name = WorkName::of(path);
        // Skip this tab's own file. If the tab saves nothing, leave its connection's files to WorkCleanup.
        const bool isOwn = keeper ? path == m_ownPath : name.connection == own.connection;
        const bool isSameClusterAndApi = name.cluster == own.cluster && name.isV2 == own.isV2;
        const bool isIgnored = keeper && keeper->origin().otherClusters.contains(name.fileName());
        if (!isSameClusterAndApi || isOwn || m_seen.contains(path) || isIgnored)
            continue;
        m_seen.insert(path);
        withWorkKeys(
            m_workKeys, this, [path](WorkKeys &keys) { return WorkKeeper::peek(path, &keys); },
            [this, path](const std::optional<SavedWork> &work, bool isKeyMissing) {
                if (isKeyMissing)
                    return reportMissingKey(path);
                if (work)
                    return restoreOrProposeWork(path, *work);
                m_seen.remove(path);
                m_again.start();
            });
    }
}

void WorkOffer::reportMissingKey(const QString &path)
{
    const auto retry = [this, path] {
        m_view.messages().dismiss(topicOfWork(path));
        m_seen.remove(path);
        findOtherWorkFilesToRestore();
    };
    if (m_notice.showIfLocked(KeychainNotice::Effect::OtherDataUnread)) {
        connect(m_workKeys, &WorkKeySource::keychainUnlocked, this, retry, Qt::SingleShotConnection);
        return;
    }
    m_view.messages().show(topicOfWork(path),
                           {.text = tr("Other local data for a cluster with this ID cannot be decrypted, "
                                       "because its key is not available."),
                            .details = path,
                            .buttons = {{.text = tr("Retry"),
                                         .objectName = QStringLiteral("session.retryOtherKey"),
                                         .clicked = retry}}});
}

void WorkOffer::restoreOrProposeWork(const QString &path, const SavedWork &work)
{
    const WorkName name = WorkName::of(path);
    if (work.isEmpty() || !name.belongsToUser(m_user, work.origin))
        return;
    // All users of a connection shared one file in the older format. Restore such a file without asking.
    if (work.isOfOlderFormat && name.connection == WorkName::of(m_ownPath).connection)
        restoreWork(path);
    else
        showRestoreMessage(path, work);
}

void WorkOffer::showRestoreMessage(const QString &path, const SavedWork &work)
{
    const QString found = work.origin.connection.isEmpty()
                              ? tr("Another connection has local data for this cluster ID.")
                              : tr("“%1” has local data for this cluster ID.").arg(work.origin.connection);
    const QString contents = tr("Restore it if this is the same cluster; nothing is written. Unsaved edits: "
                                "%1, staged changes: %2, change history entries: %3.")
                                 .arg(formatNumber(work.editCount()), formatNumber(work.staged.size()),
                                      formatNumber(qint64(work.runs.size())));
    MessageStack::Message message{.text = found + u' ' + contents, .details = path};
    qsizetype bytes = 0;
    for (const JournalRun &run : work.runs)
        bytes += run.summary().bytes;
    if (m_keys.journal().byteSize() + bytes > m_keys.journal().byteLimit())
        message.text += u' ' + tr("The change history would exceed its limit and drop its oldest entries.");
    message.buttons.push_back({.text = tr("Restore Edits"),
                               .objectName = QStringLiteral("session.takeWork"),
                               .clicked = [this, path] { restoreWork(path); }});
    if (WorkKeeper *const keeper = ownKeeper()) {
        message.buttons.push_back({.text = tr("Ignore"),
                                   .objectName = QStringLiteral("session.declineWork"),
                                   .clicked = [this, keeper, path] {
                                       m_view.messages().dismiss(topicOfWork(path));
                                       keeper->addOrigin({.otherClusters = {QFileInfo(path).fileName()}});
                                   }});
    }
    m_view.messages().show(topicOfWork(path), message);
}

/// Reads the file again, because it may have changed since the message was shown.
void WorkOffer::restoreWork(const QString &path)
{
    m_view.messages().dismiss(topicOfWork(path));
    withWorkKeys(
        m_workKeys, this,
        [path, rules = m_keys.preferences().rules().secrets()](WorkKeys &keys) {
            return WorkKeeper::peek(path, &keys, rules);
        },
        [this, path](const std::optional<SavedWork> &work, bool isKeyMissing) {
            if (isKeyMissing)
                return reportMissingKey(path);
            if (!work) {
                m_seen.remove(path);
                m_again.start();
                return m_view.showInformation(tr("Those edits are now open in another tab or window."));
            }
            if (WorkKeeper *const keeper = ownKeeper())
                keeper->addStoredSecrets(*work);
            WorkMessages::reportLostWork(m_view, path, work->withheld);
            if (!m_keys.pending().restore(*work, m_keys.templates()))
                return m_view.showInformation(
                    tr("Some edits were restored. The rest stay on disk, because this tab has other edits of "
                       "the same keys or no space for the previous values."));
            m_view.showInformation(tr("Edits restored. Nothing was written to the cluster."));
            if (WorkKeeper *const keeper = ownKeeper();
                keeper && !(m_historyKeeper && work->hasUnwritten())) {
                letFinish(keeper->save(), this, [this, path](const Result<void> &saved) {
                    if (saved && ownKeeper())
                        removeRestoredFile(path);
                });
            }
        });
}

void WorkOffer::removeRestoredFile(const QString &path)
{
    // If the file is named after another etcd user, do not delete it. Only record not to offer it again.
    if (const QString owner = WorkName::of(path).user; !owner.isEmpty() && owner != WorkName::tagOf(m_user))
        return ownKeeper()->addOrigin({.otherClusters = {QFileInfo(path).fileName()}});
    if (!WorkKeeper::remove(path) || m_historyKeeper)
        return;
    // An unfinished copy of keys has its progress in this file. Move that file too.
    const QLatin1String copy(".copy");
    if (QFile::exists(path + copy) && FileClaim(path + copy).take() == FileClaim::Outcome::Ours &&
        renameFile(path + copy, m_ownPath + copy))
        emit m_keys.workKept();
}

} // namespace etcdscope
