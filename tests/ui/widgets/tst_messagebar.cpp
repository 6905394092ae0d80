// SPDX-License-Identifier: Apache-2.0
#include "tests/support/testclass.h"
#include "ui/widgets/messagebar.h"

#include <QAccessible>
#include <QApplication>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>
#include <QToolButton>
#include <QVBoxLayout>

#include <memory>

using namespace etcdscope;

class TestMessageBar final : public QObject
{
    Q_OBJECT

private slots:
    void init()
    {
        m_window = std::make_unique<QWidget>();
        auto *const layout = new QVBoxLayout(m_window.get());
        m_bar = new MessageBar;
        m_field = new QLineEdit;
        layout->addWidget(m_bar);
        layout->addWidget(m_field);
        m_window->show();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        m_field->setFocus();
    }

    void isHiddenUntilThereIsAMessage()
    {
        QVERIFY(!m_bar->isVisible());
        m_bar->showMessage(Severity::Warning, QStringLiteral("<b>changed</b>"));
        QVERIFY(m_bar->isVisible());
        QCOMPARE(m_bar->text(), QStringLiteral("<b>changed</b>"));
        QCOMPARE(m_bar->findChild<QLabel *>(QStringLiteral("messageText"))->textFormat(), Qt::PlainText);
        QVERIFY(m_field->hasFocus()); // a message never takes it
    }

    void isAnAlertThatNamesItsSeverity()
    {
        m_bar->showMessage(Severity::Critical, QStringLiteral("no space"), QStringLiteral("code 8"));
        QAccessibleInterface *const accessible = QAccessible::queryAccessibleInterface(m_bar);
        QVERIFY(accessible);
        QCOMPARE(accessible->role(), QAccessible::AlertMessage);
        QCOMPARE(accessible->text(QAccessible::Name), QStringLiteral("Error: no space"));
        QCOMPARE(accessible->text(QAccessible::Description), QStringLiteral("code 8"));
    }

    void anUpdatedTextKeepsTheButtons()
    {
        m_bar->showMessage(Severity::Warning, QStringLiteral("90 % full"));
        const QPushButton *const button =
            m_bar->addButton(QStringLiteral("Compact"), QStringLiteral("compact"));
        m_bar->updateText(QStringLiteral("91 % full"));
        QCOMPARE(m_bar->text(), QStringLiteral("91 % full"));
        QCOMPARE(m_bar->accessibleName(), QStringLiteral("Warning: 91 % full"));
        QVERIFY(button->isVisible());
    }

    void buttonsBelongToTheirMessage()
    {
        m_bar->showMessage(Severity::Note, QStringLiteral("one"));
        auto *const first = m_bar->addButton(QStringLiteral("Compare"), QStringLiteral("compare"));
        auto *const second = m_bar->addButton(QStringLiteral("Reload"), QStringLiteral("reload"));
        QSignalSpy clicked(first, &QPushButton::clicked);
        auto *const text = m_bar->findChild<QLabel *>(QStringLiteral("messageText"));
        text->setFocus();
        QTest::keyClick(text, Qt::Key_Tab);
        QVERIFY(first->hasFocus());
        QTest::keyClick(first, Qt::Key_Space);
        QCOMPARE(clicked.count(), 1);
        QTest::keyClick(first, Qt::Key_Tab);
        QVERIFY(second->hasFocus());
        // The next message may come from inside the button's own click.
        connect(second, &QPushButton::clicked, m_bar,
                [this] { m_bar->showMessage(Severity::Critical, QStringLiteral("two")); });
        QTest::keyClick(second, Qt::Key_Space);
        QCOMPARE(m_bar->text(), QStringLiteral("two"));
        QTRY_VERIFY(m_bar->findChildren<QPushButton *>().isEmpty());
    }

    void theBarsOfAPageTakeTurns()
    {
        MessageBar::showOneAtATime(*m_window);
        auto *const other = new MessageBar;
        m_window->layout()->addWidget(other);
        const auto shows = [](const MessageBar *bar) { return bar->isVisible() && bar->height() > 0; };
        m_bar->showMessage(Severity::Warning, QStringLiteral("worse"));
        other->showMessage(Severity::Note, QStringLiteral("newer"));
        QTRY_VERIFY(shows(m_bar) && !shows(other) && !other->isHidden());
        auto *const more = m_bar->findChild<QToolButton *>(QStringLiteral("messageMore"));
        QCOMPARE(more->text(), QStringLiteral("1 more"));
        more->click();
        QTRY_VERIFY(!shows(m_bar) && shows(other));
        other->dismiss();
        QTRY_VERIFY(shows(m_bar) && more->isHidden());
        other->showMessage(Severity::Warning, QStringLiteral("as bad, and newer"));
        QTRY_VERIFY(!shows(m_bar) && shows(other));

        other->dismiss();
        MessageBar::showAll(*other);
        other->showMessage(Severity::Note, QStringLiteral("in a sheet"));
        QTRY_VERIFY(shows(m_bar) && shows(other));
    }

    void closes()
    {
        QSignalSpy closed(m_bar, &MessageBar::closed);
        m_bar->showMessage(Severity::Warning, QStringLiteral("text"));
        QTest::mouseClick(m_bar->findChild<QToolButton *>(QStringLiteral("messageClose")), Qt::LeftButton);
        QCOMPARE(closed.count(), 1);
        QVERIFY(!m_bar->isVisible());
        m_bar->showMessage(Severity::Warning, QStringLiteral("text"));
        auto *const button = m_bar->addButton(QStringLiteral("Retry"), QStringLiteral("retry"));
        button->setFocus();
        QTest::keyClick(button, Qt::Key_Escape);
        QCOMPARE(closed.count(), 2);
        QVERIFY(!m_bar->isVisible());
        m_bar->setClosable(false);
        m_bar->showMessage(Severity::Warning, QStringLiteral("text"));
        auto *const stays = m_bar->addButton(QStringLiteral("Retry"), QStringLiteral("retry"));
        QTest::keyClick(stays, Qt::Key_Escape);
        QVERIFY(m_bar->isVisible());
        m_bar->dismiss();
        QVERIFY(!m_bar->isVisible());
        QCOMPARE(closed.count(), 2);
    }

    void longTextWraps()
    {
        m_window->resize(400, 300);
        m_bar->showMessage(Severity::Critical, QStringLiteral("word ").repeated(60));
        QTRY_VERIFY(m_bar->height() > 3 * m_bar->fontMetrics().height());
        QVERIFY(m_bar->width() <= 400);
    }

private:
    std::unique_ptr<QWidget> m_window;
    MessageBar *m_bar = nullptr;
    QLineEdit *m_field = nullptr;
};

ETCDSCOPE_TEST_MAIN(TestMessageBar, QApplication)
#include "tst_messagebar.moc"
