// SPDX-License-Identifier: Apache-2.0
#include "core/keys/feed/historycheck.h"

#include "core/keys/feed/rangewatches.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

/// Whether an entry, as it is now or (`isThen`) was at the position of what is known, confirms that.
bool confirms(const std::optional<Entry> &entry, const KeyIndex::NewestChange &known, bool isThen)
{
    if (known.modRevision == 0)
        return true;
    if (!isThen) // the key may have changed since, but it never went back
        return !entry || entry->modRevision >= known.modRevision + (known.isDelete ? 1 : 0);
    if (known.isDelete || !entry)
        return known.isDelete && !entry;
    return entry->modRevision == known.modRevision && entry->version == known.version;
}

} // namespace

HistoryCheck::HistoryCheck(KeyStore &store, const KeyIndex &index, const RangeWatches &watches,
                           QObject *parent)
    : QObject(parent)
    , m_store(store)
    , m_index(index)
    , m_watches(watches)
{
}

HistoryCheck::~HistoryCheck() = default;

void HistoryCheck::start(const QByteArray &readable, Extent extent, const KeySample &sample)
{
    cancel();
    m_sampleReads.clear();
    m_sampleReads.reserve(sample.size());
    m_unconfirmed = sample.size();
    m_asked.start();
    for (const KeyIndex::NewestChange &known : sample) {
        m_sampleReads.push_back(
            m_store.get(known.key, {.at = m_watches.appliedTo(known.key), .isAutomatic = true}));
        m_sampleReads.back().then(this, [this, known, readable, extent](const Result<ReadResult> &result) {
            // An error decides nothing here. If it lasts, checkNewest() reports it.
            if (result && !confirms(result->entry, known, true)) {
                cancel();
                emit finished(std::nullopt, false);
            } else if (--m_unconfirmed == 0) {
                checkNewest(readable, extent);
            }
        });
    }
    if (sample.empty())
        checkNewest(readable, extent);
}

/// The data may be a restored backup by now, which has the id of the former cluster. If it is behind us, the
/// watches wait silently for a future that has already been; if it has got further since, they go on with
/// changes of another history. Or a member is behind us because it lags. So the newest change that is known
/// is read again, at its revision, and not from one member alone.
void HistoryCheck::checkNewest(const QByteArray &readable, Extent extent)
{
    KeyIndex::NewestChange known = m_index.newestChange();
    const Position applied = m_watches.appliedTo(known.key);
    // The key is empty if a comparison has removed it.
    if (known.modRevision == 0 || known.key.isEmpty() || !applied.isValid())
        known = {.key = readable};
    ReadOptions options{.needsQuorum = true};
    // Watches that stand do not need the history that a pinned read needs.
    if (known.modRevision != 0 && m_store.features().history && extent != Extent::Now)
        options.at = std::max(applied, Position{known.modRevision});
    m_asked.start();
    m_read = m_store.get(known.key, options);
    m_read.then(this, [this, known, extent, isThen = options.at.isValid(),
                       reached = m_watches.applied()](const Result<ReadResult> &result) {
        if (!result) {
            emit finished(result.error(), false);
            return;
        }
        m_answeredAt = result->position;
        const bool isEarlier =
            result->position < reached || (result->term != 0 && result->term < m_watches.lastTerm());
        const bool isSame = !isEarlier && confirms(result->entry, known, isThen);
        if (isSame && !isThen && extent != Extent::Now && !confirms(result->entry, known, true))
            emit undecided();
        else if (!isSame || extent != Extent::ThenAndKeys || !startCount(known))
            emit finished(std::nullopt, isSame);
    });
}

void HistoryCheck::cancel()
{
    m_read.cancel();
    for (Call<ReadResult> &read : m_sampleReads)
        read.cancel();
    m_unconfirmed = 0;
    m_count.cancel();
}

/// A key that was deleted before the listing has left no trace here. A backup from before the deletion has it
/// again, beside everything that is known. So where nothing newer than the listing is known the number of
/// keys has to be the same too. False where it cannot be compared.
bool HistoryCheck::startCount(const KeyIndex::NewestChange &known)
{
    if (!m_store.features().history || known.modRevision >= m_watches.applied().value)
        return false;
    const std::vector<PinnedRange> places = m_watches.places();
    if (places.empty())
        return false;
    m_asked.start();
    m_count = countKeys(m_store, places, this).then(this, [this](const Result<qint64> &keys) {
        emit finished(keys ? std::nullopt : std::optional(keys.error()), keys && *keys == m_index.keyCount());
    });
    return true;
}

} // namespace etcdscope
