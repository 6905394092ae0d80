// SPDX-License-Identifier: Apache-2.0
#include "core/playground/loopbackports.h"
#include "tests/support/testclass.h"
#include "tests/support/window/changesfixture.h"
#include "ui/watch/watchworkspace.h"
#include "ui/workspace/clocktext.h"

#include <QAbstractItemModel>
#include <QAbstractItemView>
#include <QApplication>
#include <QByteArrayList>
#include <QClipboard>
#include <QFile>
#include <QFileInfo>
#include <QGuiApplication>
#include <QList>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

#include <functional>
#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Watches in the window, beside those of etcdctl and python-etcd.
class TestWatchWindow : public QObject, ChangesFixture
{
    Q_OBJECT

private slots:
    /// libdbus reads the address only once, when the first session opens.
    void initTestCase()
    {
        if (m_bus.says("guid="))
            qputenv("DBUS_SESSION_BUS_ADDRESS",
                    m_bus.output().mid(m_bus.output().indexOf("unix:")).split('\n').first());
    }
    void init() { begin(); }
    void cleanup() { end(); }

    /// Key, prefix, once, time-out and cancel, as in the documentation of aetcd3.
    void theDocumentedWatchesByHand()
    {
        settings.readOnly = true;
        ctl("put /doot/watch 0");
        show();
        QVERIFY(goTo("/doot/watch") && w->trigger("keys.watch") && w->select("watchList", "watching"));
        ctl("put /doot/watch 1");
        ctl("put /doot/watch 2");
        ctl("put /doot/other x");
        ETCDSCOPE_SOON(rows() == "3 /doot/watch changed 0 → 1|4 /doot/watch changed 1 → 2|");
        w->part<QAbstractItemView>("eventTable")->setCurrentIndex(model().index(1, 0));
        ETCDSCOPE_SOON(textOf("eventRows").contains("- 1\n+ 2"));
        QVERIFY(w->trigger("watch.copy"));
        ETCDSCOPE_SOON(QGuiApplication::clipboard()->text().contains(u"\"previous\":\"1\""));
        QVERIFY(w->trigger("watch.remove"));

        QVERIFY(ask("/doot/", "4") && w->click("watchOnce") && w->confirm("newWatch") &&
                w->select("watchList", "ended"));
        ETCDSCOPE_SOON(rows() == "4 /doot/watch changed 1 → 2|");
        QVERIFY(ask("/none", "") && w->type("watchTimeout", "1 s") && w->confirm("newWatch") &&
                w->select("watchList", "timed out"));
        QVERIFY(ask("/a", "1") && w->choose("watchExtent", "Key range") && w->type("watchEnd", "/e") &&
                w->choose("watchKinds", "Deletes only") && w->confirm("newWatch"));
        const QByteArray lease = QByteArray::number(leaseWithKeys(*server, 600, {"/doot/watch", "/z"}), 16);
        ctl("lease revoke " + lease);
        // The row says "lease ended" as soon as the server has confirmed that.
        ETCDSCOPE_SOON(rows().replace("lease ended", "deleted") ==
                       "8 /doot/watch deleted had lease " + lease.rightJustified(16, '0') + '|');
        QVERIFY(w->select("watchList", "All watches"));
        ETCDSCOPE_SOON(model().rowCount() == 4);
        QVERIFY(w->type("eventFilter", "OF /"));
        ETCDSCOPE_SOON(model().rowCount() == 1);
    }

    void pastEventsAreNotDatedNow()
    {
        ctl("put /a before-the-tab");
        show();
        const RevisionClock &clock = keys().feed().clock();
        ETCDSCOPE_SOON(!clock.marks().empty() && clock.marks().back().notBeyondAt > 0);
        ctl("put /a before-the-watch");
        ETCDSCOPE_SOON(clock.timeOf(3));
        const Watcher &watcher = show().watch(link(), {.since = {1}});
        ETCDSCOPE_SOON(watcher.count() == 2);
        ctl("put /a live");
        ETCDSCOPE_SOON(model().rowCount() == 3);
        const auto timeAt = [this](int row) { return model().index(row, 0).data().toString(); };
        QCOMPARE(timeAt(0), u"earlier"_s);
        QCOMPARE(timeAt(1), shortTimesText(*clock.timeOf(3)));
        QVERIFY(QTime::fromString(timeAt(2), u"HH:mm:ss.zzz"_s).isValid());
        QVERIFY(WatchEvent::fromLine(show().log().find(0)->toLine())->isPast);
    }

