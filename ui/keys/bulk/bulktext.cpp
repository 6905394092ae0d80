// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/bulk/bulktext.h"

#include "core/base/printable.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/query/rightstext.h"

#include <QCoreApplication>
#include <QLabel>

namespace etcdscope {

namespace {

struct BulkText
{
    Q_DECLARE_TR_FUNCTIONS(BulkText)
};

using Outcome = BulkRun::Outcome;
using State = BulkRun::State;

QString leftAlone(const BulkRun &run)
{
    QStringList parts;
    const auto add = [&](Outcome outcome, const QString &text) {
        if (const qint64 keys = run.count(outcome); keys > 0)
            parts += text.arg(keysText(keys));
    };
    add(Outcome::Changed, BulkText::tr("%1 skipped (changed since the preview)"));
    add(Outcome::Gone, BulkText::tr("%1 already deleted or expired"));
    add(Outcome::Occupied, BulkText::tr("%1 skipped (new name already exists)"));
    add(Outcome::Refused, BulkText::tr("%1 refused"));
    add(Outcome::Unknown, BulkText::tr("%1 unconfirmed (no response)"));
    add(Outcome::Pending, BulkText::tr("%1 not done yet"));
    if (run.createdMeanwhile() > 0)
        parts += BulkText::tr("%1 skipped (created since the preview)").arg(keysText(run.createdMeanwhile()));
    if (run.unlistedDeletions() > 0)
        parts += BulkText::tr("%1 more deleted than the preview listed, which Undo cannot bring back")
                     .arg(keysText(run.unlistedDeletions()));
    return parts.isEmpty() ? QString()
                           : BulkText::tr("%1.", "ends a sentence").arg(parts.join(BulkText::tr("; ")));
}

QString verifiedText(const BulkRun &run)
{
    return run.settledByReading() == 0
               ? QString()
               : BulkText::tr("The response for %1 was lost, but the writes were verified.")
                     .arg(keysText(run.settledByReading()));
}

QString doneText(const BulkRun &run)
{
    const qint64 done = run.count(Outcome::Done);
    const QString keys = run.plan().directories() == 0 ? keysText(done)
                         : done == run.total()
                             ? planText(run.plan())
                             : BulkText::tr("%1 keys and directories").arg(formatNumber(done));
    QString text;
    switch (run.kind()) {
    case BulkKind::Delete:
        text = BulkText::tr("%1 deleted.").arg(keys);
        break;
    case BulkKind::Duplicate:
        text = BulkText::tr("%1 duplicated.").arg(keys);
        break;
    case BulkKind::Rename:
        text = BulkText::tr("%1 renamed.").arg(keys);
        break;
    }
    return QString(text + u' ' + verifiedText(run)).trimmed();
}

} // namespace

bool isAllDone(const BulkRun &run)
{
    return run.state() == State::Finished && leftAlone(run).isEmpty();
}

QString otherRunText(const BulkRunner &runner)
{
    const BulkRun *run = runner.current();
    if (runner.isBusy())
        return BulkText::tr("Wait for the running bulk operation to finish.");
    if (run && run->state() != State::Finished)
        return BulkText::tr(
                   "An earlier bulk operation did not finish (%1). Starting this one cancels the rest of it.")
            .arg(runTitle(*run));
    return {};
}

QString planText(const BulkPlan &plan)
{
    const qint64 directories = plan.directories();
    if (directories == 0)
        return keysText(plan.size());
    const QString text = directories == 1 ? BulkText::tr("1 directory")
                                          : BulkText::tr("%1 directories").arg(formatNumber(directories));
    const qint64 keys = plan.size() - directories;
    return keys == 0 ? text : BulkText::tr("%1 and %2", "keys and directories").arg(keysText(keys), text);
}

QString keysButtonText(qint64 keys)
{
    return keys == 1 ? BulkText::tr("1 Key") : BulkText::tr("%1 Keys").arg(formatNumber(keys));
}

QString planButtonText(const BulkPlan &plan)
{
    const qint64 directories = plan.directories();
    const qint64 keys = plan.size() - directories;
    if (directories == 0)
        return keysButtonText(keys);
    const QString text = directories == 1 ? BulkText::tr("1 Directory")
                                          : BulkText::tr("%1 Directories").arg(formatNumber(directories));
    return keys == 0 ? text
                     : BulkText::tr("%1 and %2", "keys and directories").arg(keysButtonText(keys), text);
}

QString nameOf(const SelectedKeys &selection)
{
    if (selection.isOne())
        return shortName(selection.only.bytes);
    return BulkText::tr("%1 row(s)", nullptr, int(selection.rows)).arg(formatNumber(selection.rows));
}

QString limitText(const SelectedKeys &selection)
{
    if (selection.limit.isEmpty())
        return {};
    return BulkText::tr("This session is limited to %1. Other keys are skipped.")
        .arg(scopeNames(selection.limit));
}

QString boundaryText(const SelectedKeys &selection)
{
    if (!selection.only.isDirectory() || selection.only.bytes.size() < 2)
        return {};
    const QByteArray name = selection.only.bytes.chopped(1);
    return BulkText::tr("Keys like “%1” and “%2” are not affected.")
        .arg(shortName(name), shortName(name + "-2"));
}

QString unreadText()
{
    return BulkText::tr("This user may not read the key, so its value cannot be checked first. Deleting it "
                        "cannot be undone.");
}

QString runTitle(const BulkRun &run)
{
    const QString keys = planText(run.plan());
    const auto inTense = [&](const QString &unfinished, const QString &active, const QString &done) {
        if (run.isActive())
            return active.arg(keys);
        return (isAllDone(run) ? done : unfinished).arg(keys);
    };
    switch (run.kind()) {
    case BulkKind::Delete:
        return inTense(BulkText::tr("Delete %1"), BulkText::tr("Deleting %1"), BulkText::tr("Deleted %1"));
    case BulkKind::Duplicate:
        return inTense(BulkText::tr("Duplicate %1"), BulkText::tr("Duplicating %1"),
                       BulkText::tr("Duplicated %1"));
    case BulkKind::Rename:
        break;
    }
    return inTense(BulkText::tr("Rename %1"), BulkText::tr("Renaming %1"), BulkText::tr("Renamed %1"));
}

QString runText(const BulkRun &run)
{
    const QString progress =
        BulkText::tr("%1 of %2").arg(formatNumber(run.progress()), formatNumber(run.total()));
    const QString rest = leftAlone(run);
    const QString sum = rest.isEmpty() ? doneText(run) : doneText(run) + QLatin1Char(' ') + rest;
    const QString why = run.error() ? errorText(*run.error()) : QString();
    if (run.isOfAnotherHistory() && !run.isActive())
        return BulkText::tr(
            "Stopped because the cluster's data was replaced, for example by a backup. Earlier "
            "writes may be gone. Check the keys, and select them again.");
    if (run.isUndone() && !run.isActive() && run.state() != State::Finished)
        return BulkText::tr("Not finished, and its writes were undone. Select the keys again to start over.");
    switch (run.state()) {
    case State::Ready:
    case State::Running:
        return progress;
    case State::Waiting:
        return BulkText::tr("%1. Waiting for the cluster: %2").arg(progress, why);
    case State::Stopping:
        return BulkText::tr("%1. Stopping…").arg(progress);
    case State::Stopped:
        if (run.count(Outcome::Done) == 0 && run.count(Outcome::Unknown) == 0 &&
            run.count(Outcome::Pending) > 0 && !run.exceptions().empty())
            return BulkText::tr("Nothing was written yet: %1 Continue to write the other keys.").arg(rest);
        return BulkText::tr("Stopped. Finished steps are not undone. %1").arg(sum);
    case State::Failed:
        if (run.error() && isDeclined(*run.error()))
            return run.count(Outcome::Done) == 0
                       ? why
                       : BulkText::tr("The remaining writes were canceled. %1").arg(sum);
        if (run.error() && run.error()->kind == ErrorKind::TooLarge && run.count(Outcome::Done) == 0 &&
            run.count(Outcome::Refused) == 0)
            return BulkText::tr("Nothing was written, because the transaction is too large for this server. "
                                "Continue to write in batches. Other clients may then see a partial result.");
        return BulkText::tr("Not finished. %1 %2").arg(why, sum);
    case State::Finished:
        if (run.count(Outcome::Done) == 0 && run.kind() != BulkKind::Delete && !rest.isEmpty())
            return BulkText::tr("Nothing was written. %1").arg(rest);
        return isAllDone(run) ? verifiedText(run) : sum;
    }
    return progress;
}

QString reasonText(BulkRun::Outcome outcome)
{
    switch (outcome) {
    case Outcome::Changed:
        return BulkText::tr("Skipped, changed since the preview:");
    case Outcome::Gone:
        return BulkText::tr("Already deleted or expired:");
    case Outcome::Occupied:
        return BulkText::tr("Skipped, new name already exists:");
    case Outcome::Refused:
        return BulkText::tr("Refused:");
    case Outcome::Pending:
    case Outcome::Unknown:
    case Outcome::Done:
        break;
    }
    return {};
}

} // namespace etcdscope
