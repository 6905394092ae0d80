// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/severity.h"

#include <QFrame>
#include <QPointer>

class QHBoxLayout;
class QLabel;
class QPushButton;
class QToolButton;

namespace etcdscope {

/// A message in the panel that it concerns: an icon, text, buttons for what may help, and a close button.
/// Hidden until showMessage(). Screen readers announce it as an alert. It never takes the focus. It stays
/// until the user closes it or its owner calls dismiss(). Escape closes it while it has the focus.
///
/// The bars of one page take turns: see showOneAtATime(). A bar that waits has no height. It is not hidden,
/// so isHidden() always tells whether there is a message, and screen readers find it.
class MessageBar final : public QFrame
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(MessageBar)

public:
    explicit MessageBar(QWidget *parent = nullptr);
    ~MessageBar() override;

    /// Of the visible bars in `page`, only the most severe one is shown, and of those the newest. Its button
    /// "1 more" steps through the others, and so does Tab. A page inside a page counts by itself.
    static void showOneAtATime(QWidget &page);
    /// Exempts the bars in `part` from that.
    static void showAll(QWidget &part);

    /// Shows a new message and removes the old one with its buttons. `text` is plain text. `details` are
    /// shown in the tooltip.
    void showMessage(Severity severity, const QString &text, const QString &details = {});

    /// For a message that lasts as long as its cause. An empty text hides the bar, and a message that is
    /// shown already is not announced again.
    void setMessage(Severity severity, const QString &text);

    /// Changes the text of the current message, for example a figure in it. The message keeps its buttons and
    /// its turn, and is not announced again.
    void updateText(const QString &text);

    /// Adds a button to the current message, after the others. The bar owns the button. Connect to its
    /// clicked().
    QPushButton *addButton(const QString &text, const QString &objectName);

    /// Hides the bar. closed() is not emitted.
    void dismiss();

    /// Whether there is a close button; by default there is.
    void setClosable(bool closable);

    [[nodiscard]] Severity severity() const { return m_severity; }
    [[nodiscard]] QString text() const;

signals:
    /// The user has closed the bar.
    void closed();

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    class Queue;

    void close();
    void clearButtons();
    void updateLook();

    QLabel *m_icon;
    QLabel *m_text;
    QHBoxLayout *m_buttons;
    QToolButton *m_close;
    QToolButton *m_more;
    QPointer<Queue> m_queue; // while the bar is visible
    Severity m_severity = Severity::Note;
    quint64 m_serial = 0; // higher is newer
};

} // namespace etcdscope
