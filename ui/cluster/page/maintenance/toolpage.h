// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QVBoxLayout>
#include <QWidget>

#include <functional>

class QAction;
class QLabel;
class QPushButton;

namespace etcdscope {

class FrameRow;
class JobBar;
class MessageBar;

/// The frame of a page that takes the place of the board: a title with the way back, some sentences, a body,
/// and buttons.
class ToolPage : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ToolPage)

protected:
    /// The object names of its parts are `name` + "Title", "State" and "Notice". `back` is borrowed.
    ToolPage(const QString &name, QAction *back);

    /// Both are plain text.
    void say(const QString &title, const QString &state);
    [[nodiscard]] QVBoxLayout &body() const { return *m_body; }
    [[nodiscard]] MessageBar &notice() const { return *m_notice; }
    /// A bar from 0 to 1,000, below the sentences.
    JobBar *addProgress();
    QPushButton *addButton(const QString &text, const char *name, const std::function<void()> &act);
    QPushButton *addButton(QAction *action);

    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    QLabel *m_title;
    QLabel *m_state;
    MessageBar *m_notice;
    QVBoxLayout *m_top;
    QVBoxLayout *m_body;
    FrameRow *m_buttons;
};

} // namespace etcdscope
