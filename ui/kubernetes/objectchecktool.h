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

/// Adds Check Objects to a workspace: the action, a line with a link, and the page. The workspace owns it.
class ObjectCheckTool final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ObjectCheckTool)

public:
    /// All arguments are borrowed. The session must be open. `back` is the action that leaves the page.
    ObjectCheckTool(Session &session, ApiServerPrefixes &prefixes, ActionRegistry &registry, QAction *back,
                    Workspace &workspace);

    /// Makes a line with a link to the check. It is visible while the session has Kubernetes objects.
    [[nodiscard]] QWidget *newOffer(QWidget *parent);
    /// Null until the first pageRequested().
    [[nodiscard]] QWidget *page() const;

signals:
    /// The receiver shows `page`, and takes ownership of it the first time.
    void pageRequested(QWidget *page);
    void messageRequested(const QString &text);

private:
    void openPageAndCheckObjects();
    void updateAction();

    Session &m_session;
    ApiServerPrefixes &m_prefixes;
    QAction *const m_back;
    QAction *const m_action;
    QPointer<ObjectCheckPage> m_page;
};

} // namespace etcdscope
