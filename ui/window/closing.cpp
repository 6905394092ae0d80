// SPDX-License-Identifier: Apache-2.0
#include "ui/window/closing.h"

#include "core/session/session.h"
#include "ui/widgets/plaintext.h"
#include "ui/window/closingclaims.h"
#include "ui/window/sessiontab.h"
#include "ui/window/sessionview.h"
#include "ui/workspace/workspace.h"

#include <QCoreApplication>
#include <QMessageBox>
#include <QPointer>
#include <QPushButton>

namespace etcdscope {

namespace {

struct UnsavedWords
{
    Q_DECLARE_TR_FUNCTIONS(MainWindow)

public:
    static QString title(const ClosingLoss &loss)
    {
        return loss.unsaved > 0  ? tr("Unsaved edits")
               : loss.runs > 0   ? tr("Operations still running")
               : loss.claims > 0 ? tr("Locks still held")
                                 : tr("Leases still kept alive");
    }
    static QString facts(const ClosingLoss &loss)
    {
        QStringList lines;
        if (loss.unsaved > 0)
            lines += tr("%n unsaved edit(s) in %1", nullptr, loss.unsaved).arg(loss.unsavedIn.join(tr(", ")));
        if (loss.runs > 0)
            lines += tr("%n operation(s) running in %1", nullptr, loss.runs).arg(loss.runsIn.join(tr(", ")));
        if (loss.claims > 0)
            lines += tr("%n lock(s) or candidate(s) in %1", nullptr, loss.claims)
                         .arg(loss.claimsIn.join(tr(", ")));
        if (loss.leases > 0)
            lines +=
                tr("%n lease(s) kept alive in %1", nullptr, loss.leases).arg(loss.leasesIn.join(tr(", ")));
        return lines.join(QLatin1Char('\n'));
    }
    static QString consequences(const ClosingLoss &loss)
    {
        QStringList sentences;
        if (loss.unsaved > 0)
            sentences += tr("These edits are not kept on this computer and will be lost.");
        if (loss.runs > 0)
            sentences += tr("An operation that is stopped now stays half done and cannot be continued.");
        if (loss.claims > 0)
            sentences += tr("Locks and candidates are released when you close. If that fails, they end with "
                            "their TTL. Without a TTL, somebody has to remove them.");
        if (loss.leases > 0)
            sentences += tr("A lease that nobody keeps alive expires, and its keys are deleted.");
        return sentences.join(QLatin1Char('\n'));
    }
    static QString goOn(const ClosingLoss &loss)
    {
        if (loss.runs > 0 || loss.leases > 0)
            return loss.unsaved > 0 ? tr("&Discard and Close") : tr("&Close Anyway");
        if (loss.claims == 0)
            return tr("&Discard Edits");
        return loss.unsaved > 0 ? tr("&Discard and Release") : tr("&Release and Close");
    }
    static QString stay(const ClosingLoss &loss)
    {
        return loss.unsaved > 0 ? tr("&Keep Editing")
               : loss.runs > 0  ? tr("&Keep Running")
                                : tr("&Keep Open");
    }
};

void askToLose(QWidget *window, const ClosingLoss &loss, const std::function<void()> &proceed)
{
    auto *box =
        new QMessageBox(QMessageBox::Warning, UnsavedWords::title(loss), {}, QMessageBox::NoButton, window);
    box->setObjectName(QStringLiteral("unsaved"));
    box->setAttribute(Qt::WA_DeleteOnClose);
    setPlainText(*box, UnsavedWords::facts(loss), UnsavedWords::consequences(loss));
    QAbstractButton *discard = box->addButton(UnsavedWords::goOn(loss), QMessageBox::DestructiveRole);
    discard->setObjectName(QStringLiteral("unsaved.discard"));
    QPushButton *keep = box->addButton(UnsavedWords::stay(loss), QMessageBox::RejectRole);
    keep->setObjectName(QStringLiteral("unsaved.keep"));
    box->setDefaultButton(keep);
    box->setEscapeButton(keep);
    QObject::connect(discard, &QAbstractButton::clicked, window, proceed);
    box->open();
}

} // namespace

ClosingLoss ClosingLoss::of(const QList<SessionView *> &views)
{
    ClosingLoss loss;
    for (SessionView *view : views) {
        int unsaved = 0;
        int claims = 0;
        int runs = 0;
        int leases = 0;
        const auto workspaces = view->workspaces();
        for (const Workspace *workspace : workspaces) {
            unsaved += workspace->unsavedCount();
            claims += workspace->claimCount();
            runs += workspace->runCount();
            leases += workspace->heldLeaseCount();
        }
        const Session &session = view->session();
        const auto add = [name = tabText(session.name(), session.settings().environment)](
                             int count, int &total, QStringList &names) {
            total += count;
            if (count > 0)
                names += name;
        };
        add(unsaved, loss.unsaved, loss.unsavedIn);
        add(claims, loss.claims, loss.claimsIn);
        add(runs, loss.runs, loss.runsIn);
        add(leases, loss.leases, loss.leasesIn);
    }
    return loss;
}

void confirmLoss(QWidget *window, const QList<SessionView *> &views, const std::function<void()> &proceed)
{
    const ClosingLoss loss = ClosingLoss::of(views);
    if (loss.isNothing()) {
        proceed();
        return;
    }
    QList<QPointer<Workspace>> workspaces;
    for (const SessionView *view : views) {
        for (Workspace *workspace : view->workspaces())
            workspaces.append(workspace);
    }
    askToLose(window, loss, [window, workspaces, proceed] { releaseClaims(workspaces, window, proceed); });
}

} // namespace etcdscope
