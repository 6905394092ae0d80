// SPDX-License-Identifier: Apache-2.0
#include "core/history/revisions/folderhistory.h"

#include "core/edit/writes/keyspace.h"

#include <QDateTime>

#include <algorithm>
#include <iterator>

namespace etcdscope {

namespace {

constexpr int publishInterval = 100; // milliseconds

bool isBefore(const KeyVersion &one, const KeyVersion &other)
{
    return one.revision != other.revision ? one.revision < other.revision : other.key < one.key;
}

bool isSameChange(const KeyVersion &one, const KeyVersion &other)
{
    return one.revision == other.revision && one.key == other.key;
}

} // namespace

FolderHistory::FolderHistory(KeySpace &keys, const QByteArray &folder, qint64 databaseBytes)
    : m_keys(keys)
    , m_ranges(keys.feed().ranges().within(KeyRange::prefix(folder)))
{
    LiveFeed &feed = keys.feed();
    m_publishing.setSingleShot(true);
    connect(&m_publishing, &QTimer::timeout, this, &FolderHistory::publish);
    connect(&feed, &LiveFeed::changesTaken, this, &FolderHistory::collect);
    connect(&feed, &LiveFeed::stateChanged, this, [this, &feed] {
        const bool lists =
            feed.state() == LiveFeed::State::Loading || feed.state() == LiveFeed::State::Comparing;
        m_hasGap |= lists && m_keys.store().features().changes;
        emit stateChanged();
    });
    for (const SeenChanges::Change &seen : feed.seen().all()) {
        if (m_ranges.contains(seen.key))
            m_incoming.push_back(seenVersion(seen));
    }
    m_publishing.start(0);
    if (keys.store().features().history && !m_ranges.isEmpty())
        readSpan(databaseBytes);
}

FolderHistory::~FolderHistory() = default;

void FolderHistory::readSpan(qint64 databaseBytes)
{
    m_spanning = readHistorySpan(m_keys.store(), *m_ranges.begin());
    m_spanning.then(this, [this, databaseBytes](const Result<HistorySpan> &span) {
        if (!span) {
            m_error = span.error();
            return emit stateChanged();
        }
        m_span = *span;
        m_replayedAfter = span->newest;
        const KeyStore &store = m_keys.store();
        if (!store.features().changes) // a snapshot has no other clients
            return replay(span->newest - qint64(maxChanges), false);
        // Only a watch of all keys has an event at each revision, and so shows for sure where the replay
        // ends.
        const bool watchesAllKeys = m_keys.feed().ranges() == KeyRanges(KeyRange::all()) &&
                                    store.features().raft && !store.linkSpeed().isRemote;
        replay(span->newest - harmlessReplayLength(databaseBytes, m_keys.feed().totalKeys(), *span),
               watchesAllKeys);
    });
}

void FolderHistory::readBackTo(qint64 revision)
{
    m_error.reset();
    m_spanning = readHistorySpan(m_keys.store(), *m_ranges.begin(), m_span.oldest);
    m_spanning.then(this, [this, revision](const Result<HistorySpan> &span) {
        m_error = span ? std::nullopt : std::optional(span.error());
        m_span.oldest = span ? span->oldest : m_span.oldest;
        replay(span ? revision : m_replayedAfter, false);
    });
    emit stateChanged();
}

void FolderHistory::replay(qint64 after, bool watchesAllKeys)
{
    m_wasEndInDoubt = isEndInDoubt();
    m_replays.clear();
    const HistorySpan wanted{std::max(after, m_span.oldest), m_replayedAfter};
    if (wanted.oldest >= wanted.newest)
        return emit stateChanged();
    for (const KeyRange &range : watchesAllKeys ? KeyRanges(KeyRange::all()) : m_ranges) {
        const ChangeReplay &one =
            *m_replays.emplace_back(std::make_unique<ChangeReplay>(m_keys.store(), range, wanted));
        connect(&one, &ChangeReplay::changesRead, this, &FolderHistory::collect);
        connect(&one, &ChangeReplay::stateChanged, this,
                [this, wanted] { updateAfterReplay(wanted.oldest); });
    }
    emit stateChanged();
}

void FolderHistory::updateAfterReplay(qint64 after)
{
    for (const auto &one : m_replays)
        m_error = m_error ? m_error : one->error();
    if (!isReading() && !m_error)
        m_replayedAfter = after;
    publish();
    emit stateChanged();
}

void FolderHistory::stopReading()
{
    m_spanning.cancel();
    m_replays.clear();
    emit stateChanged();
}

bool FolderHistory::isReading() const
{
    return m_spanning.isActive() ||
           std::ranges::count(m_replays, ChangeReplay::State::Reading, &ChangeReplay::state) > 0;
}

bool FolderHistory::isEndInDoubt() const
{
    return m_wasEndInDoubt ||
           std::ranges::count(m_replays, ChangeReplay::State::Silent, &ChangeReplay::state) > 0;
}

void FolderHistory::collect(const WatchedChanges &changes)
{
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    for (qsizetype i = changes.begin; i < changes.end; ++i) {
        if (!m_ranges.contains(changes.batch->key(i)))
            continue;
        const bool isLive = changes.batch->at(i).modRevision > changes.caughtUpTo.value;
        SeenChanges::Change seen;
        seen.assign(*changes.batch, i, isLive ? now : 0);
        m_incoming.push_back(seenVersion(seen));
    }
    if (m_incoming.size() >= maxChanges / 10) // sorting more at once would stall the window
        m_publishing.start(0);
    else if (!m_incoming.empty() && !m_publishing.isActive())
        m_publishing.start(publishInterval);
}

void FolderHistory::publish()
{
    m_publishing.stop();
    if (m_incoming.empty())
        return;
    std::ranges::stable_sort(m_incoming, isBefore);
    const auto repeated = std::ranges::unique(m_incoming, isSameChange);
    m_incoming.erase(repeated.begin(), repeated.end());
    const size_t known = m_changes.size();
    const bool areNewer = known == 0 || m_incoming.front().revision > m_changes.back().revision;
    std::ranges::move(m_incoming, std::back_inserter(m_changes));
    m_incoming.clear();
    const bool areTooMany = m_changes.size() > maxChanges + maxChanges / 10;
    if (areNewer && !areTooMany)
        return emit changesAppended(m_changes.size() - known);

    std::ranges::inplace_merge(m_changes, m_changes.begin() + qsizetype(known), isBefore);
    m_changes.erase(std::ranges::unique(m_changes, isSameChange).begin(), m_changes.end());
    if (areTooMany && m_changes.size() > maxChanges) {
        const auto kept = m_changes.end() - qsizetype(maxChanges);
        m_droppedUpTo = std::max(m_droppedUpTo, std::prev(kept)->revision);
        m_changes.erase(m_changes.begin(), kept);
    }
    emit changesReplaced();
}

} // namespace etcdscope