    void impossibleRevisionsAreRefused()
    {
        for (int i = 0; i < 6; ++i)
            ctl("put /a 1");
        ctl("compact 4");
        show();
        QVERIFY(ask("", ""));
        ETCDSCOPE_SOON(w->says("newWatchEffect", "from 5 to 8"));
        for (const QByteArray from : {"-1", "0", "4", "x", "99999999", "5", "r 8", "20"}) {
            QVERIFY(w->type("watchFrom", from));
            QCOMPARE(w->part("newWatchConfirm")->isEnabled(), from == "5" || from == "r 8" || from == "20");
        }
        QVERIFY(w->says("newWatchDanger", "future"));
    }

    void eventsEqualThoseOfEtcdctlThroughFaults_data() { bothTransports(); }
    void eventsEqualThoseOfEtcdctlThroughFaults()
    {
        QFETCH(const Transport, transport);
        for (const char *words : {"user add root:r", "user grant-role root root", "auth enable"})
            ctl(words);
        settings.transport = transport;
        settings.login = {.user = u"root"_s, .password = u"r"_s};
        const Watcher &watcher = show().watch(link(), {.since = {1}});
        const QList<std::function<void()>> faults{
            [] {}, [&] { relay->dropConnections(); },
            [&] {
                server->etcdctl({"--user=root:r", "user", "passwd", "root", "--interactive=false"},
                                "r\n"); // ends the token
                relay->dropConnections();
            },
            [&] {
                ctl("--user=root:r auth disable");
                server->kill();
                QVERIFY(server->restart());
            }};
        for (qsizetype i = 0; i < faults.size(); ++i) {
            faults[i]();
            for (const QByteArray words : {"put /a 1", "put /b 2", "del --prefix /"})
                ctl((i < 3 ? "--user=root:r " : "") + words);
            ETCDSCOPE_SOON(watcher.count() >= 4 * (i + 1));
        }
        equalsEtcdctl(2);
    }

    void aPausedWatchHoldsUpNoOtherAndMarksWhatItMissed()
    {
        const Watcher &other = show().watch(link(), {.since = {1}});
        QVERIFY(ask("/", "1") && w->confirm("newWatch") && w->trigger("watch.pause"));
        for (const QByteArray value : {"2", "3", "4", "5"})
            ctl("put /a " + value);
        ETCDSCOPE_SOON(other.count() == 4);
        ctl("compact 4");
        QCOMPARE(rows(), "");
        QVERIFY(w->trigger("watch.pause"));
        ETCDSCOPE_SOON(rows() == " Changes 2 to 4 are missing missed |5 /a changed 4 → 5|");
    }

