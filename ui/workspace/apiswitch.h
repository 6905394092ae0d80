// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QWidget>

class QButtonGroup;

namespace etcdscope {

class Link;
class Session;

/// Chooses between the v3 and the v2 API of a session. It is hidden while the session has only one of them.
/// Its indexes are those of Session::links().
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
    /// Shows how many things wait behind a button; 0 shows no number.
    void setCount(int index, qint64 count);

signals:
    void currentIndexChanged(int index);

private:
    void addButtons();

    Session &m_session;
    QButtonGroup *m_buttons;
};

} // namespace etcdscope
