// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/timeline/timeline.h"

#include <QWidget>

#include <memory>

namespace etcdscope {

class ActionRegistry;
class LogSet;
class Session;

/// Events below a few charts, on one time axis and with one cursor.
class TimelinePage final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TimelinePage)

public:
    /// The timeline of a cluster. Both are borrowed.
    TimelinePage(Session &session, ActionRegistry &registry, QWidget *parent = nullptr);
    /// Logs alone. Both are borrowed.
    TimelinePage(LogSet &logs, ActionRegistry &registry, QWidget *parent = nullptr);
    ~TimelinePage() override;

    /// What the charts and the list show now.
    [[nodiscard]] TimeSpan span() const;

private:
    class Private;
    std::unique_ptr<Private> d;
};

} // namespace etcdscope
