// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/stage/stageapply.h"

#include "core/base/async/foreachcall.h"
#include "core/edit/writes/denials.h"
#include "core/edit/writes/guard/writecheck.h"
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/writebatch.h"
#include "core/edit/writes/writerun.h"

#include <QThreadPool>
#include <QTimer>

#include <bit>
#include <functional>
#include <map>
#include <set>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

constexpr int mostApplyAttempts = 4; // against services that write the same value again and again

/// Each part is one group.
class PartWrites final : public Writes
{
public:
    /// `undone` are the runs that a change undoes, and does not redo.
    PartWrites(QList<StagedChanges> parts, QSet<quint64> undone)
        : m_parts(std::move(parts))
        , m_undone(std::move(undone))
    {
    }

    [[nodiscard]] quint32 size() const override { return quint32(m_parts.size()); }
    [[nodiscard]] std::vector<Write> at(quint32 part) const override
    {
        std::vector<Write> writes;
        writes.reserve(size_t(m_parts[part].size()));
        for (const SharedChange &change : m_parts[part]) {
            Write &write = writes.emplace_back(change->write);
            write.isUndo = m_undone.contains(change->undoes);
            write.isVerbatim = write.isVerbatim || change->undoes != 0 || !change->indexedRows.isEmpty();
        }
        return writes;
    }

private:
    const QList<StagedChanges> m_parts;
    const QSet<quint64> m_undone;
};

/// Stops at the first part that was not written.
class PartRun final : public WriteRun
{
public:
    PartRun(WriteReview review, Journal &journal)
        : WriteRun(std::move(review), journal, Persistence::Once)
    {
        requireSameHistory();
    }

private:
    bool runFirst() override
    {
        if (isStopping() || exceptions().empty())
            return false;
        stop();
        return true;
    }
};

/// Calls `take` for each change in the order of writing, and tells it whether the change begins a part. Both
/// halves of a renaming are in one part. A directory is deleted after its contents.
void divide(const StagedChanges &changes, const StoreFeatures &limits,
            const std::function<void(const SharedChange &, bool)> &take)
{
    StagedChanges directories;
    TransactionRoom room(limits);
    bool isFirst = true;
    for (const SharedChange &change : changes) {
        const Write &write = change->write;
        if (change->isNewName())
            continue;
        if (write.isDirectory() && write.wanted == Write::Wanted::Gone) {
            directories.prepend(change);
            continue;
        }
        const SharedChange newName = write.partner.isEmpty() ? nullptr : changeOf(changes, write.partner);
        const bool fits = newName ? room.add(std::array{write, newName->write}) : room.add({&write, 1});
        take(change, std::exchange(isFirst, false) || !fits);
        if (newName)
            take(newName, false);
    }
    for (const SharedChange &directory : std::as_const(directories))
        take(directory, true);
}

QList<StagedChanges> partsOf(const StagedChanges &changes, const StoreFeatures &limits)
{
    QList<StagedChanges> parts;
    divide(changes, limits, [&parts](const SharedChange &change, bool beginsPart) {
        (beginsPart ? parts.emplaceBack() : parts.last()).append(change);
    });
    return parts;
}

qsizetype countParts(const StagedChanges &changes, const StoreFeatures &limits)
{
    qsizetype parts = 0;
    divide(changes, limits, [&parts](const SharedChange &, bool beginsPart) { parts += beginsPart ? 1 : 0; });
    return parts;
}

/// Changes that take several transactions anyway get smaller ones on a slow link, so that other calls pass
/// between them. The size is rounded, because the sheet has told the number of parts.
StoreFeatures limitsOn(const LinkSpeed &link, const StagedChanges &changes, const StoreFeatures &limits)
{
    if (!link.isSlow() || countParts(changes, limits) < 2)
        return limits;
    return TransactionRoom::narrowed(limits, qint64(std::bit_floor(quint64(link.expectedRate() * 3 / 4))));
}

} // namespace

