// SPDX-License-Identifier: Apache-2.0
#include "ui/text/pendingtext.h"

#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"

#include <QStringList>

#include <algorithm>

namespace etcdscope {

QString PendingText::keyChangedSentence(Author author, const Entry &before, const std::optional<Entry> &now,
                                        const StoreFeatures &features)
{
    if (now && now->modRevision <= before.modRevision)
        return tr("This key has another value now, probably from a restored backup.");
    const QString at = now ? positionText(features, now->modRevision) : QString();
    switch (author) {
    case Author::You:
        return now ? tr("You changed this key at %1.").arg(at) : tr("You deleted or renamed this key.");
    case Author::OtherClient:
        return now ? tr("Another client changed this key at %1.").arg(at)
                   : tr("Another client deleted this key.");
    case Author::Expiry:
        return tr("This key expired.");
    case Author::LeaseEnd:
        return tr("The lease of this key has ended.");
    case Author::Unknown:
        break;
    }
    return now ? tr("This key was changed at %1.").arg(at) : tr("This key was deleted.");
}

QString PendingText::skippedKeysSentence(qint64 keys)
{
    return tr("Skipped %Ln key(s) with a staged change or an unsaved edit. Apply or discard those first.",
              nullptr, int(keys));
}

QString PendingText::stagingBlockedSentence(const QByteArray &key)
{
    return tr("Nothing was staged: this conflicts with your unsaved edit or staged change of %1. Save, apply "
              "or "
              "discard that first.")
        .arg(shortName(key));
}

QString PendingText::shortfall(const WriteOutcome &outcome)
{
    if (outcome.kind == WriteOutcome::Kind::Unknown)
        return tr("The cluster did not answer, so the change may or may not have happened.");
    if (outcome.error && isDeclined(*outcome.error))
        return errorSentence(*outcome.error);
    const QString why = outcome.kind == WriteOutcome::Kind::Conflict
                            ? tr("%1 was modified in the meantime.").arg(shortName(outcome.key))
                        : outcome.error && outcome.error->kind == ErrorKind::NotFound
                            ? tr("The lease does not exist. It may have expired.")
                            : errorText(outcome.error.value_or(Error()));
    return tr("%1 %2", "two sentences").arg(tr("Nothing was written."), why);
}

QString PendingText::shortfall(const StageApply::Report &report, const Stage &stage)
{
    using enum StageApply::Report::Kind;
    QString count = report.written == 0 ? tr("Nothing was written.")
                                        : tr("Only %1 of %2 keys were written.")
                                              .arg(formatNumber(report.written), formatNumber(report.total));
    QString why;
    switch (report.kind) {
    case Applied:
        return {};
    case Unknown:
        return tr("The cluster did not answer, so the change may or may not have happened. The keys are "
                  "checked as soon as it answers again.");
    case OtherHistory:
        return tr("Stopped because the cluster's data was replaced, for example by a backup. Earlier writes "
                  "may be gone. Check the keys, and select them again.");
    case Blocked:
        why = obstacleSentence(stage);
        break;
    case TooLarge:
        why = tr("The transaction is too large for this server.");
        break;
    case Failed:
        why = failureSentence(stage, report.error.value_or(Error()));
        if (report.written == 0 && report.error && isDeclined(*report.error))
            return errorSentence(*report.error);
        break;
    case Lost:
        why = tr("The cluster answers again, so you can retry.");
        break;
    case Stopped:
        return count;
    }
    return tr("%1 %2", "two sentences").arg(count, why);
}

QString PendingText::obstacleSentence(const Stage &stage)
{
    const auto first = std::ranges::find_if(stage.changes(), &StagedChange::isOvertaken);
    if (first == stage.changes().end())
        return stage.counts().endedLeases > 0 ? tr("A lease has ended.")
                                              : tr("Other clients keep writing these keys. Try again.");
    const QString key = shortName((*first)->write.key);
    return stage.counts().conflicts == 1 ? tr("%1 was modified in the meantime.").arg(key)
                                         : tr("%1 and %Ln other key(s) were modified in the meantime.",
                                              nullptr, int(stage.counts().conflicts - 1))
                                               .arg(key);
}

QString PendingText::failureSentence(const Stage &stage, const Error &error)
{
    const auto denied = std::ranges::find_if(
        stage.changes(), [](const SharedChange &change) { return change->denial != Denial::None; });
    return error.kind == ErrorKind::PermissionDenied && denied != stage.changes().end()
               ? denialSentence((*denied)->write.key, (*denied)->denial)
               : errorText(error);
}

QString PendingText::denialSentence(const QByteArray &key, Denial denial)
{
    return (denial == Denial::Lease
                ? tr("This user may not use the lease of %1, because that lease has other keys that the user "
                     "may not write.")
                : tr("This user may not write %1."))
        .arg(shortName(key));
}

QString PendingText::batchesSentence(qsizetype batches)
{
    return tr("Written in %Ln batch(es), so other clients may see a partial result. If a batch fails, the "
              "earlier ones are not undone.",
              nullptr, int(batches));
}

QString PendingText::withKeys(const QString &sentence, const QByteArrayList &keys)
{
    constexpr qsizetype maxNamed = 5;
    QStringList names;
    for (const QByteArray &key : keys.mid(0, maxNamed))
        names += shortName(key);
    if (keys.size() > maxNamed)
        names += tr("and %Ln more", nullptr, int(keys.size() - maxNamed));
    return keys.isEmpty() ? QString() : sentence.arg(names.join(QStringLiteral(", ")));
}

} // namespace etcdscope
