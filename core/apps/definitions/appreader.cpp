// SPDX-License-Identifier: Apache-2.0
#include "core/apps/definitions/appreader.h"

#include "core/apps/definitions/appchanges.h"
#include "core/base/async/onworker.h"
#include "core/edit/writes/keyspace.h"
#include "core/values/preferences/preferences.h"

#include <QMetaMethod>

namespace etcdscope {

namespace {

std::vector<Entry> withRanges(const std::vector<Entry> &former, const std::vector<RangeContents> &read)
{
    std::map<QByteArray, const Entry *> newer;
    std::vector<KeyRange> ranges;
    for (const auto &[range, entries] : read) {
        auto old = newer.lower_bound(range.begin);
        while (old != newer.end() && range.contains(old->first))
            old = newer.erase(old);
        for (const Entry &entry : entries)
            newer.emplace_hint(old, entry.key, &entry);
        ranges.push_back(range);
    }
    const KeyRanges replaced(std::move(ranges));
    std::vector<Entry> all;
    std::ranges::copy_if(former, std::back_inserter(all),
                         [&replaced](const Entry &entry) { return !replaced.contains(entry.key); });
    const auto kept = std::ssize(all);
    for (const auto &[key, entry] : newer)
        all.push_back(*entry);
    std::ranges::inplace_merge(all, all.begin() + kept, std::less(), &Entry::key);
    return all;
}

AppChanges changesBelow(const StagedChanges &staged, const QByteArray &root)
{
    AppChanges changes;
    std::vector<KeyRange> removed;
    for (qsizetype i = placeOf(staged, root); i < staged.size() && staged[i]->write.key.startsWith(root);
         ++i) {
        const Write &write = staged[i]->write;
        if (const std::optional<QByteArray> value = write.valueAfter(); value && !write.isDirectory())
            changes.written.push_back({.key = write.key, .value = *value, .lease = write.leaseAfter()});
        else if (!value)
            removed.push_back(KeyRange::single(write.key));
    }
    changes.removed = KeyRanges(std::move(removed));
    return changes;
}

} // namespace

AppReader::AppReader(KeySpace &keys, AppInstallation installation)
    : m_keys(keys)
    , m_installation(std::move(installation))
    , m_reader(keys, {.prefix = m_installation.root, .isDeep = true})
    , m_stored(AppAnalysis::of(m_installation, {.unread = KeyRange::prefix(m_installation.root)}, {}))
    , m_staged(m_stored)
{
    m_update.setSingleShot(true);
    connect(&m_update, &QTimer::timeout, this, &AppReader::startAnalysis);
    m_waiting.setInterval(20);
    connect(&m_waiting, &QTimer::timeout, this, &AppReader::answerWaiters);
    connect(&m_reader, &FolderReader::received, this, [this](const RangeContents &contents) {
        m_read.push_back(contents);
        scheduleAnalysis();
    });
    connect(&m_reader, &FolderReader::stateChanged, this, &AppReader::scheduleAnalysis);
    connect(&keys.preferences(), &Preferences::changed, this, &AppReader::scheduleAnalysis);
    connect(&keys.stage(), &Stage::changed, this, [this] {
        if (m_staged != m_stored || m_keys.stage().hasBelow(m_installation.root))
            scheduleAnalysis();
    });
    m_asked.start();
    m_reader.readUpTo(limit);
}

AppReader::~AppReader()
{
    for (const Waiter &waiter : m_waiters) {
        QMetaObject::invokeMethod(
            &m_keys, [promise = waiter.promise, last = m_stored] { promise.finish(last); },
            Qt::QueuedConnection);
    }
}

Call<SharedAnalysis> AppReader::requestCurrentAnalysis(int timeout)
{
    m_asked.restart();
    m_waiters.push_back({{}, QDeadlineTimer(timeout)});
    if (!m_waiting.isActive())
        m_waiting.start();
    return m_waiters.back().promise.call();
}

bool AppReader::isIdle() const
{
    return m_waiters.empty() && m_asked.hasExpired(60'000) &&
           !isSignalConnected(QMetaMethod::fromSignal(&AppReader::analysisChanged));
}

/// Waits about as long as the last analysis took, so that a busy app does not use a whole core.
void AppReader::scheduleAnalysis()
{
    m_isStale = true;
    const bool isAwaited = !m_reader.isReading() && (m_isLoading || !m_waiters.empty());
    if ((isAwaited || !m_update.isActive()) && !m_analyzing.isActive())
        m_update.start(isAwaited ? 0 : int(std::clamp<qint64>(m_cost, 10, 2'000)));
}

void AppReader::startAnalysis()
{
    m_isStale = false;
    const KeyRange whole = KeyRange::prefix(m_installation.root);
    const KeyRanges denied = KeyRanges(whole).minus(m_keys.feed().ranges().minus(m_keys.feed().refused()));
    const bool isLoading = m_isLoading && m_reader.isReading();
    QElapsedTimer clock;
    clock.start();
    auto work = [former = m_stored, read = std::exchange(m_read, {}), staged = m_keys.stage().changes(),
                 rules = m_keys.preferences().rules(), isComplete = m_reader.isComplete(), whole,
                 denied](const StopToken &stop) {
        AppKeys keys{withRanges(former->keys.entries, read), denied};
        if (!isComplete)
            keys.unread = denied.with(
                keys.entries.empty() ? whole : whole.startingAt(successorOf(keys.entries.back().key)));
        const SharedAnalysis stored = AppAnalysis::of(former->installation, std::move(keys), rules, stop);
        const AppChanges changes = changesBelow(staged, whole.begin);
        return std::pair(stored,
                         touches(changes, whole.begin) ? withChanges(*stored, changes, rules, stop) : stored);
    };
    m_analyzing = onWorker(this, std::move(work),
                           [this, clock, isLoading](const std::pair<SharedAnalysis, SharedAnalysis> &made) {
                               std::tie(m_stored, m_staged) = made;
                               m_cost = clock.elapsed();
                               ++m_analyses;
                               m_isLoading = isLoading;
                               if (m_isStale)
                                   scheduleAnalysis();
                               emit analysisChanged();
                           });
}

void AppReader::answerWaiters()
{
    // Make each request wait only for an analysis of the changes read so far. If it waited for later ones
    // too, a busy app would delay the check before every write.
    for (Waiter &waiter : m_waiters) {
        if (!waiter.needed && (m_reader.isSettled() || error()))
            waiter.needed = m_analyses + int(m_analyzing.isActive()) + int(m_isStale);
    }
    std::vector<Promise<SharedAnalysis>> due;
    std::erase_if(m_waiters, [&](const Waiter &waiter) {
        const bool isDue = (waiter.needed && *waiter.needed <= m_analyses) || waiter.deadline.hasExpired() ||
                           waiter.promise.ended();
        if (isDue)
            due.push_back(waiter.promise);
        return isDue;
    });
    if (m_waiters.empty())
        m_waiting.stop();
    const SharedAnalysis analysis = m_stored; // copied, because a callback may delete this reader
    for (const Promise<SharedAnalysis> &promise : due)
        promise.finish(analysis);
}

} // namespace etcdscope
