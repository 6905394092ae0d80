// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/writerun.h"

#include "core/base/diagnosticlog.h"
#include "core/edit/writes/denials.h"
#include "core/edit/writes/guard/writeguard.h"
#include "core/edit/writes/renewal.h"
#include "core/edit/writes/uploadwindow.h"
#include "core/edit/writes/writebatch.h"
#include "core/keys/feed/livefeed.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace etcdscope {

namespace {

constexpr size_t mostCopied = 16; // originals that are read in one answer
constexpr int mostPauses = 4;     // in a row, until the run gives up by itself
constexpr int mostRefusals = 20;  // while nothing at all has worked
constexpr int patience = 900;     // milliseconds a cancel waits for what is under way
constexpr int progressPause = 50; // milliseconds

/// The groups of a run that may still be written.
class OpenWrites final : public Writes
{
public:
    OpenWrites(std::shared_ptr<const Writes> all, const std::vector<quint8> &outcomes)
        : m_all(std::move(all))
    {
        for (quint32 group = 0; group < outcomes.size(); ++group) {
            if (const auto outcome = KeyOutcome(outcomes[group]);
                outcome == KeyOutcome::Pending || outcome == KeyOutcome::Unknown)
                m_groups.push_back(group);
        }
    }

    [[nodiscard]] quint32 size() const override { return quint32(m_groups.size()); }
    [[nodiscard]] std::vector<Write> at(quint32 group) const override { return m_all->at(m_groups[group]); }
    [[nodiscard]] bool hasValues() const override { return m_all->hasValues(); }

private:
    const std::shared_ptr<const Writes> m_all;
    std::vector<quint32> m_groups;
};

} // namespace

struct WriteRun::Flight
{
    WriteBatch batch;
    Call<TransactionResult> call;
    Call<std::vector<Denial>> denials;
    qint64 bytes = 0;         // of the writes that were sent
    qint64 bytesInFlight = 0; // of all flights at that moment
};

WriteRun::WriteRun(WriteReview review, Journal &journal, Persistence persistence, QObject *parent)
    : Job(Type::Bulk, State::Ready, parent)
    , m_store(review.store())
    , m_journal(journal)
    , m_review(std::move(review))
    , m_writes(m_review.writes())
    , m_persistence(persistence)
    , m_tag(m_review.tag())
    , m_outcomes(m_writes->size(), quint8(Outcome::Pending))
    , m_largestBatch(std::numeric_limits<size_t>::max())
{
    m_counts[size_t(Outcome::Pending)] = total();
    m_progress.setSingleShot(true);
    m_progress.setInterval(progressPause);
    connect(&m_progress, &QTimer::timeout, this, &WriteRun::progressed);
    m_retry.setSingleShot(true);
    connect(&m_retry, &QTimer::timeout, this, [this] {
        if (state() == State::Waiting)
            setState(State::Running);
        pump();
    });
    m_patience.setSingleShot(true);
    connect(&m_patience, &QTimer::timeout, this, [this] {
        abandonFlights();
        abandon();
        pump();
    });
    if (persistence != Persistence::Once)
        requireSameHistory();
}

WriteRun::~WriteRun() = default;

void WriteRun::shareWindow(std::shared_ptr<UploadWindow> window)
{
    m_window = std::move(window);
}

void WriteRun::requireSameHistory()
{
    m_feed = m_review.guard().feed();
    if (!m_feed)
        return;
    connect(m_feed, &LiveFeed::historyReplaced, this, &WriteRun::forgetHistory);
    connect(m_feed, &LiveFeed::stateChanged, this, &WriteRun::onFeedStateChanged, Qt::QueuedConnection);
    connect(m_feed, &LiveFeed::progressed, this, [this] { m_backoff.reset(); }); // a long listing is no fault
}

