// SPDX-License-Identifier: Apache-2.0
#include "tests/support/etcdserver.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QImage>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QTcpServer>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The window's options that docs/command-line.md shows, given to the program itself.
class TestReleaseFlags : public QObject
{
    Q_OBJECT

    /// Starts the program in the folder. In `words`, URL stands for the server.
    void start(QProcess &process, const QString &words) const
    {
        QProcessEnvironment variables = QProcessEnvironment::systemEnvironment();
        for (const QString &name : {u"XDG_CONFIG_HOME"_s, u"XDG_DATA_HOME"_s, u"XDG_CACHE_HOME"_s})
            variables.insert(name, m_folder.path());
        variables.insert(u"QT_QPA_PLATFORM"_s, u"offscreen"_s);
        process.setProcessEnvironment(variables);
        process.setWorkingDirectory(m_folder.path());
        QFile::remove(m_folder.filePath(u"out.png"_s));
        process.start(QStringLiteral(ETCDSCOPE_PROGRAM),
                      QString(words).replace(u"URL"_s, m_server.url().toString()).split(u' '));
    }

    /// Returns the program's complaint if it fails.
    QString run(const QString &words)
    {
        QProcess process;
        start(process, words);
        const bool isGood = process.waitForFinished(100'000) &&
                            process.exitStatus() == QProcess::NormalExit && process.exitCode() == 0;
        m_output = process.readAllStandardOutput();
        return isGood ? QString()
                      : u"failed: "_s + QString::fromUtf8(process.readAllStandardError()) +
                            measured().value(measured().size() - 1)[u"error"].toString();
    }

    QList<QJsonObject> measured() const
    {
        QList<QJsonObject> lines;
        QFile file(m_folder.filePath(u"out.json"_s));
        for (const bool isOpen = file.open(QIODevice::ReadOnly); isOpen && !file.atEnd();)
            lines += QJsonDocument::fromJson(file.readLine()).object();
        return lines;
    }

    // --measure-folder writes large transactions.
    EtcdServer m_server{{.arguments = QStringList{u"--max-txn-ops=2000"_s} +
                                      (EtcdServer::hasV2() ? v2Options().arguments : QStringList())}};
    QTemporaryDir m_folder;
    QByteArray m_output;

private slots:
    void initTestCase()
    {
        QVERIFY(m_server.start());
        QByteArray puts = "\nput /other/a v\n";
        for (int i = 100; i < 200; ++i)
            puts += "put /flat/key" + QByteArray::number(i) + " v\n";
        QVERIFY(m_server.etcdctl({"txn"}, puts + "\n\n").startsWith("SUCCESS"));
        m_server.etcdctl({"snapshot", "save", QFile::encodeName(m_folder.filePath(u"a.db"_s))});
    }

    void helpAndVersion()
    {
        for (const QString &flag : {u"-h"_s, u"--help"_s, u"-v"_s, u"--version"_s}) {
            QCOMPARE(run(flag), QString());
            QVERIFY(m_output.contains(flag.contains(u'h') ? "--measure <FILE>" : "etcdscope "));
        }
    }

    void theHelpHasTheOptionsOfTheDocs()
    {
        const auto optionsIn = [](const QByteArray &text, const QString &pattern) {
            QStringList options;
            for (const auto &match : QRegularExpression(pattern).globalMatch(QString::fromUtf8(text)))
                options += match.captured(1);
            options.removeDuplicates();
            options.sort();
            return options;
        };
        QFile docs(QFileInfo(QStringLiteral(__FILE__)).path() + u"/../../../docs/command-line.md"_s);
        QVERIFY(docs.open(QIODevice::ReadOnly));
        QCOMPARE(run(u"--help"_s), QString());
        QCOMPARE(optionsIn(m_output, uR"((?:\n  |, )(--[a-z-]+))"_s),
                 optionsIn(docs.readAll(), uR"((?:\n\| |`, )`(--[a-z-]+))"_s));
    }

    void screenshots_data()
    {
        QTest::addColumn<bool>("needsV2");
        QTest::newRow("--endpoint URL --api v3 --transport grpc --load on-demand --theme dark --expand "
                      "/flat/ --key /flat/key100")
            << false;
        QTest::newRow("--endpoint URL --api v2 --version-prefix /v2 --load everything --theme system")
            << true;
        QTest::newRow("--endpoint URL --api v2 --quorum") << true;
        QTest::newRow("--playground --theme light") << false;
        QTest::newRow("--snapshot a.db") << false;
        QTest::newRow("--endpoint URL --api auto --transport gateway --workspace cluster") << false;
        QTest::newRow("--endpoint URL/etcd --api v3 --transport grpc") << false; // gRPC ignores the path
    }

    void screenshots()
    {
        QFETCH(const bool, needsV2);
        if (needsV2 && !EtcdServer::hasV2())
            QSKIP("this etcd has no v2 API");
        QCOMPARE(run(QLatin1String(QTest::currentDataTag()) + u" --size 900x700 --screenshot out.png"_s),
                 QString());
        QCOMPARE(QImage(m_folder.filePath(u"out.png"_s)).size(), QSize(900, 700));
    }

    void prefixBasePathAndState()
    {
        // etcd has nothing below this path, and gRPC does not use it.
        QCOMPARE(
            run(u"--endpoint URL --api v3 --transport grpc --base-path /etcd --prefix /other/ --measure out.json --measure-seconds 0 --measure-state state"_s),
            QString());
        QCOMPARE(measured().constLast()[u"keys"].toInt(), 1);
        QVERIFY(measured().constLast().contains(u"closed_ms"));
    }

    /// --measure and --screenshot know no saved connections, so this run has to be ended.
    void profile()
    {
        QTcpServer cluster;
        QVERIFY(cluster.listen(QHostAddress::LocalHost) && QDir(m_folder.path()).mkpath(u"etcdscope"_s));
        QFile file(m_folder.filePath(u"etcdscope/profiles.json"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        const QJsonObject kept{{u"name"_s, u"kept"_s},
                               {u"id"_s, u"be7db236-ead9-4bfd-96a6-72ab24609cd1"_s},
                               {u"endpoints"_s, QJsonArray{u"127.0.0.1:%1"_s.arg(cluster.serverPort())}}};
        file.write(QJsonDocument(QJsonObject{{u"format"_s, u"etcdscope-profiles"_s},
                                             {u"version"_s, 1},
                                             {u"profiles"_s, QJsonArray{kept}}})
                       .toJson());
        file.close();
        QProcess process;
        start(process, u"--profile kept"_s);
        const bool hasConnected = cluster.waitForNewConnection(60'000);
        process.kill();
        QVERIFY(process.waitForFinished() && hasConnected);
    }

    void measureWritesItsMembers()
    {
        QCOMPARE(
            run(u"--endpoint URL --api v3 --measure out.json --measure-seconds 0 --measure-search y19 --measure-folder /flat/"_s),
            QString());
        QList<QJsonObject> lines = measured();
        QVERIFY(!lines.isEmpty());
        const QJsonObject result = lines.takeLast();
        QStringList members =
            u"longest_gap_us gaps_above_16ms vm_hwm_kib keys changes last_change_unix_ms search_slowest_ms folder_slowest_ms"_s
                .split(u' ');
        for (const QString &stretch : u"window first_rows live arrived search folder after"_s.split(u' '))
            members << stretch + u"_ms"_s << stretch + u"_longest_gap_us"_s;
        for (const QString &member : std::as_const(members))
            QVERIFY2(result[member].isDouble(), qPrintable(member));
        for (const QJsonObject &line : std::as_const(lines))
            QCOMPARE(line.keys().join(u' '), line.contains(u"act")
                                                 ? u"act longest_gap_us ms name"_s
                                                 : u"gaps_above_16ms longest_gap_us stretch until_ms"_s);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestReleaseFlags, QCoreApplication)
#include "tst_releaseflags.moc"
