// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QMenu>
#include <QSize>
#include <QToolButton>
#include <QWidget>

#include <functional>

class QAction;
class QStyleOptionToolButton;

namespace etcdscope {

/// A flat button that says a choice and opens a menu of the others. A long text is cut where there is no
/// room.
class MenuButton final : public QToolButton
{
    Q_DISABLE_COPY_MOVE(MenuButton)

public:
    /// `fill` gets an empty menu at each click.
    MenuButton(const QString &name, const std::function<void(QMenu &)> &fill, QWidget *parent);

    /// `words` are plain text.
    void setWords(const QString &words);
    [[nodiscard]] QSize minimumSizeHint() const override
    {
        return {std::min(sizeHint().width(), 70), sizeHint().height()};
    }

protected:
    void initStyleOption(QStyleOptionToolButton *option) const override;
};

/// Makes a MenuButton with three dots. `words` are its name for the user.
[[nodiscard]] QToolButton *newMoreMenuButton(const QString &name, const QString &words,
                                             const std::function<void(QMenu &)> &fill, QWidget *parent);

/// Adds an entry with a check mark. `text` is plain text.
QAction *addChoice(QMenu &menu, QString text, bool isChecked, const std::function<void()> &chosen);

} // namespace etcdscope
