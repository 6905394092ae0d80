// SPDX-License-Identifier: Apache-2.0
#include "core/keys/feed/rangescan.h"

#include "core/base/async/resetlater.h"
#include "core/keys/feed/keycuts.h"
#include "core/keys/index/keyindex.h"
#include "core/store/readsteps.h"

#include <QByteArrayView>
#include <QElapsedTimer>
#include <QPointer>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr size_t partsAtOnce = 4;
constexpr size_t remotePartsAtOnce = 12; // others fill the link while a part waits for its round trip
constexpr size_t maxPartsAhead = 32;     // whoever puts the parts in order has to hold them
constexpr qint64 firstPart = 100;        // keys
// A server builds its whole answer before it sends the first byte. So large values are read a few at a time.
constexpr qint64 largestPart = 2'000;
constexpr qint64 largestGuessedPart = 5'000; // each cut that is guessed costs some empty requests
constexpr qint64 partBytes = 1024 * 1024;
constexpr qsizetype batchBytes = 128 * 1024; // are worth a turn on another thread
// A stream that has brought this much is cancelled, and its rest is cut into parts. The server has then read
// up to one more chunk of about a megabyte in vain.
constexpr qint64 streamBytes = 2 * partBytes;
constexpr qint64 minStreamedPart = 1'000; // keys; with larger values, a count costs less than that chunk

/// The size for the next parts on a slow link, after one of `size` keys took `time` milliseconds. It keeps
/// the queue near one round trip. The connection's window alone does not: ssh compresses names far better
/// than values, so the credit that is left after a listing can be worth many seconds.
qint64 pacedPartSize(qint64 size, qint64 keySize, qint64 time, int roundTrip)
{
    constexpr qint64 smallestPartBytes = 8 * 1024;
    const qint64 wantedTime = 2 * roundTrip + 100;
    return std::max(smallestPartBytes / keySize, size * wantedTime / std::max(time, wantedTime / 2));
}

/// Single keys as one listing. Thousands of selected rows would otherwise cost a round trip each.
class SingleKeysListing final : public Listing
{
public:
    SingleKeysListing(KeyStore &store, const std::vector<KeyRange> &keys, const ListQuery &query)
        : m_at(query.at)
    {
        std::vector<ReadStep> steps;
        steps.reserve(keys.size());
        for (const KeyRange &key : keys)
            steps.push_back({.range = key, .keysOnly = query.keysOnly, .at = m_at});
        m_reading = readSteps(store, std::move(steps), DeniedKeys::Fail);
        m_reading.then(this, [this](const Result<std::vector<Entry>> &entries) {
            if (!entries)
                return emit finished(entries.error());
            for (const Entry &entry : *entries)
                m_pending.append(entry.key, entry.value,
                                 {.createRevision = entry.createRevision,
                                  .modRevision = entry.modRevision,
                                  .version = entry.version,
                                  .lease = entry.lease});
            m_total = m_pending.size();
            emit finished(std::nullopt);
        });
    }

    [[nodiscard]] Position position() const override { return m_at; }
    [[nodiscard]] qint64 total() const override { return m_total; }
    [[nodiscard]] bool more() const override { return false; }
    void setPaused(bool) override {} // the keys arrive all at once

private:
    const Position m_at;
    Call<std::vector<Entry>> m_reading;
    qint64 m_total = 0;
};

} // namespace

struct RangeScan::Part
{
    std::unique_ptr<Listing> listing;
    KeyRange range;
    std::vector<KeyRange> singles; // if the part is several single keys; `range` is the first
    QByteArray firstKey;
    QByteArray lastKey; // of those that were taken
    qint64 keys = 0;
    qint64 bytes = 0;
    qint64 wantedKeys = 0;
    QElapsedTimer age;
    bool isStreamed = false;
    bool isCutOff = false; // a stream that has reached streamBytes
};

RangeScan::RangeScan(KeyStore &store, const KeyIndex &index, Consistency consistency)
    : RangeScan(store)
{
    m_index = &index;
    m_wantsOnePosition = consistency == Consistency::OnePosition;
}

