// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/flatstyle.h"

#include <QList>
#include <QPointer>
#include <QString>
#include <QWidget>

#include <functional>

class QLabel;
class QPushButton;

namespace etcdscope {

class SheetLayer;

/// One button of a Question.
struct Answer
{
    QString label = {};
    const char *name = "";             ///< the object name
    std::function<void()> chosen = {}; ///< called at most once, when the question has left the screen
    ButtonRole role = ButtonRole::Danger;
    bool takesEnter = true; ///< if false, only a click or Space presses the button
};

/// What ask() shows. All texts are plain.
struct Question
{
    const char *name = ""; ///< the object name; those of the labels add "Title" and "Text"
    QString title;
    QString text = {};
    QList<Answer> answers = {};
    Answer cancel = {};       ///< also chosen by Escape; its label is "Cancel" unless one is given
    QWidget *badge = nullptr; ///< shown above the title; the question takes it
    QWidget *field = nullptr; ///< a one-line input; the question takes it
    QString fieldLabel = {};
    QWidget *fieldNote = nullptr; ///< shown below the field; the question takes it
};

/// A Question on a Card over the dimmed window. Unlike a Sheet it needs no cluster, and it must be answered:
/// no click, key or shortcut reaches the rest of the window.
///
/// The focus starts on the button that cancels, and afterwards returns to where it was. If there is a field,
/// the focus starts there, and Enter chooses the first answer.
class QuestionSheet final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(QuestionSheet)

public:
    ~QuestionSheet() override;

    [[nodiscard]] QString title() const;
    void setTitle(const QString &title);
    [[nodiscard]] QString text() const;
    /// The button of the first answer.
    [[nodiscard]] QPushButton &firstButton() const { return *m_buttons.first(); }
    /// Does what Escape does.
    void cancel();

protected:
    bool event(QEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;
    bool focusNextPrevChild(bool isForward) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    friend QuestionSheet &ask(QWidget &owner, Question question);

    QuestionSheet(QWidget &owner, Question question);
    static QList<QuestionSheet *> waitingIn(const QWidget &window);
    static void showNext(const QWidget &window);
    void setInFront(bool isInFront);
    void focusFirst();
    void choose(const Answer &answer);

    QWidget &m_owner;
    QWidget &m_window;
    const Question m_question;
    SheetLayer *m_layer;
    QLabel *m_title;
    QList<QPushButton *> m_buttons; // those of the answers, then the one that cancels
    QPointer<QWidget> m_formerFocus;
    bool m_isInFront = false;
    bool m_isAnswered = false;
};

/// Shows the question over the window of `owner`. It waits while `owner` is hidden, as in a tab that is not
/// in front, and while another question is on screen. If `owner` asks the same again, the earlier question is
/// cancelled. The sheet deletes itself after the answer. It also ends with `owner`, and then calls nothing.
QuestionSheet &ask(QWidget &owner, Question question);

} // namespace etcdscope
