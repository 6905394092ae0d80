// SPDX-License-Identifier: Apache-2.0
#include "app/files/logtab.h"

#include "ui/analysis/timeline/timelinepage.h"
#include "ui/workspace/pageframe.h"

namespace etcdscope {

LogTab::LogTab(OpenTabs &openTabs, ActionRegistry &registry)
    : m_page(std::make_unique<TimelinePage>(openTabs, m_logs, registry, this))
{
    setObjectName(QStringLiteral("logTab"));
    framePage(*this, {.content = m_page.get()});
    setFocusProxy(m_page.get());
}

LogTab::~LogTab() = default;

} // namespace etcdscope