RangeScan::RangeScan(KeyStore &store, QObject *parent)
    : QObject(parent)
    , m_store(store)
{
    m_pause.setSingleShot(true);
    connect(&m_pause, &QTimer::timeout, this, &RangeScan::pump);
}

RangeScan::~RangeScan() = default;

void RangeScan::startEach(std::vector<KeyRange> ranges, Position at)
{
    m_parts.clear();
    m_ahead.clear();
    m_at = at;
    m_isPaused = false;
    m_partSize = firstPart;
    m_knowsSizes = false;
    m_retry = {};
    m_total = m_keys = m_bytes = 0;
    m_ranges = std::move(ranges);
    std::ranges::reverse(m_ranges);
    resume();
}

void RangeScan::stop()
{
    requeueParts();
    m_pause.stop();
    m_isActive = false;
}

void RangeScan::requeueParts()
{
    for (const auto &part : m_parts) {
        if (part->singles.empty())
            m_ranges.push_back(part->lastKey.isEmpty() ? part->range
                                                       : part->range.startingAt(successorOf(part->lastKey)));
        else if (part->keys == 0) // they arrive all at once
            m_ranges.insert(m_ranges.end(), part->singles.rbegin(), part->singles.rend());
        resetLater(part->listing, this);
    }
    m_parts.clear();
    if (!isInOrder())
        std::ranges::sort(m_ranges, std::greater(), &KeyRange::begin);
}

void RangeScan::resume()
{
    m_isActive = true;
    m_pause.stop();
    proceed([this] { pump(); });
}

void RangeScan::setPaused(bool paused)
{
    if (std::exchange(m_isPaused, paused) == paused)
        return;
    // A stream soon ends by itself. If it were held back, its deadline would pass.
    for (const auto &part : m_parts)
        part->listing->setPaused(paused && !part->isStreamed && !isInOrder());
    proceed([this] { pump(); });
}

/// In order, `step` runs later, when neither a listing nor the owner is in the middle of a call.
void RangeScan::proceed(const std::function<void()> &step)
{
    if (isInOrder())
        QMetaObject::invokeMethod(this, step, Qt::QueuedConnection);
    else
        step();
}

std::optional<QByteArray> RangeScan::firstMissing() const
{
    std::vector<QByteArray> starts;
    for (const auto &part : m_parts)
        starts.push_back(part->lastKey.isEmpty() ? part->range.begin : successorOf(part->lastKey));
    for (const KeyRange &range : m_ranges)
        starts.push_back(range.begin);
    return starts.empty() ? std::nullopt : std::optional(std::ranges::min(starts));
}

void RangeScan::pump()
{
    if (m_pause.isActive() || (isInOrder() && m_isPaused))
        return;
    if (m_ahead.size() > maxPartsAhead) {
        const std::optional<QByteArray> missing = firstMissing();
        std::erase_if(m_ahead, [&missing](const QByteArray &key) { return !missing || key < *missing; });
    }
    const bool isSerial = isInOrder() ||
                          (m_wantsOnePosition && (!m_at.isValid() || m_ahead.size() > maxPartsAhead)) ||
                          (m_isGentle && !m_store.linkSpeed().isRemote);
    const bool isWide = m_knowsSizes && m_store.linkSpeed().isRemote;
    const size_t most = isSerial ? 1 : isWide ? remotePartsAtOnce : partsAtOnce;
    // A guessed range may be huge, and for a page the server counts all of it.
    const bool streams = !isInOrder() && m_store.features().streams && m_at.isValid() &&
                         m_index->keyCount() == 0 && !m_store.linkSpeed().isRemote &&
                         (!m_knowsSizes || m_partSize >= minStreamedPart);
    while (m_isActive && !m_isPaused && m_parts.size() < most) {
        const std::optional<KeyRange> range = nextRange();
        if (!range)
            break;
        ListQuery query{.range = *range, .keysOnly = m_keysOnly, .isStreamed = streams};
        if (!isInOrder() || m_store.features().history)
            query.at = m_at;
        if (m_store.features().pages && !streams)
            query.limit = std::min<qint64>(keyLimit(), m_store.pageLimit());
        Part *const part = m_parts.emplace_back(std::make_unique<Part>()).get();
        part->range = *range;
        part->wantedKeys = m_partSize;
        part->isStreamed = streams;
        part->age.start();
        part->singles = takeSingleKeys(*range);
        part->listing = part->singles.empty()
                            ? m_store.list(query)
                            : std::make_unique<SingleKeysListing>(m_store, part->singles, query);
        connect(part->listing.get(), &Listing::received, this, [this, part] {
            if (!take(*part, isInOrder() ? 0 : batchBytes))
                return;
            part->isCutOff = part->isStreamed && part->bytes >= streamBytes;
            if (part->isCutOff)
                partFinished(part, std::nullopt);
        });
        connect(part->listing.get(), &Listing::finished, this,
                [this, part](const std::optional<Error> &error) { partFinished(part, error); });
    }
    if (m_parts.empty() && m_ranges.empty() && std::exchange(m_isActive, false))
        emit finished(std::nullopt);
}

