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

/// The two actions that allow v2 entries in a cluster's raft log: quorum reads, and writing although a
/// member's version is unknown. Each asks first, and explains the risk. Owned by the view.
class V2Actions final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(V2Actions)

public:
    V2Actions(Session &session, QWidget &view, ActionRegistry &actions);

    /// Asks whether to allow v2 writes. Does nothing unless a member's unknown version is what blocks them.
    void confirmAllowingWrites();

private:
    void chooseQuorumReads(bool isChosen);
    void showConfirmation(const QString &question, const QString &cost, const QString &button,
                          const std::function<void()> &confirm);
    void update();

    Session &m_session;
    QWidget &m_view;
    QAction *m_quorumReads;
    QAction *m_allowWrites;
};

} // namespace etcdscope
