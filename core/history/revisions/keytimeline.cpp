// SPDX-License-Identifier: Apache-2.0
#include "core/history/revisions/keytimeline.h"

#include "core/edit/writes/journal.h"

#include <map>

namespace etcdscope {

namespace {

std::map<qint64, KeyVersion> keptVersions(const QByteArray &key, const Journal &journal)
{
    constexpr auto kept = KeyVersion::Source::Journal;
    std::map<qint64, KeyVersion> versions;
    for (const auto &[id, run] : journal.runs()) {
        if (run.summary().renamed == 0 && !key.startsWith(run.summary().prefix))
            continue;
        for (qsizetype i = 0; i < run.size(); ++i) {
            const JournalEntry &entry = run.at(i);
            if (entry.key != key)
                continue;
            const Entry before = entry.before.value_or(Entry());
            if (before.modRevision > 0 && !entry.lacksValues) {
                const KeyVersion former{kept, before.modRevision, before.version, false, before.lease};
                versions.try_emplace(before.modRevision, former).first->second.value = before.value;
            }
            if (entry.position.isValid())
                versions[entry.position.value] = {kept,
                                                  entry.position.value,
                                                  entry.after ? before.version + 1 : 0,
                                                  !entry.after,
                                                  entry.lease,
                                                  entry.lacksValues ? std::nullopt : entry.after,
                                                  run.time,
                                                  true};
        }
    }
    return versions;
}

} // namespace

KeyVersion seenVersion(const SeenChanges::Change &change)
{
    return {.revision = change.revision,
            .version = change.item.version,
            .isDeletion = change.item.isDelete,
            .lease = change.item.lease,
            .value = change.value,
            .time = change.time,
            .isExpiry = change.item.isExpired,
            .key = change.key};
}

std::vector<qint64> knownChanges(const QByteArray &key, const Journal &journal, const SeenChanges &seen)
{
    std::vector<qint64> revisions;
    for (const auto &[revision, version] : keptVersions(key, journal))
        revisions.push_back(revision);
    for (auto change = seen.all().rbegin(); change != seen.all().rend() && revisions.size() < 500; ++change) {
        if (change->key == key)
            revisions.push_back(change->revision);
    }
    return revisions;
}

std::vector<KeyVersion> timelineOf(const QByteArray &key, const std::vector<Entry> &stored, qint64 oldest,
                                   const Journal &journal, const SeenChanges &seen, bool hasHistory)
{
    std::map<qint64, KeyVersion> versions = keptVersions(key, journal);
    for (const Entry &entry : stored) {
        KeyVersion &one = versions[entry.modRevision];
        one = {KeyVersion::Source::Store,
               entry.modRevision,
               entry.version,
               entry.createRevision == 0,
               entry.lease,
               {},
               one.time,
               one.isOwn};
    }
    for (const SeenChanges::Change &change : seen.all()) {
        if (change.key != key)
            continue;
        if (!hasHistory)
            versions.try_emplace(change.revision, seenVersion(change));
        if (const auto one = versions.find(change.revision); one != versions.end() && one->second.time == 0)
            one->second.time = change.time;
    }
    std::vector<KeyVersion> timeline;
    qint64 last = 0;
    for (const auto &[revision, one] : versions) {
        if (one.source == KeyVersion::Source::Journal && revision > oldest)
            continue; // of a history that a backup has replaced, or among the versions that were not read
        if (one.source == KeyVersion::Source::Journal && !one.isDeletion && !one.value)
            continue; // the value was not stored, so it is gone like any other
        if (const qint64 gone = one.version - 1 - (one.version > last ? last : 0);
            gone > 0 && revision <= oldest)
            timeline.push_back({.source = KeyVersion::Source::Gone, .version = gone});
        last = one.version;
        timeline.push_back(one);
    }
    return timeline;
}

} // namespace etcdscope