void WriteRun::onFeedStateChanged()
{
    if (m_feed->state() != LiveFeed::State::Live)
        return;
    if (state() == State::Waiting) {
        m_retry.start(0);
    } else if (WriteRun::canResume() && count(Outcome::Unknown) > 0) {
        m_onlyReads = true;
        m_backoff.reset();
        setState(State::Running);
        pump();
    }
}

void WriteRun::start()
{
    if (state() != State::Ready)
        return;
    setState(State::Running);
    checkAndKeep();
    prepare();
    pump();
}

/// The review comes first. Then the former values go to the disk.
void WriteRun::checkAndKeep()
{
    const auto keep = [this] {
        if (m_journal.log() && progress() != total()) {
            m_keeping = m_journal.beginWrites(m_tag, std::make_shared<OpenWrites>(m_writes, m_outcomes));
            m_keeping.then(this, [this](const Result<void> &) { pump(); });
        }
    };
    m_keeping = m_review.checkAndConfirm();
    if (!m_keeping.isActive())
        return keep();
    m_keeping.then(this, [this, keep](const Result<void> &checked) {
        if (!checked) {
            for (quint32 group = 0; m_persistence == Persistence::Once && group < total(); ++group)
                setOutcome(group, Outcome::Refused, checked.error());
            return fail(checked.error());
        }
        keep();
        pump();
    });
}

void WriteRun::resume()
{
    if (!canResume())
        return;
    m_error.reset();
    m_backoff.reset();
    m_refusals = 0;
    m_onlyReads = false;
    setState(State::Running);
    checkAndKeep();
    QMetaObject::invokeMethod(this, &WriteRun::pump, Qt::QueuedConnection);
}

bool WriteRun::canResume() const
{
    return (state() == State::Stopped || state() == State::Failed) && !m_isOfAnotherHistory &&
           m_persistence != Persistence::Once;
}

void WriteRun::forgetHistory()
{
    if (state() == State::Finished || std::exchange(m_isOfAnotherHistory, true))
        return;
    stop();
    emit stateChanged();
}

void WriteRun::stop()
{
    if (state() != State::Running && state() != State::Waiting)
        return;
    m_retry.stop();
    m_patience.start(patience + int(m_store.linkSpeed().millisecondsFor(bytesInFlight())));
    setState(State::Stopping);
    QMetaObject::invokeMethod(this, &WriteRun::pump, Qt::QueuedConnection);
}

// --- what happens next ---

void WriteRun::pump()
{
    if (state() != State::Running && state() != State::Stopping)
        return;
    if (isStopping()) {
        if (m_flights.empty() && !runFirst() && !runLast())
            rest(State::Stopped);
        return;
    }
    if (m_keeping.isActive() || waitsForHistory() || runFirst())
        return;
    if (const LinkSpeed link = m_store.linkSpeed(); link.isRemote && !m_window && !fitsOneTransaction())
        m_window = std::make_shared<UploadWindow>(link);
    while (m_flights.size() < m_mostFlights &&
           (!m_window || bytesInFlight() < m_window->maxBytesInFlight())) {
        auto batch = nextBatch();
        if (!batch)
            break;
        launch(std::move(*batch));
        if (state() != State::Running)
            return;
    }
    if (m_flights.empty() && m_onlyReads && progress() < total())
        rest(m_error && m_error->kind == ErrorKind::ReadOnly ? State::Failed : State::Stopped);
    else if (m_flights.empty() && !runLast())
        rest(State::Finished);
}

/// Outcomes that were found by reading count only in the same history, so they delay the end too.
bool WriteRun::waitsForHistory()
{
    const bool isAllAnswered = progress() == total() && m_settledByReading == 0;
    if (!m_feed || !m_feed->isHistoryInDoubt() || isAllAnswered)
        return false;
    if (!m_flights.empty() || isSettingOutcomes()) // pump() is called again when they end
        return true;
    m_feed->retryNow();
    waitAndRetry(m_feed->lastError().value_or(
        Error{.kind = ErrorKind::Unavailable, .detail = QStringLiteral("the history is not confirmed yet")}));
    return true;
}

