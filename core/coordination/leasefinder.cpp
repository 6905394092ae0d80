// SPDX-License-Identifier: Apache-2.0
#include "core/coordination/leasefinder.h"

#include "core/base/async/foreachcall.h"
#include "core/store/lockrecipe.h"
#include "core/store/readsteps.h"

#include <algorithm>
#include <memory>
#include <utility>

namespace etcdscope {

namespace {

constexpr int quietTime = 20; // milliseconds without a new key, after which a listing counts as ended
constexpr int retryTime = 2'000;
constexpr size_t firstQuestions = 2'000;
constexpr size_t laterQuestions = 500;
constexpr int questionPause = 250;
constexpr size_t questionsAtOnce = 16;
constexpr size_t remoteQuestionsAtOnce = 128;
constexpr size_t maxLockKeys = 2'000;

/// A lock key ends in its lease ID in hexadecimal, which has 10 to 16 digits if etcd chose it. A name without
/// a letter needs all 16, because shorter numbers are far more often timestamps.
bool looksLikeLock(QByteArrayView key)
{
    qsizetype digits = 0;
    bool hasLetter = false;
    for (auto byte = key.rbegin(); byte != key.rend() && *byte != '/'; ++byte, ++digits) {
        const bool isLetter = *byte >= 'a' && *byte <= 'f';
        if (!isLetter && (*byte < '0' || *byte > '9'))
            return false;
        hasLetter |= isLetter;
    }
    return digits >= (hasLetter ? 10 : 16) && digits <= 16;
}

} // namespace

LeaseFinder::LeaseFinder(Leases *leases, KeyStore &store, KeyIndex &index)
    : m_leases(leases)
    , m_store(store)
    , m_index(index)
{
    index.addListener(*this);
    m_start.setSingleShot(true);
    connect(&m_start, &QTimer::timeout, this, &LeaseFinder::startLeaseSearch);
    m_pause.setSingleShot(true);
    connect(&m_pause, &QTimer::timeout, this, [this] { requestKeysOfLeases(laterQuestions); });
    connect(&m_slicer, &Slicer::finished, this, [this] { std::exchange(m_afterSlices, {})(); });
}

LeaseFinder::~LeaseFinder()
{
    m_index.removeListener(*this);
}

void LeaseFinder::retry()
{
    if (std::exchange(m_isRefused, false))
        startSoon(quietTime);
}

void LeaseFinder::keyChanged(const Change &change)
{
    if (change.lease.isKnown())
        return;
    m_hasNewKeys = true;
    if (m_state != State::Finding)
        startSoon(quietTime);
}

/// The index was emptied, and may get cached keys that keyChanged() does not report. Look up their leases.
void LeaseFinder::keysForgotten()
{
    m_isRefused = false;
    startSoon(quietTime);
}

void LeaseFinder::startSoon(int milliseconds)
{
    m_call.cancel();
    m_slicer.cancel();
    m_pause.stop();
    m_answers.clear();
    m_state = State::Finding;
    m_start.start(milliseconds);
}

void LeaseFinder::startLeaseSearch()
{
    // This server's listings include leases. The index doubted that while the server's version was unknown.
    if (m_store.features().leasesWithoutValues)
        m_index.setLeasesKnown(m_index.newestChange().modRevision);
    if (std::exchange(m_hasNewKeys, false) && m_index.hasUnknownLeases())
        return m_start.start(quietTime);
    if (!m_index.hasUnknownLeases())
        return finishLeaseSearch();
    if (!m_leases || m_isRefused)
        return readLocks();

    // A member lists leases from its own memory, which may lag. Reading any key first makes it catch up.
    QByteArray anyKey = successorOf({});
    m_index.visit({}, [&anyKey](QByteArrayView key, const KeyIndex::Row &) {
        anyKey = key.toByteArray();
        return false;
    });
    const Transaction read{.conditions = {},
                           .success = {ReadStep{.range = KeyRange::single(anyKey), .keysOnly = true}},
                           .failure = {},
                           .isAutomatic = true};
    const auto readRevision = [this, read] {
        return withoutValue(m_store.commit(read),
                            [this](const TransactionResult &now) { m_revision = now.position.value; });
    };
    const auto listLeases = [this] {
        return withoutValue(m_leases->list(), [this](const std::vector<qint64> &ids) { m_toAsk = ids; });
    };
    m_call = inSequence(this, {readRevision, listLeases});
    m_call.then(this, [this](const Result<void> &listed) {
        listed ? requestKeysOfLeases(firstQuestions) : restartAfterError(listed.error());
    });
}

void LeaseFinder::requestKeysOfLeases(size_t count)
{
    count = std::min(count, m_toAsk.size());
    const size_t atOnce = m_store.linkSpeed().isRemote ? remoteQuestionsAtOnce : questionsAtOnce;
    m_call = forEachCall(count, atOnce, this, [this](size_t) {
        const qint64 id = m_toAsk.back();
        m_toAsk.pop_back();
        return withoutValue(m_leases->state(id, true), [this, id](const LeaseState &state) {
            m_answers.push_back({.id = id, .keys = state.keys});
        });
    });
    m_call.then(this, [this](const Result<void> &asked) {
        asked ? addLeasesToIndex() : restartAfterError(asked.error());
    });
}

/// Stores the lease of each key in the index. If a key was written meanwhile, the watch corrects its lease.
void LeaseFinder::addLeasesToIndex()
{
    const auto fileOne = [this] {
        if (m_answers.empty())
            return false;
        LeaseState &lease = m_answers.back();
        if (lease.keys.empty()) {
            m_answers.pop_back();
        } else {
            m_index.setLease(lease.keys.back(), lease.id, m_revision);
            lease.keys.pop_back();
        }
        return true;
    };
    runInSlices(fileOne, [this] {
        if (!m_toAsk.empty())
            return m_pause.start(questionPause);
        m_index.setLeasesKnown(m_revision);
        m_index.hasUnknownLeases() ? startSoon(quietTime) : finishLeaseSearch();
    });
}

void LeaseFinder::readLocks()
{
    const auto keys = std::make_shared<std::vector<QByteArray>>();
    const auto collect = [this, keys, next = QByteArray()]() mutable {
        int keysLeft = 2'000;
        m_index.visit(std::exchange(next, {}), [&](QByteArrayView key, const KeyIndex::Row &row) {
            if (--keysLeft == 0)
                next = key.toByteArray();
            else if (!row.lease.isKnown() &&
                     (key.startsWith(usualPrefix(LockRecipe::SingleKey)) || hasLeaderKeyName(key)
                          ? keys->size() < 2 * maxLockKeys
                          : keys->size() < maxLockKeys && looksLikeLock(key)))
                keys->push_back(key.toByteArray());
            return keysLeft > 0;
        });
        return !next.isEmpty();
    };
    runInSlices(collect, [this, keys] {
        m_call = withoutValue(readKeys(m_store, *keys), [this](const std::vector<Entry> &entries) {
            for (const Entry &entry : entries) {
                if (entry.lease != 0)
                    m_index.setLease(entry.key, entry.lease.stored(), entry.modRevision);
            }
        });
        m_call.then(this, [this](const Result<void> &read) {
            !read &&read.error().mayPass() ? startSoon(retryTime) : finishLeaseSearch();
        });
    });
}

void LeaseFinder::restartAfterError(const Error &error)
{
    m_isRefused = !error.mayPass();
    startSoon(m_isRefused ? 0 : retryTime);
}

void LeaseFinder::finishLeaseSearch()
{
    if (m_hasNewKeys && m_index.hasUnknownLeases())
        return startSoon(quietTime);
    m_state = m_index.hasUnknownLeases() ? State::OnlyLocks : State::Known;
    emit leaseSearchFinished();
}

void LeaseFinder::runInSlices(std::function<bool()> step, std::function<void()> then)
{
    m_afterSlices = std::move(then);
    m_slicer.start(std::move(step));
}

} // namespace etcdscope
