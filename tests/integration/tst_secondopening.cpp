// SPDX-License-Identifier: Apache-2.0
#include "core/base/async/chained.h"
#include "core/coordination/leaseboard.h"
#include "core/keys/feed/indexcache.h"
#include "tests/integration/sessionfixture.h"
#include "tests/integration/storefixture.h"
#include "tests/support/fulldisk.h"
#include "tests/support/tcprelay.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QMetaEnum>
#include <QRegularExpression>
#include <QScopeGuard>
#include <QTemporaryDir>
#include <QThreadPool>

#include <csignal>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

using namespace etcdscope;

/// A session goes on from the key names of the one before. Whatever happened in between, its tree becomes
/// equal to what etcdctl lists.
class TestSecondOpening : public QObject
{
    Q_OBJECT

    struct Opened
    {
        std::unique_ptr<Session> session;
        QByteArrayList story; ///< the states of the feed, and why the file was ignored

        [[nodiscard]] KeySpace &keys() const { return session->firstLink()->keys(); }
    };

    [[nodiscard]] std::unique_ptr<Opened> open()
    {
        auto opened = std::make_unique<Opened>(Opened{std::make_unique<Session>(m_settings), {}});
        Opened *const one = opened.get();
        const auto tell = [one](auto value) {
            const QByteArray word = QMetaEnum::fromType<decltype(value)>().valueToKey(int(value));
            if (word != "Loading" && word != "Idle" && !one->story.endsWith(word))
                one->story += word;
        };
        connect(&one->session->cacheKeysIn(m_path), &IndexCache::ignored, this, tell);
        connect(one->session.get(), &Session::opened, this, [this, one, tell] {
            const LiveFeed &feed = one->keys().feed();
            tell(feed.state());
            connect(&feed, &LiveFeed::stateChanged, this, [&feed, tell] { tell(feed.state()); });
        });
        one->session->open();
        return opened;
    }

    /// What etcdctl lists, as root if there are users.
    [[nodiscard]] QByteArray listed(const QByteArray &prefix = {}) const
    {
        if (!m_settings.login.user.isEmpty())
            qputenv("ETCDCTL_USER", "root:rootpw");
        const auto unset = qScopeGuard([] { qunsetenv("ETCDCTL_USER"); });
        // Just after a user was changed, etcd 3.4 and 3.5 can read an outdated record of root and refuse it.
        QByteArray text;
        (void)QTest::qWaitFor([&] { return !(text = textOf(*m_server, prefix)).isEmpty(); });
        return text;
    }