void WriteRun::addWork(quint32 first, quint32 last)
{
    if (!m_work.empty() && m_work.back().last == first)
        m_work.back().last = last;
    else if (first < last)
        m_work.push_back({first, last});
}

bool WriteRun::fitsOneTransaction() const
{
    TransactionRoom room(batchLimits());
    size_t groups = 0;
    for (const Span &span : m_work) {
        for (quint32 group = span.first; group < span.last; ++group) {
            if (outcomeOf(group) == Outcome::Pending &&
                (++groups > m_largestBatch || !room.add(m_writes->at(group))))
                return false;
        }
    }
    return true;
}

StoreFeatures WriteRun::batchLimits() const
{
    StoreFeatures features = m_store.features();
    // A limit that the store has learned since the review must not split the writes. The server refuses them.
    if (m_persistence == Persistence::AllOrNothing)
        features.transactionLimit = StoreFeatures().transactionLimit;
    return m_window ? TransactionRoom::narrowed(features, m_window->transactionBytes()) : features;
}

qint64 WriteRun::bytesInFlight() const
{
    qint64 bytes = 0;
    for (const auto &flight : m_flights)
        bytes += flight->bytes;
    return bytes;
}

std::optional<WriteBatch> WriteRun::nextBatch()
{
    const auto again = m_onlyReads ? std::ranges::find_if(m_again, &WriteBatch::isLost) : m_again.begin();
    if (again != m_again.end()) {
        WriteBatch batch = std::move(*again);
        m_again.erase(again);
        return batch;
    }
    if (m_onlyReads)
        return std::nullopt;
    WriteBatch batch{.isSentOnce = m_persistence == Persistence::Once,
                     .hasValues = m_writes->hasValues(),
                     .isUnsure = m_isUnsure};
    TransactionRoom room(batchLimits());
    if (!m_work.empty())
        batch.items.reserve(std::min<size_t>(m_outcomes.size(), m_store.features().transactionLimit));
    while (!m_work.empty() && batch.items.size() < m_largestBatch) {
        Span &span = m_work.front();
        if (span.first >= span.last) {
            m_work.pop_front();
            continue;
        }
        if (outcomeOf(span.first) == Outcome::Pending) {
            std::vector<Write> group = m_writes->at(span.first);
            if (!room.add(group) || (batch.items.size() == mostCopied && batch.lacksValues()))
                break;
            batch.items.push_back({.group = span.first, .writes = std::move(group)});
        }
        ++span.first;
    }
    return batch.items.empty() ? std::nullopt : std::optional(std::move(batch));
}

// --- one batch ---

void WriteRun::launch(WriteBatch batch)
{
    Flight *const flight = m_flights.emplace_back(std::make_unique<Flight>()).get();
    flight->batch = std::move(batch);
    if (flight->batch.isLost) {
        settle(flight);
        return;
    }
    flight->bytes = flight->batch.bytes();
    flight->bytesInFlight = bytesInFlight();
    flight->call = flight->batch.lacksValues() ? flight->batch.read(m_store) : flight->batch.send(m_store);
    flight->call.then(this,
                      [this, flight](const Result<TransactionResult> &result) { answered(flight, result); });
}

