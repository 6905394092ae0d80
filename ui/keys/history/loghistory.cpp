// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/history/loghistory.h"

#include "core/analysis/datadir/memberfiles.h"
#include "core/analysis/datadir/outcomematching.h"
#include "core/analysis/datadir/requestoutcomes.h"
#include "core/base/async/onworker.h"
#include "core/base/printable.h"
#include "core/store/snapshotinfo.h"
#include "ui/text/format.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

QString requestSentence(const TrailStep &step)
{
    const bool isRevoke = step.request == LoggedRequest::Kind::RevokeLease;
    const QString entry = formatNumber(step.index);
    const bool isDone = step.touch.fate == KeyTouch::Fate::Done && step.status != RequestStatus::NotKnown;
    if (step.user.isEmpty())
        return (isRevoke              ? LogHistory::tr("Entry %1: its lease expired, or was revoked.")
                : step.touch.isDelete ? isDone ? LogHistory::tr("Entry %1: it was deleted.")
                                               : LogHistory::tr("Entry %1: a request to delete it.")
                : isDone ? LogHistory::tr("Entry %1: it was written.")
                                      : LogHistory::tr("Entry %1: a request to write it."))
            .arg(entry);
    // The WAL records an expiry as a revocation by root, so the two cannot be told apart.
    return (isRevoke              ? LogHistory::tr("Entry %1: its lease expired, or %2 revoked it.")
            : step.touch.isDelete ? isDone ? LogHistory::tr("Entry %1: %2 deleted it.")
                                           : LogHistory::tr("Entry %1: %2 asked to delete it.")
            : isDone ? LogHistory::tr("Entry %1: %2 wrote it.")
                                  : LogHistory::tr("Entry %1: %2 asked to write it."))
        .arg(entry, printable(step.user));
}

QString requestOutcomeSentence(const KeyTouch &touch)
{
    switch (touch.fate) {
    case KeyTouch::Fate::Done:
        break;
    case KeyTouch::Fate::MayBeRefused:
        return touch.isDelete ? LogHistory::tr("It may have been refused, or have found no key.")
                              : LogHistory::tr("It may have been refused.");
    case KeyTouch::Fate::BranchUnknown:
        return LogHistory::tr("It is part of a transaction whose branch is not known.");
    case KeyTouch::Fate::OtherBranch:
        return LogHistory::tr("Not applied: the transaction took its other branch.");
    case KeyTouch::Fate::Refused:
        return LogHistory::tr("It was refused.");
    case KeyTouch::Fate::NoChange:
        return LogHistory::tr("It changed nothing.");
    case KeyTouch::Fate::Overwritten:
        return LogHistory::tr("Not applied: a later leader overwrote the entry.");
    }
    return {};
}

/// A row with Source::Gone stands for the compacted versions, and its `version` is their number. This
/// subtracts the versions that were found in the WAL, and moves the row before them.
void adjustCompactedCount(std::vector<KeyVersion> &versions)
{
    auto gone = std::ranges::find(versions, KeyVersion::Source::Gone, &KeyVersion::source);
    if (gone == versions.end())
        return;
    for (; gone != versions.begin() && gone->version > 0; --gone) {
        KeyVersion &before = *std::prev(gone);
        if (before.source != KeyVersion::Source::Log || (before.isDeletion && !before.isVoid))
            break;
        gone->version -= !before.isVoid && !before.isInDoubt;
        std::swap(before, *gone);
    }
    if (gone->version == 0)
        versions.erase(gone);
}

} // namespace

LogHistory::LogHistory(std::shared_ptr<const MemberFiles> files, OutcomeMatching &matching, QByteArray key)
    : m_files(std::move(files))
    , m_matching(matching)
    , m_key(std::move(key))
{
    if (matching.outcomes())
        read();
    else
        connect(&matching, &OutcomeMatching::requestOutcomesMatched, this, &LogHistory::read);
}

void LogHistory::read()
{
    m_reading = onWorker(
        this,
        [files = m_files, outcomes = m_matching.outcomes(), key = m_key](const StopToken &stop) {
            return trailOf(*files, *outcomes, key, stop).value_or(KeyTrail());
        },
        [this](KeyTrail trail) {
            m_trail = std::move(trail);
            // Drop deletions that changed nothing: a range deletion is listed even if this key did not exist.
            std::erase_if(m_trail.steps, [](const TrailStep &step) {
                return step.touch.isDelete && step.touch.fate == KeyTouch::Fate::NoChange;
            });
            m_isFinished = true;
            emit finished();
        });
}

