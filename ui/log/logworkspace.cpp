// SPDX-License-Identifier: Apache-2.0
#include "ui/log/logworkspace.h"

#include "ui/log/logpanel.h"
#include "ui/widgets/glyphs.h"
#include "ui/workspace/pageframe.h"

#include <QBoxLayout>

#include <utility>

namespace etcdscope {

LogWorkspace::LogWorkspace(OperationLogModel &log, CommandSource commands, ActionRegistry &actions,
                           QWidget *parent)
    : Workspace(parent)
    , m_panel(new LogPanel(log, std::move(commands), actions, Qt::Vertical, this))
{
    setObjectName(QStringLiteral("log.workspace"));
    framePage(*this, {.content = m_panel});
}

QString LogWorkspace::title() const
{
    return tr("Log");
}

QIcon LogWorkspace::icon() const
{
    return glyphIcon(Glyph::Log);
}

void LogWorkspace::focusFirst()
{
    m_panel->focusFirst();
}

} // namespace etcdscope