StageApply::StageApply(KeySpace &keys, Stage &stage)
    : Job(Type::Apply, State::Ready)
    , m_keys(keys)
    , m_stage(stage)
    , m_check(keys, stage)
{
    connect(&m_check, &StageCheck::finished, this, &StageApply::checked);
    connect(&m_check, &StageCheck::provedWritten, this, [this](qint64 changes) {
        m_report.written += changes;
        m_report.settledByReading = true;
        if (m_report.written >= m_report.total)
            settleReport(Report::Kind::Applied);
        else if (m_stage.counts().unsure == 0) // the parts after it were never sent
            settleReport(Report::Kind::Lost);
    });
    connect(&m_check, &StageCheck::provedUnwritten, this, [this] { settleReport(Report::Kind::Lost); });
    connect(this, &Job::finished, &keys, &KeySpace::applyFinished);
    connect(&m_check, &StageCheck::foundDeleted, this, [this](qint64 changes) {
        m_report.alreadyDeleted += changes;
        m_report.total -= changes;
    });
    connect(&keys.feed(), &LiveFeed::historyReplaced, this, &StageApply::stop);
    connect(&stage, &Stage::edited, this, [this] {
        m_mayGoOn = false; // nothing is written that the person has not reviewed
        if (!isSending())
            stop();
    });
}

StageApply::~StageApply() = default;

qsizetype StageApply::parts() const
{
    const StagedChanges &changes = m_stage.changes();
    return countParts(changes, limitsOn(m_keys.store().linkSpeed(), changes, limits()));
}

StoreFeatures StageApply::limits() const
{
    StoreFeatures features = m_keys.store().features();
    features.requestLimit = std::min(features.requestLimit, m_maxBytes);
    return features;
}

qint64 StageApply::progress() const
{
    return m_run ? m_report.total * m_run->progress() / m_run->total()
                 : std::min(m_check.keysRead(), m_report.total);
}

void StageApply::start(Manner manner, const Consent &consent)
{
    if (isActive())
        return;
    m_manner = manner;
    m_consent = consent;
    m_report = {.total = m_stage.counts().changes};
    m_attempts = 0;
    m_mayGoOn = true;
    m_newLeases.clear();
    m_runId = m_keys.journal().newRun().id;
    m_check.setPaused(true);
    m_check.start(StageCheck::Depth::Existing);
    setState(State::Running);
}

void StageApply::stop()
{
    m_mayGoOn = false;
    if (m_run)
        m_run->stop();
    else if (isActive())
        end(Report::Kind::Stopped);
}

void StageApply::checked(const std::optional<Error> &error)
{
    if (!isActive() || isSending())
        return;
    const Stage::Counts &counts = m_stage.counts();
    m_report.error = error;
    if (error) {
        end(Report::Kind::Failed);
    } else if (counts.changes == 0) { // an earlier attempt has written them, or the keys were gone
        end(Report::Kind::Applied);
    } else if (counts.conflicts > 0 || counts.endedLeases > 0 || m_attempts++ == mostApplyAttempts) {
        end(Report::Kind::Blocked);
    } else {
        grantLeases();
    }
}

WriteReview StageApply::reviewOfParts()
{
    const StagedChanges &changes = m_stage.changes();
    const StoreFeatures unlimited{.transactionLimit = std::numeric_limits<int>::max(),
                                  .requestLimit = std::numeric_limits<qint64>::max()};
    m_parts = partsOf(changes, m_manner == Manner::AtOnce
                                   ? unlimited
                                   : limitsOn(m_keys.store().linkSpeed(), changes, limits()));
    quint64 undoes = changes.first()->undoes;
    quint64 previous = 0;
    QSet<quint64> undone;
    for (const SharedChange &change : changes) {
        undoes = change->undoes == undoes ? undoes : 0;
        if (std::exchange(previous, change->undoes) != change->undoes && isUndoOf(m_keys.journal(), previous))
            undone.insert(previous);
    }
    const RunTag::Kind kind = &m_stage == &m_keys.stage() ? RunTag::Kind::Staged : RunTag::Kind::Write;
    return {m_keys.store(), m_keys.guard(), RunTag{m_runId, undoes != 0 ? RunTag::Kind::Undo : kind, undoes},
            std::make_shared<PartWrites>(m_parts, undone), m_consent};
}

