// SPDX-License-Identifier: Apache-2.0
#include "app/window/copydiffcommand.h"

#include "ui/values/diffcopier.h"
#include "ui/window/mainwindow.h"
#include "ui/workspace/actionregistry.h"

#include <QAction>
#include <QList>

namespace etcdscope {

namespace {

/// The Copy Diff action at the focus if there is one, and otherwise those of all diffs on screen.
QList<QAction *> shownCopyDiffActions(const MainWindow &window)
{
    QList<QAction *> shown;
    for (QAction *const action : window.findChildren<QAction *>(QStringLiteral("copyDiff"))) {
        for (const QObject *const holder : action->associatedObjects()) {
            const auto *const diff = qobject_cast<const QWidget *>(holder);
            if (!diff || !diff->isVisible())
                continue;
            if (diff->isAncestorOf(window.focusWidget())) // a widget is its own ancestor
                return {action};
            if (!shown.contains(action))
                shown += action;
        }
    }
    return shown;
}

} // namespace

void addCopyDiffCommand(MainWindow &window)
{
    QAction *const command = window.actions().add(
        &window,
        {.id = "edit.copyDiff", .text = DiffCopier::tr("Copy &Diff"), .group = MainWindow::tr("Edit")});
    // No diff reports that it is shown, so this is decided whenever the palette is about to open.
    QObject::connect(
        &window.actions(), &ActionRegistry::chosen, command, [&window, command](QAction *chosen) {
            if (ActionRegistry::idOf(chosen) != "help.palette")
                return;
            const qsizetype count = shownCopyDiffActions(window).size();
            ActionRegistry::setUnavailableIf(
                command,
                {{count == 0, DiffCopier::tr("Open a diff first, for example in the history of a key.")},
                 {count > 1, DiffCopier::tr("Click the diff that you want to copy first.")}});
        });
    QObject::connect(command, &QAction::triggered, &window, [&window] {
        if (const QList<QAction *> shown = shownCopyDiffActions(window); shown.size() == 1)
            shown.first()->trigger();
    });
}

} // namespace etcdscope