void WriteRun::answered(Flight *flight, const Result<TransactionResult> &result)
{
    const bool hasOnlyRead = flight->batch.lacksValues();
    if (!result && result.error().mayHaveHappened() && !hasOnlyRead) {
        flight->batch.loss = result.error();
        settle(flight);
        return;
    }
    if (!result && result.error().kind == ErrorKind::PermissionDenied && m_store.features().transactions) {
        const std::vector<WriteBatch::Item> &items = flight->batch.items;
        const bool mayBeLease = m_persistence == Persistence::UntilDone && items.size() == 1 &&
                                items.front().writes.back().lease.id != 0 &&
                                m_exceptions.size() < mostExceptions;
        if (m_persistence == Persistence::AllOrNothing || mayBeLease)
            return findDeniedGroups(flight, result.error());
    }
    if (!result) {
        refused(flight, result.error());
        return;
    }
    answeredAt(result->position);
    if (!result->succeeded && result->steps.empty()) {
        flight->call = flight->batch.read(m_store);
        flight->call.then(this, [this, flight](const Result<TransactionResult> &read) {
            read ? conclude(flight, *read) : refused(flight, read.error());
        });
        return;
    }
    if (!result->succeeded || hasOnlyRead) {
        conclude(flight, *result);
        return;
    }
    if (m_window)
        m_window->recordResponseTime(flight->bytesInFlight, flight->batch.sent.elapsed());
    const WriteBatch batch = land(flight);
    for (const WriteBatch::Item &item : batch.items)
        done(item.group, item.writes, result->position, false);
    pump();
}

void WriteRun::refused(Flight *flight, const Error &error)
{
    WriteBatch batch = land(flight);
    if (m_persistence == Persistence::Once) {
        for (const WriteBatch::Item &item : batch.items)
            setOutcome(item.group, Outcome::Refused, error);
    } else if (error.mayPass()) {
        m_again.push_back(std::move(batch));
        waitAndRetry(error);
    } else if (error.kind == ErrorKind::ReadOnly && (!m_flights.empty() || count(Outcome::Unknown) > 0)) {
        // The cluster can still answer the other batches, so the run fails only when it knows their outcomes.
        m_again.push_back(std::move(batch));
        m_error = error;
        m_onlyReads = true;
    } else if (error.concernsAll() ||
               (m_persistence == Persistence::AllOrNothing && error.kind != ErrorKind::TooLarge)) {
        m_again.push_back(std::move(batch));
        fail(error);
    } else if (batch.items.size() > 1) {
        const size_t half = batch.items.size() / 2;
        if (error.kind == ErrorKind::TooLarge)
            m_largestBatch = half;
        WriteBatch second = batch.next();
        const auto middle = batch.items.begin() + qsizetype(half);
        second.items.assign(std::move_iterator(middle), std::move_iterator(batch.items.end()));
        batch.items.erase(middle, batch.items.end());
        m_again.push_front(std::move(second));
        m_again.push_front(std::move(batch));
        if (std::exchange(m_persistence, Persistence::UntilDone) == Persistence::AllOrNothing)
            fail(error); // the user has confirmed one transaction
    } else {
        setOutcome(batch.items.front().group, Outcome::Refused, error);
        if (count(Outcome::Done) == 0 && ++m_refusals >= mostRefusals)
            fail(error);
    }
    pump();
}

/// The server has denied the batch as a whole. This names the groups that are the cause.
void WriteRun::findDeniedGroups(Flight *flight, const Error &error)
{
    std::vector<Write> writes;
    for (const WriteBatch::Item &item : flight->batch.items)
        writes.insert(writes.end(), item.writes.begin(), item.writes.end());
    flight->denials = findDenials(m_store, writes);
    flight->denials.then(this, [this, flight, error](const Result<std::vector<Denial>> &denials) {
        if (!denials || std::ranges::count(*denials, Denial::None) == std::ssize(*denials))
            return refused(flight, error);
        WriteBatch batch = land(flight);
        WriteBatch allowed = batch.next();
        const Denial *next = denials->data();
        for (WriteBatch::Item &item : batch.items) {
            const std::span ofGroup(next, item.writes.size());
            next += ofGroup.size();
            if (std::ranges::count(ofGroup, Denial::None) == std::ssize(ofGroup)) {
                allowed.items.push_back(std::move(item));
                continue;
            }
            const size_t named = m_exceptions.size();
            setOutcome(item.group, Outcome::Refused, error);
            if (m_exceptions.size() > named)
                m_exceptions.back().isLeaseDenied = std::ranges::count(ofGroup, Denial::Key) == 0;
        }
        if (allowed.items.empty())
            return pump();
        m_again.push_back(std::move(allowed));
        rest(State::Stopped);
    });
}

