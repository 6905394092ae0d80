// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/timeline/timelineevent.h"
#include "core/apps/definitions/appdefinition.h"
#include "core/base/async/call.h"
#include "core/keys/feed/watchedchanges.h"

#include <QHash>
#include <QObject>

#include <functional>
#include <vector>

namespace etcdscope {

class Apps;
class KeySpace;

/// Finds events of recognized apps in the watch, for a KeysObserver: an app's leader was elected, changed or
/// lost, or a service lost its last instance. It reads only the leader keys, to learn who leads at first.
class AppObserver final : public QObject
{
    Q_DISABLE_COPY_MOVE(AppObserver)

public:
    /// The limits below apply to each period. Further events are only counted, in one AppEventsOmitted event.
    static constexpr qint64 period = qint64(10) * 60'000; ///< in milliseconds
    static constexpr int maxEventsOfKey = 20;
    static constexpr int maxEventsOfApp = 100;

    /// `publish` adds an event and sets its id, or updates the event with that id. `keys` is borrowed.
    AppObserver(KeySpace &keys, std::function<void(TimelineEvent &)> publish);

    /// Call this right after the index has applied `changes`. Times are milliseconds since 1970.
    void addChanges(const WatchedChanges &changes, qint64 now, bool isLate);
    /// Publishes the events from addChanges(). Call it a moment later, when RevisionClock can date them.
    void publishQueuedEvents();
    /// Publishes the queued events, and forgets all apps and leaders. Call it after the cluster was restored.
    void forgetHistory();
    [[nodiscard]] bool isReadingLeaders() const { return m_reading.isActive(); }

private:
    struct Leader
    {
        QByteArray name; ///< empty = nobody leads
        qint64 revision = 0;
    };
    struct Found
    {
        TimelineEvent event;
        qint64 arrived = 0;
        bool isLate = false;
    };
    struct Place
    {
        const AppInstallation *app = nullptr; ///< points into m_installations; valid until that changes
        const AppObjectType *type = nullptr;
        QByteArray subject = {}; ///< the leader key, or the folder of the service
    };

    void updateInstallations();
    void readLeaders();
    [[nodiscard]] Place findAppObject(QByteArrayView key, AppObjectType::Role role) const;
    void detectLeaderChange(const Place &place, const EntryBatch::Item &item, QByteArrayView value);
    void detectEmptiedService(const Place &place, const std::vector<const EntryBatch::Item *> &changes);
    void queueEvent(const Place &place, qint64 revision, TimelineEvent event);

    KeySpace &m_keys;
    Apps &m_apps;
    const std::function<void(TimelineEvent &)> m_publish;
    QHash<QByteArray, AppInstallation> m_installations; // by root folder; includes apps with no keys left
    QHash<QByteArray, Leader> m_leaders; // by leader key; cleared when the watch may have missed changes
    Call<void> m_reading;
    std::vector<Found> m_found;

    QHash<QByteArray, int> m_eventsOfKey; // event counts of the current `period`, by key or folder
    QHash<QString, int> m_eventsOfApp;
    TimelineEvent m_omitted;
    qint64 m_periodBegan = 0;
};

} // namespace etcdscope
