// SPDX-License-Identifier: Apache-2.0
#include "tests/support/etcdserver.h"
#include "tests/support/testclass.h"
#include "tests/support/window/rafttrace.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Runs each subcommand once on a real etcd. tests/cli has their options and their faults.
class TestSubcommands : public QObject
{
    Q_OBJECT

    EtcdServer m_server;
    QTemporaryDir m_folder;

    [[nodiscard]] QString snapshot() const { return m_folder.filePath(u"before.db"_s); }
    [[nodiscard]] static QStringList listedInTheHelp()
    {
        const QString help =
            QString::fromUtf8(outputOfProgram(QStringLiteral(ETCDSCOPE_PROGRAM), {u"help"_s}));
        const QString section = help.section(u"Subcommands"_s, 1).section(u"\n\n"_s, 0, 0);
        QStringList listed;
        for (const auto &match : QRegularExpression(u"\n  ([a-z]+) "_s).globalMatch(section))
            listed += match.captured(1);
        return listed;
    }

private slots:
    void initTestCase()
    {
        for (const char *variable : {"XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_CACHE_HOME"})
            qputenv(variable, m_folder.path().toUtf8());
        QVERIFY(m_server.start());
        m_server.etcdctl({"put", "/registry/namespaces/shop"},
                         R"({"apiVersion":"v1","kind":"Namespace","metadata":{"name":"shop","uid":"1"}})"
                         "\n");
        m_server.etcdctl({"put", "/app/limit", "seven"});
        m_server.etcdctl({"snapshot", "save", snapshot().toUtf8()});
        m_server.etcdctl({"put", "/app/broken.json", R"({"a": 1,})"});
    }

    void printsItsResult_data()
    {
        QTest::addColumn<QStringList>("arguments");
        QTest::addColumn<QByteArray>("printed");
        QTest::addColumn<QList<int>>("statuses");
        QStringList tried;
        const auto row = [&tried](const char *name, const QStringList &more, const char *printed,
                                  const QList<int> &statuses = {0}) {
            tried += QLatin1String(name);
            QTest::newRow(name) << QStringList{QLatin1String(name)} + more << QByteArray(printed) << statuses;
        };
        const QString live = u"--endpoint="_s + m_server.url().toString();
        row("find", {live, u"limit"_s}, "/app/limit\n");
        row("get", {live, u"/app/limit"_s}, "seven");
        row("diff", {live, u"--against"_s, snapshot()}, "/app/broken.json", {1});
        row("check", {live}, "/app/broken.json", {1});
        row("usage", {live}, "/registry/");
        row("manifests", {live, u"--namespace=shop"_s}, "kind: Namespace");
        // The verdict depends on the version of etcd, and on the load of the machine.
        row("report", {live}, "test", {0, 1});
        row("wal", {m_server.dataDirectory()}, "/app/limit");
        QCOMPARE(tried, listedInTheHelp());
    }
    void printsItsResult()
    {
        QFETCH(const QStringList, arguments);
        QFETCH(const QByteArray, printed);
        QFETCH(const QList<int>, statuses);
        int status = -1;
        const QByteArray output = outputOfProgram(QStringLiteral(ETCDSCOPE_PROGRAM), arguments, &status);
        QVERIFY2(output.contains(printed), output.constData());
        QVERIFY2(statuses.contains(status), QByteArray::number(status).constData());
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestSubcommands, QCoreApplication)
#include "tst_subcommands.moc"
