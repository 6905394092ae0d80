// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/workspace/alert.h"
#include "ui/workspace/workspace.h"

#include <utility>

namespace etcdscope {

/// A workspace that keeps an eye on the cluster while it is hidden, and tells the window of the worst
/// finding.
class AlertingWorkspace : public Workspace
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(AlertingWorkspace)

public:
    explicit AlertingWorkspace(QWidget *parent = nullptr)
        : Workspace(parent)
    {
    }

    [[nodiscard]] const Alert &alert() const { return m_alert; }
    /// Brings the page with the findings to the front of this workspace.
    virtual void showFindings() = 0;

signals:
    void alertChanged();

protected:
    void setAlert(const Alert &alert)
    {
        if (std::exchange(m_alert, alert) != alert)
            emit alertChanged();
    }

private:
    Alert m_alert;
};

} // namespace etcdscope
