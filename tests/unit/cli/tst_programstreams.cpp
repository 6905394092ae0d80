// SPDX-License-Identifier: Apache-2.0
#include "tests/support/testclass.h"
#include "tests/unit/cli/programfixture.h"

#include <QFile>
#include <QProcess>
#include <QProcessEnvironment>
#include <QTcpServer>
#include <QTest>

using namespace etcdscope;
using namespace Qt::StringLiterals;

class TestProgramStreams : public QObject
{
    Q_OBJECT

    using Kind = ProgramFixture::Kind;

    ProgramFixture m_fixture;

private slots:
    void pipesAndFilesGetTheExactBytes()
    {
        const QByteArray expected = ProgramFixture::keys().join('\n') + '\n';
        for (const Kind kind : {Kind::Console, Kind::Window}) {
            QProcess process;
            QCOMPARE(m_fixture.run(process, m_fixture.find(u"/"_s), kind), 0);
            QCOMPARE(process.readAllStandardOutput(), expected);

            QFile file(m_fixture.path(u"keys"_s));
            process.setStandardOutputFile(file.fileName());
            QCOMPARE(m_fixture.run(process, m_fixture.find(u"/"_s), kind), 0);
            QVERIFY(file.open(QIODevice::ReadOnly));
            QCOMPARE(file.readAll(), expected);
        }
    }

    void argumentsArriveAsTheyAre()
    {
        QProcess process;
        QCOMPARE(m_fixture.run(process, m_fixture.find(u"ße/ключ"_s)), 0);
        QCOMPARE(process.readAllStandardOutput(), "/grüße/ключ\n"_ba);
        QCOMPARE(m_fixture.run(process, m_fixture.find(u"*"_s)), 0); // would match the snapshot's file
        QCOMPARE(process.readAllStandardOutput(), "/*\n"_ba);
        QCOMPARE(m_fixture.run(process, m_fixture.find(u"没有"_s)), 1);
    }

    void helpAndMistakesHaveTheirStreamAndStatus()
    {
        for (const Kind kind : {Kind::Console, Kind::Window}) {
            QProcess process;
            QCOMPARE(m_fixture.run(process, {u"--help"_s}, kind), 0);
            const QByteArray help = process.readAllStandardOutput();
            QVERIFY2(help.contains(" etcdscope [") && !help.contains('\r'), help.constData());

            QCOMPARE(m_fixture.run(process, {u"--ключ"_s}, kind), 2);
            QCOMPARE(process.readAllStandardOutput(), QByteArray());
            const QByteArray mistake = process.readAllStandardError();
            QVERIFY2(mistake.startsWith("etcdscope: ") && mistake.contains("ключ"), mistake.constData());
        }
    }

    void variablesMayHaveOtherScripts()
    {
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
#ifdef Q_OS_WIN
        environment.insert(u"etcdctl_cacert"_s, u"скоро"_s);
#else
        environment.insert(u"ETCDCTL_CACERT"_s, u"скоро"_s);
#endif
        QTcpServer server;
        QVERIFY(server.listen(QHostAddress::LocalHost));
        QProcess process;
        process.setProcessEnvironment(environment);
        QCOMPARE(m_fixture.run(process, {u"find"_s, u"--endpoint"_s,
                                         u"https://127.0.0.1:%1"_s.arg(server.serverPort()), u"a"_s}),
                 2);
        const QByteArray mistake = process.readAllStandardError();
        QVERIFY2(mistake.contains("скоро"), mistake.constData());
    }

    /// Windows puts a link between quotes as it is, so a quote in the link begins further arguments.
    void aLinkBringsNoOtherArguments_data()
    {
        QTest::addColumn<QStringList>("added");
        QTest::newRow("an option of Qt") << QStringList{u"-platformpluginpath"_s, u"."_s};
        QTest::newRow("an option of ours") << QStringList{u"--version"_s};
        QTest::newRow("an errand") << QStringList{u"--screenshot"_s, u"picture.png"_s};
        QTest::newRow("a verb") << m_fixture.find(u"/"_s);
        QTest::newRow("the help of a verb") << QStringList{u"find"_s, u"--help"_s};
        QTest::newRow("a file") << QStringList{m_fixture.snapshot()};
    }

    void aLinkBringsNoOtherArguments()
    {
        QFETCH(QStringList, added);
        QProcess process;
        QCOMPARE(m_fixture.run(process, QStringList{u"--"_s, u"etcd://localhost/a"_s} + added, Kind::Window),
                 2);
        QCOMPARE(process.readAllStandardOutput(), QByteArray());
        QVERIFY(!process.readAllStandardError().contains("localhost"));
    }
};

ETCDSCOPE_TEST_MAIN(TestProgramStreams, QCoreApplication)
#include "tst_programstreams.moc"
