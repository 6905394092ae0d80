// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QHash>
#include <QObject>
#include <QPointer>
#include <QSet>
#include <QStringList>
#include <QUuid>

namespace etcdscope {

class IndexCache;
class ProfileStore;
class Session;
class SessionView;
class TimelineStore;
class VisitLog;
struct SessionSettings;

/// The folders with the key names and the timelines of all connections, a file for each; see IndexCache and
/// TimelineStore. A file is deleted as soon as its connection keeps nothing on disk or is removed, and after
/// 30 days without a change. The shelf also deletes the recent keys of such a connection, and the preferences
/// of a removed one. The visits of a connection stay until it is removed or turns them off.
class CacheShelf final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(CacheShelf)

public:
    /// `profiles` is borrowed. The shelf has to outlive the sessions, because they write as they end.
    CacheShelf(const QString &stateFolder, const ProfileStore &profiles, QObject *parent = nullptr);
    ~CacheShelf() override;

    /// Gives a session that is not open yet its cache. Without consent, deletes its files and returns null.
    [[nodiscard]] IndexCache *provide(Session &session);
    /// Lets a connection without a timeline go on from the saved one of another. Call it before provide().
    void copyTimeline(const SessionSettings &from, const SessionSettings &to) const;
    /// Gives the view the store of its timeline, before its session has opened. Lets the view say why
    /// `cache`, from provide(), was not used, and what is wrong with the file of the timeline.
    void equip(SessionView &view, const IndexCache &cache);
    /// Lets a saved connection record its visit, and the view report a bad file. Call it before the session
    /// has opened.
    void keepVisits(SessionView &view);

private:
    /// Also deletes the files whose names begin with one of `unwanted`.
    void tidy(const QStringList &unwanted = {});

    const QString m_folder;
    const QString m_timelines;   // a folder
    const QString m_visits;      // a folder
    const QString m_preferences; // a folder
    const ProfileStore &m_profiles;
    QSet<QUuid> m_removed;
    QSet<QUuid> m_known;
    QSet<QUuid> m_consenting;
    QMultiHash<QUuid, QPointer<IndexCache>> m_caches; // by profile
    QMultiHash<QUuid, QPointer<TimelineStore>> m_stores;
    QMultiHash<QUuid, QPointer<VisitLog>> m_logs;
};

} // namespace etcdscope
