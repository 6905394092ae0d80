// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/text/alert.h"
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

    [[nodiscard]] const Alert &alert() const
    {
        return m_elsewhere.severity <= m_here.severity ? m_elsewhere : m_here;
    }
    /// The worst of those that another workspace shows. It may be alert().
    [[nodiscard]] const Alert &alertElsewhere() const { return m_elsewhere; }
    /// The worst of those that this workspace shows. It may be alert().
    [[nodiscard]] const Alert &alertHere() const { return m_here; }
    /// Brings the page with the findings to the front of this workspace.
    virtual void showFindings() = 0;

signals:
    void alertChanged();

protected:
    /// If both are as severe, `elsewhere` counts as worse.
    void setAlert(const Alert &here, const Alert &elsewhere = {})
    {
        const bool isNew = std::exchange(m_here, here) != here;
        if (std::exchange(m_elsewhere, elsewhere) != elsewhere || isNew)
            emit alertChanged();
    }

private:
    Alert m_here;
    Alert m_elsewhere;
};

} // namespace etcdscope
