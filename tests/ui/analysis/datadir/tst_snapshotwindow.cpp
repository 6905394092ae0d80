// SPDX-License-Identifier: Apache-2.0
#include "core/models/operationlogmodel.h"
#include "tests/support/claim.h"
#include "tests/support/etcdserver.h"
#include "tests/support/keysaccess.h"
#include "tests/support/otherclient.h"
#include "tests/support/window/programrun.h"
#include "tests/support/window/visiblepart.h"
#include "tests/support/window/windowsupport.h"
#include "ui/window/frame/sessionview.h"
#include "ui/window/frame/startpage.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/workspace.h"

#include <QAbstractItemView>
#include <QAction>
#include <QApplication>
#include <QDirIterator>
#include <QFileDialog>
#include <QLabel>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QProcess>
#include <QScopeGuard>
#include <QSemaphore>
#include <QTcpServer>
#include <QTextEdit>
#include <QThreadPool>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The whole program with a snapshot of a real etcd.
class TestSnapshotWindow : public QObject
{
    Q_OBJECT

    template<class T = QWidget> [[nodiscard]] T *part(const char *name) const
    {
        return visiblePart<T>(*m_run->window, name);
    }

    [[nodiscard]] QAction *action(const char *id) const
    {
        return m_run->window->findChild<QAction *>(QLatin1String(id));
    }
    [[nodiscard]] SessionView *view() const { return m_run->window->currentSession(); }

    /// The texts of all visible labels, editors and lists.
    [[nodiscard]] QString shown() const
    {
        QStringList texts;
        for (const QWidget *widget : m_run->window->findChildren<QWidget *>()) {
            if (!widget->isVisible())
                continue;
            texts << widget->property("text").toString() << widget->property("plainText").toString();
            const auto *const list = qobject_cast<const QAbstractItemView *>(widget);
            const QAbstractItemModel *const model = list ? list->model() : nullptr;
            for (int row = 0; model && row < model->rowCount(); ++row) {
                for (int column = 0; column < model->columnCount(); ++column)
                    texts << model->index(row, column).data(Qt::AccessibleTextRole).toString();
            }
        }
        texts.removeAll(QString());
        return texts.join(u'|');
    }

    Claim shows(const QString &text) const
    {
        return Claim::ofText(
            "the window", [this] { return shown().toUtf8(); }, text.toUtf8());
    }

