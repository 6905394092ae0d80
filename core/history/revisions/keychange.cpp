// SPDX-License-Identifier: Apache-2.0
#include "core/history/revisions/keychange.h"

#include "core/base/async/chained.h"
#include "core/base/async/onworker.h"
#include "core/history/revisions/historyspan.h"
#include "core/store/readsteps.h"

#include <algorithm>
#include <map>
#include <memory>
#include <tuple>
#include <utility>

namespace etcdscope {

namespace {

/// The reads that some changes need. Each key is read once at each revision.
class StateReading
{
public:
    explicit StateReading(KeyChanges changes)
        : m_changes(std::move(changes))
    {
    }

    std::vector<ReadStep> planSteps(qint64 oldest)
    {
        m_oldest = oldest;
        forEachMissingState([this](const QByteArray &key, qint64 revision, const PastValue &) {
            m_found.try_emplace({key, std::max(revision, m_oldest)});
        });
        std::vector<ReadStep> steps;
        steps.reserve(m_found.size());
        for (const auto &[wanted, entry] : m_found)
            steps.push_back({.range = KeyRange::single(wanted.first), .at = {wanted.second}});
        return steps;
    }

    /// `entries` lacks the steps that found no key. The steps of a key ascend, so an entry that follows such
    /// a step is newer than that step.
    KeyChanges fill(const std::vector<Entry> &entries)
    {
        auto next = entries.begin();
        for (auto &[wanted, entry] : m_found) {
            if (next != entries.end() && next->key == wanted.first && next->modRevision <= wanted.second)
                entry = &*next++;
        }
        forEachMissingState([this](const QByteArray &key, qint64 revision, PastValue &state) {
            state = pastValueOf(m_found[{key, std::max(revision, m_oldest)}], revision, m_oldest);
        });
        m_found.clear();
        return std::move(m_changes);
    }

private:
    template<class Visit> void forEachMissingState(Visit visit)
    {
        for (KeyChange &change : m_changes) {
            if (change.before.state == PastValue::State::Loading)
                visit(change.key, change.firstRevision - 1, change.before);
            if (change.after.state == PastValue::State::Loading)
                visit(change.key, change.revision, change.after);
        }
    }

    KeyChanges m_changes;
    qint64 m_oldest = 1;
    std::map<std::pair<QByteArray, qint64>, const Entry *> m_found;
};

Call<KeyChanges> readMissingStates(KeyStore &store, const std::shared_ptr<StateReading> &reading,
                                   qint64 oldest)
{
    using Steps = std::vector<ReadStep>;
    using Entries = std::vector<Entry>;
    auto read = chained<Entries>(
        onWorker<Steps>(&store, [reading, oldest] { return reading->planSteps(oldest); }), &store,
        [&store](Result<Steps> steps) { return readSteps(store, std::move(*steps), DeniedKeys::Fail); });
    return chained<KeyChanges>(std::move(read), &store, [&store, reading](Result<Entries> entries) {
        if (!entries)
            return answered<KeyChanges>(entries.error());
        return onWorker<KeyChanges>(&store, [reading, all = std::make_shared<Entries>(std::move(*entries))] {
            return reading->fill(*all);
        });
    });
}

bool continuesChange(const KeyChange &earlier, const KeyChange &later)
{
    return earlier.key == later.key && earlier.after.isKnown() && later.before.isKnown() &&
           earlier.after.bytes == later.before.bytes && earlier.after.lease == later.before.lease;
}

} // namespace

Call<KeyChanges> readStates(KeyStore &store, KeyChanges changes, qint64 oldest)
{
    const auto isRead = [](const KeyChange &change) {
        return change.before.state != PastValue::State::Loading &&
               change.after.state != PastValue::State::Loading;
    };
    if (std::ranges::all_of(changes, isRead))
        return answered<KeyChanges>(std::move(changes));
    Call<HistorySpan> spanning = readHistorySpan(store, KeyRange::single(changes.front().key), oldest);
    return chained<KeyChanges>(std::move(spanning), &store,
                               [&store, reading = std::make_shared<StateReading>(std::move(changes))](
                                   const Result<HistorySpan> &span) {
                                   return span ? readMissingStates(store, reading, span->oldest)
                                               : answered<KeyChanges>(span.error());
                               });
}

KeyChanges combinedChanges(KeyChanges changes)
{
    std::ranges::stable_sort(changes, {},
                             [](const KeyChange &one) { return std::tie(one.key, one.revision); });
    KeyChanges combined;
    for (KeyChange &change : changes) {
        if (combined.empty() || !continuesChange(combined.back(), change)) {
            combined.push_back(std::move(change));
            continue;
        }
        combined.back().revision = change.revision;
        combined.back().after = std::move(change.after);
    }
    return combined;
}

} // namespace etcdscope