    /// Opens a session, compares it at the moment when it calls itself live, and closes it.
    [[nodiscard]] QByteArray visit(const QByteArray &prefix = {})
    {
        const QByteArray expected = listed(prefix);
        auto opened = open();
        const bool isEqual = QTest::qWaitFor([&] { return isLive(*opened->session); }, 30'000) &&
                             QTest::qWaitFor([&] { return textOf(opened->keys().index()) == expected; },
                                             prefix.isEmpty() ? 0 : 10'000);
        const QByteArray story = opened->story.join(' ');
        opened.reset();
        QThreadPool::globalInstance()->waitForDone();
        return isEqual ? story : "differs after " + story;
    }

    [[nodiscard]] bool fill(const QByteArray &prefix, int count)
    {
        std::vector<std::pair<QByteArray, QByteArray>> entries;
        for (int i = 0; i < count; ++i)
            entries.emplace_back(prefix + QByteArray::number(i % 7) + '/' + QByteArray::number(i), "v");
        StoreFixture writer;
        return writer.open(m_server->url()) && writer.put(entries);
    }

    void change()
    {
        m_server->etcdctl({"put", "/a/1/1", "changed"});
        m_server->etcdctl({"put", "/a/new/key", "new"});
        m_server->etcdctl({"del", "--prefix", "/a/2/"});
    }

    /// Creates `count` keys, each in a revision of its own.
    void putOneByOne(int count)
    {
        StoreFixture writer;
        QVERIFY(writer.open(m_server->url()));
        int written = 0;
        for (int i = 0; i < count; ++i) {
            const PutStep put{"/busy/" + QByteArray::number(i), "1", LeaseChoice::detach()};
            letFinish(writer.store().commit({{}, {put}, {}}), &writer.network(),
                      [&written](const Result<TransactionResult> &) { ++written; });
        }
        QTRY_COMPARE_WITH_TIMEOUT(written, count, 60'000);
    }

    void compact()
    {
        const QByteArray status = m_server->etcdctl({"get", "x", "-w", "json"});
        const qint64 revision = QJsonDocument::fromJson(status)[u"header"][u"revision"].toInteger();
        m_server->etcdctl({"compact", QByteArray::number(revision)});
    }

    std::optional<EtcdServer> m_server;
    std::optional<QTemporaryDir> m_folder;
    QString m_path;
    SessionSettings m_settings;

private slots:
    void init()
    {
        QVERIFY(m_server.emplace().start() && fill("/a/", 1'500) && fill("/b/", 1'500));
        m_path = m_folder.emplace().filePath(QStringLiteral("names/a.names"));
        m_settings = settingsFor({m_server->url()});
        m_settings.api = Profile::ApiChoice::V3;
    }

    void changesComeByOneWatch_data()
    {
        QTest::addColumn<Transport>("transport");
        QTest::addColumn<QByteArray>("prefix");
        QTest::newRow("gRPC") << Transport::Grpc << QByteArray();
        QTest::newRow("gateway") << Transport::Gateway << QByteArray();
        QTest::newRow("a prefix") << Transport::Grpc << QByteArray("/a/");
    }

    void changesComeByOneWatch()
    {
        QFETCH(Transport, transport);
        QFETCH(QByteArray, prefix);
        const TcpRelay relay(m_server->port());
        m_settings.endpoints =
            settingsFor({QUrl(QStringLiteral("http://127.0.0.1:%1").arg(relay.port()))}).endpoints;
        m_settings.transport = transport;
        m_settings.prefixes = prefix.isEmpty() ? QByteArrayList() : QByteArrayList{prefix};
        QCOMPARE(visit(prefix), "Live");
        const qint64 listing = relay.bytesToClient();
        QCOMPARE(visit(prefix), "CatchingUp Live");
        QVERIFY(relay.bytesToClient() - listing < listing / 4);
        change();
        m_server->etcdctl({"put", "/b/outside", "1"});
        QCOMPARE(visit(prefix), "CatchingUp Live");
        QCOMPARE(visit(prefix), "CatchingUp Live");
    }

    void compactedChangesAreCompared()
    {
        QCOMPARE(visit(), "Live");
        change();
        compact();
        QCOMPARE(visit(), "CatchingUp Comparing Reconnecting Live");
        QCOMPARE(visit(), "CatchingUp Live");
    }

    void aSuccessorMissesNoChange()
    {
        QCOMPARE(visit(), "Live");
        putOneByOne(1'500);
        change();
        QCOMPARE(visit(), "CatchingUp Live");
        QCOMPARE(visit(), "CatchingUp Live");
    }

    void noWatchStartsFarBack()
    {
        QCOMPARE(visit(), "Live");
        putOneByOne(2'001);
        change();
        QCOMPARE(visit(), "CatchingUp Comparing Reconnecting Live");
    }

    void aRestoredBackupIsListedAnew_data()
    {
        QTest::addColumn<int>("later");
        QTest::newRow("behind") << 0;
        QTest::newRow("as far") << 300;
        QTest::newRow("further") << 900;
    }

    void aRestoredBackupIsListedAnew()
    {
        QFETCH(int, later);
        QVERIFY(m_server->saveBackup());
        change();
        QCOMPARE(visit(), "Live");
        QVERIFY(m_server->restoreBackup() && fill("/later/", later));
        QVERIFY(visit().endsWith("OtherHistory Live"));
        QCOMPARE(visit(), "CatchingUp Live");
    }

    /// A script has filled it, so its id, its revision and its last change are the same.
    void aClusterThatWasFilledAnewIsListedAnew_data()
    {
        QTest::addColumn<int>("keys");
        QTest::newRow("many other keys") << 1'500;
        QTest::newRow("one other key") << 1;
    }

    void aClusterThatWasFilledAnewIsListedAnew()
    {
        QFETCH(int, keys);
        QVERIFY(m_server->saveBackup() && m_server->restoreBackup() && fill("/one/", keys));
        m_server->etcdctl({"put", "/ready", "1"});
        QCOMPARE(visit(), "Live");
        QVERIFY(m_server->restoreBackup() && fill("/two/", keys));
        m_server->etcdctl({"put", "/ready", "1"});
        QCOMPARE(visit(), "CatchingUp OtherHistory Live");
    }

    void aPipeIsNotRead()
    {
        QVERIFY(QDir().mkpath(QFileInfo(m_path).path()) && mkfifo(qPrintable(m_path), 0600) == 0);
        QCOMPARE(visit(), "Damaged Live");
    }

    /// It even has the same last change at the same revision.
    void anotherClusterIsListedAnew()
    {
        m_server->etcdctl({"put", "/last", "1"});
        QCOMPARE(visit(), "Live");
        QVERIFY(m_server.emplace().start() && fill("/c/", 1'500) && fill("/d/", 1'500));
        m_server->etcdctl({"put", "/last", "1"});
        m_settings.endpoints = settingsFor({m_server->url()}).endpoints;
        QCOMPARE(visit(), "CatchingUp OtherHistory Live");
    }

    void aUserSeesOnlyWhatHeMayRead()
    {
        EtcdAccounts accounts(*m_server);
        QVERIFY(accounts.addRole("a", "/a/") && accounts.add("ada", "pw", "a") && accounts.enable());
        m_settings.login = {QStringLiteral("root"), QStringLiteral("rootpw")};
        QCOMPARE(visit(), "Live");
        m_settings.login = {QStringLiteral("ada"), QStringLiteral("pw")};
        QCOMPARE(visit("/a/"), "Failed OtherKeys Live");
        QCOMPARE(visit("/a/"), "Failed CatchingUp Live");
        QVERIFY(accounts.run({"user", "grant-role", "ada", "root"}, true));
        QCOMPARE(visit(), "OtherKeys Live");
        QVERIFY(accounts.run({"user", "revoke-role", "ada", "root"}, true));
        QCOMPARE(visit("/a/"), "CatchingUp OtherKeys Failed Live");
    }

    void twoSessionsShareTheFile()
    {
        QCOMPARE(visit(), "Live");
        auto first = open();
        QTRY_VERIFY_WITH_TIMEOUT(isLive(*first->session), 30'000);
        m_server->etcdctl({"put", "/seen-by-both", "1"});
        QTRY_VERIFY(first->keys().index().find("/seen-by-both"));
        first->session->close();
        change();
        QCOMPARE(visit(), "CatchingUp Live");
        first.reset(); // writes older names over the newer ones
        QThreadPool::globalInstance()->waitForDone();
        QCOMPARE(visit(), "CatchingUp Live");
    }

    void leasesAreKnownAgain()
    {
        const QByteArray lease = m_server->etcdctl({"lease", "grant", "600"}).split(' ').value(1);
        m_server->etcdctl({"put", "--lease=" + lease, "/leased", "1"});
        QCOMPARE(visit(), "Live");
        const auto opened = open();
        QTRY_VERIFY_WITH_TIMEOUT(isLive(*opened->session), 30'000);
        const auto isKnown = [&] {
            const KnownLease *known =
                opened->session->firstLink()->leaseBoard()->find(lease.toLongLong(nullptr, 16));
            return known && known->keyCount == 1;
        };
        // etcd 3.7 lists keys without their leases, so the session asks for those once it is live.
        if (opened->keys().index().hasUnknownLeases())
            QTRY_VERIFY_WITH_TIMEOUT(isKnown(), 30'000);
        QVERIFY(isKnown());
    }

    void aDamagedFileIsIgnored()
    {
        QCOMPARE(visit(), "Live");
        QVERIFY(QFile::resize(m_path, QFile(m_path).size() - 5));
        change();
        QCOMPARE(visit(), "Damaged Live");
        QCOMPARE(visit(), "CatchingUp Live");
    }

    void aFullDiskLeavesTheFormerFile()
    {
        QCOMPARE(visit(), "Live");
        change();
        auto opened = open();
        QTRY_VERIFY_WITH_TIMEOUT(isLive(*opened->session), 30'000);
        QTest::ignoreMessage(QtWarningMsg, QRegularExpression(QStringLiteral("could not be kept")));
        {
            const FullDisk disk;
            opened.reset();
            QThreadPool::globalInstance()->waitForDone();
        }
        QCOMPARE(QFileInfo(m_path).dir().entryList(QDir::Files).size(), 1);
        QCOMPARE(visit(), "CatchingUp Live");
    }

    void aKillWhileKeepingLeavesTheFormerFile()
    {
        QCOMPARE(visit(), "Live");
        const Result<IndexImage> image = readIndexFile(m_path);
        const pid_t child = fork();
        if (child == 0) { // is killed when it has written 300 bytes
            const rlimit limit{300, 300};
            std::signal(SIGXFSZ, [](int) { raise(SIGKILL); });
            setrlimit(RLIMIT_FSIZE, &limit);
            _exit(bool(writeIndexFile(m_path, *image)));
        }
        int status = 0;
        QVERIFY(waitpid(child, &status, 0) == child && WIFSIGNALED(status) && WTERMSIG(status) == SIGKILL);
        change();
        QCOMPARE(visit(), "CatchingUp Live");
    }

    void partOfTheKeysIsNotKept()
    {
        m_settings.loadMode = LoadMode::OnDemand;
        auto opened = open();
        QTRY_VERIFY_WITH_TIMEOUT(isLive(*opened->session), 30'000);
        opened.reset();
        QThreadPool::globalInstance()->waitForDone();
        QVERIFY(!QFile::exists(m_path));
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestSecondOpening, QCoreApplication)
#include "tst_secondopening.moc"