WriteBatch WriteRun::land(Flight *flight)
{
    const auto it = std::ranges::find_if(m_flights, [&](const auto &held) { return held.get() == flight; });
    WriteBatch batch = std::move(flight->batch);
    m_flights.erase(it);
    return batch;
}

// --- reading ---

/// Finds out what became of a batch whose answer was lost.
void WriteRun::settle(Flight *flight)
{
    flight->batch.isLost = true;
    flight->batch.isUnsure = true;
    flight->call = flight->batch.read(m_store);
    flight->call.then(this, [this, flight, reached = m_position](const Result<TransactionResult> &result) {
        // Positions never go back within one history. This also holds where no feed is running.
        if (result && result->position.isValid() && result->position < reached)
            forgetHistory();
        settled(flight, result);
    });
}

void WriteRun::settled(Flight *flight, const Result<TransactionResult> &result)
{
    if (result) {
        m_backoff.reset();
        conclude(flight, *result);
        return;
    }
    WriteBatch batch = land(flight);
    for (const WriteBatch::Item &item : batch.items)
        setOutcome(item.group, Outcome::Unknown);
    const Error error = batch.loss.value_or(result.error());
    m_again.push_back(std::move(batch));
    if (result.error().kind == ErrorKind::PermissionDenied)
        fail(error);
    else
        waitAndRetry(error);
    pump();
}

/// The batch did not happen as a whole, or nobody knows whether it did. `read` has its keys.
void WriteRun::conclude(Flight *flight, const TransactionResult &read)
{
    if (flight->batch.isUnsure && !flight->batch.isLost) {
        settle(flight); // sent again after a loss: the first of the two may be what this one met
        return;
    }
    WriteBatch batch = land(flight);
    TransactionRoom room(batchLimits());
    WriteBatch left = batch.next();
    bool isConflict = false;
    Position at = read.position;
    const StepResult *step = read.steps.data();
    for (WriteBatch::Item &item : batch.items) {
        const std::span now(step, item.writes.size());
        step += item.writes.size();
        const Outcome outcome = batch.judge(item, now);
        setOutcome(item.group, Outcome::Pending); // news of one that was Unknown count as well
        if (outcome == Outcome::Pending) {
            if (!room.add(item.writes))
                m_again.push_back(std::exchange(left, batch.next()));
            left.items.push_back(std::move(item));
        } else if (outcome == Outcome::Done) {
            const std::vector<Entry> &last = now.back().entries;
            const Position wroteAt = last.empty() ? Position() : Position{last.front().modRevision};
            at = wroteAt.isValid() ? wroteAt : at;
            done(item.group, item.writes, wroteAt, true);
        } else {
            const bool isAlreadyDeleted = outcome == Outcome::Gone && item.writes.size() == 1 &&
                                          item.writes.front().wanted == Write::Wanted::Gone;
            isConflict = isConflict || !isAlreadyDeleted;
            setOutcome(item.group, outcome, outcome == Outcome::Unknown ? batch.loss : std::nullopt,
                       &now.front());
        }
    }
    answeredAt(at);
    if (!left.items.empty())
        m_again.push_back(std::move(left));
    const bool hasOpenGroups = progress() < total(); // otherwise there is nothing to resume
    if (isConflict && hasOpenGroups && m_persistence == Persistence::AllOrNothing && !isStopping())
        rest(State::Stopped);
    else
        pump();
}

// --- outcomes ---