KeyVersion LogHistory::versionOf(size_t step) const
{
    const TrailStep &one = m_trail.steps[step];
    const bool isDone = one.touch.fate == KeyTouch::Fate::Done;
    return {.source = KeyVersion::Source::Log,
            .revision = isDone ? one.outcome.revision : 0,
            .isDeletion = one.touch.isDelete,
            .lease = one.touch.lease,
            .logStep = qsizetype(step),
            .isVoid = !one.touch.mayHaveTakenEffect(),
            .isInDoubt = one.touch.mayHaveTakenEffect() && (!isDone || one.status == RequestStatus::NotKnown),
            .keepsValue = one.touch.keepsValue};
}

std::vector<KeyVersion> LogHistory::joinedWith(std::vector<KeyVersion> stored) const
{
    std::vector<KeyVersion> all;
    auto next = stored.begin();
    // Appends the stored versions up to `revision` to `all`. The row that stands for compacted versions has
    // no revision, so it is appended together with the next version.
    const auto takeUpTo = [&](qint64 revision) {
        for (auto one = next; one != stored.end() && one->revision <= revision; ++one) {
            if (one->revision > 0)
                all.insert(all.end(), std::exchange(next, one + 1), one + 1);
        }
    };
    for (size_t step = 0; step < m_trail.steps.size(); ++step) {
        const KeyVersion logged = versionOf(step);
        takeUpTo(std::max(logged.revision, m_matching.outcomes()->boundsBefore(m_trail.steps[step].row).low));
        if (logged.revision > 0 && !all.empty() && all.back().revision == logged.revision &&
            all.back().isDeletion == logged.isDeletion) {
            all.back().logStep = logged.logStep;
            all.back().isInDoubt = logged.isInDoubt;
        } else {
            all.push_back(logged);
        }
    }
    all.insert(all.end(), next, stored.end());
    adjustCompactedCount(all);
    return all;
}

const TrailStep *LogHistory::walRequestOf(const KeyVersion &version) const
{
    return version.logStep < 0 ? nullptr : &m_trail.steps[size_t(version.logStep)];
}

Call<std::optional<QByteArray>> LogHistory::readValue(const KeyVersion &version)
{
    return onWorker<std::optional<QByteArray>>(
        this, [files = m_files, step = *walRequestOf(version)] { return valueOf(*files, step); });
}

bool LogHistory::isCertain(const KeyVersion &version) const
{
    const std::optional<DatabaseLoss> &loss = m_files->facts().loss;
    const bool wasApplied = !version.isVoid && !version.isInDoubt;
    return wasApplied &&
           (version.source == KeyVersion::Source::Log || !loss || loss->isCertain(version.revision));
}

QString LogHistory::describeVersion(const KeyVersion &version) const
{
    const TrailStep *const step = walRequestOf(version);
    if (!step)
        return m_isFinished && version.source == KeyVersion::Source::Store && !m_trail.steps.empty()
                   ? tr("No WAL entry is known to have written this version.")
                   : QString();
    QStringList sentences{requestSentence(*step), requestOutcomeSentence(step->touch)};
    if (step->status == RequestStatus::NotKnown)
        sentences += tr("The entry is not known to be committed.");
    else if (step->status == RequestStatus::Agreed)
        sentences += tr("The entry was committed, but is missing from the database on disk.");
    else if (version.source == KeyVersion::Source::Log && version.revision > 0 &&
             version.revision <= m_files->facts().compacted.value && !m_files->facts().loss)
        sentences += tr("It is only in the WAL: the database was compacted since.");
    sentences.removeAll(QString());
    return sentences.join(u' ');
}

QStringList LogHistory::notes() const
{
    if (!m_isFinished)
        return {tr("Reading WAL…")};
    QStringList notes;
    if (m_files->log->size() == 0)
        return {tr("There is no readable WAL.")};
    if (m_trail.steps.empty())
        notes += tr("No request for this key was found in the WAL.");
    else if (std::ranges::any_of(m_trail.steps, &QByteArray::isEmpty, &TrailStep::user))
        notes += tr("The WAL has no timestamps, and user names only while authentication is enabled.");
    else
        notes += tr("The WAL has no timestamps.");
    if (m_trail.isCut)
        notes += tr("Only its newest requests for this key are shown.");
    else if (m_files->log->facts().firstIndex > 1)
        notes += tr("It begins at entry %1.").arg(formatNumber(m_files->log->facts().firstIndex));
    if (m_trail.hasGaps || std::ranges::any_of(m_files->log->facts().faults, [](const RaftLogFault &fault) {
            return fault.kind != RaftLogFault::Kind::TornTail;
        }))
        notes += tr("Some of its entries are missing or damaged.");
    return notes;
}

} // namespace etcdscope
