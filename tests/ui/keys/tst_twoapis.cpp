// SPDX-License-Identifier: Apache-2.0
//
// What the window says of a cluster that serves both APIs, each with its own keys.
#include "app/storage/workshelf.h"
#include "core/models/operationlogmodel.h"
#include "tests/support/etcdserver.h"
#include "tests/support/keysaccess.h"
#include "tests/support/window/windowsupport.h"
#include "ui/edit/changes/changesworkspace.h"
#include "ui/keys/editor/newkeypage.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/statusdot.h"
#include "ui/window/frame/mainwindow.h"
#include "ui/window/frame/sessionview.h"
#include "ui/workspace/workspace.h"

#include <QApplication>
#include <QCheckBox>
#include <QDir>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QMenuBar>
#include <QProcess>
#include <QPushButton>
#include <QSettings>
#include <QTemporaryDir>

#include <algorithm>

using namespace etcdscope;
using Level = SessionSummary::Level;

class TestTwoApis : public QObject
{
    Q_OBJECT

private slots:
    void initTestCase();
    void init();
    void cleanup() { m_window.reset(); }
    void bothAreSaid();
    void theWorseOneLeads();
    void v2AloneCountsByIndex();
    void draftsLieApart();
    void menusMeanTheTreeInFront();
    void thePaletteMeansTheTreeInFront();
    void aMenuShowsWhereItActs();
    void aDirectoryInOneStepStaysWithinThePrefixes();
    void anEmptyTreeNamesTheOther();
    void pollsDoNotFillTheLog();

private:
    [[nodiscard]] bool opens(Profile::ApiChoice api, size_t spaces, const QByteArrayList &prefixes = {});
    /// Through the v2 API, whatever the session shows.
    [[nodiscard]] bool put(KeySpace &keys, const QByteArray &key);
    [[nodiscard]] QString status(const char *name) const
    {
        return m_view->findChild<QLabel *>(QString::fromLatin1(name))->text();
    }
    [[nodiscard]] QString state() const { return dot()->text(); }
    [[nodiscard]] StatusDot *dot() const
    {
        return m_view->findChild<StatusDot *>(QStringLiteral("status.state"));
    }

    /// Opens a cluster that has /foo twice, with the keys of v2 in front and /foo selected.
    [[nodiscard]] bool opensOnFooOfV2();
    /// As it stands in the menus.
    [[nodiscard]] QAction *menuAction(const QByteArray &id) const;

    EtcdServer m_server{v2Options()};
    QTemporaryDir m_folder;
    std::unique_ptr<QSettings> m_settings;
    std::unique_ptr<MainWindow> m_window;
    SessionView *m_view = nullptr;
};

void TestTwoApis::initTestCase()
{
    if (!EtcdServer::hasV2())
        QSKIP("this etcd has no v2 API");
    QVERIFY(m_server.start());
    m_server.etcdctl({"put", "/app/key", "3"});
    m_settings =
        std::make_unique<QSettings>(m_folder.filePath(QStringLiteral("a.ini")), QSettings::IniFormat);
}

void TestTwoApis::init()
{
    m_window = std::make_unique<MainWindow>(*m_settings, std::vector{keysWorkspace(), changesWorkspace()});
    m_window->show();
}