qint64 RangeScan::keyLimit() const
{
    if (!isInOrder()) // a part that the index has cut has more keys only where the index lacks some
        return m_index->keyCount() == 0 ? m_partSize : maxPartSize();
    constexpr qint64 firstKeys = 64; // while nothing is known of their size
    constexpr qint64 mostKeys = 20'000;
    const qint64 fitting = 8 * partBytes * m_keys / std::max<qint64>(m_bytes, 1);
    return m_keysOnly ? mostKeys : m_keys == 0 ? firstKeys : std::clamp<qint64>(fitting, 16, mostKeys);
}

qint64 RangeScan::maxPartSize() const
{
    return m_index->keyCount() == 0 || m_store.linkSpeed().isRemote ? largestGuessedPart : largestPart;
}

/// Cuts the next part from the ranges, after as many keys of the index as a part shall have.
std::optional<KeyRange> RangeScan::nextRange()
{
    while (!m_ranges.empty() && m_ranges.back().isEmpty())
        m_ranges.pop_back();
    if (m_ranges.empty())
        return std::nullopt;
    const KeyRange range = m_ranges.back();
    m_ranges.pop_back();
    if (isInOrder() || !m_store.features().pages || range.extent == KeyRange::Extent::Single)
        return range;
    qint64 left = m_partSize;
    QByteArray end;
    m_index->visit(range.begin, [&](QByteArrayView key, const KeyIndex::Row &) {
        if (!range.contains(key))
            return false;
        if (--left >= 0)
            return true;
        end = key.toByteArray();
        return false;
    });
    if (end.isEmpty())
        return range;
    m_ranges.push_back(range.startingAt(end));
    return KeyRange::span(range.begin, end);
}

/// In order: returns `first` with the single keys that follow it in the queue, or nothing if there are none.
std::vector<KeyRange> RangeScan::takeSingleKeys(const KeyRange &first)
{
    const auto isSingle = [](const KeyRange &range) { return range.extent == KeyRange::Extent::Single; };
    const bool mayStream = !isInOrder() && m_index->keyCount() == 0;
    if (mayStream || !m_store.features().history || !m_at.isValid() || !isSingle(first))
        return {};
    std::vector<KeyRange> singles{first};
    const qint64 most = std::min(m_mostSingles, isInOrder() ? keyLimit() : m_partSize);
    for (; std::ssize(singles) < most && !m_ranges.empty() && isSingle(m_ranges.back()); m_ranges.pop_back())
        singles.push_back(m_ranges.back());
    return singles.size() > 1 ? singles : std::vector<KeyRange>();
}

