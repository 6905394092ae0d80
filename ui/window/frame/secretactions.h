// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>

class QAction;

namespace etcdscope {

class ActionRegistry;
class SessionView;

/// A tab's actions "Reveal Secrets" and "Secret Patterns…". It also turns masking on for the tab's key
/// spaces, so it must be created before the pages. Owned by the view.
class SecretActions final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SecretActions)

public:
    SecretActions(SessionView &view, ActionRegistry &actions);

private:
    void applyMaskingToLinks();
    void editPatterns();

    SessionView &m_view;
    QAction *m_reveal;
    QAction *m_patterns;
};

} // namespace etcdscope
