// SPDX-License-Identifier: Apache-2.0
#include "tests/support/testclass.h"
#include "tests/support/window/emptyworkspace.h"

#include <QApplication>
#include <QSignalSpy>

using namespace etcdscope;
using namespace etcdscope::testing;

class TestWorkspace : public QObject
{
    Q_OBJECT

private slots:
    void initTestCase()
    {
        QCoreApplication::processEvents(); // so that handleWindowWarnings() takes effect
    }

    void partReachesItsPage()
    {
        EmptyWorkspace page;
        auto *const part = new QWidget(new QWidget(&page));
        const QSignalSpy said(&page, &Workspace::messageRequested);
        int led = 0;
        connect(&page, &Workspace::itemRequested, this, [&led] { ++led; });
        Workspace::say(part, QStringLiteral("Copied"));
        Workspace::lead(part, ToStage());
        QCOMPARE(said.size(), 1);
        QCOMPARE(led, 1);
    }

    void partWithoutPageFailsTheTest()
    {
        QWidget part;
        QEXPECT_FAIL("", "say() finds no page", Continue);
        Workspace::say(&part, QStringLiteral("Copied"));
        QEXPECT_FAIL("", "lead() finds no page", Continue);
        Workspace::lead(&part, ToStage());
    }
};

ETCDSCOPE_TEST_MAIN(TestWorkspace, QApplication)
#include "tst_workspace.moc"
