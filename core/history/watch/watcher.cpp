// SPDX-License-Identifier: Apache-2.0
#include "core/history/watch/watcher.h"

#include "core/base/async/foreachcall.h"
#include "core/base/async/resetlater.h"
#include "core/base/steadytime.h"
#include "core/edit/writes/deletioncauses.h"
#include "core/edit/writes/keyspace.h"
#include "core/history/watch/changejudge.h"
#include "core/keys/feed/feedlag.h"

#include <QDateTime>

#include <utility>

namespace etcdscope {

namespace {

// In revisions. From further back, a server may still be catching up, and asking again would hold up its
// writes.
constexpr qint64 longestRenewal = 50'000;
constexpr qint64 floodEvents = 2'000; // between two probes
constexpr int lagCheckInterval = 500; // milliseconds

} // namespace

Watcher::Watcher(KeyStore &store, EventLog &log, int id, const Options &options)
    : EventSource(log, id)
    , m_store(store)
    , m_options(options)
    , m_position(options.since)
{
    m_retry.setSingleShot(true);
    m_timeout.setTimerType(Qt::PreciseTimer);
    connect(&m_retry, &QTimer::timeout, this, &Watcher::open);
    connect(&m_probe, &QTimer::timeout, this, &Watcher::probe);
    connect(&m_lagCheck, &QTimer::timeout, this, &Watcher::checkLag);
    connect(&m_timeout, &QTimer::timeout, this, [this] { rest(State::TimedOut); });
    connect(&m_slicer, &Slicer::finished, this, &Watcher::take);
    if (!options.query.isEmpty())
        connectJudge();
    resume();
}

Watcher::~Watcher() = default;

void Watcher::connectJudge()
{
    m_judge = std::make_unique<ChangeJudge>(Query(m_options.query), m_options.keys);
    connect(m_judge.get(), &ChangeJudge::matchingFailed, this, [this](const Error &error) {
        if (state() == State::Running)
            setState(State::Running, error);
    });
    connect(m_judge.get(), &ChangeJudge::batchMatched, this, [this] {
        m_slicer.start([this] { return addNext(); });
        if (state() == State::Running && error())
            setState(State::Running);
    });
}

void Watcher::resume()
{
    if (m_judge && Query(m_options.query).mistake())
        return rest(State::Failed, Error::local(QStringLiteral("the query has a mistake")));
    if (m_options.timeout > 0)
        m_timeout.start(int(m_options.timeout));
    m_wasDenied = false;
    m_heard.clear();
    setState(State::Connecting);
    open();
}

void Watcher::restart()
{
    m_slicer.cancel();
    m_owesRestart = m_judge && m_judge->isBusy();
    while (m_next < m_end && !m_owesRestart)
        (void)addNext();
    m_recent.clear();
    m_missedStart = !isActive();
    m_position = {};
    m_heard.clear();
    if (!m_owesRestart)
        add({.kind = WatchEvent::Kind::Restarted, .time = QDateTime::currentMSecsSinceEpoch()});
    if (isActive())
        open();
}

void Watcher::open()
{
    close();
    m_stream = m_store.watch({.range = m_options.range,
                              .since = m_position,
                              .wantPrevious = !m_isFlooded,
                              .puts = m_options.puts,
                              .deletes = m_options.deletes});
    connect(m_stream.get(), &ChangeStream::opened, this, [this](Position now) {
        m_position = m_position.isValid() ? m_position : now;
        if (std::exchange(m_missedStart, false))
            add({.kind = WatchEvent::Kind::Missed,
                 .time = QDateTime::currentMSecsSinceEpoch(),
                 .revision = now.value,
                 .missedFrom = 1});
        hear(std::min(now, m_options.delivered()));
        m_wasDenied = false;
        m_openedAt = now;
        m_probe.start(m_options.probeInterval);
        m_lagCheck.start(lagCheckInterval);
        setState(State::Running);
    });
    connect(m_stream.get(), &ChangeStream::progressed, this, &Watcher::hear);
    connect(m_stream.get(), &ChangeStream::received, this, &Watcher::take);
    connect(m_stream.get(), &ChangeStream::finished, this, [this](const std::optional<Error> &error) {
        lose(error.value_or(Error{.kind = ErrorKind::Unavailable}));
    });
}

void Watcher::close()
{
    m_retry.stop();
    m_probe.stop();
    m_lagCheck.stop();
    m_lag.clear();
    m_call.cancel();
    resetLater(m_stream, this);
}

void Watcher::rest(State state, const std::optional<Error> &error)
{
    close();
    m_timeout.stop();
    setState(state, error);
}

void Watcher::take()
{
    if (!m_stream || m_stream->pending().isEmpty())
        return;
    m_isSilent = false;
    m_heard.clear();
    m_backoff.reset();
    if (m_next < m_end)
        return; // the stream holds the server back when too much is pending
    m_batch = std::make_shared<EntryBatch>(std::exchange(m_stream->pending(), {}));
    m_next = 0;
    m_end = m_batch->size();
    m_isLastBatch = false;
    m_position = m_stream->resumePosition();
    noteLag({m_position, m_position});
    if (m_judge)
        return m_judge->start(m_batch);
    if (m_options.once) {
        endAfter(m_batch->at(m_batch->at(0).isPrevious ? 1 : 0).modRevision);
    } else if (!m_isFlooded && fallsBehind()) {
        m_isFlooded = true;
        m_countAtProbe = count();
        open();
    }
    m_slicer.start([this] { return addNext(); });
}

/// Drops the later changes of the batch. resume() asks for them again.
void Watcher::endAfter(qint64 revision)
{
    m_isLastBatch = true;
    if (!m_owesRestart)
        m_position = {revision};
    while (m_batch->at(m_end - 1).isPrevious || m_batch->at(m_end - 1).modRevision > revision)
        --m_end;
    rest(State::Ended);
}

bool Watcher::fallsBehind()
{
    constexpr qint64 longestLag = 80; // milliseconds
    if (m_position <= m_openedAt || count() - m_countAtProbe < floodEvents || !m_store.features().history)
        return false;
    if (m_position <= m_ahead)
        return steadyNow() - m_aheadSince > longestLag;
    m_ahead = m_options.delivered();
    m_aheadSince = steadyNow();
    return false;
}

void Watcher::recall(WatchEvent &event)
{
    if (const std::unique_ptr<Entry> last(m_recent.take(event.key));
        last && !event.previous && event.kind != WatchEvent::Kind::Created) {
        event.previous = last->value;
        event.lease = event.isDeletion() ? last->lease.stored() : event.lease;
    }
    if (m_isFlooded && !event.isDeletion())
        m_recent.insert(event.key, new Entry{.value = event.value, .lease = event.lease}, event.bytes());
}

bool Watcher::addNext()
{
    const qsizetype change = m_next + (m_batch->at(m_next).isPrevious ? 1 : 0);
    if (isWanted(change))
        addChange(change);
    m_next = change + 1;
    if (m_next == m_end && std::exchange(m_owesRestart, false))
        add({.kind = WatchEvent::Kind::Restarted, .time = QDateTime::currentMSecsSinceEpoch()});
    return m_next < m_end;
}

bool Watcher::isWanted(qsizetype change)
{
    if (!m_judge)
        return true;
    const QueryVerdict verdict = m_judge->verdictOf(change);
    m_skipped += verdict != QueryVerdict::Yes && verdict != QueryVerdict::No;
    if (verdict == QueryVerdict::Yes && m_options.once && !m_isLastBatch)
        endAfter(m_batch->at(change).modRevision);
    return verdict == QueryVerdict::Yes;
}

void Watcher::addChange(qsizetype change)
{
    using enum WatchEvent::Kind;
    const auto factsOf = [](const EntryBatch::Item &one) {
        return WatchEvent::KeyFacts{one.version, one.createRevision, one.modRevision, one.lease};
    };
    WatchEvent event{.time = QDateTime::currentMSecsSinceEpoch()};
    if (change > m_next) {
        event.lease = m_batch->at(m_next).lease.stored();
        event.previous = m_batch->value(m_next).toByteArray();
        event.before = factsOf(m_batch->at(m_next));
    }
    const EntryBatch::Item &item = m_batch->at(change);
    if (item.isDelete) {
        event.kind = item.isExpired ? Expired : item.isCompared ? ComparedAndDeleted : Deleted;
    } else {
        event.kind = item.isCompared ? Swapped : event.previous || item.version > 1 ? Changed : Created;
        event.lease = item.lease.stored();
        event.after = factsOf(item);
        event.timeToLive =
            item.expires == 0 ? 0 : std::max<qint64>((item.expires - steadyNow() + 999) / 1'000, 1);
    }
    event.isDirectory = item.kind == Entry::Kind::Directory;
    event.isOfV2 = m_store.api() == Api::V2;
    event.revision = item.modRevision;
    event.isPast = item.modRevision <= m_openedAt.value;
    event.key = m_batch->key(change).toByteArray();
    event.value = m_batch->value(change).toByteArray();
    recall(event);
    if (item.isDelete && !event.isPast && lag() == 0 && m_options.keys)
        m_options.keys->deletions().addDeletion(event.lease, event.revision);
    add(std::move(event));
}

void Watcher::lose(const Error &error)
{
    close();
    m_heard.clear();
    // To a watch with a dead token, etcd 3.3 says "permission denied". The read of bridge() renews the token.
    m_wasDenied = error.kind == ErrorKind::PermissionDenied && !m_wasDenied;
    if (error.kind == ErrorKind::Compacted || m_wasDenied)
        return bridge();
    if (!error.mayPass() && !error.isOfEndpoint())
        return rest(State::Failed, error);
    m_retry.start(m_backoff.next());
    setState(State::Connecting, error);
}

void Watcher::bridge()
{
    m_call = withoutValue(readHistorySpan(m_store, m_options.range), [this](const HistorySpan &span) {
        // The history of v2 moves on with every write. A watch that has just failed at its edge goes on from
        // now.
        const qint64 next = m_backoff.pauses() > 0 && !m_store.features().history ? span.newest : span.oldest;
        if (m_wasDenied || next <= m_position.value || m_next < m_end)
            return;
        add({.kind = WatchEvent::Kind::Missed,
             .isPast = true,
             .time = QDateTime::currentMSecsSinceEpoch(),
             .revision = next,
             .missedFrom = m_position.value + 1});
        m_recent.clear();
        m_position = {next};
    });
    m_call.then(this, [this](const Result<void> &read) {
        m_retry.start(m_backoff.next());
        setState(State::Connecting, read ? std::nullopt : std::optional(read.error()));
    });
}

/// A quiet watch has to move on too, or each compaction would overtake it. But older servers report a
/// position before they have sent all changes up to it. So a position counts when two further reports have
/// come without a change.
void Watcher::hear(Position now)
{
    m_isSilent = false;
    if (!m_stream->pending().isEmpty())
        return;
    m_position = std::max(m_position, m_stream->resumePosition());
    if (mayBeReceiving())
        return m_heard.clear();
    m_heard.push_back(now);
    if (m_heard.size() > 2) {
        if (m_store.features().history)
            m_position = std::max(m_position, m_heard.front());
        m_heard.pop_front();
    }
}

/// On a slow link, one response can take longer than many probes.
bool Watcher::mayBeReceiving() const
{
    const LinkSpeed link = m_store.linkSpeed();
    return link.isRemote && (link.isBusy || m_stream->arriving().first.isValid());
}

void Watcher::noteLag(ChangeSpan changes)
{
    if (m_options.keys && changes.first.isValid())
        m_lag.addChangeAge(m_options.keys->feed().lag().ageOf(changes.first), changes.last, steadyNow());
}

void Watcher::checkLag()
{
    noteLag(waitingIn(*m_stream));
    if (m_options.keys && m_position >= m_options.keys->feed().lag().storePosition())
        m_lag.clear();
    m_lag.clearIfExpired(steadyNow(), mayBeReceiving());
}

void Watcher::probe()
{
    m_backoff.reset();
    if (!m_store.features().history)
        return; // long polls renew themselves
    if (count() - std::exchange(m_countAtProbe, count()) < floodEvents && std::exchange(m_isFlooded, false))
        return open();
    if (mayBeReceiving()) { // a new stream would have to send the same response from its start
        m_isSilent = false;
        return;
    }
    if (!std::exchange(m_isSilent, true))
        return m_stream->requestProgress();
    if (m_call.isActive())
        return;
    const auto now = std::make_shared<Position>();
    m_call = withoutValue(
        m_store.get(probeKey(m_store, m_options.range), {.deadline = 5'000, .isAutomatic = true}),
        [now](const ReadResult &read) { *now = read.position; });
    m_call.then(this, [this, now](const Result<void> &read) {
        if (m_isSilent && !read)
            lose(read.error());
        else if (m_isSilent && !mayBeReceiving() && *now > m_position &&
                 now->value - m_position.value <= longestRenewal)
            open();
    });
}

} // namespace etcdscope
