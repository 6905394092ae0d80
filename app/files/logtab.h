// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/timeline/logset.h"

#include <QWidget>

#include <memory>

namespace etcdscope {

class ActionRegistry;
class OpenTabs;
class TimelinePage;

/// A tab that shows the timeline of some logs, without a cluster. It is not restored at the next start.
class LogTab final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LogTab)

public:
    LogTab(OpenTabs &openTabs, ActionRegistry &registry);
    ~LogTab() override;

    [[nodiscard]] LogSet &logs() { return m_logs; }

private:
    LogSet m_logs;
    std::unique_ptr<TimelinePage> m_page; // must be destroyed before m_logs, which it uses
};

} // namespace etcdscope
