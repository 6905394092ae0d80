// SPDX-License-Identifier: Apache-2.0
#include "core/keys/valuesearch.h"

#include "core/base/background.h"
#include "core/keys/keyindex.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr size_t pagesSearchedAtOnce = 4;
constexpr qint64 firstPart = 100; // keys
// A server builds its whole answer before it sends the first byte. So large values are read a few at a time.
constexpr qint64 largestPart = 2'000;
constexpr qint64 partBytes = 1024 * 1024;
constexpr qsizetype batchBytes = 128 * 1024; // are worth a turn on another thread
constexpr qint64 mostPending = 8 * 1024 * 1024;
constexpr int reportInterval = 50; // milliseconds

constexpr qsizetype before = 24; // bytes of the excerpt around the match
constexpr qsizetype after = 160;
constexpr qsizetype nearBeginning = 64 * 1024;

qsizetype characterStart(QByteArrayView bytes, qsizetype at)
{
    while (at > 0 && at < bytes.size() && (uchar(bytes[at]) & 0xc0) == 0x80)
        --at;
    return at;
}

ValueMatch matchOf(const EntryBatch &batch, qsizetype i, const KeyMatcher &matcher)
{
    const QByteArrayView value = batch.value(i);
    // All marks are looked for, but only the first one is shown.
    std::vector<ByteRange> marks = matcher.marks(value.first(std::min(value.size(), nearBeginning)));
    if (marks.empty())
        marks = matcher.marks(value);
    const ByteRange mark = marks.empty() ? ByteRange{0, 0} : marks.front();
    const qsizetype from = mark.begin <= before ? 0 : characterStart(value, mark.begin - before);
    const qsizetype to = characterStart(value, std::min(value.size(), mark.begin + after));
    return {.key = batch.key(i).toByteArray(),
            .excerpt = value.sliced(from, to - from).toByteArray(),
            .mark = {mark.begin - from, std::min(mark.end, to) - from},
            .isCut = from > 0,
            .valueSize = value.size(),
            .modRevision = batch.at(i).modRevision};
}

} // namespace

struct ValueSearch::Part
{
    std::unique_ptr<Listing> listing;
    KeyRange range;
    QByteArray lastKey; // of those that were taken
    qint64 keys = 0;
    qint64 bytes = 0;
};

/// What another thread found in a batch.
struct ValueSearch::Findings
{
    std::vector<ValueMatch> matches;
    qint64 matchCount = 0;
    qint64 searched = 0;
    qint64 undecided = 0;
    qint64 bytes = 0;
};

ValueSearch::ValueSearch(KeyStore &store, const KeyIndex &index, QObject *parent)
    : QObject(parent)
    , m_store(store)
    , m_index(index)
{
    m_report.setSingleShot(true);
    m_report.setInterval(reportInterval);
    connect(&m_report, &QTimer::timeout, this, &ValueSearch::progressed);
}

ValueSearch::~ValueSearch() = default;

void ValueSearch::start(KeyMatcher matcher, const KeyRanges &ranges)
{
    ++m_run;
    m_parts.clear();
    m_matcher = std::move(matcher);
    m_error.reset();
    m_matches.clear();
    m_matchCount = 0;
    m_searched = 0;
    m_undecided = 0;
    m_pendingBytes = 0;
    m_pendingBatches = 0;
    m_partSize = firstPart;
    m_ranges.assign(ranges.begin(), ranges.end());
    std::ranges::reverse(m_ranges);
    emit restarted();
    m_state = m_matcher.isEmpty() ? State::Idle : State::Reading;
    if (m_state == State::Reading)
        pump();
    reportSoon();
}

void ValueSearch::stop()
{
    if (m_state == State::Reading)
        halt(State::Stopped);
}

void ValueSearch::resume()
{
    if (m_state != State::Stopped)
        return;
    m_error.reset();
    m_state = State::Reading;
    pump();
    reportSoon();
}

/// What is being read is left for resume(). Batches that are being matched still count.
void ValueSearch::halt(State state)
{
    for (const auto &part : m_parts)
        m_ranges.push_back(part->lastKey.isEmpty() ? part->range
                                                   : part->range.startingAt(successorOf(part->lastKey)));
    for (const auto &part : m_parts)
        drop(*part);
    m_parts.clear();
    std::ranges::sort(m_ranges, std::greater(), &KeyRange::begin);
    m_state = state;
    emit progressed();
}

