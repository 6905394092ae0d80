// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/chosenshell.h"

#include <QCoreApplication>

#include <atomic>

namespace etcdscope {

namespace {

std::atomic<Shell> storedShell = usualShell;

} // namespace

Shell chosenShell()
{
    return storedShell;
}

void setChosenShell(Shell shell)
{
    storedShell = shell;
}

QString memberShellNote()
{
    return chosenShell() == Shell::Posix
               ? QString()
               : QCoreApplication::translate("ChosenShell",
                                             "These commands are for a POSIX shell, not for PowerShell.");
}

QString withMemberShellNote(const QString &commands)
{
    const QString note = memberShellNote();
    return note.isEmpty() ? commands : QStringLiteral("# %1\n%2").arg(note, commands);
}

} // namespace etcdscope
