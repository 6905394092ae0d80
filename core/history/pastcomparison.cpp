// SPDX-License-Identifier: Apache-2.0
#include "core/history/pastcomparison.h"

#include "core/base/chained.h"
#include "core/edit/keyspace.h"
#include "core/history/paststore.h"
#include "core/store/readsteps.h"

#include <QByteArrayView>

#include <utility>
#include <vector>

namespace etcdscope {

PastComparison::PastComparison(KeySpace &present, KeySpace &past, KeyRanges ranges, Position then,
                               Position now)
    : m_present(present)
    , m_past(past)
    , m_ranges(std::move(ranges))
    , m_then(then)
    , m_now(now)
{
    connect(&m_slicer, &Slicer::finished, this, &PastComparison::readValues);
    connect(&m_patience, &QTimer::timeout, this, &PastComparison::useIndexes);
    m_patience.setSingleShot(true);
    if (then >= now || m_ranges.isEmpty())
        QTimer::singleShot(0, this, [this] { end(StagedChanges()); });
    else if (now.value - then.value <= mostWatched && present.feed().ranges() == KeyRanges(KeyRange::all()))
        watch();
    else
        m_patience.start(0);
}

PastComparison::~PastComparison() = default;

/// Only a watch of all keys has an event at every revision, and so shows when it has reached the present.
void PastComparison::watch()
{
    m_stream = m_present.store().watch({.since = m_then, .valueBytes = 0});
    connect(m_stream.get(), &ChangeStream::received, this, &PastComparison::takeChanges);
    connect(m_stream.get(), &ChangeStream::finished, this, &PastComparison::useIndexes);
    m_patience.start(1'000);
}

void PastComparison::takeChanges()
{
    constexpr qsizetype mostAtOnce = 20'000;
    EntryBatch &batch = m_stream->pending();
    if (batch.size() + qsizetype(m_keys.size()) > mostAtOnce)
        return useIndexes();
    for (qsizetype i = 0; i < batch.size(); ++i) {
        if (m_ranges.contains(batch.key(i)))
            m_keys.insert(batch.key(i).toByteArray());
    }
    batch.clear();
    if (m_stream->resumePosition() < m_now)
        return;
    stopWatching();
    readValues();
}

void PastComparison::stopWatching()
{
    m_patience.stop();
    if (ChangeStream *const stream = m_stream.release()) {
        stream->disconnect(this);
        stream->setParent(this);
        stream->deleteLater(); // it may be the sender
    }
}

void PastComparison::useIndexes()
{
    stopWatching();
    m_usesIndexes = true;
    connect(&m_past.feed(), &LiveFeed::stateChanged, this, &PastComparison::compareWhenLoaded);
    emit pastNeeded();
}

void PastComparison::compareWhenLoaded()
{
    KeySpace &present = m_listed ? *m_listed : m_present;
    const LiveFeed &loading = m_listed ? m_listed->feed() : m_past.feed();
    if (loading.state() == LiveFeed::State::Failed && !std::exchange(m_isComparing, true))
        return end(*loading.lastError());
    if (m_isComparing || !loading.isComplete())
        return;
    if (!m_listed && (!present.feed().isComplete() || present.feed().position() < m_now)) {
        m_listed = std::make_unique<KeySpace>(std::make_unique<PastStore>(m_present.store(), m_now),
                                              m_present.index().separator());
        connect(&m_listed->feed(), &LiveFeed::stateChanged, this, &PastComparison::compareWhenLoaded);
        return m_listed->feed().start(m_ranges);
    }
    m_isComparing = true;
    m_next = m_ranges.hull().begin;
    m_slicer.start([this, &present] { return compareSome(present.index()); });
}

bool PastComparison::compareSome(const KeyIndex &present)
{
    const KeyRange hull = m_ranges.hull();
    int left = 500;
    (m_isInPast ? m_past.index() : present)
        .visit(QByteArray(m_next), [&](QByteArrayView key, const KeyIndex::Row &row) {
            if (!hull.contains(key) || --left == 0) {
                m_next = key.toByteArray();
                return false;
            }
            const auto same = m_isInPast ? present.find(key) : std::nullopt;
            if (m_isInPast ? !same || present.row(*same).isGoing
                           : row.modRevision > m_then.value && m_ranges.contains(key))
                m_keys.insert(key.toByteArray());
            return true;
        });
    if (left == 0)
        return m_keys.size() <= mostRestored;
    m_next = hull.begin;
    return !std::exchange(m_isInPast, true);
}

void PastComparison::readValues()
{
    if (m_keys.size() > mostRestored)
        return end(Error{.kind = ErrorKind::TooLarge});
    const auto keys = std::make_shared<std::vector<QByteArray>>(m_keys.begin(), m_keys.end());
    m_reading = chained<StagedChanges>(
        readKeys(m_past.store(), *keys), this, [this, keys](Result<std::vector<Entry>> then) {
            return then
                       ? changesTowards(m_present.store(), *keys, std::move(*then), LeaseMatch::SameId, m_now)
                       : answered<StagedChanges>(then.error());
        });
    m_reading.then(this, [this](const Result<StagedChanges> &changes) { end(changes); });
}

void PastComparison::end(const Result<StagedChanges> &changes)
{
    if (!m_usesIndexes)
        emit pastNeeded();
    emit finished(changes);
}

} // namespace etcdscope
