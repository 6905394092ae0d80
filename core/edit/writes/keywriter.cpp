// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/keywriter.h"

#include "core/base/async/chained.h"
#include "core/edit/writes/guard/writecheck.h"
#include "core/edit/writes/orderedcreation.h"
#include "core/edit/writes/writerun.h"

#include <algorithm>

namespace etcdscope {

namespace {

WriteOutcome summaryOf(const WriteRun &run, const QByteArray &key)
{
    const KeyOutcome became = run.outcomeOf(0);
    WriteOutcome outcome{.key = key, .position = run.position(), .error = run.error()};
    outcome.kind = became == KeyOutcome::Done      ? WriteOutcome::Kind::Done
                   : became == KeyOutcome::Refused ? WriteOutcome::Kind::Failed
                   : became == KeyOutcome::Unknown ? WriteOutcome::Kind::Unknown
                                                   : WriteOutcome::Kind::Conflict;
    outcome.settledByReading = run.settledByReading() > 0;
    if (!run.exceptions().empty()) {
        outcome.theirs = run.exceptions().back().theirs;
        outcome.error = run.exceptions().back().error;
    }
    return outcome;
}

} // namespace

KeyWriter::KeyWriter(KeyStore &store, Journal &journal, WriteGuard &guard, QObject *parent)
    : QObject(parent)
    , m_store(store)
    , m_journal(journal)
    , m_guard(guard)
{
}

KeyWriter::~KeyWriter() = default;

quint64 KeyWriter::start(const Write &write, const Consent &consent)
{
    return begin(m_journal.newRun(), write, consent);
}

quint64 KeyWriter::startUndo(const Write &write, quint64 undone, const Consent &consent)
{
    Write strict = write;
    strict.isUndo = isUndoOf(m_journal, undone);
    strict.isVerbatim = true;
    if (write.wanted == Write::Wanted::Gone) // the same value with another lease is somebody else's key
        strict.lease = LeaseChoice::detach();
    return begin(m_journal.newRun(RunTag::Kind::Undo, undone), strict, consent);
}

quint64 KeyWriter::begin(const RunTag &tag, const Write &write, const Consent &consent)
{
    const quint64 id = tag.id;
    const QByteArray key = write.key;
    const TimeToLive timeToLive = write.timeToLive;
    const WriteReview review(m_store, m_guard, tag, WriteList::apart({write}), consent);
    m_runs.push_back({id, key, nullptr, {}});
    if (m_leases && timeToLive.kind == TimeToLive::Kind::Seconds) {
        m_runs.back().granting = afterCheck<LeaseState>(review.checkAndConfirm(), this, [this, timeToLive] {
                                     return m_leases->grant(timeToLive.seconds);
                                 }).then(this, [this, review, id, key](const Result<LeaseState> &lease) {
            if (lease)
                commit(review, key, lease->id);
            else
                end(id, {.kind = WriteOutcome::Kind::Failed, .key = key, .error = lease.error()});
        });
    } else {
        commit(review, key, 0);
    }
    emit started(key);
    return id;
}

void KeyWriter::commit(WriteReview review, const QByteArray &key, qint64 newLease)
{
    if (m_leases)
        review.assignLeases([newLease](quint32, LeaseChoice &lease, TimeToLive &time) {
            if (newLease != 0) {
                lease = LeaseChoice::attach(newLease);
                time = TimeToLive::keep();
            } else if (time.kind == TimeToLive::Kind::None && lease.kind == LeaseChoice::Kind::Keep) {
                lease = LeaseChoice::detach();
            }
        });
    const RunTag tag = review.tag();
    auto work = std::make_unique<WriteRun>(std::move(review), m_journal, WriteRun::Persistence::Once);
    WriteRun *const run = work.get();
    connect(run, &Job::finished, this, [this, tag, run, key, newLease] {
        const WriteOutcome outcome = summaryOf(*run, key);
        const bool isDone = outcome.kind == WriteOutcome::Kind::Done;
        // Revoking deletes keys, so the write must certainly not have used the lease.
        if (newLease != 0 && !isDone && outcome.kind != WriteOutcome::Kind::Unknown)
            letFinish(m_leases->revoke(newLease), this);
        if (tag.undoes != 0 && isDone)
            m_journal.noteTakenBack(tag.undoes, 1, outcome.position);
        end(tag.id, outcome);
    });
    std::ranges::find(m_runs, tag.id, &Run::id)->work = std::move(work);
    run->start();
}

quint64 KeyWriter::createInOrder(const QByteArray &directory, const QByteArray &value, TimeToLive timeToLive,
                                 const Consent &consent)
{
    const RunTag tag = m_journal.newRun();
    const auto create = [this, id = tag.id, directory, value, timeToLive](const Result<void> &passed) {
        if (!passed)
            return end(id, {.kind = WriteOutcome::Kind::Failed, .key = directory, .error = passed.error()});
        auto work = std::make_unique<OrderedCreation>(m_store, m_journal, directory, value, timeToLive);
        connect(work.get(), &OrderedCreation::finished, this,
                [this, id](const WriteOutcome &outcome) { end(id, outcome); });
        std::ranges::find(m_runs, id, &Run::id)->work = std::move(work);
    };
    const Write write = Write::create(directory, value, LeaseChoice::detach(), timeToLive);
    m_runs.push_back({tag.id, directory, nullptr, {}});
    Call<void> &reviewing = m_runs.back().reviewing;
    reviewing = WriteReview(m_store, m_guard, tag, WriteList::apart({write}), consent).checkAndConfirm();
    if (reviewing.isActive())
        reviewing.then(this, create);
    else
        create({});
    emit started(directory);
    return tag.id;
}

Call<WriteOutcome> KeyWriter::outcomeOf(quint64 run) const
{
    const auto it = std::ranges::find_if(m_runs, [run](const Run &held) { return held.id == run; });
    Q_ASSERT(it != m_runs.end());
    return it->promise.call();
}

bool KeyWriter::isWriting(const QByteArray &key) const
{
    return std::ranges::any_of(m_runs, [&](const Run &run) { return run.key == key; });
}

void KeyWriter::end(quint64 run, WriteOutcome outcome)
{
    const auto it = std::ranges::find_if(m_runs, [run](const Run &held) { return held.id == run; });
    Run held = std::move(*it);
    m_runs.erase(it);
    if (held.work)
        held.work.release()->deleteLater(); // it speaks here
    outcome.run = run;
    emit finished(outcome);
    held.promise.finish(std::move(outcome)); // last: the receiver may delete this object
}

} // namespace etcdscope
