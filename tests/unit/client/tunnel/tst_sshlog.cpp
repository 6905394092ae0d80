// SPDX-License-Identifier: Apache-2.0
#include "core/client/tunnel/sshlog.h"
#include "tests/support/testclass.h"

#include <QByteArray>
#include <QCoreApplication>
#include <QTest>

using namespace etcdscope;

/// What the log of ssh tells about its progress.
class TestSshLog : public QObject
{
    Q_OBJECT

private slots:
    void piecesOfAnySizeGiveTheSame()
    {
        const QByteArray login = "debug1: Local version string SSH-2.0-OpenSSH_9.2p1\r\n"
                                 "Welcome\nto nodedebug1: Next authentication method: publickey\r\n"
                                 "Authenticated to node ([127.0.0.1]:22) using \"publickey\".\r\n"
                                 "debug1: Entering interactive session.\r\n";
        const QByteArray forward = "debug2: channel 0: open confirm rwindow 2097152 rmax 32768\r\n"
                                   "Timeout, server node not responding.\r\n";
        for (qsizetype size = 1; size <= login.size(); ++size) {
            SshLog log;
            QByteArray plain;
            for (qsizetype at = 0; at < login.size(); at += size) {
                QVERIFY(!log.isLoggedIn());
                plain += log.parseOutput(login.mid(at, size));
            }
            QVERIFY(log.isLoggedIn() && !log.isForwarding());
            plain += log.parseOutput(forward);
            QVERIFY(log.isForwarding());
            QCOMPARE(plain, "Welcome\nto node\nTimeout, server node not responding.\r\n");
        }
    }

    void onlyTheFirstVersionCounts_data()
    {
        QTest::addColumn<QByteArray>("version");
        QTest::addColumn<bool>("marks");
        QTest::newRow("Windows 10") << QByteArray("OpenSSH_for_Windows_8.1") << false;
        QTest::newRow("Windows 11") << QByteArray("OpenSSH_for_Windows_8.6") << true;
        QTest::newRow("Git") << QByteArray("OpenSSH_10.0") << true;
        QTest::newRow("unknown") << QByteArray("Other_9.9") << false;
    }

    void onlyTheFirstVersionCounts()
    {
        QFETCH(QByteArray, version);
        QFETCH(bool, marks);
        SshLog log;
        QVERIFY(!log.marksServerPrompts());
        QCOMPARE(log.parseOutput("debug1: Local version string SSH-2.0-" + version +
                                 "\r\ndebug1: Local version string SSH-2.0-OpenSSH_9.9\n"),
                 QByteArray());
        QCOMPARE(log.marksServerPrompts(), marks);
    }
};

ETCDSCOPE_TEST_MAIN(TestSshLog, QCoreApplication)
#include "tst_sshlog.moc"
