// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"

#include <QList>
#include <QObject>
#include <QUrl>

class QAction;
class QWidget;

namespace etcdscope {

class ActionRegistry;
class MessageStack;
class Session;

/// The action that asks a session's cluster for the addresses of its members. It reports the result. Owned by
/// the SessionView.
class EndpointLearning final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(EndpointLearning)

public:
    /// Everything is borrowed. `view` becomes the parent; `messages` shows the result.
    EndpointLearning(Session &session, QWidget &view, MessageStack &messages, ActionRegistry &actions);

private:
    void ask();
    void take(const Result<QList<QUrl>> &added);
    void update();

    Session &m_session;
    MessageStack &m_messages;
    QAction *m_action;
    Call<QList<QUrl>> m_call;
};

} // namespace etcdscope