void ValueSearch::pump()
{
    while (m_state == State::Reading && m_parts.size() < pagesSearchedAtOnce &&
           m_pendingBytes < mostPending) {
        const std::optional<KeyRange> range = nextRange();
        if (!range)
            break;
        auto part = std::make_unique<Part>();
        part->range = *range;
        ListQuery query;
        query.range = *range;
        if (m_store.features().pages)
            query.limit = std::min<qint64>(
                largestPart, m_store.pageLimit()); // the range has more only where the index lacks keys
        part->listing = m_store.list(query);
        Part *const raw = part.get();
        connect(raw->listing.get(), &Listing::received, this, [this, raw] { take(*raw, batchBytes); });
        connect(raw->listing.get(), &Listing::finished, this,
                [this, raw](const std::optional<Error> &error) { partFinished(raw, error); });
        m_parts.push_back(std::move(part));
    }
    if (m_state == State::Reading && m_parts.empty() && m_pendingBatches == 0 && m_ranges.empty()) {
        m_state = State::Finished;
        m_report.stop();
        emit progressed();
    }
}

/// Cuts the next part from the ranges, after as many keys of the index as a part shall have.
std::optional<KeyRange> ValueSearch::nextRange()
{
    while (!m_ranges.empty() && m_ranges.back().isEmpty())
        m_ranges.pop_back();
    if (m_ranges.empty())
        return std::nullopt;
    const KeyRange range = m_ranges.back();
    m_ranges.pop_back();
    if (!m_store.features().pages || range.extent == KeyRange::Extent::Single)
        return range;
    qint64 left = m_partSize;
    QByteArray end;
    m_index.visit(range.begin, [&](QByteArrayView key, const KeyIndex::Row &) {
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

void ValueSearch::take(Part &part, qsizetype leastBytes)
{
    EntryBatch &pending = part.listing->pending();
    if (pending.isEmpty() || pending.byteSize() < leastBytes)
        return;
    part.keys += pending.size();
    part.bytes += pending.byteSize();
    part.lastKey = pending.key(pending.size() - 1).toByteArray();
    EntryBatch batch;
    batch.swap(pending);
    match(std::move(batch));
    if (m_pendingBytes >= mostPending)
        hold();
}

/// Holds the servers back while the other threads have enough to do, or lets them go on.
void ValueSearch::hold()
{
    for (const auto &part : m_parts)
        part->listing->setPaused(m_pendingBytes >= mostPending);
}

void ValueSearch::partFinished(Part *part, const std::optional<Error> &error)
{
    take(*part, 0);
    if (error) {
        m_error = error;
        halt(State::Stopped);
        return;
    }
    if (part->listing->more() && part->keys > 0)
        m_ranges.push_back(part->range.startingAt(successorOf(part->lastKey)));
    if (part->keys > 0) {
        const qint64 keySize = std::max<qint64>(part->bytes / part->keys, 1);
        m_partSize = std::clamp<qint64>(partBytes / keySize, 4, std::min(2 * m_partSize, largestPart));
    }
    drop(*part);
    std::erase_if(m_parts, [part](const auto &one) { return one.get() == part; });
    pump();
}

/// The listing may be the sender.
void ValueSearch::drop(Part &part)
{
    Listing *const listing = part.listing.release();
    listing->disconnect(this);
    listing->setParent(this); // it must not outlive the store
    listing->deleteLater();
}

void ValueSearch::match(EntryBatch batch)
{
    ++m_pendingBatches;
    const qint64 bytes = batch.byteSize();
    m_pendingBytes += bytes;
    const size_t wanted = m_matches.size() < mostMatches ? mostMatches - m_matches.size() : 0;
    inBackground(
        this,
        [batch = std::move(batch), matcher = m_matcher, wanted, bytes] {
            Findings found;
            found.bytes = bytes;
            for (qsizetype i = 0; i < batch.size(); ++i) {
                if (batch.at(i).kind != Entry::Kind::Value)
                    continue;
                ++found.searched;
                const KeyMatcher::Answer answer = matcher.match(batch.value(i));
                if (answer == KeyMatcher::Answer::Undecided)
                    ++found.undecided;
                if (answer == KeyMatcher::Answer::Yes && ++found.matchCount <= qint64(wanted))
                    found.matches.push_back(matchOf(batch, i, matcher));
            }
            return found;
        },
        [this, run = m_run](Findings found) {
            if (run == m_run)
                add(std::move(found));
        });
}

void ValueSearch::add(Findings findings)
{
    --m_pendingBatches;
    const bool wasHeld = m_pendingBytes >= mostPending;
    m_pendingBytes -= findings.bytes;
    m_searched += findings.searched;
    m_undecided += findings.undecided;
    m_matchCount += findings.matchCount;
    if (!findings.matches.empty() && m_matches.size() < mostMatches) {
        // Parts arrive out of order.
        const auto place =
            std::ranges::lower_bound(m_matches, findings.matches.front().key, {}, &ValueMatch::key);
        const size_t count = std::min(findings.matches.size(), mostMatches - m_matches.size());
        m_matches.insert(place, std::move_iterator(findings.matches.begin()),
                         std::move_iterator(findings.matches.begin() + qsizetype(count)));
    }
    if (wasHeld && m_pendingBytes < mostPending)
        hold();
    reportSoon();
    pump();
}

void ValueSearch::reportSoon()
{
    if (!m_report.isActive())
        m_report.start();
}

} // namespace etcdscope