/// The review comes first, so that no lease runs out meanwhile. A lease that stays unused expires by itself.
void StageApply::grantLeases()
{
    std::set<qint64> times;
    std::vector<std::function<Call<void>()>> grants;
    for (const SharedChange &change : m_stage.changes()) {
        const qint64 seconds = change->write.timeToLive.seconds;
        if (seconds > 0 && m_keys.leases() && times.insert(seconds).second)
            grants.emplace_back([this, seconds] {
                return withoutValue(
                    m_keys.leases()->grant(seconds),
                    [this, seconds](const LeaseState &lease) { m_newLeases[seconds] = lease.id; });
            });
    }
    const WriteReview review = reviewOfParts();
    m_granting =
        afterCheck<void>(review.checkAndConfirm(), this, [this, grants] { return inSequence(this, grants); });
    m_granting.then(this, [this, review](const Result<void> &granted) {
        if (granted)
            return write(review);
        m_report.error = granted.error();
        end(Report::Kind::Failed);
    });
}

void StageApply::write(WriteReview review)
{
    const StagedChanges &changes = m_stage.changes();
    if (m_keys.leases())
        review.assignLeases([granted = m_newLeases](quint32, LeaseChoice &lease, TimeToLive &time) {
            if (time.kind != TimeToLive::Kind::Keep && lease.id == 0)
                lease = LeaseChoice::of(granted.value(std::exchange(time, {}).seconds));
        });
    const bool hasDirectories =
        m_keys.store().features().explicitDirectories &&
        std::ranges::any_of(changes, [](const SharedChange &change) { return change->write.isDirectory(); });
    m_run = std::make_unique<PartRun>(std::move(review), m_keys.journal());
    m_stage.setBeingWritten(changes);
    m_run->keepGroupsApart();
    if (hasDirectories || m_stage.counts().deletions > 0)
        m_run->keepOrder();
    // The journal has just closed the run. A work file that was saved before the next turn of the event loop
    // would have the changes both as written and as staged.
    connect(m_run.get(), &Job::finished, this, [this] {
        if (m_run->state() == State::Finished)
            updateStage();
    });
    connect(m_run.get(), &Job::finished, this, &StageApply::written, Qt::QueuedConnection);
    m_run->start();
    setState(State::Running);
}

void StageApply::updateStage()
{
    std::vector<Stage::Replacement> replacements;
    replacements.reserve(size_t(m_stage.changes().size()));
    std::map<quint64, qint64> takenBack;
    for (quint32 part = 0; part < m_parts.size(); ++part) {
        for (const SharedChange &change : m_parts.at(part)) {
            if (auto successor = m_stage.successorOf(change, m_run->outcomeOf(part)))
                replacements.push_back(std::move(*successor));
            if (m_run->outcomeOf(part) == KeyOutcome::Done) {
                replacements.emplace_back(change, nullptr);
                if (&m_stage == &m_keys.stage()) // an unsaved edit contains only the change of that stage
                    m_keys.pending().updateEditAfterWrite(change->write, m_run->position());
                m_report.written += !change->isNewName();
                ++takenBack[change->undoes];
            } else if (m_run->outcomeOf(part) == KeyOutcome::Unknown) {
                replacements.emplace_back(change, sharedChange({change->write, change->undoes, true}));
            }
        }
    }
    for (const auto &[run, entries] : takenBack)
        m_keys.journal().noteTakenBack(run, entries, m_run->position());
    m_stage.setBeingWritten({});
    m_stage.update(std::move(replacements));
}

