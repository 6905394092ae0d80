// SPDX-License-Identifier: Apache-2.0
#include "core/models/operationlogmodel.h"
#include "tests/support/shortcutconflicts.h"
#include "tests/support/testclass.h"
#include "tests/support/window/windowsupport.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/statusdot.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/window/frame/sessionview.h"
#include "ui/window/requests/logpanel.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/opentabs.h"

#include <QApplication>
#include <QLabel>
#include <QPushButton>
#include <QSettings>
#include <QSignalSpy>
#include <QStackedWidget>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <QToolButton>

using namespace etcdscope;

/// What a session shows before it is open, on a real session without a cluster.
class TestSessionView : public QObject
{
    Q_OBJECT

private slots:
    void init();
    void cleanup();
    void nothingIsSentBeforeOpen();
    void sayWhyItIsNotConnected();
    void retryTriesAtOnce();
    void stopTryingEndsAllAttempts();
    void silentServerCanBeGivenUp();
    void logShowsWhatWasTried();
    void workspacesChangeWithTheRailAndTheKeyboard();
    void logStaysBelow();
    void statusIsUpdatedTenTimesASecondAtMost();
    void everyWidgetThatTakesFocusHasAName();

private:
    void show(const QString &address);
    template<class T> [[nodiscard]] T *part(const char *name) const
    {
        return m_view->findChild<T *>(QString::fromLatin1(name));
    }
    [[nodiscard]] QString state() const { return part<StatusDot>("status.state")->text(); }
    [[nodiscard]] QString said(const char *label) const { return part<QLabel>(label)->text(); }
    [[nodiscard]] QPushButton *pageButton() const { return part<QPushButton>("connect.connect"); }
    [[nodiscard]] QAction *action(const char *id) const { return part<QAction>(id); }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<QSettings> m_settings;
    std::unique_ptr<ActionRegistry> m_actions;
    OpenTabs m_openTabs;
    std::unique_ptr<SessionView> m_view;
};

void TestSessionView::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    m_settings =
        std::make_unique<QSettings>(m_folder->filePath(QStringLiteral("a.ini")), QSettings::IniFormat);
    m_actions = std::make_unique<ActionRegistry>();
}

void TestSessionView::cleanup()
{
    m_view.reset();
}

void TestSessionView::show(const QString &address)
{
    const WorkspaceSpec keys{
        .id = "keys", .title = QStringLiteral("Keys"), .icon = glyphIcon(Glyph::Keys), .make = {}};
    const WorkspaceSpec other{.id = "other", .title = QStringLiteral("Other"), .icon = keys.icon, .make = {}};
    m_view = std::make_unique<SessionView>(m_openTabs, sessionOn(address), std::vector{keys, other},
                                           *m_actions, *m_settings);
    m_view->resize(1000, 700);
    m_view->show();
    m_view->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(m_view.get()));
}

void TestSessionView::nothingIsSentBeforeOpen()
{
    QTcpServer server;
    QVERIFY(server.listen(QHostAddress::LocalHost));
    QSignalSpy connected(&server, &QTcpServer::newConnection);
    show(QStringLiteral("127.0.0.1:%1").arg(server.serverPort()));
    QCOMPARE(state(), QStringLiteral("disconnected"));
    QCOMPARE(pageButton()->isVisible(), true);
    // What a connection that was begun too early would need to arrive: one of our own arrives after it.
    QTcpSocket last;
    last.connectToHost(QHostAddress::LocalHost, server.serverPort());
    QTRY_COMPARE(last.state(), QAbstractSocket::ConnectedState);
    QTRY_VERIFY(!connected.isEmpty());
    QCOMPARE(connected.size(), 1);
    QTest::mouseClick(pageButton(), Qt::LeftButton);
    QTRY_VERIFY(connected.size() > 1); // each API is looked for with connections of its own
}

void TestSessionView::sayWhyItIsNotConnected()
{
    const QString address = deafAddress();
    show(address);
    m_view->session().open();
    QTRY_VERIFY(said("connect.cause").contains(QStringLiteral("Nothing is listening")));
    QVERIFY(said("connect.title").contains(address));
    QVERIFY(said("connect.remedy").contains(QStringLiteral("Check the port")));
    QVERIFY(pageButton()->isVisible());
    QVERIFY(part<QPushButton>("session.cancel")->isVisible());
    QTRY_VERIFY(state().contains(QStringLiteral("not connected")));
    QCOMPARE(int(part<StatusDot>("status.state")->state()), int(StatusDot::State::Error));
    QVERIFY(part<QLabel>("status.endpoint")->text().contains(address));
}

