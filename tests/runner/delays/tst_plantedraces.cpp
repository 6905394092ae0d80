// SPDX-License-Identifier: Apache-2.0
#include "core/base/async/background.h"
#include "tests/support/testclass.h"

#include <QTcpServer>
#include <QTcpSocket>
#include <QTest>

using namespace etcdscope;

/// Runs with the library of delays. Each function has the usual mistake: it waits for one result, and then
/// expects another that was asked for earlier. The delays have to expose that, and lose nothing.
class TestPlantedRaces : public QObject
{
    Q_OBJECT
    static constexpr int rounds = 40;

private slots:
    void anAnswerIsOvertakenByALaterOne()
    {
        QTcpServer server;
        QVERIFY(server.listen(QHostAddress::LocalHost));
        QTcpSocket first;
        QTcpSocket second;
        QList<QTcpSocket *> senders;
        for (QTcpSocket *const client : {&first, &second}) {
            client->connectToHost(QHostAddress::LocalHost, server.serverPort());
            ETCDSCOPE_SOON(server.hasPendingConnections());
            senders += server.nextPendingConnection();
        }
        int missed = 0;
        for (int round = 1; round <= rounds; ++round) {
            for (QTcpSocket *const sender : std::as_const(senders)) {
                sender->write("x");
                sender->flush();
            }
            ETCDSCOPE_SOON(second.bytesAvailable() == round);
            QTest::qWait(1);
            missed += first.bytesAvailable() < round;
            ETCDSCOPE_SOON(first.bytesAvailable() == round);
        }
        QVERIFY(missed > 0);
    }

    void aWorkerIsOvertakenByALaterOne()
    {
        QThreadPool::globalInstance()->setMaxThreadCount(2);
        int first = 0;
        int second = 0;
        int missed = 0;
        for (int round = 1; round <= rounds; ++round) {
            for (int *const result : {&first, &second})
                inBackground(
                    this, [round] { return round; }, [result](int value) { *result = value; });
            ETCDSCOPE_SOON(second == round);
            QTest::qWait(1);
            missed += first < round;
            ETCDSCOPE_SOON(first == round);
        }
        QVERIFY(missed > 0);
    }
};

ETCDSCOPE_TEST_MAIN(TestPlantedRaces, QCoreApplication)
#include "tst_plantedraces.moc"
