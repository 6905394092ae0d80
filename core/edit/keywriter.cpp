// SPDX-License-Identifier: Apache-2.0
#include "core/edit/keywriter.h"

#include "core/base/chained.h"
#include "core/edit/guard/writecheck.h"
#include "core/edit/orderedcreation.h"
#include "core/edit/writerun.h"

#include <algorithm>

namespace etcdscope {

namespace {

WriteOutcome summaryOf(const WriteRun &run, const QByteArray &key)
{
    quint32 first = 0;
    while (first + 1 < run.total() && run.outcomeOf(first) == KeyOutcome::Done)
        ++first;
    KeyOutcome became = run.count(KeyOutcome::Unknown) > 0 ? KeyOutcome::Unknown : run.outcomeOf(first);
    if (became == KeyOutcome::Pending && run.total() > 1) // the run has failed before this key
        became = KeyOutcome::Refused;
    WriteOutcome outcome{.key = key, .position = run.position(), .error = run.error()};
    outcome.kind = became == KeyOutcome::Done      ? WriteOutcome::Kind::Done
                   : became == KeyOutcome::Refused ? WriteOutcome::Kind::Failed
                   : became == KeyOutcome::Unknown ? WriteOutcome::Kind::Unknown
                                                   : WriteOutcome::Kind::Conflict;
    outcome.written = run.count(KeyOutcome::Done);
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

quint64 KeyWriter::start(const Write &write)
{
    return startAll({write});
}

quint64 KeyWriter::startAll(std::vector<Write> writes)
{
    return begin(m_journal.newRun(), std::move(writes));
}

quint64 KeyWriter::startUndo(const Write &write, quint64 undone)
{
    Write strict = write;
    if (write.wanted == Write::Wanted::Gone) // the same value with another lease is somebody else's key
        strict.lease = LeaseChoice::detach();
    return begin(m_journal.newRun(RunTag::Kind::Undo, undone), {strict});
}

quint64 KeyWriter::begin(const RunTag &tag, std::vector<Write> writes)
{
    const quint64 id = tag.id;
    const QByteArray key = writes.front().key;
    const TimeToLive timeToLive = writes.front().timeToLive;
    m_runs.push_back({id, key, nullptr, {}});
    if (m_leases && timeToLive.kind == TimeToLive::Kind::Seconds) {
        // The time of the lease would run while the guard asks.
        m_runs.back().granting =
            afterCheck<LeaseState>(
                checkWrites(m_store, m_guard, tag, CheckedWrites::of(writes).in(m_journal, tag)), this,
                [this, timeToLive] { return m_leases->grant(timeToLive.seconds); })
                .then(this, [this, tag, id, key, writes](const Result<LeaseState> &lease) {
                    if (lease)
                        commit(tag, writes, lease->id);
                    else
                        end(id, {.kind = WriteOutcome::Kind::Failed, .key = key, .error = lease.error()});
                });
    } else {
        commit(tag, std::move(writes), 0);
    }
    emit started(key);
    return id;
}

void KeyWriter::commit(const RunTag &tag, std::vector<Write> writes, qint64 newLease)
{
    const QByteArray key = writes.front().key;
    std::vector<std::vector<Write>> groups;
    for (Write &write : writes) {
        if (newLease != 0) {
            write.lease = LeaseChoice::attach(newLease);
            write.timeToLive = TimeToLive::keep();
        } else if (m_leases && write.timeToLive.kind == TimeToLive::Kind::None &&
                   write.lease.kind == LeaseChoice::Kind::Keep) {
            write.lease = LeaseChoice::detach();
        }
        groups.push_back({std::move(write)});
    }
    auto work = std::make_unique<WriteRun>(
        m_store, m_journal, m_guard, std::make_unique<WriteList>(std::move(groups)),
        writes.size() == 1 ? WriteRun::Persistence::Once : WriteRun::Persistence::UntilDone, nullptr, tag);
    WriteRun *const run = work.get();
    connect(run, &Job::finished, this, [this, tag, run, key, newLease] {
        const WriteOutcome outcome = summaryOf(*run, key);
        // Revoking deletes keys. A single write is the only one that certainly has not used the lease.
        if (newLease != 0 && run->total() == 1 && outcome.written == 0 &&
            outcome.kind != WriteOutcome::Kind::Unknown)
            letFinish(m_leases->revoke(newLease), this);
        if (tag.undoes != 0 && outcome.written > 0)
            m_journal.noteTakenBack(tag.undoes, outcome.written, outcome.position);
        end(tag.id, outcome);
    });
    std::ranges::find(m_runs, tag.id, &Run::id)->work = std::move(work);
    run->start();
}

quint64 KeyWriter::createInOrder(const QByteArray &directory, const QByteArray &value, TimeToLive timeToLive)
{
    const quint64 id = m_journal.newRun().id;
    auto work = std::make_unique<OrderedCreation>(m_store, m_journal, directory, value, timeToLive);
    connect(work.get(), &OrderedCreation::finished, this,
            [this, id](const WriteOutcome &outcome) { end(id, outcome); });
    m_runs.push_back({id, directory, std::move(work), {}});
    emit started(directory);
    return id;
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
