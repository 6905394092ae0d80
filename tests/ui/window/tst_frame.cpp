// SPDX-License-Identifier: Apache-2.0
//
// The measures of the whole window on the smallest screen that it is made for: 1366 x 768 at 150 %.
#include "tests/support/etcdserver.h"
#include "tests/support/keysaccess.h"
#include "tests/support/testclass.h"
#include "tests/support/window/programrun.h"
#include "tests/support/window/windowsupport.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/window/frame/sessiontabs.h"
#include "ui/window/frame/sessionview.h"

#include <QAction>
#include <QLabel>
#include <QPushButton>
#include <QToolButton>
#include <QVBoxLayout>

using namespace etcdscope;

class TestFrame : public QObject
{
    Q_OBJECT

private slots:
    void noButtonIsCutAndOneIsFilled();
    void aNewTextPaintsNothingElse();
    void crowdedTabsKeepTheirNamesAndButtons();

private:
    /// Empty when the visible buttons are in order.
    static QString faultOfButtons(const QWidget &window);
};

QString TestFrame::faultOfButtons(const QWidget &window)
{
    const auto layers = window.findChildren<QWidget *>(QStringLiteral("sheetLayer"));
    int filled = 0;
    for (const QPushButton *const button : window.findChildren<QPushButton *>()) {
        const auto isOver = [button](const QWidget *layer) {
            return layer->isVisible() && layer->parentWidget()->isAncestorOf(button) &&
                   !layer->isAncestorOf(button);
        };
        if (!button->isVisible() || std::ranges::any_of(layers, isOver))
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
    for (const char *const id :
         {"keys.viewHex", "keys.delete", "keys.rename", "keys.new", "session.pinLog"}) {
        auto *const action = view->findChild<QAction *>(QLatin1String(id));
        QTRY_VERIFY2(action && action->isEnabled(), id);
        action->trigger();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
        QTRY_COMPARE(faultOfButtons(*run.window), QString());
        QCOMPARE(run.window->minimumSizeHint().expandedTo(screen), screen);
    }
}

void TestFrame::aNewTextPaintsNothingElse()
{
    struct Neighbour : QWidget
    {
        void paintEvent(QPaintEvent *) override { ++paints; }
        int paints = 0;
    };
    SessionTabs tabs;
    auto *const page = new QWidget;
    auto *const label = new QLabel(QStringLiteral("1 key"));
    auto *const neighbour = new Neighbour;
    auto *const column = new QVBoxLayout(page);
    column->addWidget(neighbour, 1);
    column->addWidget(label);
    neighbour->setMinimumWidth(300);
    tabs.addTab(page, QStringLiteral("Tab"));
    tabs.show();
    QVERIFY(QTest::qWaitForWindowExposed(&tabs));
    const auto settle = [] {
        for (int level = 0; level < 10; ++level) // a layout request climbs one parent in a turn
            QCoreApplication::processEvents();
    };
    settle();

    neighbour->paints = 0;
    label->setText(QStringLiteral("200 keys"));
    settle();
    QCOMPARE(neighbour->paints, 0);

    // What needs room still gets it.
    const int barWidth = tabs.bar().width();
    tabs.setTabText(0, QStringLiteral("A longer name"));
    auto *const corner = new QLabel(QStringLiteral("x"));
    tabs.setCornerWidget(corner);
    corner->show();
    settle();
    corner->setText(QStringLiteral("Read-only"));
    settle();
    QVERIFY(tabs.bar().width() > barWidth);
    QCOMPARE(corner->width(), corner->sizeHint().width());
}

void TestFrame::crowdedTabsKeepTheirNamesAndButtons()
{
    for (const Qt::LayoutDirection direction : {Qt::LeftToRight, Qt::RightToLeft}) {
        SessionTabs tabs;
        tabs.setLayoutDirection(direction);
        tabs.setDocumentMode(true);
        tabs.setElideMode(Qt::ElideMiddle);
        tabs.resize(600, 200);
        tabs.addTab(new QWidget, QStringLiteral("prod"));
        tabs.show();
        QVERIFY(QTest::qWaitForWindowExposed(&tabs));
        const QRect alone = tabs.bar().tabRect(0).translated(tabs.bar().pos());
        const QRect button = tabs.addButton().geometry();
        QVERIFY(!alone.intersects(button) && alone.adjusted(-8, 0, 8, 0).intersects(button));

        for (int i = 0; i < 12; ++i)
            tabs.addTab(new QWidget, QStringLiteral("127.0.0.1:2379"));
        QTRY_VERIFY(!tabs.addButton().geometry().intersects(tabs.bar().geometry()));
        QVERIFY(tabs.rect().contains(tabs.addButton().geometry()));
        QCOMPARE(tabs.bar().tabRect(0).width(), alone.width());
    }
}

ETCDSCOPE_TEST_MAIN(TestFrame, QApplication)
#include "tst_frame.moc"
