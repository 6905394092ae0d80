// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QSet>
#include <QString>
#include <QTimer>

#include "app/cli/connectionnames.h"

namespace etcdscope {

class KeychainNotice;
class KeySpace;
class SessionView;
class WorkKeeper;
class WorkKeySource;
struct SavedWork;
struct WorkOrigin;

/// The parts of a work file's name: "<connection>-<cluster>[-u<user>][-v2].work".
struct WorkName
{
    QString connection; ///< the connection's ID; see shelfName()
    quint64 cluster = 0;
    QString user; ///< a hash of the etcd user's name; see tagOf()
    bool isV2 = false;

    /// Parses the file name of `path`. If it has another form, `cluster` is 0.
    [[nodiscard]] static WorkName of(const QString &path);
    /// A hash of an etcd user's name; empty if no user is signed in.
    [[nodiscard]] static QString tagOf(const QByteArray &user);
    [[nodiscard]] QString fileName() const;
    /// Whether the file has edits of the etcd user `name`. A file that names no user belongs to everybody.
    [[nodiscard]] bool belongsToUser(const QByteArray &name, const WorkOrigin &origin) const;
};

/// Offers to restore the edits that the same user has made on the same cluster through another address or
/// connection. The user must confirm, because clusters that one script has set up share their cluster id. A
/// work file that is open in another tab is offered after that tab has closed.
class WorkOffer final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(WorkOffer)

public:
    /// `ownPath` is the work file of `keys`, even if the session saves no work. `workKeys` may be null.
    WorkOffer(SessionView &view, KeySpace &keys, const QString &ownPath, WorkKeySource *workKeys,
              KeychainNotice &notice);

    /// Searches other work files for the current user's work. Call it after the tab's own file has been read.
    void findOtherWorkFilesToRestore();
    /// Sets the keeper of a tab that saves only its journal (see HistoryKeeper). May be null.
    void setHistoryKeeper(WorkKeeper *keeper) { m_historyKeeper = keeper; }

private:
    [[nodiscard]] WorkKeeper *ownKeeper() const;
    void reportMissingKey(const QString &path);
    void restoreOrProposeWork(const QString &path, const SavedWork &work);
    void showRestoreMessage(const QString &path, const SavedWork &work);
    void restoreWork(const QString &path);
    void removeRestoredFile(const QString &path);

    SessionView &m_view;
    KeySpace &m_keys;
    const QString m_ownPath;
    WorkKeySource *const m_workKeys;
    KeychainNotice &m_notice;
    WorkKeeper *m_historyKeeper = nullptr;
    QByteArray m_user;
    QSet<QString> m_seen; // files that were read for this user, or are being read
    QTimer m_again;       // retries the files that are open in another tab
};

} // namespace etcdscope
