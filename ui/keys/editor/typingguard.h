// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QString>

class QKeyEvent;
class QWidget;

namespace etcdscope {

/// People press Ctrl+S out of habit and keep typing. This class sends such text back to the editor, so that
/// it is not lost and presses no button of the confirmation sheet that has opened.
///
/// Tab and Space may be meant for the sheet, so they count as text only once a letter follows. Until Tab has
/// been pressed, Space presses no button.
class TypingGuard final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TypingGuard)

public:
    explicit TypingGuard(QWidget &sheet);

signals:
    /// `text` may contain '\t' for Tab and '\b' for Backspace.
    void typedTextIntercepted(const QString &text);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    [[nodiscard]] bool interceptKeyPress(const QKeyEvent &key, const QWidget &receiver);

    QWidget &m_sheet;
    QString m_pending;          // tabs and spaces since the sheet appeared
    bool m_mayBeTyping = false; // since the sheet appeared, the user has not clicked or navigated
};

} // namespace etcdscope
