// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/text/alert.h"
#include "ui/workspace/workspace.h"

#include <utility>

namespace etcdscope {

/// A page that monitors the cluster even while it is hidden, and reports the worst finding to the window.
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
    /// The worst finding whose details are on another page. alert() is the worse of this and
    /// alertForThisPage().
    [[nodiscard]] const Alert &alertForOtherPages() const { return m_elsewhere; }
    /// The worst finding whose details are on this page.
    [[nodiscard]] const Alert &alertForThisPage() const { return m_here; }
    virtual void showFindings() = 0;

signals:
    void alertChanged();
    /// The user wants to change the connection's settings, to end an alert.
    void connectionEditRequested();

protected:
    /// If both are equally severe, alert() returns `elsewhere`.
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