    void aWatchGoesThroughTheGrpcProxy()
    {
        const quint16 port = freeLoopbackPorts(1).front();
        const QTemporaryDir folder;
        const auto startProxy = [&] {
            return std::make_unique<OtherClient>(
                u"etcd"_s,
                u"grpc-proxy start --data-dir=%1 --endpoints=127.0.0.1:%2 --listen-addr=127.0.0.1:%3 --advertise-client-url=127.0.0.1:%3"_s
                    .arg(folder.path())
                    .arg(server->port())
                    .arg(port)
                    .split(u' '));
        };
        auto proxy = startProxy();
        QVERIFY(proxy->says("listening"));
        settings = settingsAt(port, Transport::Grpc);
        const Watcher &watcher = show().watch(link(), {.since = {1}, .probeInterval = 500});
        ctl("put /a 1");
        ETCDSCOPE_SOON(watcher.count() == 1);
        QTest::qWait(1'200); // the watch is silent, so it is probed
        QVERIFY(!proxy->output().contains("panic"));
        proxy.reset();
        ctl("put /a 2");
        proxy = startProxy();
        ctl("del /a");
        ETCDSCOPE_SOON(watcher.count() == 3);
        equalsEtcdctl(2);
    }

    void aStreamThatDiesSilentlyIsReplaced()
    {
        open();
        SilencedStore store(keys().store());
        EventLog log;
        const Watcher watcher(store, log, 1, {.probeInterval = 300});
        ETCDSCOPE_SOON(watcher.state() == Watcher::State::Running);
        store.newest->blockSignals(true);
        ctl("put /a 1");
        ETCDSCOPE_SOON(watcher.count() == 1);
    }

    void aWatchThatFallsBehindStillKnowsRecentValues()
    {
        open();
        SilencedStore store(keys().store());
        EventLog log;
        const Watcher watcher(store, log, 1,
                              {.probeInterval = 600'000, .delivered = [] { return Position{1'000'000}; }});
        ETCDSCOPE_SOON(watcher.state() == Watcher::State::Running);
        for (qint64 events = 100; store.wantsPrevious && events < 100'000; events += 100) {
            fill(100);
            ETCDSCOPE_SOON(watcher.count() == events);
        }
        QVERIFY(!store.wantsPrevious);
        const qint64 first = log.end();
        for (const char *words : {"put /a 1", "put /a 2", "del /a"})
            ctl(words);
        ETCDSCOPE_SOON(log.end() == first + 3);
        QCOMPARE(log.find(first + 1)->previous.value_or(""), "1");
        QCOMPARE(log.find(first + 2)->previous.value_or(""), "2");
    }

    void v2BesidePythonEtcd()
    {
        if (!EtcdServer::hasV2() || !OtherClient::hasPythonModule("etcd"))
            QSKIP("no v2 API, or no python-etcd");
        begin(v2Options().arguments);
        settings.api = Profile::ApiChoice::V2;
        auto python = OtherClient::python(
            *server, "import etcd\nc = etcd.Client(port=port)\ni = c.write('/n/a', "
                     "1).modifiedIndex\nc.write('/n/a', 2)\nc.test_and_set('/n/a', 3, 2)\nc.delete('/n/a', "
                     "prevValue=3)\nc.write('/n/d/b', 4, ttl=1)\nfor n in range(6): print(c.read('/n', "
                     "wait=True, waitIndex=i + n, recursive=True, timeout=20).modifiedIndex)\nprint('done')");
        QVERIFY(python.says("done"));
        const QByteArrayList indexes = python.output().split('\n');
        show();
        QVERIFY(ask("/n/", indexes[0]) && w->confirm("newWatch"));
        QByteArray expected;
        for (const char *row :
             {" /n/a created 1|", " /n/a changed 1 → 2|", " /n/a compare-and-swap 2 → 3|",
              " /n/a compare-and-delete was 3|", " /n/d/b created 4|", " /n/d/b expired was 4|"})
            expected += "index " + indexes[expected.count('|')] + row;
        QTRY_COMPARE_WITH_TIMEOUT(rows(), expected, 30'000);
        QVERIFY(w->trigger("watch.pause") &&
                OtherClient::python(*server, "import etcd\nc = etcd.Client(port=port)\nfor n in range(1010): "
                                             "c.write('/x', n)\nc.write('/n/last', 1)\nprint('done')")
                    .says("done") &&
                w->trigger("watch.pause"));
        ETCDSCOPE_SOON(rows().contains("are missing") && rows().contains("/n/last"));
    }

    void aRecordingReplayedIntoAnEmptyClusterEqualsTheFirst()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"events.jsonl"_s);
        const Watcher &watcher = show().watch(link(), {.since = {1}});
        show().record(path);
        fill(150);
        ETCDSCOPE_SOON(watcher.count() == 150);
        server->etcdctl({"txn"}, "\nput \"/\\xff\" \"\\xfe\\r\\n\"\nput /nul \"a\\x00b\"\nput /mark "
                                 "\"\\ufeffa\"\nput /many/1001 \"\"\ndel --prefix /many/102\n\n\n");
        ETCDSCOPE_SOON(watcher.count() == 164);
        QVERIFY(w->view->session().jobs().isRunning(Job::Type::Recording));
        QVERIFY(w->says("watch.recordButton", "Stop") && w->trigger("watch.record"));
        ETCDSCOPE_SOON(w->says("watchMessage", "Recorded 164"));
        QVERIFY(!(QFile::permissions(path) & QFile::ReadOther));
        const QByteArray first = ctl("get --prefix /");

        begin();
        show().replay(path, 0.0001);
        ETCDSCOPE_SOON(model().rowCount() > 0);
        QVERIFY(model().rowCount() <= 150);
        w->part("replaySpeed")->setProperty("value", 1'000);
        QVERIFY(w->select("watchList", "ended · 164") && w->click("replayStage") &&
                w->click("replayReview") && apply());
        QCOMPARE(ctl("get --prefix /"), first);

        QFile::resize(path, QFileInfo(path).size() - 5);
        show().replay(path, 0);
        ETCDSCOPE_SOON(w->says("watchProblem", "line 164"));
        show().record(folder.filePath(u"missing/file"_s));
        ETCDSCOPE_SOON(w->says("watchMessage", "has stopped"));
    }

    void theLogIsBounded()
    {
        EventLog log;
        const QByteArray large(1024 * 1024, 'x');
        for (int i = 0; i < 1'000; ++i)
            log.add({.value = large});
        QVERIFY(log.end() - log.first() <= EventLog::mostBytes / large.size());
        for (int i = 0; i < EventLog::mostEvents + 5; ++i)
            log.add({.revision = i});
        QCOMPARE(log.find(log.first())->revision, 5);
    }

    void theDesktopHearsOfKeysButNotOfValues()
    {
        if (QStandardPaths::findExecutable(u"dbus-monitor"_s).isEmpty())
            QSKIP("no dbus-monitor");
        OtherClient monitor(u"dbus-monitor"_s, {});
        QVERIFY(monitor.says("NameLost"));
        ctl("put /<b> secret");
        show();
        QVERIFY(ask("/", "1") && w->click("watchNotify") && w->confirm("newWatch") &&
                monitor.says("/&lt;b&gt;: created"));
        QVERIFY(!monitor.output().contains("secret"));
    }

private:
    /// Lets a test silence a stream, as a proxy may.
    struct SilencedStore final : KeyStore
    {
        explicit SilencedStore(KeyStore &real)
            : store(real)
        {
        }
        Api api() const override { return store.api(); }
        StoreFeatures features() const override { return store.features(); }
        int pageLimit() const override { return store.pageLimit(); }
        Call<ReadResult> get(const QByteArray &key, const ReadOptions &options) override
        {
            return store.get(key, options);
        }
        std::unique_ptr<Listing> list(const ListQuery &query) override { return store.list(query); }
        Call<TransactionResult> commit(const Transaction &transaction) override
        {
            return store.commit(transaction);
        }
        std::unique_ptr<ChangeStream> watch(const WatchQuery &query) override
        {
            auto stream = store.watch(query);
            newest = stream.get();
            wantsPrevious = query.wantPrevious;
            return stream;
        }

        KeyStore &store;
        ChangeStream *newest = nullptr;
        bool wantsPrevious = false;
    };

    WatchWorkspace &show()
    {
        if (!w)
            open({watchWorkspace()});
        w->view->showWorkspace("watch");
        return *w->view->findChild<WatchWorkspace *>();
    }
    Link &link() { return *w->view->session().firstLink(); }
    bool ask(const QByteArray &key, const QByteArray &from)
    {
        return w->trigger("watch.new") && w->type("watchKey", key) && w->type("watchFrom", from);
    }
    QAbstractItemModel &model() { return *w->view->findChild<QAbstractItemView *>(u"eventTable"_s)->model(); }
    QByteArray rows()
    {
        QByteArray text;
        for (int row = 0; row < model().rowCount(); ++row) {
            for (int column = 1; column < 5; ++column)
                text += model().index(row, column).data().toString().toUtf8() + (column < 4 ? ' ' : '|');
        }
        return text;
    }
    void equalsEtcdctl(int revision)
    {
        QByteArray ours;
        for (qint64 i = 0; i < show().log().end(); ++i) {
            const WatchEvent &event = *show().log().find(i);
            ours += (event.isDeletion() ? "DELETE\n" : "PUT\n") + event.key + '\n' + event.value + '\n';
        }
        OtherClient theirs(*server, "watch --prefix / --rev=" + QByteArray::number(revision));
        QTRY_COMPARE_WITH_TIMEOUT(theirs.output(), ours, 30'000);
    }

    OtherClient m_bus{u"dbus-daemon"_s, {u"--session"_s, u"--print-address"_s}};
};

ETCDSCOPE_ETCD_TEST_MAIN(TestWatchWindow, QApplication)
#include "tst_watchwindow.moc"
