// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/ownwrites.h"

#include "core/analysis/timeline/foldertally.h"

#include <QString>

#include <algorithm>
#include <cstddef>
#include <utility>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 maxOwnPause = 30'000;

QString ownWritesWord(qint64 puts, qint64 deletes, qint64 others)
{
    return others > 0 || (puts > 0) == (deletes > 0) ? u"mixed"_s : puts > 0 ? u"put"_s : u"delete"_s;
}

} // namespace

void OwnWrites::setReportedKeyCount(quint64 run, qint64 keys)
{
    m_told[run] = keys;
    if (m_told.size() > Journal::mostRuns)
        m_told.erase(m_told.begin());
}

void OwnWrites::skipEarlierRun(const JournalRun &run)
{
    if (!m_grown.contains(run.tag.id))
        setReportedKeyCount(run.tag.id, run.summary().keys() + run.missing);
}

void OwnWrites::markRunGrown(const JournalRun &run, qint64 now)
{
    const auto [place, isNew] = m_grown.try_emplace(run.tag.id);
    Growth &growth = place->second;
    if (isNew) {
        growth.tag = run.tag;
        growth.began = now;
        growth.firstRevision = run.size() > 0 ? run.at(run.size() - 1).position.value : 0;
    }
    growth.summary = run.summary();
    growth.missing = run.missing;
    growth.time = now;
}

void OwnWrites::addWatchedRevision(const RevisionChanges &changes)
{
    if (m_open.empty() || !m_open.back().lacksKeys)
        return;
    Open &open = m_open.back();
    RevisionChanges &sum = open.watched;
    if (sum.revision == 0) {
        sum.folder = changes.folder;
        open.event.firstRevision = changes.revision;
    }
    sum.folder = sharedFolder(sum.folder, changes.folder, m_separator);
    sum.revision = changes.revision;
    sum.puts += changes.puts;
    sum.deletes += changes.deletes;
    open.hasChanged = true;
}

bool OwnWrites::mergeSingleKeyEdit(const Growth &growth, const TimelineEvent &single)
{
    constexpr size_t maxSingleKeys = 1'000;
    if (m_open.empty())
        return false;
    Open &open = m_open.back();
    TimelineEvent &event = open.event;
    const QByteArrayView folder = folderOfKey(single.key, m_separator);
    const bool acceptsKeys = !open.singleKeys.empty() && open.singleKeys.size() < maxSingleKeys;
    const bool isSameKindOfEdit = event.words == single.words && event.formerWords == single.formerWords;
    if (!acceptsKeys || !isSameKindOfEdit || folderOfKey(event.key, m_separator) != folder)
        return false;
    open.singleKeys.insert(single.key);
    event.count = qint64(open.singleKeys.size());
    if (event.count > 1) {
        event.key = folder.toByteArray();
        event.isFolder = true;
    }
    event.end = open.time = growth.time;
    event.lastRevision = std::max(event.lastRevision, single.lastRevision);
    open.run = 0;
    open.hasChanged = true;
    return true;
}

void OwnWrites::updateEventOfRun(const Growth &growth)
{
    const JournalRun::Summary &sum = growth.summary;
    const qint64 total = sum.keys() + growth.missing;
    const auto told = m_told.find(growth.tag.id);
    const qint64 added = total - (told == m_told.end() ? 0 : told->second);
    if (added <= 0)
        return;
    setReportedKeyCount(growth.tag.id, total);

    const bool isSingle = total == 1 && growth.missing == 0;
    TimelineEvent event{
        .kind = TimelineEvent::Kind::OwnWrites,
        .source = TimelineEvent::Source::You,
        .earliest = growth.began,
        .latest = growth.began,
        .end = growth.time - growth.began >= 1'000 ? growth.time : 0,
        .firstRevision = growth.firstRevision,
        .lastRevision = sum.position.value,
        .key = isSingle             ? sum.prefix
               : growth.missing > 0 ? QByteArray()
                                    : folderOfKey(sum.prefix, m_separator).toByteArray(),
        .isFolder = !isSingle,
        .count = added,
        .words = ownWritesWord(sum.created + sum.changed, sum.deleted, sum.renamed + growth.missing),
        .formerWords = sum.hasUnknown                                ? u"unknown"_s
                       : growth.tag.kind == RunTag::Kind::Undo       ? u"undo"_s
                       : growth.tag.kind == RunTag::Kind::Revocation ? u"revocation"_s
                                                                     : QString()};
    auto open = std::ranges::find(m_open, growth.tag.id, &Open::run);
    if (open != m_open.end()) {
        const TimelineEvent &former = open->event;
        event.id = former.id;
        event.earliest = event.latest = former.latest;
        event.end = growth.time;
        event.firstRevision = former.firstRevision;
        event.count += former.count;
    } else if (isSingle && growth.tag.kind != RunTag::Kind::Revocation && mergeSingleKeyEdit(growth, event)) {
        return;
    } else {
        open = m_open.insert(m_open.end(), {.run = growth.tag.id});
    }
    open->singleKeys = isSingle ? std::set{event.key} : std::set<QByteArray>();
    open->event = std::move(event);
    open->time = growth.time;
    open->lacksKeys = growth.missing > 0;
    open->hasChanged = true;
}

void OwnWrites::flush(qint64 now, const std::function<void(TimelineEvent &)> &publish)
{
    std::erase_if(m_open,
                  [now](const Open &open) { return !open.hasChanged && now - open.time > maxOwnPause; });
    for (const auto &[run, growth] : std::exchange(m_grown, {}))
        updateEventOfRun(growth);
    for (Open &open : m_open) {
        if (!std::exchange(open.hasChanged, false))
            continue;
        if (const RevisionChanges &watched = open.watched;
            watched.puts + watched.deletes == open.event.count) {
            open.event.key = watched.folder;
            open.event.words = ownWritesWord(watched.puts, watched.deletes, 0);
            open.event.lastRevision = watched.revision;
        }
        publish(open.event);
    }
}

} // namespace etcdscope
