// SPDX-License-Identifier: Apache-2.0
#include "core/keys/feed/rangewatches.h"

#include "core/base/async/resetlater.h"
#include "core/keys/feed/batchpacer.h"
#include "core/keys/feed/valuepreviews.h"
#include "core/keys/feed/watchlag.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr qsizetype stepChanges = 1'000; // some 0.5 ms of work
constexpr qsizetype pauseAbove = 16 * 1024 * 1024;
constexpr qsizetype resumeBelow = 2 * 1024 * 1024;
constexpr int askInterval = 250; // milliseconds between two questions how far ranges without changes are

} // namespace

RangeWatches::RangeWatches(KeyStore &store, QObject *parent)
    : QObject(parent)
    , m_store(store)
{
    m_ask.setSingleShot(true);
    m_ask.setInterval(askInterval);
    connect(&m_ask, &QTimer::timeout, this, &RangeWatches::askProgress);
}

RangeWatches::~RangeWatches() = default;

void RangeWatches::reset(const KeyRanges &ranges, Position position)
{
    close();
    m_watches.clear();
    if (!position.isValid()) {
        m_lastTerm = 0;
        m_seen.clear();
    }
    for (const KeyRange &range : ranges)
        m_watches.push_back({.range = range, .resume = position, .reached = position, .touched = position});
}

void RangeWatches::restore(const std::vector<PinnedRange> &places, quint64 term)
{
    reset({}, {});
    m_lastTerm = term;
    for (const auto &[range, at] : places)
        m_watches.push_back({.range = range, .resume = at, .reached = at, .touched = at});
}

bool RangeWatches::areOf(const KeyRanges &ranges) const
{
    return std::ranges::equal(m_watches, ranges, {}, &Watch::range);
}

void RangeWatches::open()
{
    close();
    for (Watch &watch : m_watches) {
        watch.toldBefore = watch.told;
        watch.stream = makeStream(watch.range, watch.resume);
        follow(watch);
    }
}

void RangeWatches::fetchAhead(Position now)
{
    constexpr qint64 batchRevisions = 999; // of a server's 1,000, the first is `since` itself
    constexpr size_t mostSuccessors = 4;
    if (!areOf(KeyRanges(KeyRange::all())))
        return;
    for (Position since{applied().value + batchRevisions};
         since < now && m_successors.size() < mostSuccessors; since.value += batchRevisions) {
        Successor *const next =
            &m_successors.emplace_back(Successor{since, makeStream(KeyRange::all(), since)});
        connect(next->stream.get(), &ChangeStream::finished, this, [next] { next->ended = true; });
        connect(next->stream.get(), &ChangeStream::received, this, [next] {
            if (!next->ended && next->stream->pending().memorySize() > pauseAbove / qsizetype(mostSuccessors))
                next->stream->setPaused(true);
        });
    }
}

/// A successor takes over only if it begins exactly where the watch stands.
void RangeWatches::handOver(Watch &watch)
{
    while (!m_successors.empty() && m_successors.front().since <= watch.resume) {
        Successor &next = m_successors.front();
        if (next.since == watch.resume && !next.ended && !watch.ended && watch.openedAt &&
            next.stream->clusterId() == watch.stream->clusterId()) {
            m_lastTerm = std::max(m_lastTerm, watch.stream->term());
            next.stream->disconnect(this);
            watch.stream = std::move(next.stream);
            follow(watch);
            watch.stream->setPaused(false);
        }
        m_successors.pop_front();
    }
}

std::unique_ptr<ChangeStream> RangeWatches::makeStream(const KeyRange &range, Position since)
{
    WatchQuery query;
    query.range = range;
    query.since = since;
    query.valueBytes = ValuePreviews::keptBytes;
    query.openDeadline = m_openDeadline;
    return m_store.watch(query);
}

void RangeWatches::follow(Watch &watch)
{
    // The watches stay where they are until reset(), which drops the streams first.
    Watch *const one = &watch;
    connect(one->stream.get(), &ChangeStream::opened, this, [this, one](Position now) {
        one->openedAt = now;
        if (std::ranges::all_of(m_watches, [](const Watch &each) { return each.openedAt.has_value(); }))
            emit opened();
    });
    connect(one->stream.get(), &ChangeStream::received, this, &RangeWatches::received);
    connect(one->stream.get(), &ChangeStream::progressed, this, [this, one](Position now) {
        // It speaks of everything the server has sent; what is pending here is not in the index yet.
        if (!one->stream->pending().isEmpty())
            return;
        one->reached = std::max(one->reached, now);
        emit progressed();
    });
    connect(one->stream.get(), &ChangeStream::finished, this, [this, one](const std::optional<Error> &error) {
        one->ended = true;
        one->error = error;
        // What arrived whole before the end still counts: without it the resumed watch would bring it
        // again.
        if (one->stream->pending().isEmpty())
            settle();
        else
            emit received();
    });
}

void RangeWatches::close()
{
    m_ask.stop();
    m_successors.clear();
    for (Watch &watch : m_watches) {
        if (watch.stream) {
            m_lastTerm = std::max(m_lastTerm, watch.stream->term());
            watch.stream->disconnect(this);
            watch.ended ? resetLater(watch.stream, this) : watch.stream.reset();
        }
        watch.openedAt.reset();
        watch.taken = {};
        watch.paused = false;
        watch.ended = false;
        watch.error.reset();
    }
}

Position RangeWatches::position() const
{
    const auto least = std::ranges::min_element(m_watches, {}, &Watch::reached);
    return least == m_watches.end() ? Position() : least->reached;
}

Position RangeWatches::newest() const
{
    const auto most = std::ranges::max_element(m_watches, {}, &Watch::reached);
    return most == m_watches.end() ? Position() : most->reached;
}

