// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QPointer>
#include <QString>

class QAction;
class QWidget;

namespace etcdscope {

class ActionRegistry;
class ApiServerPrefixes;
class ObjectCheckPage;
class Session;
class Workspace;

/// Gives a workspace "Check Objects": the action, a line that offers it, and the page. The workspace owns it.
class ObjectCheckTool final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ObjectCheckTool)

public:
    /// Everything is borrowed. The session is open, and `back` leaves the page.
    ObjectCheckTool(Session &session, ApiServerPrefixes &prefixes, ActionRegistry &registry, QAction *back,
                    Workspace &workspace);

    /// Makes a line with a link to the check. It is visible while the session has Kubernetes objects.
    [[nodiscard]] QWidget *newOffer(QWidget *parent);
    /// Null until the first pageRequested().
    [[nodiscard]] QWidget *page() const;

signals:
    /// The receiver takes the page if it is new, and shows it.
    void pageRequested(QWidget *page);
    void messageRequested(const QString &text);

private:
    void check();
    void updateAction();

    Session &m_session;
    ApiServerPrefixes &m_prefixes;
    QAction *const m_back;
    QAction *const m_action;
    QPointer<ObjectCheckPage> m_page;
};

} // namespace etcdscope
