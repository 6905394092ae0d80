// SPDX-License-Identifier: Apache-2.0
#include "core/history/revisions/keyhistory.h"

#include "core/base/async/foreachcall.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr qint64 probesInRound = 1'024;
constexpr qint64 blindProbes = 512;
constexpr qint64 probesForDeletion = 16;
constexpr qint64 probesWithoutVersions = 4; // kine does not tell how many versions lie between two reads

/// Adds at most `count` revisions between the two, at even steps. The last one is `above` - 1.
void spread(std::set<qint64> &probes, qint64 below, qint64 above, qint64 count)
{
    const qint64 room = above - below - 1;
    count = std::min({count, room, probesInRound});
    for (qint64 i = 0; i < count; ++i)
        probes.insert(above - 1 - qint64(double(room) * double(i) / double(count)));
}

} // namespace

KeyHistory::KeyHistory(KeyStore &store, QByteArray key)
    : m_store(store)
    , m_key(std::move(key))
    , m_batchSize(size_t(store.features().transactionLimit))
{
}

void KeyHistory::start(const std::vector<qint64> &hints)
{
    m_reading.cancel();
    m_spanning = readHistorySpan(m_store, KeyRange::single(m_key), m_span.oldest);
    m_spanning.then(this, [this, hints](const Result<HistorySpan> &span) {
        if (!span)
            return emit finished(span.error());
        m_span = *span;
        m_samples.erase(m_samples.begin(), m_samples.lower_bound(floor()));
        std::set<qint64> probes{floor(), m_span.newest};
        if (m_samples.empty()) {
            m_blindProbes = blindProbes;
            // Most keys that people miss were deleted a short time ago.
            for (qint64 back = 1; back < m_span.newest - floor(); back += back / 4 + 1)
                probes.insert(m_span.newest - back);
        }
        for (const qint64 hint : hints) {
            if (hint > floor() && hint <= m_span.newest && !m_samples.contains(hint))
                probes.insert({hint - 1, hint});
        }
        read(probes);
    });
}

void KeyHistory::read(const std::set<qint64> &revisions)
{
    if (revisions.empty()) {
        m_restarts = 0;
        return emit finished(std::nullopt);
    }
    std::vector<Transaction> batches;
    for (const qint64 revision : revisions) {
        if (batches.empty() || batches.back().success.size() == m_batchSize)
            batches.emplace_back();
        batches.back().success.emplace_back(
            ReadStep{.range = KeyRange::single(m_key), .keysOnly = true, .at = {revision}});
    }
    m_reading =
        forEachCall(batches.size(), m_store.linkSpeed().isRemote ? 16 : 4, this, [this, batches](size_t i) {
            return withoutValue(m_store.commit(batches[i]),
                                [this, steps = batches[i].success](const TransactionResult &result) {
                                    for (size_t step = 0; step < steps.size(); ++step)
                                        note(std::get<ReadStep>(steps[step]).at.value, result.steps[step]);
                                });
        });
    m_reading.then(this, [this, revisions](const Result<void> &result) {
        if (result) {
            read(nextProbes());
        } else if (result.error().kind == ErrorKind::TooLarge && m_batchSize > 1) {
            m_batchSize /= 2;
            read(revisions);
        } else if (result.error().kind == ErrorKind::Compacted && ++m_restarts <= 3) {
            start();
        } else {
            emit finished(result.error());
        }
    });
}

void KeyHistory::note(qint64 revision, const StepResult &result)
{
    const Entry entry = result.entries.empty() ? Entry() : result.entries.front();
    const Sample sample{entry.version, entry.modRevision, entry.createRevision, entry.lease.stored()};
    m_samples[revision] = sample;
    if (sample.exists())
        m_samples[std::max(sample.modRevision, floor())] = sample;
    if (sample.createRevision > floor())
        m_samples.try_emplace(sample.createRevision - 1);
}

/// One probe for each missing version finds only some of them, because writes are not evenly spaced. On a
/// remote link, more probes cost less than more rounds.
qint64 KeyHistory::probesPerVersion() const
{
    if (!m_store.linkSpeed().isRemote)
        return 1;
    qint64 missing = 0;
    Sample before;
    for (auto sample = m_samples.begin(); sample != m_samples.end(); before = sample++->second) {
        const Sample &after = sample->second;
        const qint64 known = before.createRevision == after.createRevision ? before.version : 0;
        if (sample != m_samples.begin())
            missing += std::max<qint64>(after.version - known - 1, 0);
    }
    return std::clamp<qint64>(probesInRound * 7 / 8 / std::max<qint64>(missing, 1), 1, 64);
}

std::set<qint64> KeyHistory::nextProbes()
{
    const qint64 factor = probesPerVersion();
    bool seeksDeletion = false;
    std::set<qint64> probes;
    std::vector<std::pair<qint64, qint64>> blind;
    qint64 blindRoom = 0;
    qint64 versions = 0;
    for (auto newer = std::prev(m_samples.end());
         newer != m_samples.begin() && qint64(probes.size()) < probesInRound; --newer) {
        const auto &[below, before] = *std::prev(newer);
        const auto &[above, after] = *newer;
        if (versions >= mostVersions) {
            m_cut = above;
            m_samples.erase(m_samples.begin(), newer);
            break;
        }
        if (after.version > 0) {
            const qint64 written =
                after.version - (before.createRevision == after.createRevision ? before.version : 0);
            spread(probes, below, above, std::min(written - 1, probesInRound) * factor);
            versions += written;
        } else if (after.exists()) {
            const qint64 written = after.modRevision != before.modRevision ? 1 : 0; // at least
            spread(probes, below, above, written * probesWithoutVersions);
            versions += written;
        } else if (before.exists()) {
            spread(probes, below, above, probesForDeletion);
            seeksDeletion = seeksDeletion || above - below > 1;
        } else if (above - below > 1) {
            blind.emplace_back(below, above);
            blindRoom += above - below - 1;
        }
    }
    // Until the deletions are found, the times without a key are not known. After that they need no own
    // round.
    if (probes.empty() || (factor > 1 && !seeksDeletion) || blindRoom <= m_blindProbes) {
        for (const auto &[below, above] : blind)
            spread(probes, below, above,
                   qint64(std::ceil(double(m_blindProbes) * double(above - below - 1) / double(blindRoom))));
        m_blindProbes -= std::min(blindRoom, m_blindProbes);
    }
    return probes;
}

std::vector<Entry> KeyHistory::versions() const
{
    std::vector<Entry> all;
    qint64 last = 0;
    for (const auto &[revision, sample] : m_samples) {
        if (std::exchange(last, sample.modRevision) != sample.modRevision)
            all.push_back({.key = m_key,
                           .createRevision = sample.createRevision,
                           .modRevision = sample.exists() ? sample.modRevision : revision,
                           .version = sample.version,
                           .lease = sample.lease});
    }
    return all;
}

bool KeyHistory::mayMissLives() const
{
    return std::ranges::adjacent_find(m_samples, [](const auto &older, const auto &newer) {
               return !older.second.exists() && !newer.second.exists() && newer.first - older.first > 1;
           }) != m_samples.end();
}

} // namespace etcdscope
