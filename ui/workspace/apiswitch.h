// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QWidget>

class QButtonGroup;

namespace etcdscope {

class Link;
class Session;

/// Chooses between the v3 and the v2 API of a session. It is hidden while the session has only one of them.
/// Its indexes are those of Session::links().
///
/// The choice belongs to the session: setting one switch sets it for all. A switch that is hidden or disabled
/// catches up when it is next shown, so that a look at the other API does not disturb its page.
class ApiSwitch final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ApiSwitch)

public:
    /// `session` is borrowed and has a link. The object names of the buttons are `name` + "V3" and "V2".
    ApiSwitch(Session &session, const QString &name, QWidget *parent);

    [[nodiscard]] Link &link() const;
    [[nodiscard]] int currentIndex() const;
    void setCurrentIndex(int index);
    /// Makes the switch follow while it is hidden too. For pages whose commands work from other pages.
    void followAlways();
    /// Whether anything has set the session's choice yet.
    [[nodiscard]] bool isChosen() const;
    /// Shows how many things wait behind a button; 0 shows no number.
    void setCount(int index, qint64 count);

signals:
    void currentIndexChanged(int index);
    /// A button was clicked or pressed, as opposed to reached with an arrow key.
    void activated();

protected:
    void showEvent(QShowEvent *event) override;
    bool eventFilter(QObject *session, QEvent *event) override;

private:
    void addButtons();
    void follow();

    Session &m_session;
    QButtonGroup *m_buttons;
    bool m_followsAlways = false;
};

} // namespace etcdscope