void StageApply::written()
{
    if (m_run->state() != State::Finished) // otherwise write() has seen to it
        updateStage();
    const std::unique_ptr<WriteRun> ended = std::move(m_run);
    const WriteRun &run = *ended;
    m_report.position = run.position();
    m_report.settledByReading |= run.settledByReading() > 0;
    m_report.error = run.exceptions().empty() ? run.error() : run.exceptions().front().error;
    if (run.isOfAnotherHistory())
        return end(Report::Kind::OtherHistory);
    if (run.count(KeyOutcome::Done) == run.total())
        return end(Report::Kind::Applied);
    if (run.count(KeyOutcome::Unknown) > 0)
        return end(Report::Kind::Unknown);
    for (quint32 part = 0; m_report.error && part < m_parts.size(); ++part) {
        if (run.outcomeOf(part) == KeyOutcome::Refused)
            return handleRefusal(m_parts.at(part));
    }
    if (run.state() == State::Failed && run.exceptions().empty())
        return end(Report::Kind::Failed);
    if (!m_mayGoOn)
        return end(Report::Kind::Stopped);
    m_check.start(StageCheck::Depth::All); // a comparison has failed: which one?
    setState(State::Running);
}

void StageApply::handleRefusal(const StagedChanges &part)
{
    const Error error = *m_report.error;
    if (error.kind == ErrorKind::PermissionDenied && m_mayGoOn)
        return markDenials(part);
    const auto hasLease = [](const SharedChange &change) { return change->write.lease.id != 0; };
    if (error.kind == ErrorKind::NotFound && m_mayGoOn && std::ranges::any_of(part, hasLease)) {
        m_check.start(StageCheck::Depth::All); // a lease has ended since the check: which one?
        return setState(State::Running);
    }
    if (error.kind != ErrorKind::TooLarge || part.size() < 2)
        return end(Report::Kind::Failed);
    if (!error.serverMessage.contains(QLatin1String("too many operations"))) { // the store learns that limit
        qint64 bytes = 0;
        for (const SharedChange &change : part)
            bytes += 3 * change->write.key.size() + change->write.value.size();
        m_maxBytes = std::min(m_maxBytes, bytes / 2);
    }
    end(Report::Kind::TooLarge);
}

void StageApply::markDenials(const StagedChanges &part)
{
    std::vector<Write> writes;
    writes.reserve(size_t(part.size()));
    for (const SharedChange &change : part)
        writes.push_back(change->write);
    m_findingDenials = m_keys.store().features().transactions
                           ? findDenials(m_keys.store(), writes)
                           : answered<std::vector<Denial>>(std::vector(writes.size(), Denial::Key));
    m_findingDenials.then(this, [this, part](const Result<std::vector<Denial>> &denials) {
        std::vector<Stage::Replacement> replacements;
        for (qsizetype i = 0; denials && i < part.size(); ++i) {
            StagedChange marked = *part[i];
            if (std::exchange(marked.denial, (*denials)[size_t(i)]) != (*denials)[size_t(i)])
                replacements.emplace_back(part[i], sharedChange(std::move(marked)));
        }
        m_stage.update(std::move(replacements));
        end(Report::Kind::Failed);
    });
}

void StageApply::settleReport(Report::Kind kind)
{
    if (isActive() || m_report.kind != Report::Kind::Unknown || m_stage.counts().unsure > 0)
        return;
    m_report.kind = kind;
    emit settled();
}

void StageApply::end(Report::Kind kind)
{
    m_granting.cancel();
    m_findingDenials.cancel();
    m_check.setPaused(false);
    // To free 100,000 changes takes longer than a turn of the event loop may.
    QTimer::singleShot(100, this, [parts = std::exchange(m_parts, {})]() mutable {
        QThreadPool::globalInstance()->start([last = std::move(parts)] {});
    });
    m_report.kind =
        m_stage.counts().unsure > 0 && kind != Report::Kind::OtherHistory ? Report::Kind::Unknown : kind;
    setState(m_report.kind == Report::Kind::Applied   ? State::Finished
             : m_report.kind == Report::Kind::Stopped ? State::Stopped
                                                      : State::Failed);
}

} // namespace etcdscope
