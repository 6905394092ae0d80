// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QPointer>
#include <QToolButton>

#include <array>

namespace etcdscope {

class SessionView;

/// A padlock with words after the last tab. It shows whether the current session is read-only, and a click
/// changes that. For production the button also says how long writing is still allowed, and its context menu
/// sets the time. Hidden while no session is in front.
class LockButton final : public QToolButton
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LockButton)

public:
    explicit LockButton(QWidget *parent = nullptr);

    /// Sets the session that the button is for; null = none.
    void follow(SessionView *view);
    [[nodiscard]] QSize sizeHint() const override;

protected:
    void initStyleOption(QStyleOptionToolButton *option) const override;
    void contextMenuEvent(QContextMenuEvent *event) override;

private:
    void update();
    /// Whether a production cluster can be changed.
    [[nodiscard]] bool warns() const;

    QPointer<SessionView> m_view;
    std::array<QMetaObject::Connection, 2> m_connections;
};

} // namespace etcdscope
