// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/log/operationtext.h"
#include "ui/workspace/workspace.h"

#include <functional>

namespace etcdscope {

class ActionRegistry;
class LogPanel;
class OperationLogModel;

/// The workspace with the log of a session.
class LogWorkspace final : public Workspace
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LogWorkspace)

public:
    /// The parameters are those of LogPanel.
    LogWorkspace(OperationLogModel &log, CommandSource commands, ActionRegistry &actions,
                 QWidget *parent = nullptr);

    [[nodiscard]] QString title() const override;
    [[nodiscard]] QIcon icon() const override;
    void focusFirst() override;

private:
    LogPanel *m_panel;
};

} // namespace etcdscope