void WriteRun::setOutcome(quint32 group, Outcome outcome, const std::optional<Error> &error,
                          const StepResult *theirs)
{
    const Outcome before = outcomeOf(group);
    if (before == outcome)
        return;
    --m_counts[size_t(before)];
    ++m_counts[size_t(outcome)];
    m_outcomes[group] = quint8(outcome);
    const bool isException =
        error || (outcome != Outcome::Pending && outcome != Outcome::Unknown && outcome != Outcome::Done);
    if (isException && m_exceptions.size() < mostExceptions) {
        m_exceptions.push_back(
            {.key = m_writes->at(group).front().key, .outcome = outcome, .error = error, .theirs = {}});
        if (m_persistence == Persistence::Once && theirs && !theirs->entries.empty())
            m_exceptions.back().theirs = theirs->entries.front();
    }
    if (!m_progress.isActive())
        m_progress.start();
}

void WriteRun::done(quint32 group, Position position)
{
    done(group, m_writes->hasValues() ? m_writes->at(group) : std::vector<Write>(), position,
         !position.isValid());
}

void WriteRun::done(quint32 group, const std::vector<Write> &writes, Position position, bool byReading)
{
    if (outcomeOf(group) == Outcome::Done)
        return;
    setOutcome(group, Outcome::Done);
    m_settledByReading += byReading ? 1 : 0;
    if (m_writes->hasValues())
        m_journal.add(writes, m_tag, position);
    else
        m_journal.addMissing(m_tag, 1);
    for (const Write &write : writes) {
        markRestoredTtl(m_store, write, position);
        if (write.wanted == Write::Wanted::Gone && !write.partner.isEmpty())
            emit m_journal.renamed(write.key, write.partner, position);
    }
}

void WriteRun::answeredAt(Position position)
{
    m_backoff.reset();
    m_position = std::max(m_position, position);
}

// --- faults ---

void WriteRun::waitAndRetry(const Error &error)
{
    if (isStopping() || state() == State::Failed)
        return;
    m_error = error;
    if (m_retry.isActive())
        return; // one pause for all that failed together
    if (m_backoff.pauses() == mostPauses) {
        fail(error);
        return;
    }
    m_retry.start(m_backoff.next());
    logState(LogCategory::Writes, this, {"run", m_tag.id, "waits after", m_error});
    setState(State::Waiting);
}

void WriteRun::fail(const Error &error)
{
    if (!isActive())
        return;
    m_error = error;
    rest(State::Failed);
}

void WriteRun::abandonFlights()
{
    for (const auto &flight : m_flights) {
        WriteBatch batch = std::move(flight->batch);
        if (batch.isLost || !batch.lacksValues()) { // else it has sent nothing
            batch.isLost = true;
            batch.isUnsure = true;
            for (const WriteBatch::Item &item : batch.items)
                setOutcome(item.group, Outcome::Unknown);
        }
        m_again.push_back(std::move(batch));
    }
    m_flights.clear();
}

void WriteRun::journalUnknown()
{
    std::vector<Write> writes;
    for (quint32 i = 0; m_writes->hasValues() && count(Outcome::Unknown) > 0 && i < m_outcomes.size(); ++i) {
        if (outcomeOf(i) == Outcome::Unknown)
            std::ranges::move(m_writes->at(i), std::back_inserter(writes));
    }
    m_journal.add(writes, m_tag, {}, JournalEntry::Outcome::Unknown);
    if (!m_writes->hasValues() && count(Outcome::Unknown) > 0)
        m_journal.addMissing(m_tag, count(Outcome::Unknown));
    m_journal.endWrites(m_tag.id);
}

void WriteRun::rest(State state)
{
    m_patience.stop();
    m_retry.stop();
    m_keeping.cancel();
    if (!m_flights.empty())
        abandonFlights(); // settled by reading when the run goes on
    if (m_persistence == Persistence::Once)
        journalUnknown();
    else if (count(Outcome::Unknown) == 0 && !isSettingOutcomes())
        m_journal.endWrites(m_tag.id);
    logState(LogCategory::Writes, this,
             {"run", m_tag.id, state, "with", count(Outcome::Done), "done and", count(Outcome::Unknown),
              "unknown,", m_error});
    setState(state);
}

} // namespace etcdscope
