// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/closing.h"

#include "core/connections/session/session.h"
#include "core/edit/writes/storage/writeaheadlog.h"
#include "ui/window/frame/joblabel.h"
#include "ui/window/frame/sessiontab.h"
#include "ui/window/frame/sessionview.h"
#include "ui/workspace/sheets/question.h"
#include "ui/workspace/workspace.h"

#include <QCoreApplication>
#include <QPointer>
#include <QTimer>

#include <algorithm>

namespace etcdscope {

namespace {

QString tabNameOf(SessionView &view)
{
    return tabText(view.name(), view.session().settings().environment);
}

/// Counts the runs that can be undone now, but not after closing. A key that was only created does not count,
/// because the user can still delete it.
int undosLostByClosing(KeySpace &keys)
{
    if (keys.store().features().history)
        return 0;
    const bool hasSavingFailed = !keys.workPath().isEmpty() && !keys.drafts().isKept();
    const WriteAheadLog *const log = hasSavingFailed ? nullptr : keys.journal().log();
    const auto isLost = [log](const JournalRun &run) {
        if (run.tag.kind == RunTag::Kind::Undo || run.tag.kind == RunTag::Kind::BrokenLock ||
            run.isTakenBack())
            return false;
        for (qsizetype i = 0; i < run.size(); ++i) {
            const JournalEntry &entry = run.at(i);
            if (entry.before && !entry.lacksValues && !(log && log->keepsAfterClosing(run.tag.id, entry)))
                return true;
        }
        return false;
    };
    return int(std::ranges::count_if(keys.journal().runs(),
                                     [&isLost](const auto &one) { return isLost(one.second); }));
}

struct UnsavedWords
{
    Q_DECLARE_TR_FUNCTIONS(MainWindow)

public:
    static QString title(const ClosingLoss &loss)
    {
        return loss.unsaved > 0       ? tr("Unsaved edits")
               : !loss.jobs.isEmpty() ? tr("Operations still running")
               : loss.claims > 0      ? tr("Locks still held")
               : loss.leases > 0      ? tr("Leases still kept alive")
                                      : tr("Undo will be lost");
    }
    /// Adds the jobs of `view` that closing these views would end.
    static void addJobs(ClosingLoss &loss, SessionView &view, const QList<SessionView *> &closed)
    {
        for (const Job *job : view.session().jobs().all()) {
            const auto *const source =
                job->isActive() ? qobject_cast<const KeySpace *>(job->source()) : nullptr;
            const auto from = std::ranges::find_if(
                closed, [source](SessionView *one) { return source && one->session().linkOf(*source); });
            if (closed.contains(&view) && job->needsSession())
                loss.jobs +=
                    tr("%1 in %2", "what is done, where").arg(JobLabel::of(*job).name, tabNameOf(view));
            else if (from != closed.end())
                loss.jobs += tr("Copying keys from %1 to %2").arg(tabNameOf(**from), tabNameOf(view));
            else
                continue;
            loss.stopsWriting |= job->writes();
        }
    }
    static QString facts(const ClosingLoss &loss)
    {
        QStringList lines;
        if (loss.unsaved > 0)
            lines += tr("%n unsaved edit(s) in %1", nullptr, loss.unsaved).arg(loss.unsavedIn.join(tr(", ")));
        lines += loss.jobs;
        if (loss.claims > 0)
            lines += tr("%n lock(s) or candidate(s) in %1", nullptr, loss.claims)
                         .arg(loss.claimsIn.join(tr(", ")));
        if (loss.leases > 0)
            lines +=
                tr("%n lease(s) kept alive in %1", nullptr, loss.leases).arg(loss.leasesIn.join(tr(", ")));
        if (loss.undos > 0)
            lines += tr("%n v2 change(s) in %1", nullptr, loss.undos).arg(loss.undosIn.join(tr(", ")));
        return lines.join(QLatin1Char('\n'));
    }
    static QString consequences(const ClosingLoss &loss)
    {
        QStringList sentences;
        if (loss.unsaved > 0)
            sentences += tr("These edits are not saved on this computer and will be lost.");
        if (loss.stopsWriting)
            sentences +=
                tr("Stopping an operation now leaves it half done. Only a copy may be resumed later.");
        else if (!loss.jobs.isEmpty())
            sentences += tr("Closing stops these operations, which change nothing in the cluster. An "
                            "unfinished export or snapshot leaves no file.");
        if (loss.claims > 0)
            sentences += tr("Locks and candidates are released when you close. If that fails, they expire "
                            "with their TTL. Without a TTL, they must be removed manually.");
        if (loss.leases > 0)
            sentences += tr("Without keep-alives, a lease expires and its keys are deleted.");
        if (loss.undos > 0)
            sentences +=
                tr("After closing, these changes cannot be undone. Their previous values are not saved "
                   "on this computer, and the v2 API has no history.");
        return sentences.join(QLatin1Char('\n'));
    }
    static QString goOn(const ClosingLoss &loss)
    {
        if (!loss.jobs.isEmpty() || loss.leases > 0 || loss.undos > 0)
            return loss.unsaved > 0 ? tr("&Discard and Close") : tr("&Close Anyway");
        if (loss.claims == 0)
            return tr("&Discard Edits");
        return loss.unsaved > 0 ? tr("&Discard and Release") : tr("&Release and Close");
    }
    static QString stay(const ClosingLoss &loss)
    {
        return loss.unsaved > 0       ? tr("&Keep Editing")
               : !loss.jobs.isEmpty() ? tr("&Keep Running")
                                      : tr("&Keep Open");
    }
};

/// Calls `proceed` once, from the event loop: when all claims of the workspaces are released, or after a
/// second. If there are no claims, calls it at once. Does not call it if `context` is destroyed first.
void releaseClaims(const QList<QPointer<Workspace>> &workspaces, QObject *context,
                   const std::function<void()> &proceed)
{
    constexpr int patience = 1'000; // milliseconds
    QList<QPointer<Workspace>> holding;
    for (const QPointer<Workspace> &workspace : workspaces) {
        if (workspace && workspace->claimCount() > 0)
            holding.append(workspace);
    }
    if (holding.isEmpty()) {
        proceed();
        return;
    }
    auto *const over = new QTimer(context);
    over->setSingleShot(true);
    QObject::connect(over, &QTimer::timeout, context, [over, proceed] {
        over->deleteLater();
        proceed();
    });
    const auto check = [over, holding] {
        if (std::ranges::none_of(holding, [](const auto &one) { return one && one->claimCount() > 0; }))
            over->start(0);
    };
    over->start(patience);
    for (const QPointer<Workspace> &one : holding) {
        if (!one)
            continue;
        QObject::connect(one, &Workspace::claimsChanged, over, check);
        QObject::connect(one, &QObject::destroyed, over, check);
        one->releaseClaims();
    }
}

} // namespace

ClosingLoss ClosingLoss::of(const QList<SessionView *> &views, const QList<SessionView *> &staying)
{
    ClosingLoss loss;
    for (SessionView *view : views) {
        if (view->session().settings().isTemporary)
            continue; // saving or releasing would keep nothing
        int claims = 0;
        int leases = 0;
        const auto workspaces = view->workspaces();
        for (const Workspace *workspace : workspaces) {
            claims += workspace->claimCount();
            leases += workspace->heldLeaseCount();
        }
        int undos = 0;
        for (Link *link : view->session().links())
            undos += undosLostByClosing(link->keys());
        const auto add = [name = tabNameOf(*view)](int count, int &total, QStringList &names) {
            total += count;
            if (count > 0)
                names += name;
        };
        add(view->unsavedCount(), loss.unsaved, loss.unsavedIn);
        add(claims, loss.claims, loss.claimsIn);
        add(leases, loss.leases, loss.leasesIn);
        add(undos, loss.undos, loss.undosIn);
    }
    for (SessionView *tab : views + staying)
        UnsavedWords::addJobs(loss, *tab, views);
    return loss;
}

void confirmLoss(QWidget *window, const QList<SessionView *> &views, const QList<SessionView *> &staying,
                 const std::function<void()> &proceed)
{
    const ClosingLoss loss = ClosingLoss::of(views, staying);
    if (loss.isNothing()) {
        proceed();
        return;
    }
    QList<QPointer<Workspace>> workspaces;
    for (const SessionView *view : views) {
        for (Workspace *workspace : view->workspaces())
            workspaces.append(workspace);
    }
    ask(*window,
        {.name = "unsaved",
         .title = UnsavedWords::title(loss),
         .text = UnsavedWords::facts(loss) + QLatin1String("\n\n") + UnsavedWords::consequences(loss),
         .answers = {{UnsavedWords::goOn(loss), "unsaved.discard",
                      [window, workspaces, proceed] { releaseClaims(workspaces, window, proceed); }}},
         .cancel = {UnsavedWords::stay(loss), "unsaved.keep"}});
}

} // namespace etcdscope
