// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/copyrun.h"

#include "core/base/async/foreachcall.h"
#include "core/base/async/onworker.h"
#include "core/base/files/fileaccess.h"
#include "core/base/files/fileclaim.h"
#include "core/base/files/wholefile.h"
#include "core/base/steadytime.h"
#include "core/edit/writes/guard/writecheck.h"
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/uploadwindow.h"
#include "core/edit/writes/writebatch.h"
#include "core/history/revisions/journalvalues.h"
#include "core/keys/query/query.h"
#include "core/store/leases.h"
#include "core/store/readsteps.h"
#include "core/transfer/copyvalidation.h"
#include "core/values/preferences/preferences.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QSet>

#include <array>
#include <set>
#include <utility>

namespace etcdscope {

namespace {

constexpr qint64 keepingPause = 500; // milliseconds between two notes of progress
constexpr size_t grantsAtOnce = 16;

QString jobPath(const KeySpace &to)
{
    return to.workPath().isEmpty() ? QString() : to.workPath() + QLatin1String(".copy");
}

} // namespace

CopyRun::CopyRun(CopyJob job, KeySpace &to, Consent consent)
    : Job(Type::Copy, State::Ready)
    , m_job(std::move(job))
    , m_to(to)
    , m_consent(std::move(consent))
    , m_path(m_job.source.import.pasted.isEmpty() ? jobPath(to) : QString()) // pasted text is never stored
    , m_isLeftOver(m_job.run != 0)
    , m_isConfirmed(!m_isLeftOver)
    , m_mayFindOwnWrites(m_job.run != 0)
    , m_isAllOrNothing(!m_isLeftOver && to.store().features().transactions)
{
    if (m_job.run == 0)
        m_job.run = to.journal().newRun().id;
    connect(&to.feed(), &LiveFeed::historyReplaced, this, &CopyRun::forgetHistory);
    connect(&to, &KeySpace::workKept, this, [this] {
        if (m_to.workPath().isEmpty() && !m_isKeeping)
            removeJob();
    });
    connect(&to.journal(), &Journal::takenBack, this, [this] {
        if (!isActive() && state() != State::Finished && !isCountValid())
            emit stateChanged();
    });
}

CopyRun::~CopyRun() = default;

std::unique_ptr<CopyRun> CopyRun::leftOver(KeySpace &to)
{
    QFile file(jobPath(to));
    if (!file.exists() || !openFile(file, QIODevice::ReadOnly))
        return nullptr;
    const std::optional<CopyJob> job = CopyJob::fromBytes(file.readAll());
    auto run = job ? std::make_unique<CopyRun>(*job, to) : nullptr;
    if (!run || !run->claimFile())
        return nullptr;
    run->m_isOnDisk = true;
    return run;
}

bool CopyRun::claimFile()
{
    const auto findsSecret = [this](KeySpace *keys) {
        return keys && Query(m_job.source.query).hasSecret(keys->preferences().rules().secrets());
    };
    if (!m_claim && !m_path.isEmpty() && !m_to.workPath().isEmpty() &&
        (m_isLeftOver || !(findsSecret(&m_to) || findsSecret(m_from)))) {
        QDir().mkpath(QFileInfo(m_path).path());
        m_claim = std::make_unique<FileClaim>(m_path);
        if (m_claim->take() != FileClaim::Outcome::Ours)
            m_claim.reset();
    }
    return bool(m_claim);
}

/// The revisions of the preview belong to the former history.
void CopyRun::forgetHistory()
{
    m_isOfAnotherHistory = true;
    if (isActive())
        stop();
    else if (state() != State::Finished)
        rest(State::Failed);
}

bool CopyRun::canResume() const
{
    return !m_isOfAnotherHistory && m_failure.cause != TransferFailure::Cause::Changed &&
           m_failure.cause != TransferFailure::Cause::Unconfirmed;
}

bool CopyRun::isCountValid() const
{
    const JournalRun *const run = m_to.journal().find(m_job.run);
    return !m_isOfAnotherHistory && m_failure.cause != TransferFailure::Cause::Unconfirmed &&
           !(run && run->takenBack > 0);
}

void CopyRun::discard()
{
    if (m_writes)
        m_writes->journalUnknown();
    removeJob();
}

void CopyRun::removeJob()
{
    if (m_claim)
        removeFile(m_path);
    m_claim.reset();
    m_isOnDisk = false;
}

qint64 CopyRun::written() const
{
    return m_writes ? m_afterPart.written + m_writes->count(KeyOutcome::Done) : m_job.written;
}

qint64 CopyRun::unknown() const
{
    return m_writes ? m_writes->count(KeyOutcome::Unknown) : 0;
}

const QObject *CopyRun::source() const
{
    return m_from;
}

void CopyRun::readFrom(KeySpace *from)
{
    m_from = from;
    if (from)
        connect(&from->feed(), &LiveFeed::historyReplaced, this, &CopyRun::forgetHistory,
                Qt::UniqueConnection);
}

void CopyRun::resume()
{
    if (isActive() || state() == State::Finished || !canResume())
        return;
    if (std::exchange(m_obstacle, std::nullopt))
        m_isAllOrNothing = false; // the user has chosen to write the other keys
    setState(State::Running);
    m_hasRested = true;
    if (unknown() > 0 || (m_writes && m_writes->isActive()))
        m_writes->resume();
    else
        m_writes ? repeatPart() : keepJob();
}

void CopyRun::stop()
{
    if (state() != State::Running)
        return;
    setState(State::Stopping);
    if (m_writes)
        m_writes->stop();
    else if (!m_isKeeping)
        rest(State::Stopped);
}

/// Nothing else happens meanwhile, so that no note overtakes another, or the deletion of the file.
void CopyRun::keepJob()
{
    if ((m_kept.isValid() && m_kept.elapsed() < keepingPause && state() == State::Running) || !claimFile())
        return readNext();
    m_isKeeping = true;
    m_step = onWorker<void>(this, [path = m_path, bytes = m_job.toBytes()] {
        return WholeFile(path, WholeFile::Rights::Owner).writeDurably(bytes);
    });
    m_step.then(this, [this](const Result<void> &kept) {
        m_isKeeping = false;
        m_isOnDisk = m_isOnDisk || kept;
        if (m_to.workPath().isEmpty()) // local storage was turned off meanwhile
            removeJob();
        m_kept.start();
        readNext();
    });
}

void CopyRun::readNext()
{
    if (state() == State::Stopping)
        return rest(State::Stopped);
    if (!m_pairing) {
        m_pairing = std::make_unique<Pairing>(KeySource::open(m_job.source, m_from), m_to, m_job.mapping,
                                              m_job.passed);
        if (m_job.choices.expiring != CopyChoices::Expiring::SameTime)
            m_pairing->ignoreSourceExpiry();
        connect(m_pairing.get(), &Pairing::paired, this, &CopyRun::take);
        connect(m_pairing.get(), &Pairing::ended, this, &CopyRun::finish);
        connect(m_pairing.get(), &Pairing::failed, this,
                [this](const TransferFailure &failure) { rest(State::Failed, failure); });
        if (m_mayFindOwnWrites || m_job.passed > 0) {
            const JournalRun *const found = m_to.journal().find(m_job.run);
            const JournalRun run = found ? *found : JournalRun();
            // The previous values tell which keys were undone. Without them, such keys are left alone.
            m_step = (run.takenBack > 0 ? readLackingValues(m_to.store(), run) : answered<JournalRun>(run))
                         .transform([this, run](const Result<JournalRun> &whole) {
                             startRecount(whole ? *whole : run);
                             return Result<void>();
                         });
            return m_step.then(this, [this](const Result<void> &) { readNext(); });
        }
    }
    m_pairing->next();
}

void CopyRun::startRecount(const JournalRun &run)
{
    m_pairing->pairSkipped();
    m_mayFindOwnWrites = true;
    m_job.written = m_job.leftAlone = m_job.refused = 0;
    if (m_copied)
        m_copied->clear();
    m_journalled.clear();
    for (qsizetype i = 0; i < run.size(); ++i)
        m_journalled.insert(run.at(i).key, run.at(i));
}

void CopyRun::take(std::vector<KeyPair> &pairs)
{
    if (m_pairing->startedAt() < m_job.previewedAt)
        return forgetHistory();
    if (m_held.empty())
        m_afterPart = m_job;
    m_afterPart.passed = std::max(m_job.passed, m_pairing->passed());
    m_step = recoverJournal(pairs);
    std::erase_if(pairs, [this](const KeyPair &pair) { return !takesOrCounts(pair); });
    const auto taken = std::make_shared<std::vector<KeyPair>>(std::move(pairs));
    m_step.then(this, [this, taken](const Result<void> &read) {
        m_isConfirmed = m_isConfirmed || confirmsHistory();
        if (!read)
            rest(State::Failed, {TransferFailure::Cause::Destination, read.error()});
        else if (!m_isConfirmed && !taken->empty())
            rest(State::Failed, {TransferFailure::Cause::Unconfirmed});
        else if (holdsBack(*taken))
            readNext();
        else
            prepareWrites(taken);
    });
}

/// Returns true if `pairs` wait for the next part. Otherwise it adds those that have waited to them.
bool CopyRun::holdsBack(std::vector<KeyPair> &pairs)
{
    pairs.insert(pairs.begin(), std::move_iterator(m_held.begin()), std::move_iterator(m_held.end()));
    m_held.clear();
    TransactionRoom room(m_to.store().features());
    m_isAllOrNothing = m_isAllOrNothing && std::ranges::all_of(pairs, [&](const KeyPair &pair) {
                           return room.add(std::array{m_job.choices.writeOf(pair)});
                       });
    if (m_isAllOrNothing && m_afterPart.passed < m_job.total)
        m_held.swap(pairs);
    return !m_held.empty();
}

void CopyRun::leaveAlone(const KeyPair &pair)
{
    ++m_afterPart.leftAlone;
    if (m_firstLeftAlone.isEmpty())
        m_firstLeftAlone = pair.name;
}

/// Returns whether the key is to be written. Otherwise counts it, if the outcome has to mention it.
bool CopyRun::takesOrCounts(const KeyPair &pair)
{
    if (pair.keepsValue || !m_job.choices.byHand.value(pair.name, true))
        return false;
    const auto journalled = m_journalled.constFind(pair.name);
    const bool isJournalled = journalled != m_journalled.cend();
    const bool isNewer = pair.there && pair.there->modRevision > m_job.previewedAt.value;
    if (!isNewer && (pair.there || !isJournalled || !journalled->before))
        return m_job.choices.takes(pair);
    if (pair.standing == KeyPair::Standing::Same) {
        if (isJournalled) // recoverJournal() has the others
            countAsWritten(pair);
        return false;
    }
    const bool isUndone = isJournalled && pair.there && journalled->before && !journalled->lacksValues &&
                          journalled->before->value == pair.there->value;
    // A check by hand was for the value of the preview, and not for a later one.
    const bool isTaken =
        isJournalled || pair.wasPassed ? isUndone : m_job.choices.takes(pair.standing, pair.sort);
    if (!isTaken)
        leaveAlone(pair);
    return isTaken;
}

void CopyRun::countAsWritten(const KeyPair &pair)
{
    ++m_afterPart.written;
    if (m_copied)
        m_copied->add(pair.source.key, CopiedKeys::Version::of(pair.source.modRevision, pair.source.value));
}

/// A backup that has a write of this copy, or its undo, was made after the preview.
bool CopyRun::confirmsHistory() const
{
    const JournalRun *const run = m_to.journal().find(m_job.run);
    return m_pairing->startedAt() == m_job.previewedAt || m_afterPart.written > 0 ||
           (run && run->takenBack > 0 && run->takenBackAt <= m_pairing->startedAt());
}

/// Counts the writes of an earlier attempt that the journal lacks. A program that was killed has lost entries
/// if the disk was full, or if it had no write-ahead log yet; these are added again.
Call<void> CopyRun::recoverJournal(const std::vector<KeyPair> &pairs)
{
    std::map<QByteArray, KeyPair> lost;
    for (const KeyPair &pair : pairs) {
        if (m_mayFindOwnWrites && pair.standing == KeyPair::Standing::Same && !pair.keepsValue &&
            pair.there->modRevision > m_job.previewedAt.value && !m_journalled.contains(pair.name) &&
            m_job.choices.allows(pair.sort) && m_job.choices.byHand.value(pair.name, true))
            lost.emplace(pair.name, pair);
    }
    const bool hasHistory = m_to.store().features().history;
    std::vector<QByteArray> names;
    for (auto one = lost.begin(); hasHistory && one != lost.end(); ++one)
        names.push_back(one->first);
    const auto add = [this, hasHistory,
                      lost = std::move(lost)](const Result<std::vector<Entry>> &then) -> Result<void> {
        if (!then && then.error().kind != ErrorKind::Compacted)
            return then.error();
        for (const auto &[name, pair] : lost) {
            if (!then || !hasHistory) { // finish() counts it as missing in the journal
                countAsWritten(pair);
                continue;
            }
            Write write = Write::create(name, pair.there->value, LeaseChoice::of(pair.there->lease));
            if (const auto before = std::ranges::lower_bound(*then, name, {}, &Entry::key);
                before != then->end() && before->key == name)
                write.expected = *before;
            if (write.expected &&
                (write.expected->value == write.value ||
                 !m_job.choices.byHand.value(name, m_job.choices.wants(KeyPair::Standing::Changed))))
                continue;
            countAsWritten(pair);
            if (m_isLeftOver)
                m_to.journal().add({write}, {m_job.run}, {pair.there->modRevision});
        }
        return {};
    };
    return readKeys(m_to.store(), names, m_job.previewedAt, DeniedKeys::Fail).transform(add);
}

void CopyRun::prepareWrites(const std::shared_ptr<std::vector<KeyPair>> &taken)
{
    const auto fail = [this](const Error &error) {
        rest(State::Failed, {TransferFailure::Cause::Destination, error});
    };
    m_step = leaveOutDeleted(taken);
    m_step.then(this, [this, taken, fail](const Result<void> &read) {
        if (!read && read.error().kind != ErrorKind::Compacted) // then the keys count as new
            return fail(read.error());
        if (m_isAllOrNothing && m_afterPart.leftAlone > 0 && !taken->empty()) {
            m_obstacle = {.key = m_firstLeftAlone, .outcome = KeyOutcome::Changed, .error = {}, .theirs = {}};
            return rest(State::Stopped);
        }
        const WriteReview review = reviewOf(*taken);
        m_step =
            afterCheck<void>(review.checkAndConfirm(), this, [this, taken] { return grantLeases(*taken); });
        m_step.then(this, [this, review, taken, fail](const Result<void> &granted) {
            granted ? write(review, *taken) : fail(granted.error());
        });
    });
}

/// A key that somebody has deleted after the preview looks like a new one.
Call<void> CopyRun::leaveOutDeleted(const std::shared_ptr<std::vector<KeyPair>> &pairs)
{
    std::vector<QByteArray> names;
    for (const KeyPair &pair : *pairs) {
        if (!pair.there && !m_job.wereAllNew && m_to.store().features().history &&
            (pair.wasPassed || m_job.choices.existing != CopyChoices::Existing::Overwrite))
            names.push_back(pair.name);
    }
    std::ranges::sort(names);
    return withoutValue(
        readKeys(m_to.store(), names, m_job.previewedAt), [this, pairs](const std::vector<Entry> &then) {
            std::erase_if(*pairs, [&](const KeyPair &pair) {
                const bool isDeleted = std::ranges::binary_search(then, pair.name, {}, &Entry::key);
                if (isDeleted)
                    leaveAlone(pair);
                return isDeleted;
            });
        });
}

/// Keys that share a lease in the source share one here. A long copy grants another when half of its time is
/// over, so that no key meets a lease that has ended.
Call<void> CopyRun::grantLeases(const std::vector<KeyPair> &pairs)
{
    std::set<LeaseName> wanted;
    for (const KeyPair &pair : pairs) {
        const LeaseName name{pair.source.lease.stored(), pair.seconds};
        if (pair.seconds > 0 && m_job.choices.expiring == CopyChoices::Expiring::SameTime && m_to.leases() &&
            m_leases[name].halfOver <= steadyNow())
            wanted.insert(name);
    }
    return forEachCall(wanted.size(), grantsAtOnce, this,
                       [this, names = std::vector(wanted.begin(), wanted.end())](size_t i) {
                           return withoutValue(
                               m_to.leases()->grant(names[i].second),
                               [this, name = names[i]](const LeaseState &lease) {
                                   m_leases[name] = {lease.id, steadyNow() + name.second * 500};
                               });
                       });
}

WriteReview CopyRun::reviewOf(const std::vector<KeyPair> &pairs) const
{
    const ValueOrigin origin = !m_job.source.file.isEmpty()                   ? ValueOrigin::File
                               : m_from && m_from->store().features().changes ? ValueOrigin::Cluster
                                                                              : ValueOrigin::Past;
    std::vector<Write> writes;
    writes.reserve(pairs.size());
    for (const KeyPair &pair : pairs)
        writes.emplace_back(m_job.choices.writeOf(pair)).isVerbatim =
            isVerbatim(origin, pair.there.has_value());
    return {m_to.store(),      m_to.guard(),
            RunTag{m_job.run}, WriteList::apart(std::move(writes)),
            m_consent,         m_afterPart.passed < m_job.total};
}

void CopyRun::write(WriteReview review, const std::vector<KeyPair> &pairs)
{
    dropEntriesOf(pairs);
    std::vector<qint64> granted;
    m_originals.clear();
    for (const KeyPair &pair : pairs) {
        if (m_copied)
            m_originals.emplace_back(pair.source.key,
                                     CopiedKeys::Version::of(pair.source.modRevision, pair.source.value));
        const auto lease = m_leases.find({pair.source.lease.stored(), pair.seconds});
        granted.push_back(lease == m_leases.end() ? 0 : lease->second.id);
    }
    if (m_to.leases())
        review.assignLeases(
            [granted = std::move(granted)](quint32 group, LeaseChoice &lease, TimeToLive &time) {
                if (std::exchange(time, TimeToLive::none()).seconds > 0)
                    lease = LeaseChoice::attach(granted[group]);
            });
    const bool isWhole = m_isAllOrNothing && pairs.size() > 1;
    m_writes = std::make_unique<WriteRun>(std::move(review), m_to.journal(),
                                          isWhole ? WriteRun::Persistence::AllOrNothing
                                                  : WriteRun::Persistence::UntilDone);
    connect(m_writes.get(), &Job::finished, this, &CopyRun::takeOutcomes, Qt::QueuedConnection);
    // A copy that is a single part stays one transaction if it fits.
    const bool hasSeveralParts = !m_isAllOrNothing && (m_job.passed > 0 || m_afterPart.passed < m_job.total);
    if (const LinkSpeed link = m_to.store().linkSpeed(); link.isRemote && hasSeveralParts && !m_window)
        m_window = std::make_shared<UploadWindow>(link);
    m_writes->shareWindow(m_window);
    // A key that overtook its directory would create it, without the TTL.
    if (std::ranges::any_of(pairs, [](const KeyPair &pair) {
            return pair.isTtlOwner || (pair.source.kind == Entry::Kind::Directory && pair.seconds > 0);
        }))
        m_writes->keepOrder();
    m_hasRested = false;
    m_writes->start();
}

/// A key that is written again gets a new journal entry, and undo needs one entry per key.
void CopyRun::dropEntriesOf(const std::vector<KeyPair> &pairs)
{
    QSet<QByteArray> names;
    for (const KeyPair &pair : pairs) {
        if (m_journalled.contains(pair.name))
            names.insert(pair.name);
    }
    const JournalRun *const run = m_to.journal().find(m_job.run);
    if (!run || names.isEmpty())
        return;
    JournalRun rest = run->withoutEntries();
    rest.takenBack = std::max<qint64>(0, run->takenBack - names.size());
    for (qsizetype i = 0; i < run->size(); ++i) {
        if (!names.contains(run->at(i).key))
            rest.append(run->at(i));
    }
    m_to.journal().settle(rest);
}

/// Reads the part in hand again, and grants new leases for it. What was written of it is found to be the
/// same.
void CopyRun::repeatPart()
{
    m_writes.reset();
    m_mayFindOwnWrites = true;
    keepJob();
}

void CopyRun::takeOutcomes()
{
    if (!m_writes || m_writes->isActive())
        return;
    if (m_writes->isOfAnotherHistory())
        m_isOfAnotherHistory = true;
    if (!isActive()) { // the part has settled its unknown outcomes by reading
        emit stateChanged();
        return;
    }
    if (m_isOfAnotherHistory)
        return rest(State::Failed);
    for (quint32 i = 0; i < m_originals.size(); ++i) {
        if (m_writes->outcomeOf(i) == KeyOutcome::Done)
            m_copied->add(m_originals[i].first, m_originals[i].second);
    }
    const bool hasOnlySettled = state() == State::Running && m_writes->state() == State::Stopped;
    if (m_hasRested && unknown() == 0 && (hasOnlySettled || m_writes->count(KeyOutcome::Refused) > 0))
        return repeatPart();
    if (m_writes->state() != State::Finished && m_isAllOrNothing && written() == 0 && unknown() == 0) {
        const std::optional<Error> &error = m_writes->error();
        if (!m_writes->exceptions().empty())
            m_obstacle = m_writes->exceptions().front();
        else if (error && error->kind == ErrorKind::TooLarge)
            m_obstacle = {.key = {}, .outcome = KeyOutcome::Refused, .error = error, .theirs = {}};
        if (m_obstacle)
            return rest(State::Stopped);
    }
    if (m_writes->state() != State::Finished) {
        return m_writes->state() == State::Stopped
                   ? rest(State::Stopped)
                   : rest(State::Failed,
                          {TransferFailure::Cause::Destination, m_writes->error().value_or(Error())});
    }
    m_job = m_afterPart;
    m_job.written += m_writes->count(KeyOutcome::Done);
    m_job.refused += m_writes->count(KeyOutcome::Refused);
    m_job.leftAlone +=
        m_writes->total() - m_writes->count(KeyOutcome::Done) - m_writes->count(KeyOutcome::Refused);
    for (const WriteRun::Exception &exception : m_writes->exceptions()) {
        if (exception.outcome == KeyOutcome::Refused && !m_refusal)
            m_refusal = exception;
    }
    m_writes.reset();
    keepJob();
}

void CopyRun::finish()
{
    if (m_pairing->passed() != m_job.total)
        return rest(State::Failed, {TransferFailure::Cause::Changed});
    const JournalRun *const run = m_to.journal().find(m_job.run);
    if (const qint64 lost = m_job.written - (run ? run->size() + run->missing : 0); lost > 0)
        m_to.journal().addMissing({m_job.run}, lost);
    removeJob();
    rest(State::Finished);
}

void CopyRun::rest(State state, TransferFailure failure)
{
    m_step.cancel();
    m_pairing.reset();
    m_held.clear();
    m_failure = std::move(failure);
    if (m_isOfAnotherHistory && state != State::Finished) {
        m_failure = {TransferFailure::Cause::OtherHistory};
        state = State::Failed;
    }
    if (!canResume())
        removeJob();
    setState(state);
}

} // namespace etcdscope
