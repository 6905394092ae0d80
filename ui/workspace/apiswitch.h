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
/// All switches of a session share one choice. A hidden or disabled switch adopts the choice only when it is
/// next shown, so that briefly viewing the other API on one page does not disturb the other pages.
class ApiSwitch final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ApiSwitch)

public:
    /// `session` must have a link. The object names of the buttons are `name` + "V3" and "V2".
    ApiSwitch(Session &session, const QString &name, QWidget *parent);

    [[nodiscard]] Link &link() const;
    [[nodiscard]] int currentIndex() const;
    void setCurrentIndex(int index);
    /// Makes this switch follow the session's API even while hidden, for a page whose commands work anywhere.
    void syncWhileHidden();
    /// Whether the user or the program has chosen an API for this session yet.
    [[nodiscard]] bool isChosen() const;
    /// Shows a count on a button, such as "v3 (4)" for staged changes. 0 shows no number.
    void setCount(int index, qint64 count);

signals:
    void currentIndexChanged(int index);
    /// A button was clicked or pressed, as opposed to reached with an arrow key.
    void apiButtonClicked();

protected:
    void showEvent(QShowEvent *event) override;
    bool eventFilter(QObject *session, QEvent *event) override;

private:
    void addButtons();
    void adoptSessionChoice();

    Session &m_session;
    QButtonGroup *m_buttons;
    bool m_followsAlways = false;
};

} // namespace etcdscope
