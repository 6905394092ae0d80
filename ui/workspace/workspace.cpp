// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/workspace.h"

namespace etcdscope {

namespace {

template<class Act> void inWorkspacesAround(QWidget *part, const Act &act)
{
    bool isFound = false;
    for (QWidget *around = part; around; around = around->parentWidget()) {
        if (auto *const workspace = qobject_cast<Workspace *>(around)) {
            isFound = true;
            act(*workspace);
        }
    }
    // tests/support/testclass.cpp recognises this warning by its first words.
    if (!isFound)
        qWarning("No workspace contains this widget: %s", part ? part->metaObject()->className() : "null");
}

} // namespace

void Workspace::lead(QWidget *part, const Destination &destination)
{
    inWorkspacesAround(part, [&](Workspace &workspace) { emit workspace.itemRequested(destination); });
}

void Workspace::say(QWidget *part, const QString &text)
{
    inWorkspacesAround(part, [&](Workspace &workspace) { emit workspace.messageRequested(text); });
}

} // namespace etcdscope