Position RangeWatches::applied() const
{
    const auto most = std::ranges::max_element(m_watches, {}, &Watch::resume);
    return most == m_watches.end() ? Position() : most->resume;
}

Position RangeWatches::appliedTo(const QByteArray &key) const
{
    const auto holder =
        std::ranges::find_if(m_watches, [&](const Watch &watch) { return watch.range.contains(key); });
    return holder == m_watches.end() ? Position() : holder->resume;
}

std::vector<PinnedRange> RangeWatches::places() const
{
    std::vector<PinnedRange> places;
    for (const Watch &watch : m_watches) {
        if (watch.touched > watch.resume)
            return {};
        places.push_back({watch.range, watch.resume});
    }
    return places;
}

void RangeWatches::noteListed(Position position)
{
    for (Watch &watch : m_watches)
        watch.touched = std::max(watch.touched, position);
}

bool RangeWatches::isBehind() const
{
    return std::ranges::any_of(m_watches, [this](const Watch &watch) {
        // A backup that was restored with --bump-revision is ahead in revisions, but its terms begin anew.
        const quint64 term = watch.stream ? watch.stream->term() : 0;
        return watch.openedAt.value_or(watch.resume) < watch.resume || (term != 0 && term < m_lastTerm);
    });
}

bool RangeWatches::isOtherThan(quint64 clusterId) const
{
    return clusterId != 0 && std::ranges::any_of(m_watches, [clusterId](const Watch &watch) {
               return watch.stream && watch.stream->clusterId() != 0 &&
                      watch.stream->clusterId() != clusterId;
           });
}

bool RangeWatches::hasPending() const
{
    return std::ranges::any_of(
        m_watches, [](const Watch &watch) { return watch.stream && !watch.stream->pending().isEmpty(); });
}

ChangeSpan RangeWatches::waiting() const
{
    ChangeSpan oldest;
    for (const Watch &watch : m_watches) {
        const ChangeSpan span = watch.stream ? waitingIn(*watch.stream, watch.taken.next) : ChangeSpan();
        if (span.first.isValid() && (!oldest.first.isValid() || span.first < oldest.first))
            oldest = span;
    }
    return oldest;
}

RangeWatches::Watch *RangeWatches::nextPending()
{
    for (size_t i = 0; i < m_watches.size(); ++i) {
        Watch &watch = m_watches[(m_turn + i) % m_watches.size()];
        if (watch.stream && !watch.stream->pending().isEmpty()) {
            m_turn = (m_turn + i + 1) % m_watches.size();
            return &watch;
        }
    }
    return nullptr;
}

qint64 RangeWatches::take(KeyIndex &index, const BatchPacer &pacer)
{
    qint64 changes = 0;
    do {
        Watch *const watch = nextPending();
        if (!watch)
            break;
        changes += step(*watch, index);
    } while (pacer.hasTime());
    if (position() < newest() && !m_ask.isActive())
        m_ask.start();
    return changes;
}

/// Returns how many changes are wholly applied: none amid a directory that is deleted.
qint64 RangeWatches::step(Watch &watch, KeyIndex &index)
{
    EntryBatch &pending = watch.stream->pending();
    const qsizetype before = watch.taken.next;
    index.applySome(pending, watch.taken, stepChanges);
    const qsizetype until = watch.taken.next;
    if (until == before)
        return 0;
    tell(watch, before, until);
    // A revision may go on in the next step: only what lies before it is whole.
    Position position{pending.at(until - 1).modRevision - 1};
    watch.touched = std::max(watch.touched, Position{pending.at(until - 1).modRevision});
    if (until == pending.size()) {
        m_seen.add(pending);
        pending.clear();
        watch.taken = {};
        position = watch.stream->resumePosition();
        setPaused(watch, false);
    }
    watch.resume = std::max(watch.resume, position);
    watch.reached = std::max(watch.reached, position);
    if (pending.isEmpty())
        handOver(watch);
    return until - before;
}

/// A new watch repeats a revision that was applied in part.
void RangeWatches::tell(Watch &watch, qsizetype begin, qsizetype end)
{
    const EntryBatch &pending = watch.stream->pending();
    while (begin < end && pending.at(begin).modRevision <= watch.toldBefore.value)
        ++begin;
    if (begin == end)
        return;
    watch.told = {pending.at(end - 1).modRevision};
    emit changesTaken(
        {.batch = &pending, .begin = begin, .end = end, .caughtUpTo = watch.openedAt.value_or(watch.told)});
}

void RangeWatches::holdBack()
{
    for (Watch &watch : m_watches) {
        if (!watch.stream)
            continue;
        const qsizetype bound = (watch.paused ? resumeBelow : pauseAbove) / qsizetype(m_watches.size());
        setPaused(watch, watch.stream->pending().memorySize() > bound);
    }
}

void RangeWatches::setPaused(Watch &watch, bool paused)
{
    if (watch.ended || std::exchange(watch.paused, paused) == paused)
        return;
    watch.stream->setPaused(paused);
}

void RangeWatches::settle()
{
    const auto over = std::ranges::find_if(m_watches, [](const Watch &watch) {
        return watch.stream && watch.ended && watch.stream->pending().isEmpty();
    });
    if (over == m_watches.end())
        return;
    const KeyRange range = over->range;
    const std::optional<Error> error = over->error;
    close();
    emit finished(error, range);
}

/// Ranges in which nothing changes do not say by themselves how far they are.
void RangeWatches::askProgress()
{
    const Position newest = this->newest();
    for (const Watch &watch : m_watches) {
        if (watch.stream && watch.openedAt && !watch.ended && watch.reached < newest)
            watch.stream->requestProgress();
    }
}

} // namespace etcdscope
