// SPDX-License-Identifier: Apache-2.0
//
// The measures of the whole window on the smallest screen that it is made for: 1366 x 768 at 150 %.
#include "tests/support/etcdserver.h"
#include "tests/support/keysaccess.h"
#include "tests/support/testclass.h"
#include "tests/ui/window/programrun.h"
#include "tests/ui/window/windowsupport.h"
#include "ui/widgets/flatstyle.h"
#include "ui/window/sessionview.h"

#include <QAction>
#include <QPushButton>

using namespace etcdscope;

class TestFrame : public QObject
{
    Q_OBJECT

private slots:
    void noButtonIsCutAndOneIsFilled();

private:
    /// Empty when the visible buttons are in order.
    static QString faultOfButtons(const QWidget &window);
};

QString TestFrame::faultOfButtons(const QWidget &window)
{
    int filled = 0;
    for (const QPushButton *const button : window.findChildren<QPushButton *>()) {
        if (!button->isVisible())
            continue;
        if (button->visibleRegion().boundingRect().width() < button->sizeHint().width())
            return QStringLiteral("cut: ") + button->text();
        const auto role = ButtonRole(button->property("buttonRole").toInt());
        if ((role == ButtonRole::Main || role == ButtonRole::Danger) && ++filled > 1)
            return QStringLiteral("filled too: ") + button->text();
    }
    return {};
}

void TestFrame::noButtonIsCutAndOneIsFilled()
{
    EtcdServer server;
    QVERIFY(server.start());
    server.etcdctl({"put", "/key", "value"});
    const QTemporaryDir folder;
    const ProgramRun run(folder);
    const QSize screen(910, 490);
    run.window->resize(screen);
    QVERIFY(QTest::qWaitForWindowExposed(run.window));
    QTRY_COMPARE(faultOfButtons(*run.window), QString());

    SessionView *const view = run.window->addSession(sessionOn(QString::fromLatin1(server.endpoint())));
    QTRY_VERIFY_WITH_TIMEOUT(view->summary().level == SessionSummary::Level::Live, 30'000);
    view->showInformation(QStringLiteral("A message takes room too."));
    selectKey(*view, "/key");
    for (const char *const id : {"keys.viewHex", "keys.delete", "keys.rename", "keys.new", "view.log"}) {
        auto *const action = view->findChild<QAction *>(QLatin1String(id));
        QTRY_VERIFY2(action && action->isEnabled(), id);
        action->trigger();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
        QTRY_COMPARE(faultOfButtons(*run.window), QString());
        QCOMPARE(run.window->minimumSizeHint().expandedTo(screen), screen);
    }
}

ETCDSCOPE_TEST_MAIN(TestFrame, QApplication)
#include "tst_frame.moc"
