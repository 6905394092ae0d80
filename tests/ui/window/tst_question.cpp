// SPDX-License-Identifier: Apache-2.0
#include "tests/support/askedquestion.h"
#include "tests/support/testclass.h"

#include <QAction>
#include <QApplication>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QSignalSpy>
#include <QTabWidget>
#include <QTest>
#include <QVBoxLayout>

#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Questions over a dialog with two tabs, each of which is a field.
class TestQuestion : public QObject
{
    Q_OBJECT

    QuestionSheet &askIn(QWidget &owner, const QString &title, QWidget *field = nullptr)
    {
        return ask(owner,
                   {.name = "test",
                    .title = title,
                    .text = title,
                    .answers = {{u"&Delete"_s, "yes", [this, title] { m_answers += u"yes "_s + title; }}},
                    .cancel = {.name = "no", .chosen = [this, title] { m_answers += u"no "_s + title; }},
                    .field = field,
                    .fieldLabel = u"Name"_s});
    }
    static QString focusName() { return QApplication::focusWidget()->objectName(); }
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {})
    {
        QTest::keyClick(m_window->windowHandle(), key, modifiers);
    }

    std::unique_ptr<QDialog> m_window;
    QTabWidget *m_tabs = nullptr;
    QLineEdit *m_front = nullptr;
    QLineEdit *m_behind = nullptr;
    QStringList m_answers;

private slots:
    void init()
    {
        m_answers.clear();
        m_window = std::make_unique<QDialog>();
        m_tabs = new QTabWidget;
        (new QVBoxLayout(m_window.get()))->addWidget(m_tabs);
        m_tabs->addTab(m_front = new QLineEdit, u"front"_s);
        m_tabs->addTab(m_behind = new QLineEdit, u"behind"_s);
        m_window->resize(800, 500);
        m_window->show();
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        m_front->setFocus();
    }

    void cleanup() { m_window.reset(); }

    void enterAndEscapeCancelAndTheFocusReturns()
    {
        for (const Qt::Key key : {Qt::Key_Return, Qt::Key_Escape}) {
            askIn(*m_front, u"a"_s);
            QCOMPARE(focusName(), u"no"_s);
            press(key);
            QVERIFY(!askedQuestion(*m_window) && m_window->isVisible() && m_front->hasFocus());
        }
        QCOMPARE(m_answers.join(u','), u"no a,no a"_s);
    }

    void theKeyboardStaysInTheQuestion()
    {
        QAction *const command = m_window->addAction(u"command"_s, QKeySequence(Qt::CTRL | Qt::Key_W));
        const QSignalSpy commands(command, &QAction::triggered);
        askIn(*m_front, u"a"_s);
        press(Qt::Key_W, Qt::ControlModifier);
        QCOMPARE(commands.size(), 0);
        for (const QString &name : {u"yes"_s, u"no"_s, u"yes"_s}) {
            press(Qt::Key_Tab);
            QCOMPARE(focusName(), name);
        }
        m_front->setFocus();
        QCOMPARE(focusName(), u"no"_s);
#ifndef Q_OS_MACOS // it has no mnemonics
        press(Qt::Key_D, Qt::AltModifier);
        QCOMPARE(m_answers.join(u','), u"yes a"_s);
#endif
    }

    void enterInTheFieldChoosesTheFirstAnswer()
    {
        auto *const field = new QLineEdit;
        askIn(*m_front, u"a"_s, field);
        QVERIFY(field->hasFocus());
        press(Qt::Key_Return);
        QCOMPARE(m_answers.join(u','), u"yes a"_s);
    }

    void aSecondQuestionWaitsAndARepeatedOneReplaces()
    {
        askIn(*m_front, u"a"_s);
        askIn(*m_front, u"a"_s);
        askIn(*m_window, u"b"_s);
        QVERIFY(answerQuestion(*m_window, "yes") && answerQuestion(*m_window, "no"));
        QCOMPARE(m_answers.join(u','), u"no a,yes a,no b"_s);
        QVERIFY(!askedQuestion(*m_window) && m_front->hasFocus());
    }

    void aTabThatIsNotInFrontTakesNoFocus()
    {
        askIn(*m_behind, u"a"_s);
        QVERIFY(!askedQuestion(*m_window) && m_front->hasFocus());
        m_tabs->setCurrentWidget(m_behind);
        QVERIFY(askedQuestion(*m_window));
        QCOMPARE(focusName(), u"no"_s);
        press(Qt::Key_Escape);
        QVERIFY(m_behind->hasFocus());
    }

    void itEndsWithItsOwner()
    {
        const QPointer<QuestionSheet> first = &askIn(*m_front, u"a"_s);
        const QuestionSheet &second = askIn(*m_window, u"b"_s);
        delete m_front;
        QVERIFY(!first && m_answers.isEmpty());
        QTRY_VERIFY(second.isVisible());
    }

    void anAnswerMayDestroyTheOwner()
    {
        const QPointer<QuestionSheet> sheet =
            &ask(*m_front, {.title = u"a"_s, .answers = {{u"Go"_s, "go", [this] { delete m_front; }}}});
        QVERIFY(answerQuestion(*m_window, "go"));
        QTRY_VERIFY(!sheet);
    }

    void textsArePlainAndALongWordIsNotCut()
    {
        const QString text = u"<b>"_s + QString(90, u'0');
        const auto labels = askIn(*m_front, text).findChildren<QLabel *>();
        QCOMPARE(labels.size(), 2);
        for (const QLabel *const label : labels) {
            QVERIFY(label->text() == text && label->textFormat() == Qt::PlainText);
            QTRY_VERIFY(label->width() >= label->fontMetrics().horizontalAdvance(text));
        }
    }
};

ETCDSCOPE_TEST_MAIN(TestQuestion, QApplication)
#include "tst_question.moc"