void TestSessionView::retryTriesAtOnce()
{
    show(deafAddress());
    m_view->session().open();
    QTRY_COMPARE(m_view->session().state(), Session::State::Retrying);
    QTRY_VERIFY(pageButton()->isVisible());
    QTRY_COMPARE(m_view->session().state(), Session::State::Retrying);
    QSignalSpy changed(&m_view->session(), &Session::stateChanged);
    pageButton()->click();
    QCOMPARE(changed.size(), 1);
    QCOMPARE(m_view->session().state(), Session::State::Connecting);
}

void TestSessionView::stopTryingEndsAllAttempts()
{
    show(deafAddress());
    m_view->session().open();
    QTRY_COMPARE(m_view->session().state(), Session::State::Retrying);
    QTRY_VERIFY(part<QPushButton>("session.cancel")->isVisible());
    QTest::mouseClick(part<QPushButton>("session.cancel"), Qt::LeftButton);
    QCOMPARE(m_view->session().state(), Session::State::Closed);
    QTRY_COMPARE(state(), QStringLiteral("disconnected"));
    QVERIFY(!part<QPushButton>("session.cancel")->isVisible());
    QTest::mouseClick(pageButton(), Qt::LeftButton);
    QVERIFY(m_view->session().state() != Session::State::Closed);
}

void TestSessionView::silentServerCanBeGivenUp()
{
    QTcpServer server;
    QVERIFY(server.listen(QHostAddress::LocalHost));
    show(QStringLiteral("127.0.0.1:%1").arg(server.serverPort()));
    m_view->session().open();
    QTRY_VERIFY(said("connect.title").contains(QStringLiteral("Connecting")));
    QTRY_COMPARE(state(), QStringLiteral("connecting"));
    QTest::mouseClick(part<QPushButton>("session.cancel"), Qt::LeftButton);
    QCOMPARE(m_view->session().state(), Session::State::Closed);
}

void TestSessionView::logShowsWhatWasTried()
{
    show(deafAddress());
    m_view->session().open();
    QTRY_VERIFY(m_view->log().rowCount() > 0);
    QTRY_VERIFY(m_view->log().operation(0).error.has_value());
    QCOMPARE(m_view->log().operation(0).error->kind, ErrorKind::Network);
}

void TestSessionView::workspacesChangeWithTheRailAndTheKeyboard()
{
    show(deafAddress());
    const auto *stack = part<QStackedWidget>("session.stack");
    QCOMPARE(stack->currentWidget(), part<QWidget>("session.connecting"));
    m_view->focusFirst();
    QTest::keySequence(m_view->focusWidget(), QKeySequence(QStringLiteral("Ctrl+2")));
    QCOMPARE(m_view->currentWorkspace(), "other");
    QVERIFY(action("view.other")->isChecked());
    QVERIFY(part<QToolButton>("session.rail.other")->isChecked());
    part<QToolButton>("session.rail.keys")->click();
    QCOMPARE(m_view->currentWorkspace(), "keys");
}

void TestSessionView::logStaysBelow()
{
    const auto isShown = [this] { return m_view->findChild<LogPanel *>()->isVisible(); };
    show(deafAddress());
    QVERIFY(!isShown());
    QVERIFY(m_view->showWorkspace("log")); // as --workspace does
    QVERIFY(isShown());
    QCOMPARE(m_view->currentWorkspace(), "keys");
    m_view.reset();
    show(deafAddress());
    QVERIFY(!isShown());
    action("session.pinLog")->trigger();
    QVERIFY(part<QWidget>("log.table")->hasFocus());
    QVERIFY(shortcutcheck::conflictsIn(*m_actions).isEmpty());
    m_view.reset();
    show(deafAddress());
    QVERIFY(isShown());
    action("session.pinLog")->trigger();
    QVERIFY(!m_settings->value(QStringLiteral("session/logBelow")).toBool());
}

void TestSessionView::statusIsUpdatedTenTimesASecondAtMost()
{
    show(deafAddress());
    QSignalSpy updates(m_view.get(), &SessionView::summaryChanged);
    QElapsedTimer clock;
    clock.start();
    for (int i = 0; i < 1000; ++i)
        emit m_view->session().statusChanged();
    QTRY_VERIFY(updates.size() > 0);
    QVERIFY(updates.size() <= 1 + clock.elapsed() / 100);
}

void TestSessionView::everyWidgetThatTakesFocusHasAName()
{
    show(deafAddress());
    m_view->session().open();
    QTRY_COMPARE(m_view->session().state(), Session::State::Retrying);
    action("session.pinLog")->trigger();
    QCOMPARE(namelessWidgets(*m_view), QString());
}

ETCDSCOPE_TEST_MAIN(TestSessionView, QApplication)
#include "tst_sessionview.moc"
