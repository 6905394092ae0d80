// SPDX-License-Identifier: Apache-2.0
#include "app/window/copydiffcommand.h"

#include "ui/edit/values/diff/diffcopier.h"
#include "ui/window/frame/mainwindow.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/commandoffer.h"

#include <QAction>
#include <QList>

namespace etcdscope {

namespace {

/// Returns the Copy Diff action of the focused diff, or else the actions of all visible diffs.
QList<QAction *> shownCopyDiffActions(const MainWindow &window)
{
    if (const auto atFocus = offersAround(SharedCommand::CopyDiff, window.focusWidget()); !atFocus.isEmpty())
        return {atFocus.first().action.data()};
    QList<QAction *> shown;
    for (const CommandOffer &offer : offersShownIn(SharedCommand::CopyDiff, window)) {
        if (!shown.contains(offer.action.data()))
            shown += offer.action.data();
    }
    return shown;
}

} // namespace

void addCopyDiffCommand(MainWindow &window)
{
    QAction *const command = window.actions().add(
        &window,
        {.id = "edit.copyDiff", .text = DiffCopier::tr("Copy &Diff"), .group = MainWindow::tr("Edit")});
    QObject::connect(&window.actions(), &ActionRegistry::aboutToBeListed, command, [&window, command] {
        const qsizetype count = shownCopyDiffActions(window).size();
        ActionRegistry::setUnavailableIf(
            command, {{count == 0, DiffCopier::tr("Open a diff first, for example in the history of a key.")},
                      {count > 1, DiffCopier::tr("Click the diff that you want to copy first.")}});
    });
    QObject::connect(command, &QAction::triggered, &window, [&window] {
        if (const QList<QAction *> shown = shownCopyDiffActions(window); shown.size() == 1)
            shown.first()->trigger();
    });
}

} // namespace etcdscope
