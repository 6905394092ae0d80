// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/appobserver.h"

#include "core/analysis/timeline/foldertally.h"
#include "core/analysis/timeline/revisionchanges.h"
#include "core/apps/definitions/apps.h"
#include "core/base/async/foreachcall.h"
#include "core/edit/writes/keyspace.h"
#include "core/keys/feed/livefeed.h"

#include <QRegularExpression>

#include <algorithm>
#include <map>
#include <utility>

namespace etcdscope {

namespace {

constexpr qsizetype maxLeaders = 3'000;
constexpr qsizetype comparedLeaderBytes = 128; // the watch truncates values, so only a prefix is compared
constexpr int maxVisitedAppKeys = 10'000;

/// Whether the change creates its key. v2 has no versions, but sets `impliesDirectories` only for a new key.
bool createsKey(const EntryBatch::Item &item)
{
    return !item.isDelete && (item.version == 1 || (item.version == 0 && item.impliesDirectories));
}

/// Returns a leader key's value if it is a plain name, else nothing: events are saved, so hold no secrets.
QString leaderName(const QByteArray &value, const AppObjectType &type)
{
    static const QRegularExpression plain(QStringLiteral(R"(^[\w.:\[\]-]{1,64}\z)"));
    const QString name = QString::fromLatin1(value);
    return type.secrets.isEmpty() && plain.match(name).hasMatch() ? name : QString();
}

} // namespace

AppObserver::AppObserver(KeySpace &keys, std::function<void(TimelineEvent &)> publish)
    : m_keys(keys)
    , m_apps(Apps::of(keys))
    , m_publish(std::move(publish))
{
    connect(&m_apps, &Apps::installationsChanged, this, &AppObserver::updateInstallations);
    connect(&keys.feed(), &LiveFeed::stateChanged, this, [this] {
        // While the feed reloads the keys it delivers no changes, so the cached leaders may become stale.
        if (const LiveFeed::State state = m_keys.feed().state();
            state == LiveFeed::State::Loading || state == LiveFeed::State::Comparing)
            m_leaders.clear();
        readLeaders();
    });
    updateInstallations();
}

/// Adds the currently recognized apps to m_installations. An app whose folder has become empty is kept,
/// although Apps forgets it, because a service that keeps crashing registers there again.
void AppObserver::updateInstallations()
{
    if (m_installations.size() > Apps::maxFolders)
        m_installations.clear();
    m_installations.removeIf(
        [this](const auto &one) { return !m_apps.definitions().contains(one.value().definition); });
    for (const AppInstallation &one : m_apps.recognized())
        m_installations.insert(one.root, one);
    m_leaders.removeIf(
        [this](const auto &one) { return !findAppObject(one.key(), AppObjectType::Role::Leader).app; });
    readLeaders();
}

void AppObserver::readLeaders()
{
    constexpr auto role = AppObjectType::Role::Leader;
    m_reading.cancel();
    if (m_keys.feed().state() != LiveFeed::State::Live)
        return;
    QByteArrayList unknown;
    int visited = 0;
    const QList<AppInstallation> installations = m_apps.installations();
    for (const AppInstallation &one : installations) {
        if (std::ranges::count(one.definition->types, role, &AppObjectType::role) == 0)
            continue;
        m_keys.index().visit(one.root, [&](QByteArrayView key, const KeyIndex::Row &) {
            if (!key.startsWith(one.root))
                return false;
            if (const Place place = findAppObject(key, role); place.app && !m_leaders.contains(place.subject))
                unknown += place.subject;
            return ++visited < maxVisitedAppKeys;
        });
    }
    const auto learn = [this](const Result<ReadResult> &read) -> Result<void> {
        // Cache the leader only if the index has this same revision of the key. Otherwise the watch's next
        // change would be compared with the wrong previous leader.
        const auto row = read && read->entry ? m_keys.index().find(read->entry->key) : std::nullopt;
        if (row && m_keys.index().row(*row).modRevision == read->entry->modRevision)
            m_leaders[read->entry->key] = {read->entry->value.left(comparedLeaderBytes),
                                           read->entry->modRevision};
        return {};
    };
    const auto count = size_t(std::clamp<qsizetype>(maxLeaders - m_leaders.size(), 0, unknown.size()));
    m_reading = forEachCall(count, 4, this, [this, unknown, learn](size_t i) {
        return m_keys.store().get(unknown[qsizetype(i)], {.isAutomatic = true}).transform(learn);
    });
    m_reading.then(this, [](const Result<void> &) {});
}

AppObserver::Place AppObserver::findAppObject(QByteArrayView key, AppObjectType::Role role) const
{
    const AppInstallation *app = nullptr;
    for (qsizetype end = 0; (end = key.indexOf('/', end) + 1) > 0 && end <= longestPrefix;) {
        const auto found = m_installations.constFind(QByteArray::fromRawData(key.data(), end));
        app = found == m_installations.cend() ? app : &*found;
    }
    const auto place = app ? app->locateObjectOfKey(key.toByteArray()) : std::nullopt;
    if (!place || place->type->role != role)
        return {};
    if (role == AppObjectType::Role::Instance)
        return {app, place->type, place->path.left(place->path.lastIndexOf('/', -2) + 1)};
    return place->type->path.isFolder ? Place() : Place{app, place->type, place->path};
}

void AppObserver::addChanges(const WatchedChanges &changes, qint64 now, bool isLate)
{
    using Role = AppObjectType::Role;
    if (now < m_periodBegan || now - m_periodBegan >= period) {
        publishQueuedEvents();
        m_periodBegan = now;
        m_eventsOfKey.clear();
        m_eventsOfApp.clear();
        m_omitted = {};
    }
    const size_t first = m_found.size();
    std::map<QByteArray, std::pair<Place, std::vector<const EntryBatch::Item *>>> services;
    for (qsizetype i = changes.begin; i < changes.end && !m_installations.isEmpty(); ++i) {
        const EntryBatch::Item &item = changes.batch->at(i);
        const QByteArrayView key = changes.batch->key(i);
        if (item.isPrevious)
            continue;
        if (item.kind == Entry::Kind::Directory) {
            const QByteArrayList leaders = item.isDelete ? m_leaders.keys() : QByteArrayList();
            for (const QByteArray &leader : leaders) {
                if (leader.startsWith(key))
                    detectLeaderChange(findAppObject(leader, Role::Leader), item, {});
            }
        } else if (const Place leader = findAppObject(key, Role::Leader); leader.app) {
            detectLeaderChange(leader, item, changes.batch->value(i));
        } else if (item.isDelete || createsKey(item)) {
            if (const Place instance = findAppObject(key, Role::Instance); instance.app) {
                services[instance.subject].first = instance;
                services[instance.subject].second.push_back(&item);
            }
        }
    }
    for (const auto &[folder, service] : services)
        detectEmptiedService(service.first, service.second);
    for (size_t i = first; i < m_found.size(); ++i) {
        m_found[i].arrived = now;
        m_found[i].isLate = isLate || m_found[i].event.firstRevision <= changes.caughtUpTo.value;
    }
}

void AppObserver::detectLeaderChange(const Place &place, const EntryBatch::Item &item, QByteArrayView value)
{
    using enum TimelineEvent::Kind;
    const Leader before = m_leaders.take(place.subject);
    const QByteArray name = value.toByteArray().left(item.isDelete ? 0 : comparedLeaderBytes);
    if (!item.isDelete && m_leaders.size() < maxLeaders)
        m_leaders.insert(place.subject, {name, item.modRevision});
    const bool isKnown = createsKey(item) || (before.revision > 0 && before.revision < item.modRevision);
    const QByteArray former = isKnown && !createsKey(item) ? before.name : QByteArray();
    if (isKnown ? name == former : !item.isDelete)
        return;
    queueEvent(place, item.modRevision,
               {.kind = name.isEmpty()     ? AppLeaderLost
                        : former.isEmpty() ? AppLeaderElected
                                           : AppLeaderChanged,
                .member = leaderName(name, *place.type),
                .formerWords = leaderName(former, *place.type)});
}

/// Queues a ServiceEmptied event for each revision that left the service without instances. The index already
/// includes all `changes`. So this counts the remaining instances, and derives the earlier counts from that.
void AppObserver::detectEmptiedService(const Place &place,
                                       const std::vector<const EntryBatch::Item *> &changes)
{
    const KeyIndex &index = m_keys.index();
    const QByteArray &folder = place.subject;
    const qint64 deleted = std::ranges::count(changes, true, &EntryBatch::Item::isDelete);
    const qint64 created = std::ssize(changes) - deleted;
    std::optional<DirectoryId> nearest;
    for (QByteArray above = folder; !(nearest = index.findDirectory(above)) && !above.isEmpty();)
        above.truncate(above.size() > 1 ? above.lastIndexOf('/', -2) + 1 : 0);
    if (deleted == 0 || !nearest || index.isPartial(*nearest) ||
        !m_keys.feed().ranges().covers(KeyRange::prefix(folder)))
        return;
    qint64 left = 0;
    int visited = 0;
    index.visit(folder, [&](QByteArrayView key, const KeyIndex::Row &) {
        left += findAppObject(key, AppObjectType::Role::Instance).subject == folder ? 1 : 0;
        return key.startsWith(folder) && left <= created && ++visited < maxVisitedAppKeys;
    });
    if (visited == maxVisitedAppKeys)
        return;
    qint64 keys = left + deleted - created;
    for (size_t i = 0; i < changes.size(); ++i) {
        keys += changes[i]->isDelete ? -1 : 1;
        // Check only after a revision's last change, because a transaction may replace the last instance.
        const qint64 revision = changes[i]->modRevision;
        if (keys == 0 && changes[i]->isDelete &&
            (i + 1 == changes.size() || changes[i + 1]->modRevision != revision))
            queueEvent(place, revision, {.kind = TimelineEvent::Kind::ServiceEmptied, .isFolder = true});
    }
}

void AppObserver::queueEvent(const Place &place, qint64 revision, TimelineEvent event)
{
    if (m_apps.isIgnored({}) || m_apps.isIgnored(place.app->root))
        return;
    event.source = TimelineEvent::Source::Watch;
    event.firstRevision = event.lastRevision = revision;
    event.key = place.subject;
    event.words = place.app->definition->name;
    m_found.push_back({std::move(event)});
}

void AppObserver::publishQueuedEvents()
{
    const qint64 omittedBefore = m_omitted.count;
    for (auto &[event, arrived, isLate] : std::exchange(m_found, {})) {
        RevisionChanges change{.revision = event.firstRevision, .arrived = arrived, .isLate = isLate};
        change.setTimesFrom(m_keys.feed().clock());
        event.earliest = change.times.earliest;
        event.latest = change.times.latest > 0 ? change.times.latest : arrived;
        if (m_eventsOfApp[event.words] < maxEventsOfApp && ++m_eventsOfKey[event.key] <= maxEventsOfKey) {
            ++m_eventsOfApp[event.words];
            m_publish(event);
            continue;
        }
        if (m_omitted.count == 0) {
            m_omitted = {.kind = TimelineEvent::Kind::AppEventsOmitted,
                         .source = event.source,
                         .earliest = event.earliest,
                         .latest = event.latest,
                         .firstRevision = event.firstRevision,
                         .key = event.key,
                         .isFolder = true};
        }
        ++m_omitted.count;
        m_omitted.key = sharedFolder(m_omitted.key, event.key, '/');
        m_omitted.end = std::max(m_omitted.end, event.latest);
        m_omitted.lastRevision = std::max(m_omitted.lastRevision, event.lastRevision);
    }
    if (m_omitted.count != omittedBefore)
        m_publish(m_omitted);
}

void AppObserver::forgetHistory()
{
    publishQueuedEvents();
    m_installations.clear();
    m_leaders.clear();
    m_omitted = {};
}

} // namespace etcdscope
