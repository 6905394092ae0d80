// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/opentabs.h"

#include <QWidget>

#include <utility>

namespace etcdscope {

OpenTabs::OpenTabs(QWidget &window)
    : QObject(&window)
{
}

OpenTabs *OpenTabs::of(const QWidget &part)
{
    const QWidget *top = &part;
    while (top->parentWidget())
        top = top->parentWidget();
    return top->findChild<OpenTabs *>(QString(), Qt::FindDirectChildrenOnly);
}

void OpenTabs::setSessions(const QList<Session *> &sessions)
{
    if (std::exchange(m_sessions, sessions) != sessions)
        emit changed();
}

void reopenFiles(QWidget &part, const RecoveryChoice &choice)
{
    if (OpenTabs *const tabs = OpenTabs::of(part))
        emit tabs->reopenRequested(part, choice);
}

void openAsTab(QWidget &part, const QString &path)
{
    if (OpenTabs *const tabs = OpenTabs::of(part))
        emit tabs->pathRequested(path);
}

} // namespace etcdscope
