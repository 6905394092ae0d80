// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QString>

#include <functional>

class QAction;
class QWidget;

namespace etcdscope {

class ActionRegistry;
class Session;

/// The two choices that put v2 entries into a cluster's raft log: quorum reads, and writing although a
/// member's version is unknown. Each asks first, and says what it can cost. Owned by the view.
class V2Actions final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(V2Actions)

public:
    /// Everything is borrowed. `view` becomes the parent.
    V2Actions(Session &session, QWidget &view, ActionRegistry &actions);

    /// Asks whether to write although versions are unknown. Does nothing if none is.
    void askToAllowWrites();

private:
    void chooseQuorumReads(bool isChosen);
    void ask(const QString &question, const QString &cost, const QString &button,
             const std::function<void()> &confirm);
    void update();

    Session &m_session;
    QWidget &m_view;
    QAction *m_quorumReads;
    QAction *m_allowWrites;
};

} // namespace etcdscope
