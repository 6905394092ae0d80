// SPDX-License-Identifier: Apache-2.0
#include "tests/support/testclass.h"
#include "ui/window/frame/messagestack.h"

#include <QApplication>
#include <QPushButton>
#include <QTest>
#include <QToolButton>

using namespace etcdscope;

class TestMessageStack final : public QObject
{
    Q_OBJECT

private slots:
    void theNextOneComesWhenTheFirstIsClosed()
    {
        MessageBar bar;
        MessageStack messages(bar);
        auto *const close = bar.findChild<QToolButton *>(QStringLiteral("messageClose"));
        int signIns = 0;
        messages.show("login", {.severity = Severity::Warning,
                                .text = QStringLiteral("sign in"),
                                .buttons = {{.text = QStringLiteral("Sign In"),
                                             .objectName = QStringLiteral("signIn"),
                                             .clicked = [&signIns] { ++signIns; }}}});
        messages.show("tabs", {.text = QStringLiteral("open twice")});
        QCOMPARE(bar.text(), QStringLiteral("sign in"));
        bar.findChild<QPushButton *>(QStringLiteral("signIn"))->click();
        QCOMPARE(signIns, 1);
        close->click();
        QVERIFY(bar.isVisible());
        QCOMPARE(bar.text(), QStringLiteral("open twice"));
        close->click();
        QVERIFY(!bar.isVisible());
    }

    void theNextOneComesWhenTheFirstIsCured()
    {
        MessageBar bar;
        MessageStack messages(bar);
        messages.show("login", {.severity = Severity::Warning, .text = QStringLiteral("sign in")});
        messages.show("network", {.severity = Severity::Critical, .text = QStringLiteral("lost")});
        QCOMPARE(bar.text(), QStringLiteral("lost"));
        messages.show("network", {.text = QStringLiteral("found again")});
        QCOMPARE(bar.text(), QStringLiteral("sign in"));
        messages.dismiss("network"); // which waits
        QCOMPARE(bar.text(), QStringLiteral("sign in"));
        messages.dismiss("login");
        QVERIFY(!bar.isVisible());
    }
};

ETCDSCOPE_TEST_MAIN(TestMessageStack, QApplication)
#include "tst_messagestack.moc"
