// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/changes/changetext.h"

#include "core/values/content/compare/difference.h"
#include "ui/edit/review/stagedreview.h"
#include "ui/edit/values/linetext.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/pendingtext.h"
#include "ui/text/storetext.h"

#include <QStringList>

#include <algorithm>
#include <optional>

namespace etcdscope {

namespace {

/// Follows a chain of undos to its first run. The flag says whether `run` leaves that run undone.
std::pair<const JournalRun *, bool> originOf(const JournalRun &run, const Journal &journal)
{
    const JournalRun *first = &run;
    bool isUndone = false;
    while (const JournalRun *const undone =
               first->tag.undoes < first->tag.id ? journal.find(first->tag.undoes) : nullptr) {
        first = undone;
        isUndone = !isUndone;
    }
    return {first, isUndone};
}

/// Whether `run` is an undo that writes again what the first run of its chain wrote.
bool isRedo(const JournalRun &run, const Journal &journal)
{
    const auto [first, isUndone] = originOf(run, journal);
    return first != &run && !isUndone && first->tag.kind != RunTag::Kind::Undo;
}

} // namespace

bool ChangeText::isUndo(const JournalRun &run, const Journal &journal)
{
    return originOf(run, journal).second;
}

QString ChangeText::commandName(const JournalRun &run, const Journal &journal)
{
    const JournalRun &first = *originOf(run, journal).first;
    const JournalRun::Summary &sum = first.summary();
    if (first.tag.kind == RunTag::Kind::Transaction)
        return tr("Transaction");
    if (first.tag.kind == RunTag::Kind::Undo || sum.keys() == 0)
        return tr("Last Change");
    if (sum.renamed == sum.keys())
        return tr("Rename");
    if (sum.deleted == sum.keys())
        return tr("Delete");
    if (sum.created == sum.keys())
        return tr("Create");
    const bool isSave = first.tag.kind == RunTag::Kind::Write && sum.keys() == 1 && first.at(0).before &&
                        first.at(0).after != first.at(0).before->value;
    return isSave ? tr("Save") : tr("Last Change");
}

QString ChangeText::title(const JournalRun &run, const Journal &journal, char separator)
{
    using enum RunTag::Kind;
    const JournalRun::Summary &sum = run.summary();
    const qint64 keys = sum.keys() + run.missing;
    if (keys == 0)
        return tr("Sent a transaction");
    const auto place = [&](const QByteArray &prefix) {
        return shortName(keys == 1 ? prefix : prefix.first(prefix.lastIndexOf(separator) + 1));
    };
    const auto keysIn = [&](const QByteArray &prefix) {
        if (keys == 1 && !run.withheld.isEmpty())
            return shortName(run.withheld.first());
        const QString where = run.missing > 0 ? QString() : place(prefix);
        if (keys == 1 && !where.isEmpty())
            return where;
        // A separator alone names no folder.
        return where.size() <= 1 ? keysText(keys) : tr("%1 in %2").arg(keysText(keys), where);
    };
    const QString what = keysIn(sum.prefix);
    // The entries of an undo say what it has undone, also when the journal has forgotten that run.
    if (run.tag.kind == Undo && !isRedo(run, journal))
        return sum.created == keys   ? tr("Undid the deletion of %1").arg(what)
               : sum.deleted == keys ? tr("Undid the creation of %1").arg(what)
               : sum.renamed == keys ? tr("Undid the rename of %1").arg(keysIn(sum.newPrefix))
                                     : tr("Undid the change to %1").arg(what);
    if (run.tag.kind == Revocation)
        return tr("Revoked the lease of %1").arg(what);
    if (run.tag.kind == BrokenLock)
        return tr("Broke a lock by deleting %1").arg(what);
    if (run.tag.kind == Transaction)
        return tr("Ran a transaction on %1").arg(what);
    if (sum.renamed == keys)
        return tr("Renamed %1 → %2").arg(what, place(sum.newPrefix));
    if (sum.created == keys || sum.deleted == keys)
        return (sum.created == keys ? tr("Created %1") : tr("Deleted %1")).arg(what);
    if (!run.withheld.isEmpty()) // the work file has only the names of these keys, not what happened to them
        return tr("Wrote or deleted %1").arg(what);
    if (run.tag.kind == Staged || sum.changed != keys || sum.lacksValues)
        return tr("Changed %1").arg(what);
    return (run.at(0).after == run.at(0).before->value ? tr("Changed the TTL of %1") : tr("Saved %1"))
        .arg(what);
}

QString ChangeText::detail(const JournalRun &run, const StoreFeatures &features, const FormatRules &rules)
{
    const JournalRun::Summary &sum = run.summary();
    QStringList parts;
    if (sum.hasUnfinished)
        parts += tr("interrupted; verifying writes");
    else if (sum.hasUnknown || (run.size() == 0 && run.missing == 0))
        parts += tr("no response");
    if (run.isIncomplete)
        parts += tr("key count uncertain");
    QString onlyEffect;
    if (run.size() == 1 && !sum.lacksValues) {
        const ReviewItem only = item(run, 0);
        onlyEffect = effect(
            only,
            quickChangeLine(only.before, only.after, rules.ruleOf(only.key).encoding).value_or(ChangeLine()));
    }
    if (sum.hasUnknownLease && !onlyEffect.contains(tr("lease unknown")))
        parts += tr("lease unknown");
    if (run.displaced > 0)
        parts += displaced(run);
    if (run.isTakenBack() && run.takenBackAt.isValid())
        parts += tr("undone at %1").arg(positionText(features, run.takenBackAt.value));
    else if (run.takenBack > 0)
        parts += run.isTakenBack() ? tr("undone") : tr("partly undone");
    if (run.missing > 0)
        parts += tr("%1 cannot be undone").arg(keysText(run.missing));
    if (!run.withheld.isEmpty())
        parts += tr("%Ln secret(s) not on disk", nullptr, int(run.withheld.size()));
    // Where all keys had the same fate, the title has said it.
    const bool isInTitle = run.tag.kind != RunTag::Kind::Transaction;
    if (run.size() == 1 && !(isInTitle && sum.deleted == 1))
        parts += onlyEffect;
    for (const auto &[count, words] : {std::pair{sum.created, tr("%1 created")},
                                       {sum.changed, tr("%1 changed")},
                                       {sum.deleted, tr("%1 deleted")},
                                       {sum.renamed, tr("%1 renamed")}}) {
        if (count > 0 && run.size() > 1 && !(isInTitle && count == sum.keys()))
            parts += words.arg(formatNumber(count));
    }
    if (sum.lacksValues)
        parts += features.history ? tr("undo needs etcd's history") : tr("values not stored");
    parts.removeAll(QString());
    parts.removeDuplicates();
    return parts.join(QStringLiteral(" · "));
}

QString ChangeText::displaced(const JournalRun &run)
{
    return tr("%Ln older change(s) dropped to free space", nullptr, int(run.displaced));
}

QString ChangeText::effect(const ReviewItem &item, const ChangeLine &line)
{
    constexpr qsizetype mostCompared = 8'192; // bytes; this runs for each row that is painted
    if (!item.newName.isEmpty())
        return item.before == item.after ? tr("renamed") : tr("renamed, edited");
    if (!item.after || !item.before)
        return item.after ? tr("new, %1").arg(formatSize(item.after->size())) : tr("deleted");
    if (item.before == item.after)
        return item.note;
    if (!item.note.isEmpty()) // another lease must not hide behind the number of lines
        return tr("edited, %1").arg(item.note);
    if (!line.field.isEmpty())
        return LineText::change(line);
    if (item.before->size() + item.after->size() <= mostCompared) {
        if (const Difference difference = differenceOf(*item.before, *item.after); !difference.binary)
            return tr("%n line(s)", nullptr, int(std::max(difference.added, difference.removed)));
    }
    return tr("%1 → %2").arg(formatSize(item.before->size()), formatSize(item.after->size()));
}

ReviewItem ChangeText::item(const JournalRun &run, qsizetype entry)
{
    const JournalEntry &from = run.at(entry);
    const bool isRenamed = entry + 1 < run.size() && run.at(entry + 1).key == from.partner;
    const JournalEntry &to = run.at(entry + isRenamed);
    if (from.lacksValues || to.lacksValues)
        return {.key = from.key,
                .newName = isRenamed ? to.key : QByteArray(),
                .isBeforeKnown = false,
                .note = tr("values not stored")};
    return {.key = from.key,
            .newName = isRenamed ? to.key : QByteArray(),
            .before = from.before ? std::optional(from.before->value) : std::nullopt,
            .after = to.after,
            .note = StagedReview::expiry(from.before ? from.before->lease.stored() : 0, to.lease,
                                         to.timeToLive, !from.before),
            .readableKey = StagedReview::readableKeyOf(from.key)};
}

QString ChangeText::conflict(const StagedChange &change, const StoreFeatures &features)
{
    if (!change.theirs)
        return tr("This key no longer exists.");
    const std::optional<Entry> &expected = change.write.expected;
    const QString text =
        change.isNewName() ? tr("A key with the new name was written at %1. Renaming never overwrites a key.")
        : !expected        ? tr("This key already exists. It was written at %1.")
        : expected->value == change.theirs->value ? tr("The lease of this key changed at %1.")
                                                  : tr("This key was modified at %1.");
    return text.arg(positionText(features, change.theirs->modRevision));
}

QString ChangeText::alreadyDeleted(qint64 keys)
{
    return tr("%Ln key(s) staged for deletion had already been deleted.", nullptr, int(keys));
}

QString ChangeText::report(const StageApply::Report &report, const Stage &stage,
                           const StoreFeatures &features)
{
    if (report.alreadyDeleted == 0)
        return outcome(report, stage, features);
    const QString deleted = alreadyDeleted(report.alreadyDeleted);
    return report.total == 0 ? deleted : QString(outcome(report, stage, features) + u' ' + deleted);
}

QString ChangeText::outcome(const StageApply::Report &report, const Stage &stage,
                            const StoreFeatures &features)
{
    using enum StageApply::Report::Kind;
    const QString written = report.written == 0
                                ? tr("Nothing was written. Your changes are still staged.")
                                : tr("%1 of %2 changes were written. The others are still staged.")
                                      .arg(formatNumber(report.written), formatNumber(report.total));
    switch (report.kind) {
    case Applied:
        return report.settledByReading ? tr("Applied %Ln change(s). The response was lost, so this was "
                                            "verified by reading the keys.",
                                            nullptr, int(report.written))
                                       : tr("Applied %Ln change(s) at %1.", nullptr, int(report.written))
                                             .arg(positionText(features, report.position.value));
    case Blocked:
        return PendingText::obstacleSentence(stage) + u' ' + written;
    case TooLarge:
        return tr("The transaction is too large for this server. %1").arg(written);
    case Failed:
        if (report.written == 0 && report.error && isDeclined(*report.error))
            return tr("Canceled. Your changes are still staged.");
        return written + u' ' + PendingText::failureSentence(stage, report.error.value_or(Error()));
    case Unknown:
        return tr("No response: the outcome of %Ln change(s) is not known until the cluster responds. "
                  "Applying again is safe.",
                  nullptr, int(stage.counts().unsure)) +
               (report.written > 0 ? u' ' + written : QString());
    case Lost:
        return tr("The cluster answers again. %1").arg(written);
    case OtherHistory:
        return tr("Stopped because the cluster's data was replaced, for example by a backup. Changes that "
                  "were already written may be gone. They are in Change History, and the others are still "
                  "staged.");
    case Stopped:
        break;
    }
    return tr("Stopped. %1").arg(written);
}

} // namespace etcdscope
