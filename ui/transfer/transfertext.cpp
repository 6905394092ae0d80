// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/transfertext.h"

#include "core/client/net/v2hazard.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/importfaulttext.h"
#include "ui/text/keytext.h"
#include "ui/text/pendingtext.h"
#include "ui/text/storetext.h"
#include "ui/transfer/importtext.h"

#include <QFileInfo>
#include <QStringList>

namespace etcdscope {

QString TransferText::failure(const TransferFailure &failure)
{
    using enum TransferFailure::Cause;
    switch (failure.cause) {
    case Source:
        if (failure.error.kind == ErrorKind::Compacted)
            return tr("The source revision was compacted or does not exist yet. Start again with the latest "
                      "revision.");
        return tr("The source could not be read. %1").arg(errorText(failure.error));
    case Destination:
        if (failure.error.kind == ErrorKind::ReadOnly && v2HazardOf(failure.error) == V2Hazard::None)
            return tr("The session was made read-only.");
        if (isDeclined(failure.error))
            return tr("The remaining writes were canceled.");
        return tr("The destination could not be read or written. %1").arg(errorText(failure.error));
    case Closed:
        return tr("The tab of the other connection was closed.");
    case File:
        return tr("The file cannot be used: %1.").arg(failure.error.detail);
    case Import:
        return importFaultText(failure.import);
    case RepeatedKey:
        if (failure.firstLine == failure.line)
            return tr("The key %1 appears twice in the file, with different values or TTLs. Remove one of "
                      "them.")
                .arg(shortName(failure.key));
        return tr("The key %1 appears twice in the file, in lines %2 and %3. Remove one of them.")
            .arg(shortName(failure.key), formatNumber(failure.firstLine), formatNumber(failure.line));
    case Changed:
        return tr("The source has changed since the preview. Start again with a new preview.");
    case Unconfirmed:
        return tr("The destination has changed, and has none of the keys that this copy wrote. It may have "
                  "been restored from a backup. Start again with a new preview.");
    case OtherHistory:
        return tr("One side was restored from a backup, or is another cluster now. Start again with a new "
                  "preview.");
    }
    return {};
}

QString TransferText::progress(qint64 done, qint64 total, qint64 doneInTime, qint64 milliseconds)
{
    const QString count =
        total >= done && total > 0 ? tr("%1 of %2").arg(formatNumber(done), keysText(total)) : keysText(done);
    return milliseconds < 500
               ? count
               : tr("%1, %2 per second").arg(count, formatNumber(doneInTime * 1'000 / milliseconds));
}

/// Whether a key that differs from its file may have been changed after that file was made.
static bool mayHideConflicts(const Survey &survey)
{
    return !survey.choice().file.isEmpty() && !survey.mapping().knowsConflicts &&
           survey.counts().of(KeyPair::Standing::Changed) > 0 &&
           survey.counts().of(KeyPair::Standing::Conflicting) == 0;
}

QString TransferText::expiry(qint64 seconds)
{
    return seconds > 0    ? tr("TTL %1").arg(formatDuration(std::chrono::seconds(seconds)))
           : seconds == 0 ? tr("no TTL")
                          : tr("lease ended");
}

QString TransferText::effect(const Survey &survey, const CopyChoices &choices, const CopyTotals &totals,
                             const StoreFeatures &destination)
{
    using Expiring = CopyChoices::Expiring;
    using Sort = KeyPair::Sort;
    const PairCounts &counts = survey.counts();
    const qint64 expiring = totals.wantedOf(Sort::Expiring) +
                            (choices.allows(Sort::OnlyExpiry) ? totals.wantedOf(Sort::OnlyExpiry) : 0);
    const qint64 ended = totals.wantedOf(Sort::Ended);
    const qint64 directories = totals.wantedOf(Sort::Directory);
    const int created = int(totals.created);
    const int overwritten = int(totals.overwritten);
    QStringList sentences;
    if (created > 0)
        sentences += tr("%Ln key(s) will be created.", nullptr, created);
    if (overwritten > 0)
        sentences += tr("%Ln key(s) will be overwritten.", nullptr, overwritten);
    if (sentences.isEmpty())
        sentences += tr("There is nothing to write.");
    if (choices.expiring == Expiring::SameTime && expiring > 0)
        sentences += destination.leases
                         ? tr("%Ln key(s) will get a new lease with the same TTL.", nullptr, int(expiring))
                         : tr("%Ln key(s) will get the same TTL.", nullptr, int(expiring));
    if (choices.expiring == Expiring::SameTime && ended > 0 && !survey.sourceFacts().mayLackTtls())
        sentences += tr("%Ln key(s) whose lease has ended will be skipped.", nullptr, int(ended));
    const qint64 temporary = expiring + ended + totals.wantedOf(Sort::InExpiringDirectory);
    if (choices.expiring != Expiring::SameTime && temporary > 0)
        sentences += choices.expiring == Expiring::Forever
                         ? tr("%Ln expiring key(s) will be copied without a TTL.", nullptr, int(temporary))
                         : tr("%Ln expiring key(s) will be skipped.", nullptr, int(temporary));
    if (survey.choice().file.isEmpty() && !survey.choice().at.isValid() && totals.taken() > 0)
        sentences += tr("The source has no history, so changes made after the preview are copied too.");
    if (const int conflicts = int(counts.of(KeyPair::Standing::Conflicting)); conflicts > 0)
        sentences += tr("%Ln key(s) conflict: the destination changed after the source was read, or after an "
                        "earlier preview.",
                        nullptr, conflicts);
    if (overwritten > 0 && mayHideConflicts(survey))
        sentences += tr("The cluster may have newer values than the import.");
    const qint64 existingDirectories = counts.of(KeyPair::Standing::Changed, Sort::ExistingDirectory) +
                                       counts.of(KeyPair::Standing::Conflicting, Sort::ExistingDirectory);
    if (existingDirectories > 0)
        sentences += tr("An existing directory keeps its own TTL, or none. To change that, use Set TTL on "
                        "the Keys page.");
    if (directories > 0)
        sentences += choices.keepsDirectories
                         ? tr("%Ln empty directories will become keys.", nullptr, int(directories))
                         : tr("%Ln empty directories will be skipped.", nullptr, int(directories));
    return sentences.join(u' ');
}

QString TransferText::warnings(const Survey &survey, const CopyChoices &choices, const CopyTotals &totals,
                               qint64 journalLimit)
{
    using enum KeyPair::Standing;
    const PairCounts &counts = survey.counts();
    const ImportFacts &file = survey.sourceFacts().import;
    QStringList sentences = ImportText::warnings(file);
    if (const QString salvaged = salvagedText(survey.sourceFacts().completeness); !salvaged.isEmpty())
        sentences.prepend(salvaged);
    if (const qint64 unknown = totals.wantedOf(KeyPair::Sort::Ended);
        unknown > 0 && survey.sourceFacts().mayLackTtls() &&
        choices.expiring == CopyChoices::Expiring::SameTime)
        sentences += tr("%Ln key(s) will be skipped, because the TTL of the lease is not in the file. To "
                        "import such keys, choose “Copy without a TTL”.",
                        nullptr, int(unknown));
    if (const qint64 announced = survey.sourceFacts().keys; announced >= 0 && announced != survey.progress())
        sentences +=
            tr("The file was exported with %1, but now has %2. It was filtered, edited or truncated.")
                .arg(keysText(announced), formatNumber(survey.progress()));
    if (survey.notInSource() > 0)
        sentences += (survey.isQueryOfDestination()
                          ? tr("%Ln matching key(s) are not in the snapshot and will be kept: %1.", nullptr,
                               int(survey.notInSource()))
                          : tr("%Ln selected key(s) are not in the source and will be kept: %1.", nullptr,
                               int(survey.notInSource())))
                         .arg(names(survey.firstNotInSource(), survey.notInSource()));
    if (survey.choice().file.isEmpty() && survey.sourceFacts().api == Api::V2)
        sentences += hiddenKeys();
    if (const QString missing = notFound(survey.sourceFacts()); !missing.isEmpty())
        sentences += missing;
    if (totals.madeExpiring > 0)
        sentences += tr("%Ln permanent key(s) will get a TTL and expire.", nullptr, int(totals.madeExpiring));
    if (const qint64 permanent = totals.madePermanent; permanent > 0)
        sentences +=
            tr("%Ln expiring key(s) in the destination will become permanent.", nullptr, int(permanent));
    if (survey.suspectValues() > 0)
        sentences += tr("%Ln value(s) contain U+FFFD, which the v2 API sends instead of invalid UTF-8. The "
                        "original bytes cannot be read.",
                        nullptr, int(survey.suspectValues()));
    if (counts.of(Unfit) > 0)
        sentences +=
            tr("%Ln key(s) will be skipped, because the destination cannot store the name or the value.",
               nullptr, int(counts.of(Unfit)));
    std::vector<Survey::Oversized> large = survey.oversized();
    std::erase_if(large, [&](const Survey::Oversized &key) {
        return !choices.byHand.value(key.name, choices.wants(key.standing)) || !choices.allows(key.sort);
    });
    if (!large.empty())
        sentences +=
            tr("%Ln key(s) exceed etcd’s default request limit of %1 bytes, and may be refused. The first is "
               "%2, with %3 bytes.",
               nullptr, int(large.size()))
                .arg(formatNumber(large[0].limit), shortName(large[0].name), formatNumber(large[0].bytes));
    const qint64 differing = counts.all() - counts.of(Same);
    if (differing > 0 && survey.journalBytes() / differing * totals.taken() > journalLimit)
        sentences += tr("This can only be partly undone: at most %1 of previous values are kept.")
                         .arg(formatSize(journalLimit));
    return sentences.join(u' ');
}

QString TransferText::count(const ExportPreview::Outcome &outcome)
{
    if (outcome.isExact)
        return outcome.keys == 0 ? tr("There are no such keys.")
                                 : tr("%Ln key(s) will be exported.", nullptr, int(outcome.keys));
    if (!outcome.error)
        return tr("The number of keys is not known before the export.");
    return tr("The number of keys is not known. %1")
        .arg(outcome.error->kind == ErrorKind::Compacted
                 ? tr("This revision was compacted or does not exist yet.")
                 : errorSentence(*outcome.error));
}

QString TransferText::hiddenKeys()
{
    return tr("v2 keys that begin with “_” are skipped unless you enter them under Hidden paths.");
}

QString TransferText::leftOut(const SourceFacts &facts)
{
    const qint64 skipped = facts.tally.skipped();
    const QString ofQuery =
        skipped == 0 ? QString()
                     : tr("Skipped %Ln key(s) that the query could not check: %1.", nullptr, int(skipped))
                           .arg(names(facts.skipped, skipped));
    QStringList sentences{salvagedText(facts.completeness), ofQuery, notFound(facts)};
    sentences.removeAll(QString());
    return sentences.join(u' ');
}

QString TransferText::position(const StoreFeatures &features, const SourceFacts &facts)
{
    return facts.isPositionKnown ? positionText(features, facts.position.value)
                                 : tr("an unknown revision", "exported at");
}

QString TransferText::notFound(const SourceFacts &facts)
{
    return facts.notFound.isEmpty()
               ? QString()
               : tr("These hidden paths do not exist: %1.").arg(names(facts.notFound, facts.notFound.size()));
}

QString TransferText::names(const QByteArrayList &first, qint64 total)
{
    QStringList shown;
    for (const QByteArray &key : first)
        shown += shortName(key);
    const QString list = shown.join(tr(", "));
    return total > first.size() ? tr("%1 and %2 more").arg(list, formatNumber(total - first.size())) : list;
}

QString TransferText::mapping(const Mapping &mapping)
{
    const QString from = shortName(mapping.from);
    const QString to = shortName(mapping.to);
    if (mapping.from == mapping.to)
        return from.isEmpty() ? tr("The keys keep their names.")
                              : tr("The keys keep their prefix “%1”.").arg(from);
    return from.isEmpty() ? tr("The prefix “%1” is added.").arg(to)
           : to.isEmpty() ? tr("The prefix “%1” is removed.").arg(from)
                          : tr("The prefix “%1” is replaced with “%2”.").arg(from, to);
}

QString TransferText::outcome(const CopyRun &run)
{
    const CopyJob &job = run.job();
    const bool isFinished = run.state() == CopyRun::State::Finished;
    const int written = int(run.written());
    QStringList sentences;
    if (isFinished && !job.source.file.isEmpty()) {
        sentences += run.knowsAllWrites() ? tr("Imported %Ln key(s).", nullptr, written)
                                          : tr("Imported at least %Ln key(s).", nullptr, written);
    } else if (isFinished) {
        sentences += run.knowsAllWrites() ? tr("Copied %Ln key(s).", nullptr, written)
                                          : tr("Copied at least %Ln key(s).", nullptr, written);
    } else {
        // The form cannot show a source that is closed.
        sentences +=
            tr("The copy from %1 is not finished.")
                .arg(job.source.file.isEmpty() ? job.sourceName : QFileInfo(job.source.file).fileName());
        if (run.obstacle())
            sentences += tr("Nothing was written.");
        else if (run.isCountValid())
            sentences += run.knowsAllWrites() ? tr("%Ln key(s) written so far.", nullptr, written)
                                              : tr("At least %Ln key(s) written so far.", nullptr, written);
    }
    if (run.state() == CopyRun::State::Failed)
        sentences += failure(run.failure());
    if (const auto &obstacle = run.obstacle(); obstacle && obstacle->key.isEmpty())
        sentences += tr("The transaction is too large for this server. Resume to write in batches. Other "
                        "clients may then see a partial result.");
    else if (obstacle)
        sentences << (obstacle->outcome == KeyOutcome::Refused
                          ? PendingText::denialSentence(obstacle->key, Denial::Key)
                          : tr("%1 was modified after the preview.").arg(shortName(obstacle->key)))
                  << tr("Resume to write the other keys.");
    if (run.unknown() > 0)
        sentences += tr("No response for %Ln key(s).", nullptr, int(run.unknown()));
    if (run.unknown() > 0 && run.canResume())
        sentences += tr("Resume to check what was written.");
    if (job.leftAlone > 0)
        sentences += tr("Skipped %Ln key(s) modified after the preview.", nullptr, int(job.leftAlone));
    if (job.refused > 0)
        sentences += tr("The cluster refused %Ln key(s).", nullptr, int(job.refused));
    if (const auto &refusal = run.firstRefusal(); refusal && refusal->error)
        sentences += tr("The first was %1. %2").arg(shortName(refusal->key), errorSentence(*refusal->error));
    if (!isFinished && !run.isOnDisk() && run.canResume())
        sentences += tr("The copy can be resumed only until this tab is closed.");
    return sentences.join(u' ');
}

} // namespace etcdscope
