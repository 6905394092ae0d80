// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>

class QAction;

namespace etcdscope {

class ActionRegistry;
class SessionView;

/// "Reveal Secrets" and "Secret Patterns…" of one tab. It turns masking on for each of the tab's key spaces,
/// so it must exist before their workspaces do. It is a child of the view.
class SecretActions final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SecretActions)

public:
    SecretActions(SessionView &view, ActionRegistry &actions);

private:
    void followLinks();
    void editPatterns();

    SessionView &m_view;
    QAction *m_reveal;
    QAction *m_patterns;
};

} // namespace etcdscope