    void start(const QStringList &arguments)
    {
        const ParsedCommandLine parsed = parseCommandLine(QStringList{u"etcdscope"_s} + arguments, {});
        QCOMPARE(parsed.text, QString());
        m_run = std::make_unique<ProgramRun>(*m_state, parsed.commandLine);
        m_run->window->resize(1'280, 800);
    }

    void choose(const QString &path) const
    {
        emit part<QFileDialog>("fileDialog")->fileSelected(path);
        part("fileDialog")->close();
    }

    void openFromMenu(const QString &path) const
    {
        action("file.openFile")->trigger();
        choose(path);
    }

    [[nodiscard]] bool isOpen() const
    {
        return view() && view()->summary().state.endsWith(u"snapshot at revision 6");
    }

    [[nodiscard]] QString copyWith(const QString &name,
                                   const std::function<QByteArray(QByteArray)> &change) const
    {
        QFile from(m_path);
        QFile to(m_files.filePath(name));
        return from.open(QIODevice::ReadOnly) && to.open(QIODevice::WriteOnly) &&
                       to.write(change(from.readAll())) >= 0
                   ? to.fileName()
                   : QString();
    }

    EtcdServer m_server;
    QTemporaryDir m_files;
    const QString m_path = m_files.filePath(u"monday.db"_s);
    std::unique_ptr<QTemporaryDir> m_state;
    std::unique_ptr<ProgramRun> m_run;

private slots:
    void initTestCase()
    {
        QVERIFY(m_server.start());
        const QByteArray lease = m_server.etcdctl({"lease", "grant", "3600"}).split(' ').value(1);
        for (const QByteArray &command :
             QByteArrayList{"put /app/colour red", "put /app/colour green", "put /app/gone 1",
                            "del /app/gone", "put /app/leased 1 --lease=" + lease, "user add alice:wonder",
                            "role add reader", "user grant-role alice reader"})
            m_server.etcdctl(command.split(' '));
        m_server.etcdctl({"snapshot", "save", QFile::encodeName(m_path)});
    }

    void init()
    {
        m_state = std::make_unique<QTemporaryDir>();
        QVERIFY(m_server.isRunning() || m_server.restart());
    }

    void cleanup()
    {
        if (m_run && QTest::currentTestFailed())
            qInfo().noquote() << shown();
        m_run.reset();
    }

    void everyWorkspaceShowsTheFileAndAsksNoMember()
    {
        m_server.stop();
        QTcpServer member;
        QTcpServer peer;
        QVERIFY(peer.listen(QHostAddress::LocalHost, m_server.peerPort()));
        QVERIFY(member.listen(QHostAddress::LocalHost, m_server.port()));
        start({u"--snapshot"_s, m_path, u"--key"_s, u"/app/colour"_s});
        ETCDSCOPE_SOON(isOpen() && shows(u"green"_s));
        QCOMPARE(m_run->window->windowTitle(), u"monday.db - Etcdscope"_s);
        QVERIFY(!part("status.endpoint") && !part("status.roundTrip") &&
                !shown().contains(QRegularExpression(u"\\blive\\b"_s)));
        action("keys.history")->trigger();
        ETCDSCOPE_SOON(shows(u"red"_s) && shows(u"A snapshot cannot be changed."_s));
        selectKey(*view(), "/app/leased");
        ETCDSCOPE_SOON(shows(u"Lease granted for 1 h."_s));
        QVERIFY(!shows(u"Expires"_s) && !shows(u"59 min"_s));

        part<QAbstractButton>("keyLeaseLink")->click();
        ETCDSCOPE_SOON(shows(u"granted TTL 1 h"_s) && shows(u"In the snapshot"_s) && part("leaseKeys") &&
                       shows(u"1 key"_s));
        QVERIFY(view()->showWorkspace("access"));
        ETCDSCOPE_SOON(shows(u"alice"_s) && shows(u"reader"_s));
        QVERIFY(!shows(u"$2a$"_s));
        QVERIFY(view()->showWorkspace("cluster"));
        ETCDSCOPE_SOON(shows(u"127.0.0.1:%1"_s.arg(m_server.peerPort())) &&
                       shows(u"The SHA-256 matches."_s) && shows(u"1 to 6."_s));
        QCOMPARE(namelessWidgets(*m_run->window) + misnamedButtons(*m_run->window), QString());
        action("timeline.saveReport")->trigger();
        ETCDSCOPE_SOON(part<QTextEdit>("reportPreview") &&
                       part<QTextEdit>("reportPreview")->toPlainText().contains(u"/app/colour"));
        QVERIFY(part<QTextEdit>("reportPreview")->toPlainText().contains(u"The SHA-256 matches."));
        part("reportDialog")->close();
        action("maintenance.space")->trigger();
        ETCDSCOPE_SOON(view()->workspace("usage")->isVisible() && shows(u"exact at revision 6"_s));

        Workspace::lead(view()->workspace("cluster"), ToFolderHistory{.folder = "/app/"});
        ETCDSCOPE_SOON(part("historyPage") && shows(u"red → green"_s));
        QVERIFY(!part("historyRestore") && !part("historyRevert"));
        Workspace::lead(view()->workspace("cluster"), ToPast{.item = "/app/colour", .revision = 2});
        ETCDSCOPE_SOON(part("timeTravelPage") && shows(u"red"_s));
        QVERIFY(!member.hasPendingConnections() && !peer.hasPendingConnections() &&
                view()->log().rowCount() == 0);
    }

    void nothingCanBeChangedAndNothingIsKept()
    {
        start({});
        part<QAbstractButton>("start.file")->click();
        choose(m_path);
        ETCDSCOPE_SOON(isOpen() && view()->workspace("access"));
        selectKey(*view(), "/app/colour");
        ETCDSCOPE_SOON(shows(u"green"_s));
        view()->session().setReadOnly(false);
        QVERIFY(view()->session().isReadOnly() && !part("session.lock")->isEnabled());
        for (const QPlainTextEdit *editor : view()->findChildren<QPlainTextEdit *>())
            QVERIFY(editor->isReadOnly() || !editor->isVisible());
        for (const char *id : {"session.readOnly", "session.keep", "session.signIn", "session.learnEndpoints",
                               "view.watch", "view.locks", "view.changes", "session.pinLog", "keys.stage",
                               "keys.loadFile", "keys.watch", "keys.copyPut", "keys.delete"})
            QVERIFY2(ActionRegistry::reasonOf(action(id)).contains(u"snapshot"), id);
        for (const QAction *one : m_run->window->actions().actions())
            QVERIFY(!one->isEnabled() || ActionRegistry::effectOf(one) != ActionRegistry::Effect::Writes);

        QVERIFY(m_run->window->close());
        m_run.reset();
        for (QDirIterator files(m_state->path(), QDir::Files, QDirIterator::Subdirectories);
             files.hasNext();) {
            QFile file(files.next());
            const QByteArray kept = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
            const bool listsRecentFiles = file.fileName().endsWith(u"window.ini");
            QVERIFY2((listsRecentFiles || !kept.contains("monday")) && !kept.contains("/app/"),
                     qPrintable(file.fileName()));
        }
        start({});
        QVERIFY(m_run->window->tabs().size() == 1 && m_run->window->startPage());
    }

    void aDamagedFileGivesOneSentence()
    {
        start({u"--snapshot"_s, m_files.filePath(u"none.db"_s)});
        ETCDSCOPE_SOON(shows(u"The file none.db does not exist."_s));
        openFromMenu(m_server.databasePath());
        QTRY_VERIFY(m_run->said().startsWith(u"A running etcd has locked data/db."));

        openFromMenu(copyWith(u"cut.db"_s, [](const QByteArray &bytes) { return bytes.left(10'000); }));
        QTRY_VERIFY(m_run->said().contains(u"truncated"));
        QCOMPARE(view()->summary().alert.word, u"Damaged"_s);

        const QString changed =
            copyWith(u"bit.db"_s, [](QByteArray bytes) { return bytes.replace("green", "greet"); });
        openFromMenu(changed);
        QTRY_VERIFY(m_run->said().contains(u"checksum mismatch"));
        QTRY_COMPARE(view()->summary().state, u"damaged snapshot at revision 6"_s);
        QVERIFY(QFile::resize(changed, 0));
        selectKey(*view(), "/app/colour");
        ETCDSCOPE_SOON(shows(u"The snapshot cannot be read any more."_s));
    }

    void aPackedFileOpensLikeAPlainOne()
    {
        const auto pack = [this](const QString &name, const QStringList &files) {
            const QString path = m_files.filePath(name);
            return QProcess::execute(u"tar"_s,
                                     QStringList{u"-czf"_s, path, u"-C"_s, m_files.path()} + files) == 0
                       ? path
                       : QString();
        };
        QVERIFY(!copyWith(u"notes"_s, [](const QByteArray &) { return "text"_ba; }).isEmpty());
        QVERIFY(!copyWith(u"tuesday.db"_s, std::identity()).isEmpty());
        const QString backup = pack(u"backup.tgz"_s, {u"notes"_s, u"monday.db"_s});
        start({u"--snapshot"_s, backup, u"--key"_s, u"/app/colour"_s});
        ETCDSCOPE_SOON(isOpen() && shows(u"green"_s) && view()->workspace("cluster"));
        view()->showWorkspace("cluster");
        ETCDSCOPE_SOON(shows(u"The SHA-256 matches."_s) && shows(u"tar.gz, "_s) && shows(u"|monday.db"_s));
        QVERIFY(m_run->window->close());
        m_run.reset();

        start({});
        const auto isRecent = [this] {
            const QAbstractItemModel *const list =
                m_run->connections() ? m_run->connections()->model() : nullptr;
            return list && !list->match(list->index(0, 0), Qt::DisplayRole, u"backup.tgz"_s, 1,
                                        Qt::MatchContains | Qt::MatchRecursive)
                                .isEmpty();
        };
        ETCDSCOPE_SOON(isRecent());
        openFromMenu(pack(u"week.tgz"_s, {u"monday.db"_s, u"tuesday.db"_s}));
        QTRY_VERIFY(m_run->said().startsWith(u"week.tgz contains several databases: monday.db, tuesday.db."));
        openFromMenu(pack(u"other.tgz"_s, {u"notes"_s}));
        QTRY_COMPARE(m_run->said(), u"other.tgz contains no etcd 3 snapshot, only notes."_s);
        openFromMenu(backup);
        ETCDSCOPE_SOON(isOpen());
    }

    void aSlowFileShowsItsProgressAndCanBeCancelled()
    {
        start({});
        QThreadPool &workers = *QThreadPool::globalInstance();
        const auto disk = std::make_shared<QSemaphore>();
        for (int i = 0; i < workers.maxThreadCount(); ++i)
            workers.start([disk] { (void)disk->tryAcquire(1, 30'000); });
        openFromMenu(m_path);
        ETCDSCOPE_SOON(part("start.fileProgress") && shows(u"Reading monday.db…"_s));
        part<QAbstractButton>("start.fileCancel")->click();
        QVERIFY(part("start.file") && !part("start.fileProgress"));
        disk->release(workers.maxThreadCount());
        QVERIFY(workers.waitForDone(1'000));
        QCoreApplication::sendPostedEvents();
        QVERIFY(!view());
    }

    void aLargeFileListsItsNewestKeysUntilItsTabOpens()
    {
        const QString path = copyWith(u"large.db"_s, [](const QByteArray &bytes) {
            return bytes + QByteArray(qsizetype(32) * 1024 * 1024, '\0');
        });
        // With one worker, the newest keys arrive before the whole file.
        QThreadPool &workers = *QThreadPool::globalInstance();
        const auto restore =
            qScopeGuard([&workers, count = workers.maxThreadCount()] { workers.setMaxThreadCount(count); });
        workers.setMaxThreadCount(1);
        start({u"--snapshot"_s, path});
        const QDeadlineTimer deadline(30'000);
        while (!part("start.firstKeys") && !view() && !deadline.hasExpired())
            QCoreApplication::processEvents();
        const auto *const list = part<QListWidget>("start.firstKeys");
        QVERIFY(list && !view() && shows(u"This list is incomplete."_s));
        QCOMPARE(list->count(), 2);
        QCOMPARE(list->item(0)->text(), u"/app/colour"_s);
        QCOMPARE(list->item(1)->text(), u"/app/leased"_s);
        ETCDSCOPE_SOON(isOpen());
        QVERIFY(!part("start.firstKeys"));
    }

    void aSavedSnapshotIsOfferedToBeOpened()
    {
        start({u"--endpoint"_s, m_server.url().toString(), u"--workspace"_s, u"cluster"_s});
        ETCDSCOPE_SOON(action("maintenance.snapshot") && action("maintenance.snapshot")->isEnabled());
        action("maintenance.snapshot")->trigger();
        choose(m_files.filePath(u"now.db"_s));
        ETCDSCOPE_SOON(part("snapshotOpen"));
        part<QAbstractButton>("snapshotOpen")->click();
        ETCDSCOPE_SOON(isOpen() && view()->session().name() == u"now.db" &&
                       m_run->window->sessions().size() == 2);
    }

    void theCommandLineTakesOneSource()
    {
        QCOMPARE(parseCommandLine({u"e"_s, u"--snapshot=a"_s, u"--endpoint=b"_s}, {}).exitCode, 2);
        QCOMPARE(parseCommandLine({u"e"_s, u"--snapshot="_s}, {}).exitCode, 2);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestSnapshotWindow, QApplication)
#include "tst_snapshotwindow.moc"
