// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commandline.h"
#include "core/connections/profiles/profilestore.h"
#include "core/connections/session/session.h"
#include "core/edit/writes/keyspace.h"
#include "core/history/watch/eventlog.h"
#include "tests/support/dragposition.h"
#include "tests/support/etcdcluster.h"
#include "tests/support/etcdserver.h"
#include "tests/support/putonstage.h"
#include "tests/support/testclass.h"
#include "tests/support/tlscertificates.h"
#include "tests/support/window/programrun.h"
#include "tests/support/window/visiblepart.h"
#include "ui/watch/watchworkspace.h"
#include "ui/window/frame/sessionview.h"
#include "ui/workspace/workspace.h"

#include <QAbstractButton>
#include <QAction>
#include <QApplication>
#include <QDialog>
#include <QDir>
#include <QDropEvent>
#include <QFile>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QMenuBar>
#include <QMimeData>
#include <QTabWidget>
#include <QTcpServer>
#include <QTest>

#include <algorithm>
#include <memory>
#include <utility>

using namespace etcdscope;
using namespace Qt::StringLiterals;

#define START_SOON(condition)                                                                                \
    QTRY_VERIFY2_WITH_TIMEOUT(condition, qPrintable(rows().join(u'\n') + said()), 40'000)

/// The start page of the whole program: health, waiting work and files, with real servers.
class TestStartList : public QObject
{
    Q_OBJECT

    template<class T = QWidget> [[nodiscard]] T *part(const char *name) const
    {
        return visiblePart<T>(*m_run->window, name);
    }

    /// The window has no tab yet while the file of the command line is read.
    [[nodiscard]] QString said() const { return m_run->window->tabs().isEmpty() ? QString() : m_run->said(); }
    [[nodiscard]] SessionView *view() const { return m_run->window->currentSession(); }
    void trigger(const char *action) const
    {
        m_run->window->findChild<QAction *>(QLatin1String(action))->trigger();
    }

    [[nodiscard]] QModelIndexList indexes() const
    {
        const QAbstractItemModel *const model =
            m_run->connections() ? m_run->connections()->model() : nullptr;
        return model && model->rowCount() > 0 ? model->match(model->index(0, 0), Qt::DisplayRole, QString(),
                                                             -1, Qt::MatchContains | Qt::MatchRecursive)
                                              : QModelIndexList();
    }

    /// "name|health|seen|work"
    [[nodiscard]] QStringList rows() const
    {
        QStringList found;
        for (const QModelIndex &index : indexes()) {
            QStringList cells;
            for (int column = 0; column < index.model()->columnCount(); ++column)
                cells += index.siblingAtColumn(column).data().toString();
            found += cells.join(u'|');
        }
        return found;
    }

    [[nodiscard]] bool lists(const QString &text) const { return !rows().filter(text).isEmpty(); }

    void select(const QString &name) const
    {
        for (const QModelIndex &index : indexes()) {
            if (index.data().toString() == name)
                m_run->connections()->setCurrentIndex(index);
        }
    }

    void save(const QList<Profile> &profiles) const
    {
        ProfileStore store(m_folder->filePath(u"profiles.json"_s));
        store.load();
        for (const Profile &profile : profiles)
            store.add(profile);
        QVERIFY(store.saveNow());
    }

    [[nodiscard]] static Profile at(const QString &name, quint16 port)
    {
        Profile profile;
        profile.name = name;
        profile.endpoints = QStringList{u"127.0.0.1:%1"_s.arg(port)};
        return profile;
    }

    void start(const QStringList &arguments = {})
    {
        if (m_run)
            m_run->window->close();
        m_run.reset();
        const ParsedCommandLine parsed = parseCommandLine(QStringList{u"etcdscope"_s} + arguments, {});
        QCOMPARE(parsed.text, QString());
        m_run = std::make_unique<ProgramRun>(*m_folder, parsed.commandLine);
    }

    void enter(const QString &text) const
    {
        part<QLineEdit>("start.endpoint")->setText(text);
        part<QAbstractButton>("start.open")->click();
    }

    [[nodiscard]] bool isLive() const
    {
        return view() && view()->summary().level == SessionSummary::Level::Live;
    }

    [[nodiscard]] QString fileWith(const QByteArray &bytes) const
    {
        QFile file(m_folder->filePath(u"some.bin"_s));
        return file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size() ? file.fileName()
                                                                                    : QString();
    }

    [[nodiscard]] QByteArray stored(const QString &name) const
    {
        QFile file(m_folder->filePath(name));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    void drop(const QString &path) const
    {
        QMimeData data;
        data.setUrls({QUrl::fromLocalFile(path)});
        QDragEnterEvent enters(DragPosition(5, 5), Qt::CopyAction, &data, Qt::LeftButton, {});
        QDropEvent drops(QPointF(5, 5), Qt::CopyAction, &data, Qt::LeftButton, {});
        QCoreApplication::sendEvent(m_run->window, &enters);
        QCoreApplication::sendEvent(m_run->window, &drops);
    }

    /// Sends each key to where the focus is at that moment.
    void type(const QString &text) const
    {
        for (const QChar character : text)
            QTest::keyClick(QApplication::focusWidget(), character.toLatin1());
    }

    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {}) const
    {
        QTest::keyClick(QApplication::focusWidget(), key, modifiers);
    }

    [[nodiscard]] bool activate() const
    {
        m_run->window->activateWindow();
        return QTest::qWaitForWindowActive(m_run->window);
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<ProgramRun> m_run;

private slots:
    void init()
    {
        ETCDSCOPE_NEEDS_ETCD();
        m_folder = std::make_unique<QTemporaryDir>();
    }

    void cleanup() { m_run.reset(); }

    void enterOpensWhatTheNoteNames_data()
    {
        QTest::addColumn<QString>("note");
        QTest::addColumn<QString>("opened"); // a name, or an address
        QTest::addColumn<int>("shown");
        const auto row = [](const char *typed, const char *note, const char *opened, int shown) {
            QTest::newRow(typed) << QString::fromUtf8(note) << QString::fromUtf8(opened) << shown;
        };
        row("pay", "Enter opens “payments”.", "payments", 1);
        row("ments 0.0.1", "Enter opens “payments”.", "payments", 1);
        row("lab.eu", "Enter opens “lab.eu”.", "lab.eu", 1);
        row("127.0.0.1:3", "Enter connects to 127.0.0.1:3.", "127.0.0.1:3", 0);
        row("127.0.0.1:1", "Enter connects to 127.0.0.1:1.", "127.0.0.1:1", 1); // begins that of payments
        row("http://127.0.0.1:12", "Enter connects to 127.0.0.1:12.", "127.0.0.1:12", 1);
        row("127.0.0.1:3/etcd", "Found: 127.0.0.1:3, the base path /etcd", "127.0.0.1:3/etcd", 2);
        row("etcdctl --endpoints 127.0.0.1:3", "Found: 127.0.0.1:3", "127.0.0.1:3", 2);
    }

    void enterOpensWhatTheNoteNames()
    {
        QFETCH(QString, note);
        QFETCH(QString, opened);
        QFETCH(int, shown);
        save({at(u"payments"_s, 12), at(u"lab.eu"_s, 2)});
        start({u"--profile"_s, u"lab.eu"_s});
        START_SOON(view() && activate());
        press(Qt::Key_O, Qt::ControlModifier);
        QVERIFY(!m_run->connections()->selectionModel()->hasSelection());
        type(QString::fromLatin1(QTest::currentDataTag()));
        QCOMPARE(part<QLabel>("start.hint")->text(), note);
        QCOMPARE(rows().size(), shown);
        press(Qt::Key_Return);
        START_SOON(view());
        const SessionSettings &settings = view()->session().settings();
        QCOMPARE(settings.profile.isNull() ? settings.endpoints.current().authority() + settings.basePath
                                           : settings.name,
                 opened);
    }

    void theKeyboardMovesBetweenFieldAndList()
    {
        save({at(u"payments"_s, 12), at(u"lab"_s, 2)});
        start();
        QVERIFY(activate());
        auto *const field = part<QLineEdit>("start.endpoint");
        const auto note = [this] { return part<QLabel>("start.hint")->text(); };
        type(u"127.0.0.1:2"_s);
        press(Qt::Key_Down);
        QVERIFY(m_run->connections()->hasFocus());
        QCOMPARE(note(), u"Enter opens “lab”."_s);
        press(Qt::Key_F, Qt::ControlModifier);
        QCOMPARE(field->selectedText(), u"127.0.0.1:2"_s);
        press(Qt::Key_Escape);
        QVERIFY(rows().size() == 2 && note().startsWith(u"Find a connection"));
        press(Qt::Key_Down);
        type(u"la"_s);
        QVERIFY(field->hasFocus() && field->text() == u"la" && rows().size() == 1);

        // The address of a row's name is not that row.
        field->setText(u"https://lab"_s);
        QVERIFY2(note().startsWith(u"Enter connects to lab:2379"), qPrintable(note()));
        field->setText(u"lab"_s);
        press(Qt::Key_F4);
        QVERIFY(part<QDialog>("form"));
    }

    void newConnectionIsInTheFileMenuAndThePaletteOfEveryTab()
    {
        save({at(u"lab"_s, 2)});
        start({u"--profile"_s, u"lab"_s});
        START_SOON(view());
        for (const bool isOnStartPage : {false, true}) {
            if (isOnStartPage)
                m_run->window->showStartPage();
            QAction *const entry = m_run->window->menuBar()->actions().at(0)->menu()->actions().at(0);
            QCOMPARE(entry->text(), u"&New Connection…"_s);
            QCOMPARE(entry->shortcut().toString(), isOnStartPage ? u"Ctrl+N"_s : QString());
            entry->trigger();
            QVERIFY(part<QDialog>("form"));
            part<QDialog>("form")->reject();

            QVERIFY(activate());
            press(Qt::Key_K, Qt::ControlModifier);
            type(u"new conn"_s);
            press(Qt::Key_Return);
            START_SOON(part<QDialog>("form"));
            QTest::keyClicks(part("form.endpoints"), u"127.0.0.1:3"_s);
            const qsizetype before = m_run->window->sessions().size();
            QTest::keyClick(part("form.endpoints"), Qt::Key_Return);
            START_SOON(m_run->window->sessions().size() == before + 1);
        }
    }

    void checkAllWaitsForNobodyAndAsksNothing()
    {
        EtcdServer server;
        QTcpServer silent;
        QTcpServer guarded;
        QVERIFY(server.start() && silent.listen(QHostAddress::LocalHost) &&
                guarded.listen(QHostAddress::LocalHost));
        Profile mute = at(u"mute"_s, silent.serverPort());
        mute.connectTimeout = mute.callTimeout = 600'000;
        Profile withUser = at(u"user"_s, guarded.serverPort());
        withUser.user = u"nobody"_s;
        Profile tunnelled = at(u"far"_s, guarded.serverPort());
        tunnelled.tunnel.kind = TunnelSettings::Kind::Ssh;
        tunnelled.tunnel.host = withUser.endpoints.constFirst();
        save({mute, withUser, tunnelled, at(u"good"_s, server.port())});
        start();
        START_SOON(lists(u"good|Not checked yet"_s));
        QVERIFY(!silent.hasPendingConnections());

        trigger("checkAll");
        START_SOON(lists(u"good|Healthy, 1 member"_s));
        QVERIFY(lists(u"mute|Checking…"_s) && silent.hasPendingConnections());
        QVERIFY(lists(u"user|Not checked yet, Not checked: it needs a password"_s));
        QVERIFY(lists(u"far|Not checked yet, Not checked: it needs a tunnel"_s));
        QVERIFY(!guarded.hasPendingConnections() && !m_run->window->findChild<QDialog *>());

        server.kill();
        start();
        START_SOON(lists(u"good|Healthy"_s));
        trigger("checkAll");
        START_SOON(lists(u"good|Unreachable"_s) && lists(u"last seen"_s));
    }

    void aDeadMemberIsNotCalledWell()
    {
        EtcdCluster cluster;
        QVERIFY(cluster.start());
        const int leader = cluster.leader();
        save({at(u"trio"_s, cluster.at(leader).port())});
        start();
        trigger("checkAll");
        START_SOON(lists(u"trio|Healthy, 3 member"_s));
        cluster.killMember((leader + 1) % 3);
        trigger("checkAll");
        START_SOON(lists(u"2 of 3 member"_s));
        QVERIFY(!lists(u"Healthy"_s));
    }

    void aFullClusterSaysSo()
    {
        EtcdServer server({.arguments = {u"--quota-backend-bytes=65536"_s}});
        QVERIFY(server.start());
        bool isWritten = true;
        server.etcdctl({"put", "big"}, QByteArray(100'000, 'x'), &isWritten);
        QVERIFY(!isWritten);
        save({at(u"small"_s, server.port())});
        start();
        trigger("checkAll");
        START_SOON(lists(u"small|Unhealthy · Full: writes are refused"_s));

        ProfileStore store(m_folder->filePath(u"profiles.json"_s));
        store.load();
        Profile moved = store.profiles().constFirst();
        moved.endpoints = QStringList{u"127.0.0.1:1"_s};
        QVERIFY(store.replace(moved) && store.saveNow());
        START_SOON(lists(u"small|Not checked yet"_s));
    }

    void workAtAnAddressWaitsOpensAndIsDiscarded()
    {
        EtcdServer server;
        QVERIFY(server.start());
        const QString address = QString::fromLatin1(server.endpoint());
        start();
        enter(address);
        START_SOON(isLive() && view()->session().firstLink()->keys().workKeeper());
        putOnStage(view()->session().firstLink()->keys(), {Write::create("/c", "staged")});
        m_run->window->showStartPage();
        START_SOON(lists(address + u"|Healthy"_s) && lists(u"1 staged change"_s));

        m_run->settings.remove(u"start/recentAddresses"_s);
        m_run.reset();
        QFile::remove(m_folder->filePath(u"tabs.json"_s));
        start();
        START_SOON(lists(address + u"|Healthy"_s) && lists(u"1 staged change"_s));
        select(address);
        trigger("showWork");
        START_SOON(view() && view()->workspace("changes") && view()->workspace("changes")->badge() == 1);
        QVERIFY(view()->workspace("changes")->isVisible());

        m_run.reset();
        QFile::remove(m_folder->filePath(u"tabs.json"_s));
        start();
        START_SOON(lists(u"1 staged change"_s));
        select(address);
        trigger("discardWork");
        part<QAbstractButton>("connections.discard")->click();
        START_SOON(lists(address) && !lists(u"staged"_s));
    }

    void workThatCannotBeReadIsNotCalledNone()
    {
        EtcdServer server;
        QVERIFY(server.start());
        save({at(u"kept"_s, server.port())});
        start({u"--profile"_s, u"kept"_s});
        START_SOON(isLive() && view()->session().firstLink()->keys().drafts().isKept());
        putOnStage(view()->session().firstLink()->keys(), {Write::create("/c", "staged")});
        m_run.reset();
        const QFileInfoList files = QDir(m_folder->filePath(u"work"_s)).entryInfoList({u"*.work"_s});
        QVERIFY(!files.isEmpty() && QFile::resize(files.first().filePath(), 9));
        QFile::remove(m_folder->filePath(u"tabs.json"_s));
        start();
        START_SOON(lists(u"Local data cannot be read"_s));
    }

    void aTabKeepsTheAmpersandOfItsName()
    {
        save({at(u"a&b"_s, 1)});
        start({u"--profile"_s, u"a&b"_s});
        START_SOON(view());
        const auto *const tabs = m_run->window->findChild<QTabWidget *>();
        QCOMPARE(tabs->tabText(tabs->indexOf(view())), u"a&&b"_s);
    }

    void workThatIsOnlyInATabIsListedToo()
    {
        EtcdServer server;
        QVERIFY(server.start());
        Profile careful = at(u"careful"_s, server.port());
        careful.keepWork = false;
        save({careful});
        start({u"--profile"_s, u"careful"_s});
        START_SOON(isLive());
        putOnStage(view()->session().firstLink()->keys(), {Write::create("/c", "staged")});
        m_run->window->showStartPage();
        START_SOON(lists(u"1 staged change"_s));
        select(u"careful"_s);
        trigger("discardWork");
        part<QAbstractButton>("connections.discard")->click();
        QVERIFY(said().startsWith(u"This work is open in a tab"));
        trigger("showWork");
        QVERIFY(view() && m_run->window->sessions().size() == 1);
    }

    void aPastedLineConnectsAndComesBackWithoutItsPassword()
    {
        const TlsCertificates certificates;
        if (!certificates.isValid())
            QSKIP("openssl is not on PATH");
        EtcdServer server({.tls = &certificates});
        QVERIFY(server.start());
        start();
        enter(u"etcdctl --endpoints %1 --cacert %2 --user root:hunter2 put made 1"_s.arg(
            QString::fromLatin1(server.endpoint()), certificates.caFile()));
        START_SOON(isLive());
        QCOMPARE(view()->session().settings().login.password, u"hunter2"_s);
        QCOMPARE(server.etcdctl({"get", "made"}), QByteArray());
        start();
        QCOMPARE(m_run->window->findChild<QTabWidget *>(u"window.tabs"_s)->tabText(0),
                 QString::fromLatin1(server.endpoint()));
        START_SOON(isLive());
        for (const QString &name : {u"health.json"_s, u"tabs.json"_s, u"window.ini"_s})
            QVERIFY2(stored(name).contains(server.endpoint()) && !stored(name).contains("hunter2"),
                     qPrintable(name));
    }

    void aDataDirectoryOpensAndIsListed()
    {
        EtcdServer server;
        QVERIFY(server.start());
        server.stop();
        start({server.databasePath().chopped(qsizetype(qstrlen("/member/snap/db")))});
        START_SOON(view() && view()->session().snapshot());
        start();
        START_SOON(lists(u"data|Data directory · "_s));
        select(u"data"_s);
        trigger("open");
        START_SOON(view() && view()->session().snapshot());
        m_run->window->showStartPage();
        select(u"data"_s);
        trigger("forget");
        QVERIFY(rows().isEmpty());
    }

    void anExportWaitsForAClusterAndARecordingIsReplayed()
    {
        EtcdServer server;
        QVERIFY(server.start());
        start();
        const QString path = fileWith(R"({"format":"etcdscope-export","version":1})"
                                      "\n"
                                      R"({"key":"a","value":"1"})"
                                      "\n");
        drop(path);
        START_SOON(said().startsWith(u"some.bin is a file of keys."));
        enter(QString::fromLatin1(server.endpoint()));
        START_SOON(part("copyStart")); // the preview has run, and has folded the form away
        QCOMPARE(view()->findChild<QLineEdit *>(u"fromFile"_s)->text(), path);
        QCOMPARE(server.etcdctl({"get", "a"}), QByteArray());

        const auto previews = [this](const QString &start) {
            return part<QLabel>("copyEffect") && part<QLabel>("copyEffect")->text().startsWith(start);
        };
        for (const auto &[bytes, reading] :
             {std::pair{"key;value\n/a;etcdctl --endpoints=127.0.0.1:1 get a\n"_ba, u"Read as CSV."_s},
              {"shop:\n  port: 1\n"_ba, u"Read as YAML."_s},
              {QByteArray::fromHex("1f8b0800000000000203ab56d24f54b2523254aa05003e2cd24b0a000000"),
               u"Read as JSON (gzip)."_s}}) {
            drop(fileWith(bytes));
            START_SOON(previews(reading));
        }
        const QDir folder(m_folder->filePath(u"config"_s));
        QVERIFY(folder.mkpath(u"."_s) && QFile::copy(path, folder.filePath(u"db"_s)));
        drop(folder.path());
        START_SOON(part<QLineEdit>("toPrefix") &&
                   part<QAbstractButton>("fromSide")->text() == u"Source: config");

        drop(fileWith(R"({"event":"created","key":"a","revision":5,"seen":1000,"value":"1"})"
                      "\n"));
        const auto *const watch = qobject_cast<WatchWorkspace *>(view()->workspace("watch"));
        START_SOON(watch->isVisible() && watch->log().end() == 1);
    }

    void droppedConnectionsAreImported_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::newRow("ours") << QByteArray(
            R"({"format":"etcdscope-profiles","version":1,"profiles":[{"name":"theirs"}]})");
        QTest::newRow("dbx") << QByteArray(
            R"([{"name":"theirs","db_type":"etcd","host":"127.0.0.1","port":1}])");
    }

    void droppedConnectionsAreImported()
    {
        QFETCH(QByteArray, bytes);
        start();
        drop(fileWith(bytes));
        START_SOON(lists(u"theirs|"_s));
    }

    void droppedVariablesOfEtcdctlAreAConnectionAndNoKeys()
    {
        start();
        drop(fileWith("export ETCDCTL_ENDPOINTS=127.0.0.1:1\n"));
        const auto found = [this] {
            return std::ranges::any_of(m_run->window->findChildren<QLabel *>(), [](const QLabel *label) {
                return label->isVisible() && label->text().contains(u"127.0.0.1:1");
            });
        };
        START_SOON(found());
    }

    void otherFilesAreNamedForWhatTheyAre_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("named");
        QTest::newRow("gzip") << QByteArray("\x1f\x8b\x08") << u"is incomplete"_s;
        QTest::newRow("xz") << QByteArray("\xfd\x37zXZ") << u"is compressed with xz, which"_s;
        QTest::newRow("twice") << QByteArray::fromHex("1f8b080000000000020393efe60000edf4973e03000000")
                               << u"with gzip + gzip, which"_s;
        QTest::newRow("script") << QByteArray("#!/bin/sh\n"
                                              R"(# {"format":"etcdscope-export","version":1})")
                                << u"as a script"_s;
        QTest::newRow("etcdctl") << QByteArray("/shop/a\n1\n/shop/b\n2\n") << u"-w json"_s;
        QTest::newRow("pem") << QByteArray("-----BEGIN CERTIFICATE-----\n") << u"is a certificate"_s;
        QTest::newRow("empty") << QByteArray() << u"is not a snapshot"_s;
        QTest::newRow("binary") << QByteArray("\x7f\x01\x02\xfe\x03") << u"is not a snapshot"_s;
    }

    void otherFilesAreNamedForWhatTheyAre()
    {
        QFETCH(QByteArray, bytes);
        QFETCH(QString, named);
        start({fileWith(bytes)});
        START_SOON(said().contains(named));
        QVERIFY(rows().isEmpty());
    }

    void theOtherFilesOfAMemberLeadToItsDataDirectory()
    {
        EtcdServer server;
        QVERIFY(server.start());
        server.stop();
        const QDir wal(server.databasePath().replace(u"snap/db"_s, u"wal"_s));
        start({wal.entryInfoList({u"*.wal"_s}).value(0).filePath()});
        START_SOON(view() && view()->name().endsWith(u"(data directory)"));
        drop(wal.path());
        START_SOON(m_run->window->sessions().size() == 2);

        const QTemporaryDir elsewhere;
        QFile segment(wal.entryInfoList({u"*.wal"_s}).value(0).filePath());
        QVERIFY(segment.rename(elsewhere.filePath(u"0.wal"_s)));
        drop(segment.fileName());
        START_SOON(said().contains(u"is a WAL segment outside a data directory"));
    }
};

#undef START_SOON

ETCDSCOPE_TEST_MAIN(TestStartList, QApplication)
#include "tst_startlist.moc"