/// etcd counts all that is left of a range for every page, so a long rest is not paged through.
void RangeScan::queueRest(const Part &part)
{
    if (isInOrder()) // its parts are few and large
        return m_ranges.push_back(part.range.startingAt(successorOf(part.lastKey)));
    if (part.isCutOff) {
        const std::vector<KeyRange> rest = cutAfterStream(part.range, part.firstKey, part.lastKey);
        m_ranges.insert(m_ranges.end(), rest.begin(), rest.end());
    } else if (part.listing->total() <= 3 * part.keys) {
        m_ranges.push_back(part.range.startingAt(successorOf(part.lastKey)));
    } else {
        const std::vector<KeyRange> rest = cutAfterPage(part.range, part.firstKey, part.lastKey);
        m_ranges.insert(m_ranges.end(), rest.begin(), rest.end());
    }
    std::ranges::sort(m_ranges, std::greater(), &KeyRange::begin);
}

/// Returns false if a slot has destroyed the scan.
bool RangeScan::take(Part &part, qsizetype leastBytes)
{
    EntryBatch &pending = part.listing->pending();
    if (pending.isEmpty() || pending.byteSize() < leastBytes)
        return true;
    if (part.keys == 0)
        part.firstKey = pending.key(0).toByteArray();
    part.keys += pending.size();
    part.bytes += pending.byteSize();
    m_keys += pending.size();
    m_bytes += pending.byteSize();
    part.lastKey = pending.key(pending.size() - 1).toByteArray();
    m_retry.recordReceivedKeys(m_store.linkSpeed());
    const QPointer<RangeScan> alive(this);
    emit received(pending);
    if (alive)
        pending.clear();
    return !alive.isNull();
}

void RangeScan::partFinished(Part *part, const std::optional<Error> &error)
{
    if (!take(*part, 0))
        return;
    // The rest of a broken part has to be of the same position as its first keys.
    if (m_wantsOnePosition && !m_at.isValid() && (!error || part->keys > 0))
        m_at = part->listing->position();
    if (error && error->kind == ErrorKind::Unsupported && part->isStreamed && !m_store.features().streams) {
        requeueParts();
        return pump();
    }
    // After a refusal the keys are read in smaller parts too, until failedAt() can name the refused one.
    if (error && !part->singles.empty() &&
        (error->kind == ErrorKind::TooLarge ||
         (error->kind == ErrorKind::PermissionDenied && !isInOrder()))) {
        m_mostSingles = std::ssize(part->singles) / 2;
        requeueParts();
        return proceed([this] { pump(); });
    }
    if (error) {
        const bool hasArrived =
            std::ranges::any_of(m_parts, [](const auto &one) { return !one->listing->pending().isEmpty(); });
        if (hasArrived)
            m_retry.recordReceivedKeys(m_store.linkSpeed());
        const bool canGoOn = !isInOrder() || (m_store.features().history && m_at.isValid());
        if (const std::optional<int> pause = canGoOn ? m_retry.pauseAfter(*error) : std::nullopt) {
            m_pause.start(*pause); // first, so that no slot starts a part
            for (const auto &other : m_parts)
                take(*other, 0);
            requeueParts();
            return;
        }
        m_failedAt = part->range.begin;
        stop();
        return proceed([this, error] { emit finished(error); });
    }
    if ((part->isCutOff || part->listing->more()) && part->keys > 0)
        queueRest(*part);
    if (isInOrder()) {
        m_total = std::max(m_total, m_keys - part->keys + part->listing->total());
    } else if (part->keys > 0) {
        if (m_wantsOnePosition)
            m_ahead.push_back(part->lastKey);
        const qint64 keySize = std::max<qint64>(part->bytes / part->keys, 1);
        qint64 size = partBytes / keySize;
        // Without an index, small parts would cost too many guessed cuts.
        if (const LinkSpeed link = m_store.linkSpeed();
            link.isSlow() && !m_keysOnly && m_index->keyCount() > 0)
            size =
                std::min(size, pacedPartSize(part->wantedKeys, keySize, part->age.elapsed(), link.roundTrip));
        const qint64 largest = part->isStreamed ? maxPartSize() : std::min(2 * m_partSize, maxPartSize());
        m_partSize = std::clamp<qint64>(size, 4, largest);
        m_knowsSizes = true;
    }
    resetLater(part->listing, this);
    std::erase_if(m_parts, [part](const auto &one) { return one.get() == part; });
    proceed([this] { pump(); });
}

} // namespace etcdscope
