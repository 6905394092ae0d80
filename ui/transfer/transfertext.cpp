// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/transfertext.h"

#include "ui/widgets/format.h"
#include "ui/workspace/errortext.h"
#include "ui/workspace/keytext.h"

#include <QFileInfo>
#include <QStringList>

namespace etcdscope {

QString TransferText::failure(const TransferFailure &failure)
{
    using enum TransferFailure::Cause;
    switch (failure.cause) {
    case Source:
        if (failure.error.kind == ErrorKind::Compacted)
            return tr(
                "The source does not have this revision: it was compacted, or has not been reached yet. "
                "Start again with the keys as they are now.");
        return tr("The source could not be read. %1").arg(errorText(failure.error));
    case Destination:
        if (failure.error.kind == ErrorKind::ReadOnly)
            return tr("The session was made read-only.");
        if (isDeclined(failure.error))
            return tr("The rest was not written, as you chose.");
        return tr("The destination has failed. %1").arg(errorText(failure.error));
    case Closed:
        return tr("The tab of the other connection was closed.");
    case File:
        return tr("The file cannot be used: %1.").arg(failure.error.detail);
    case NoExport:
        return tr("This file is not an export in JSON Lines. YAML, CSV and scripts cannot be imported. For a "
                  "snapshot, use File > Open Snapshot.");
    case BadLine:
        return tr("Line %1 of the file is not a key with a value and a valid time to live. The file may be "
                  "cut short or mistyped.")
            .arg(formatNumber(failure.line));
    case RepeatedKey:
        return tr("The key %1 stands twice in the file, in lines %2 and %3. Remove one of them.")
            .arg(shortName(failure.key), formatNumber(failure.firstLine), formatNumber(failure.line));
    case Changed:
        return tr("The source has changed since the preview. Start again with a new preview.");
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
               : tr("%1, %2 a second").arg(count, formatNumber(doneInTime * 1'000 / milliseconds));
}

QList<Fact> TransferText::counts(const Survey &survey)
{
    using enum KeyPair::Standing;
    const PairCounts &counts = survey.counts();
    QList<Fact> facts{{tr("%1 new"), formatNumber(counts.of(New))},
                      {tr("%1 same"), formatNumber(counts.of(Same))},
                      {tr("%1 changed"), formatNumber(counts.of(Changed))},
                      {tr("%1 conflicting"), formatNumber(counts.of(Conflicting))}};
    if (counts.of(Unfit) > 0)
        facts += Fact{tr("%1 cannot be stored"), formatNumber(counts.of(Unfit))};
    if (const qint64 outside = survey.progress() - counts.all(); outside > 0)
        facts += Fact{tr("%1 without this prefix"), formatNumber(outside)};
    if (!survey.hasAllRows())
        facts += Fact{tr("the first %1 are listed"), formatNumber(survey.rows().size())};
    return facts;
}

QString TransferText::effect(const Survey &survey, const CopyChoices &choices,
                             const StoreFeatures &destination)
{
    using Expiring = CopyChoices::Expiring;
    const PairCounts &counts = survey.counts();
    CopyChoices onlyNew = choices;
    onlyNew.existing = CopyChoices::Existing::Skip;
    const CopyChoices everySort{choices.existing, Expiring::Forever, true};
    const qint64 expiring =
        counts.taken(everySort, KeyPair::Sort::Expiring) + counts.taken(choices, KeyPair::Sort::OnlyExpiry);
    const qint64 ended = counts.taken(everySort, KeyPair::Sort::Ended);
    const qint64 directories = counts.taken(everySort, KeyPair::Sort::Directory);
    QStringList sentences{counts.taken(choices) == 0
                              ? tr("There is nothing to write.")
                              : tr("To create: %1. To overwrite: %2.")
                                    .arg(formatNumber(counts.taken(onlyNew)),
                                         formatNumber(counts.taken(choices) - counts.taken(onlyNew)))};
    if (choices.expiring == Expiring::SameTime && expiring > 0)
        sentences += (destination.leases ? tr("With a new lease of the same time: %1.")
                                         : tr("With the same time to live: %1."))
                         .arg(keysText(expiring));
    if (choices.expiring == Expiring::SameTime && ended > 0)
        sentences += tr("Left out because their lease has ended: %1.").arg(keysText(ended));
    if (choices.expiring != Expiring::SameTime && expiring + ended > 0)
        sentences +=
            (choices.expiring == Expiring::Forever ? tr("Expiring in the source, but never here: %1.")
                                                   : tr("Left out because they expire: %1."))
                .arg(keysText(expiring + ended));
    if (survey.choice().file.isEmpty() && !survey.choice().at.isValid() && counts.taken(choices) > 0)
        sentences += tr("The source has no history, so Copy takes the values that the keys have then.");
    if (counts.of(KeyPair::Standing::Conflicting) > 0)
        sentences +=
            tr("A conflicting key was written later than the source or an earlier preview was read.");
    if (directories > 0)
        sentences += (choices.keepsDirectories ? tr("Empty directories that become keys: %1.")
                                               : tr("Empty directories left out: %1."))
                         .arg(formatNumber(directories));
    return sentences.join(u' ');
}

QString TransferText::warnings(const Survey &survey, const CopyChoices &choices, qint64 journalLimit)
{
    using enum KeyPair::Standing;
    const PairCounts &counts = survey.counts();
    QStringList sentences;
    if (const qint64 announced = survey.sourceFacts().keys; announced >= 0 && announced != survey.progress())
        sentences += tr("The file was exported with %1, but has %2. It was cut short or edited.")
                         .arg(keysText(announced), formatNumber(survey.progress()));
    if (survey.choice().file.isEmpty() && survey.sourceFacts().api == Api::V2)
        sentences += hiddenKeys();
    if (const QString missing = notFound(survey.sourceFacts()); !missing.isEmpty())
        sentences += missing;
    if (choices.expiring == CopyChoices::Expiring::SameTime && survey.madeExpiring(choices) > 0)
        sentences +=
            tr("Permanent now, but expiring after the copy: %1.").arg(keysText(survey.madeExpiring(choices)));
    if (const qint64 permanent = survey.madePermanent(choices); permanent > 0)
        sentences += tr("Expiring now, but permanent after the copy: %1.").arg(keysText(permanent));
    if (survey.suspectValues() > 0)
        sentences +=
            tr("Values with the character U+FFFD: %1. The v2 API sends it in place of bytes that are "
               "not UTF-8, and the original bytes cannot be read.")
                .arg(formatNumber(survey.suspectValues()));
    if (counts.of(Unfit) > 0)
        sentences += tr("Left out because the destination cannot store their name or value: %1.")
                         .arg(keysText(counts.of(Unfit)));
    const qint64 differing = counts.all() - counts.of(Same);
    if (differing > 0 && survey.journalBytes() / differing * counts.taken(choices) > journalLimit)
        sentences += tr("Only a part of this can be undone, because the journal holds %1.")
                         .arg(formatSize(journalLimit));
    return sentences.join(u' ');
}

QString TransferText::hiddenKeys()
{
    return tr("The v2 API does not list names that begin with “_”. Such keys are left out, unless you enter "
              "them under Hidden paths.");
}

QString TransferText::notFound(const SourceFacts &facts)
{
    QStringList names;
    for (const QByteArray &path : facts.notFound)
        names += shortName(path);
    return names.isEmpty() ? QString() : tr("These hidden paths do not exist: %1.").arg(names.join(tr(", ")));
}

QString TransferText::mapping(const CopyJob &job)
{
    const QString source = job.source.file.isEmpty() ? job.sourceName : QFileInfo(job.source.file).fileName();
    if (job.mapping.from.isEmpty() && job.mapping.to.isEmpty())
        return tr("keys of %1 under the same names").arg(source);
    return tr("“%1” of %2 to “%3”").arg(shortName(job.mapping.from), source, shortName(job.mapping.to));
}

QString TransferText::outcome(const CopyRun &run)
{
    const CopyJob &job = run.job();
    const bool isFinished = run.state() == CopyRun::State::Finished;
    QStringList sentences{
        (isFinished ? tr("Copied %1.") : tr("The copy of %1 is not finished.")).arg(mapping(job)),
        (run.knowsAllWrites() ? tr("Written: %1.") : tr("Written: at least %1."))
            .arg(keysText(run.written()))};
    if (run.state() == CopyRun::State::Failed)
        sentences += failure(run.failure());
    if (run.unknown() > 0)
        sentences +=
            (run.canResume() ? tr("Sent without an answer: %1. Resuming finds out what became of them.")
                             : tr("Sent without an answer: %1."))
                .arg(keysText(run.unknown()));
    if (job.leftAlone > 0)
        sentences += tr("Left alone because somebody else wrote them after the preview: %1.")
                         .arg(keysText(job.leftAlone));
    if (job.refused > 0)
        sentences += tr("Refused by the cluster: %1.").arg(keysText(job.refused));
    if (const auto &refusal = run.firstRefusal(); refusal && refusal->error)
        sentences += tr("The first was %1. %2").arg(shortName(refusal->key), errorSentence(*refusal->error));
    if (!isFinished && !run.isOnDisk() && run.canResume())
        sentences += tr("It can be resumed only until this tab is closed.");
    return sentences.join(u' ');
}

} // namespace etcdscope
