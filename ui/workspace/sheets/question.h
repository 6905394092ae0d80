// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/style/flatstyle.h"

#include <QList>
#include <QPointer>
#include <QString>
#include <QWidget>

#include <functional>

class QLabel;
class QPushButton;

namespace etcdscope {

class Card;
class SheetLayer;

struct Answer
{
    QString label = {};
    const char *name = "";             ///< the button's object name
    std::function<void()> chosen = {}; ///< called at most once, when the question has left the screen
    ButtonRole role = ButtonRole::Danger;
    bool takesEnter = true; ///< if false, only a click or Space presses the button
};

/// The contents of a question for ask(). All texts are plain text.
struct Question
{
    const char *name = ""; ///< the object name; the labels get this name + "Title" and "Text"
    QString title;
    QString text = {};
    QList<Answer> answers = {};
    Answer cancel = {};       ///< also chosen by Escape; its label is "Cancel" unless one is given
    QWidget *badge = nullptr; ///< shown above the title; the sheet takes ownership
    QWidget *field = nullptr; ///< a one-line input; the sheet takes ownership
    QString fieldLabel = {};
    QWidget *fieldNote = nullptr; ///< shown below the field; the sheet takes ownership
};

/// Shows a Question over the dimmed window. It needs no cluster connection, and it must be answered: no
/// click, key or shortcut reaches the rest of the window.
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
    [[nodiscard]] QPushButton &firstButton() const { return *m_buttons.first(); }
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
    Card *m_card = nullptr;
    QLabel *m_title;
    QList<QPushButton *> m_buttons; // the answers, and then Cancel
    QPointer<QWidget> m_formerFocus;
    bool m_isInFront = false;
    bool m_isAnswered = false;
};

/// Shows the question over the window of `owner`. It waits while `owner` is hidden, as in a background tab,
/// and while another question is on screen. Asking the same question again cancels the earlier one. The sheet
/// deletes itself after the answer. If `owner` is destroyed first, the sheet is too, and no callback runs.
QuestionSheet &ask(QWidget &owner, Question question);

} // namespace etcdscope
