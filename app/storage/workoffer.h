// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QSet>
#include <QString>
#include <QTimer>

#include "app/common/connectionnames.h"

namespace etcdscope {

class KeychainNotice;
class KeySpace;
class SessionView;
class WorkKeeper;
class WorkKeySource;
struct SavedWork;
struct WorkOrigin;

/// The parts of the name of a file with work: "<connection>-<cluster>[-u<user>][-v2].work".
struct WorkName
{
    QString connection; ///< see shelfName()
    quint64 cluster = 0;
    QString user; ///< see tagOf()
    bool isV2 = false;

    /// The cluster is 0 if this is no such name.
    [[nodiscard]] static WorkName of(const QString &path);
    /// A hash of a user's name; empty for nobody.
    [[nodiscard]] static QString tagOf(const QByteArray &user);
    [[nodiscard]] QString fileName() const;
    /// Whether the user `name` has worked in this file, or nobody who was signed in.
    [[nodiscard]] bool isFor(const QByteArray &name, const WorkOrigin &origin) const;
};

/// Offers the work that the same user has done on the same cluster through another address or connection.
/// Clusters that one script has made share an id, so only the person can tell that it is the same cluster.
/// Work that is open in another tab is offered when that tab has closed.
class WorkOffer final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(WorkOffer)

public:
    /// `view` becomes the parent. `ownPath` is the file of `keys`, also if the session keeps no work.
    /// `workKeys` and `notice` are borrowed. `workKeys` may be null.
    WorkOffer(SessionView &view, KeySpace &keys, const QString &ownPath, WorkKeySource *workKeys,
              KeychainNotice &notice);

    /// Looks for the work of the session's present user. The file of `keys` must have been read by now.
    void look();
    /// Says who saves the journal, if `keys` has no keeper for all of its work. Borrowed; null = nobody.
    void setHistoryKeeper(WorkKeeper *keeper) { m_historyKeeper = keeper; }

private:
    [[nodiscard]] WorkKeeper *ownKeeper() const;
    void reportMissingKey(const QString &path);
    void consider(const QString &path, const SavedWork &work);
    void offer(const QString &path, const SavedWork &work);
    void takeOver(const QString &path);
    void removeTaken(const QString &path);

    SessionView &m_view;
    KeySpace &m_keys;
    const QString m_ownPath;
    WorkKeySource *const m_workKeys;
    KeychainNotice &m_notice;
    WorkKeeper *m_historyKeeper = nullptr;
    QByteArray m_user;
    QSet<QString> m_seen; // files that were read for this user, or are being read
    QTimer m_again;       // while a file has a keeper
};

} // namespace etcdscope
