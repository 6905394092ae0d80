// SPDX-License-Identifier: Apache-2.0
#include "core/keys/valuesearch.h"

#include "core/base/onworker.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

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

ValueMatch matchOf(const EntryBatch &batch, qsizetype i, QByteArrayView value, const KeyMatcher &matcher)
{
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
            .valueSize = batch.value(i).size(),
            .modRevision = batch.at(i).modRevision};
}

} // namespace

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
    , m_scan(store, index, RangeScan::Consistency::Newest)
{
    connect(&m_scan, &RangeScan::received, this, &ValueSearch::match);
    connect(&m_scan, &RangeScan::finished, this, [this](const std::optional<Error> &error) {
        m_error = error;
        error ? stop() : checkEnd();
    });
    m_report.setSingleShot(true);
    m_report.setInterval(reportInterval);
    connect(&m_report, &QTimer::timeout, this, &ValueSearch::progressed);
}

ValueSearch::~ValueSearch() = default;

void ValueSearch::start(KeyMatcher matcher, const KeyRanges &ranges)
{
    m_matching.clear();
    m_state = State::Idle;
    m_scan.start({});
    m_matcher = std::move(matcher);
    m_error.reset();
    m_matches.clear();
    m_matchCount = 0;
    m_searched = 0;
    m_undecided = 0;
    m_pendingBytes = 0;
    emit restarted();
    m_state = m_matcher.isEmpty() ? State::Idle : State::Reading;
    if (m_state == State::Reading)
        m_scan.start(ranges);
    reportSoon();
}

void ValueSearch::stop()
{
    if (m_state != State::Reading)
        return;
    m_scan.stop(); // batches that are being matched still count
    m_state = State::Stopped;
    emit progressed();
}

void ValueSearch::resume()
{
    if (m_state != State::Stopped)
        return;
    m_error.reset();
    m_state = State::Reading;
    m_scan.resume();
    reportSoon();
}

void ValueSearch::checkEnd()
{
    if (m_state != State::Reading || m_scan.isActive() || !m_matching.empty())
        return;
    m_state = State::Finished;
    m_report.stop();
    emit progressed();
}

void ValueSearch::match(EntryBatch &batch)
{
    const qint64 bytes = batch.byteSize();
    m_pendingBytes += bytes;
    const size_t wanted = m_matches.size() < mostMatches ? mostMatches - m_matches.size() : 0;
    m_matching.push_back(onWorker(
        this,
        [batch = std::move(batch), matcher = m_matcher, decoder = m_decoder, cover = m_cover, wanted, bytes] {
            Findings found;
            found.bytes = bytes;
            for (qsizetype i = 0; i < batch.size(); ++i) {
                if (batch.at(i).kind != Entry::Kind::Value)
                    continue;
                ++found.searched;
                const QByteArray decoded = decoder ? decoder(batch.key(i), batch.value(i)) : QByteArray();
                const QByteArrayView text =
                    !decoded.isEmpty() && matcher.match(decoded) == KeyMatcher::Answer::Yes ? decoded
                                                                                            : batch.value(i);
                const KeyMatcher::Answer answer = matcher.match(text);
                if (answer == KeyMatcher::Answer::Undecided)
                    ++found.undecided;
                if (answer != KeyMatcher::Answer::Yes || ++found.matchCount > qint64(wanted))
                    continue;
                const QByteArray covered = cover ? cover(batch.key(i), batch.value(i)) : QByteArray();
                found.matches.push_back(
                    matchOf(batch, i, covered.isEmpty() ? text : QByteArrayView(covered), matcher));
            }
            return found;
        },
        [this](Findings found) { add(std::move(found)); }));
    m_scan.setPaused(m_pendingBytes >= mostPending);
}

void ValueSearch::add(Findings findings)
{
    std::erase_if(m_matching, [](const Call<void> &batch) { return !batch.isActive(); });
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
    reportSoon();
    m_scan.setPaused(m_pendingBytes >= mostPending);
    checkEnd();
}

void ValueSearch::reportSoon()
{
    if (!m_report.isActive())
        m_report.start();
}

} // namespace etcdscope