bool TestTwoApis::opens(Profile::ApiChoice api, size_t spaces, const QByteArrayList &prefixes)
{
    SessionSettings settings = sessionOn(QString::fromLatin1(m_server.endpoint()))->settings();
    settings.api = api;
    settings.prefixes = prefixes;
    m_view = m_window->addSession(std::make_unique<Session>(settings));
    return QTest::qWaitFor(
        [&] { return m_view->session().links().size() == spaces && m_view->summary().level == Level::Live; },
        30'000);
}

void TestTwoApis::bothAreSaid()
{
    QVERIFY(opens(Profile::ApiChoice::Auto, 2));
    QTRY_VERIFY2(state().startsWith(QStringLiteral("v3: live at revision ")), qPrintable(state()));
    QVERIFY2(state().contains(QStringLiteral("v2: live at index ")), qPrintable(state()));
    QVERIFY(dot()->toolTip().contains(QStringLiteral("v3: live at revision ")));
    QVERIFY(dot()->toolTip().contains(QStringLiteral("v2: live at index ")));
    QCOMPARE(status("status.keys"), QStringLiteral("v3: 1 key(s) · v2: 0 key(s)"));
    QVERIFY(m_view->findChild<QLabel *>(QStringLiteral("status.endpoint"))
                ->toolTip()
                .endsWith(QStringLiteral("gRPC and v2 API")));
    QTRY_VERIFY(status("status.endpoint").endsWith(QStringLiteral("(leader)")));
}

void TestTwoApis::theWorseOneLeads()
{
    QVERIFY(opens(Profile::ApiChoice::Auto, 2));
    m_view->session().links()[1]->keys().feed().stop();
    QTRY_VERIFY2(state().startsWith(QStringLiteral("v2: stopped at index ")), qPrintable(state()));
    QCOMPARE(m_view->summary().level, Level::Idle);
    QVERIFY(!state().contains(QStringLiteral("v3")));
    QVERIFY(dot()->toolTip().contains(QStringLiteral("v3: live at revision ")));
    // Whichever it is; and that is what the tab shows.
    m_view->session().refresh();
    QTRY_COMPARE_WITH_TIMEOUT(m_view->summary().level, Level::Live, 30'000);
    m_view->session().links()[0]->keys().feed().stop();
    QTRY_VERIFY2(state().startsWith(QStringLiteral("v3: stopped at revision ")), qPrintable(state()));
    QVERIFY(dot()->toolTip().contains(QStringLiteral("v2: live at index ")));
}

void TestTwoApis::v2AloneCountsByIndex()
{
    QVERIFY(opens(Profile::ApiChoice::V2, 1));
    QVERIFY(!m_view->findChild<QWidget *>(QStringLiteral("keysApi"))->isVisible());
    QVERIFY2(state().startsWith(QStringLiteral("live at index ")), qPrintable(state()));
    QVERIFY(m_view->findChild<QLabel *>(QStringLiteral("status.endpoint"))
                ->toolTip()
                .endsWith(QStringLiteral("v2 API")));
    QTRY_VERIFY(status("status.endpoint").endsWith(QStringLiteral("(leader)")));
    QTRY_VERIFY(status("status.roundTrip").endsWith(QStringLiteral("ms")));

    m_view->findChild<QLineEdit *>(QStringLiteral("keyFilter"))->setText(QStringLiteral("@key ~ _hidden"));
    const auto *const line =
        m_view->findChild<QWidget *>(QStringLiteral("queryStatus"))->findChild<QLabel *>();
    QTRY_VERIFY2(line->text().contains(u"Hidden keys"), qPrintable(line->text()));
}

void TestTwoApis::draftsLieApart()
{
    const QTemporaryDir shelf;
    QVERIFY(opens(Profile::ApiChoice::Auto, 2));
    new WorkShelf(*m_view, shelf.path());
    const std::array spaces{&m_view->session().links()[0]->keys(), &m_view->session().links()[1]->keys()};
    QTRY_VERIFY_WITH_TIMEOUT(spaces[0]->drafts().isKept() && spaces[1]->drafts().isKept(), 30'000);
    Draft draft;
    draft.key = "/app/key";
    draft.value = "edited";
    spaces[0]->pending().updateEdit(draft);
    QTRY_COMPARE_WITH_TIMEOUT(QDir(shelf.path()).entryList({QStringLiteral("*.work")}, QDir::Files).size(), 1,
                              30'000);
    QVERIFY(!spaces[1]->drafts().contains("/app/key"));
    spaces[1]->pending().updateEdit(draft);
    QTRY_COMPARE_WITH_TIMEOUT(QDir(shelf.path()).entryList({QStringLiteral("*-v2.work")}, QDir::Files).size(),
                              1, 30'000);
    for (KeySpace *space : spaces)
        space->pending().endEdit("/app/key");
}

bool TestTwoApis::opensOnFooOfV2()
{
    m_server.etcdctl({"put", "/foo", "of v3"});
    if (!opens(Profile::ApiChoice::Auto, 2))
        return false;
    KeySpace &v2 = m_view->session().links()[1]->keys();
    Transaction write;
    write.success.push_back(PutStep{.key = "/foo", .value = "of v2"});
    bool isWritten = false;
    auto call = v2.store().commit(write);
    call.then(m_view, [&isWritten](const Result<TransactionResult> &result) { isWritten = result.ok(); });
    if (!QTest::qWaitFor([&] { return isWritten && v2.index().find("/foo"); }, 30'000))
        return false;
    showKeySpace(*m_view, v2);
    selectKey(*m_view, "/foo");
    return openKeySpace(*m_view) == &v2;
}

QAction *TestTwoApis::menuAction(const QByteArray &id) const
{
    QList<QAction *> entries = m_window->menuBar()->actions();
    while (!entries.isEmpty()) {
        QAction *const entry = entries.takeFirst();
        if (entry->menu())
            entries += entry->menu()->actions();
        else if (ActionRegistry::idOf(entry) == id)
            return entry;
    }
    return nullptr;
}

void TestTwoApis::menusMeanTheTreeInFront()
{
    QVERIFY(opensOnFooOfV2());
    KeyIndex &v2 = m_view->session().links()[1]->keys().index();
    menuAction("keys.delete")->trigger();
    const auto shownSheet = [this] {
        const auto sheets = m_view->findChildren<QWidget *>(QStringLiteral("deleteQuestion"));
        const auto shown = std::ranges::find_if(sheets, &QWidget::isVisible);
        return shown == sheets.end() ? nullptr : *shown;
    };
    QWidget *question = nullptr;
    const auto title = [&] {
        return question->findChild<QLabel *>(QStringLiteral("bulkDeleteTitle"))->text();
    };
    const auto confirm = [&] {
        return question->findChild<QPushButton *>(QStringLiteral("bulkDeleteConfirm"));
    };
    QTRY_VERIFY((question = shownSheet()) && confirm()->isEnabled());
    QVERIFY2(title().contains(QStringLiteral("(v2)")), qPrintable(title()));
    confirm()->click();
    QTRY_VERIFY_WITH_TIMEOUT(!v2.find("/foo"), 30'000);
    QCOMPARE(m_server.etcdctl({"get", "/foo", "--print-value-only"}), QByteArray("of v3\n"));

    // And back: the menus follow.
    showKeySpace(*m_view, m_view->session().links()[0]->keys());
    selectKey(*m_view, "/foo");
    menuAction("keys.delete")->trigger();
    QTRY_VERIFY((question = shownSheet()) && confirm()->isEnabled());
    QVERIFY2(!title().contains(QStringLiteral("(v2)")), qPrintable(title()));
    confirm()->click();
    QTRY_VERIFY(m_server.etcdctl({"get", "/foo"}).isEmpty());
}

void TestTwoApis::thePaletteMeansTheTreeInFront()
{
    QVERIFY(opensOnFooOfV2());
    menuAction("help.palette")->trigger();
    auto *field = m_window->findChild<QLineEdit *>(QStringLiteral("palette.field"));
    QTest::keyClicks(field, QStringLiteral("keys new key"));
    QTest::keyClick(field, Qt::Key_Return);
    const auto pages = m_view->findChildren<NewKeyPage *>();
    QCOMPARE(std::ranges::count_if(pages, &QWidget::isVisible), 1);
    QCOMPARE(openKeySpace(*m_view), &m_view->session().links()[1]->keys());
}

void TestTwoApis::aMenuShowsWhereItActs()
{
    QVERIFY(opensOnFooOfV2());
    menuAction("view.changes")->trigger();
    QVERIFY(!m_view->workspace("keys")->isVisible());
    menuAction("keys.new")->trigger();
    QVERIFY(m_view->workspace("keys")->isVisible());
    const auto pages = m_view->findChildren<NewKeyPage *>();
    QCOMPARE(std::ranges::count_if(pages, &QWidget::isVisible), 1);
}

bool TestTwoApis::put(KeySpace &keys, const QByteArray &key)
{
    Transaction write;
    write.success.push_back(PutStep{.key = key, .value = "v"});
    bool isWritten = false;
    auto call = keys.store().commit(write);
    call.then(m_view, [&isWritten](const Result<TransactionResult> &result) { isWritten = result.ok(); });
    return QTest::qWaitFor([&] { return isWritten; }, 30'000);
}

/// The row is a directory above them: what the session does not show must not go with it.
void TestTwoApis::aDirectoryInOneStepStaysWithinThePrefixes()
{
    QVERIFY(opens(Profile::ApiChoice::V2, 1, {"/prod/team-a/"}));
    KeySpace &keys = m_view->session().links()[0]->keys();
    for (const char *key : {"/prod/team-a/1", "/prod/team-a/in/2", "/prod/team-b/1", "/prod/own"})
        QVERIFY(put(keys, key));
    QTRY_VERIFY_WITH_TIMEOUT(keys.index().find("/prod/team-a/in/2"), 30'000);
    QVERIFY(!keys.index().find("/prod/own"));
    selectKey(*m_view, "/prod/");
    menuAction("keys.delete")->trigger();
    QCheckBox *whole = nullptr;
    QTRY_VERIFY((whole = m_view->findChild<QCheckBox *>(QStringLiteral("bulkDeleteWhole"))) &&
                whole->isVisible());
    whole->click();
    auto *const confirm = m_view->findChild<QPushButton *>(QStringLiteral("bulkDeleteConfirm"));
    QTRY_VERIFY(confirm->isEnabled());
    confirm->click();
    QTRY_VERIFY_WITH_TIMEOUT(!keys.index().find("/prod/team-a/in/2"), 30'000);
    QTRY_VERIFY(!keys.bulk().isBusy());
    const auto exists = [&](const QByteArray &key) {
        std::optional<bool> found;
        auto call = keys.store().get(key);
        call.then(m_view, [&found](const Result<ReadResult> &result) { found = result && result->entry; });
        return QTest::qWaitFor([&] { return found.has_value(); }, 30'000) && *found;
    };
    QVERIFY(!exists("/prod/team-a/1"));
    QVERIFY(exists("/prod/team-b/1"));
    QVERIFY(exists("/prod/own"));
}

void TestTwoApis::anEmptyTreeNamesTheOther()
{
    EtcdServer server(v2Options());
    QVERIFY(server.start());
    SessionView *view = m_window->addSession(sessionOn(QString::fromLatin1(server.endpoint())));
    const auto shown = [view]() -> QString {
        const auto all = view->findChildren<EmptyView *>(QStringLiteral("browserEmpty"));
        const auto one = std::ranges::find_if(all, &QWidget::isVisible);
        return one == all.end() ? QString() : (*one)->title() + u'\n' + (*one)->explanation();
    };
    QTRY_VERIFY_WITH_TIMEOUT(shown().startsWith(QStringLiteral("No v3 keys\n")), 30'000);
    QVERIFY2(shown().contains(QStringLiteral("other API")), qPrintable(shown()));

    // With keys in v2 alone, the next tab opens there.
    m_view = view;
    QVERIFY(put(view->session().links()[1]->keys(), "/old"));
    view = m_window->addSession(sessionOn(QString::fromLatin1(server.endpoint())));
    QTRY_VERIFY_WITH_TIMEOUT(view->session().links().size() == 2, 30'000);
    QTRY_COMPARE_WITH_TIMEOUT(openKeySpace(*view), &view->session().links()[1]->keys(), 30'000);
    QVERIFY(view->findChild<QAbstractButton *>(QStringLiteral("keysApiV2"))->isChecked());
}

void TestTwoApis::pollsDoNotFillTheLog()
{
    QVERIFY(opensOnFooOfV2());
    const OperationLogModel &log = m_view->log();
    // Those that stand among what the person did; the key that is open is read when it is shown.
    const auto shown = [&log](const QByteArray &method) {
        int count = 0;
        for (int row = 0; row < log.rowCount(); ++row) {
            const Operation &operation = log.operation(row);
            const bool isWrite = operation.mutates || operation.key == "/noise"; // which is read before
            count += operation.method == method && operation.key != "/foo" &&
                     isWrite == method.startsWith("v2 PUT") && !OperationLogModel::isBackground(operation);
        }
        return count;
    };
    KeySpace &v2 = m_view->session().links()[1]->keys();
    const int reads = shown("v2 GET /v2/keys");
    const qint64 position = v2.feed().position().value;
    constexpr int writes = 20;
    for (int i = 0; i < writes; ++i) {
        Transaction write;
        write.success.push_back(PutStep{.key = "/noise", .value = QByteArray::number(i)});
        bool isWritten = false;
        auto call = v2.store().commit(write);
        call.then(m_view, [&isWritten](const Result<TransactionResult> &result) { isWritten = result.ok(); });
        QTRY_VERIFY_WITH_TIMEOUT(isWritten, 30'000);
    }
    QTRY_VERIFY_WITH_TIMEOUT(v2.feed().position().value >= position + writes, 30'000);
    QTRY_COMPARE(shown("v2 PUT /v2/keys"), writes);
    QCOMPARE(shown("v2 GET /v2/keys"), reads);
}

ETCDSCOPE_ETCD_TEST_MAIN(TestTwoApis, QApplication)
#include "tst_twoapis.moc"
