// SPDX-License-Identifier: Apache-2.0
#include "tests/support/testclass.h"

#include <QProcess>
#include <QTest>

#include <cstdio>
#include <limits>
#include <vector>

using namespace Qt::StringLiterals;

/// The sanitizers are at work in this program, and their report ends it with an error. Each row plants a
/// fault in a second process.
class TestSanitizers : public QObject
{
    Q_OBJECT

    static void commit(const QByteArray &fault)
    {
        const std::vector<int> numbers(size_t(fault.size()), std::numeric_limits<int>::max());
        const int *const first = numbers.data();
        std::printf("%d\n", fault == "address" ? first[numbers.size()] : *first + int(fault.size()));
    }

private slots:
    void aReportEndsTheProgram_data()
    {
        QTest::addColumn<QByteArray>("report");
        QTest::newRow("address") << "AddressSanitizer: heap-buffer-overflow"_ba;
        QTest::newRow("undefined") << "runtime error: signed integer overflow"_ba;
    }

    void aReportEndsTheProgram()
    {
#ifndef ETCDSCOPE_HAS_SANITIZERS
        QSKIP("this compiler has no sanitizers");
#endif
        QFETCH(const QByteArray, report);
        const QByteArray fault = QTest::currentDataTag();
        if (qEnvironmentVariableIsSet("ETCDSCOPE_PLANT_FAULT")) {
            commit(fault);
            return;
        }
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"ETCDSCOPE_PLANT_FAULT"_s, u"1"_s);
        QProcess second;
        second.setProcessEnvironment(environment);
        second.setProcessChannelMode(QProcess::MergedChannels);
        second.start(QCoreApplication::applicationFilePath(),
                     {u"tst_sanitizers"_s, u"aReportEndsTheProgram:"_s + QString::fromLatin1(fault)});
        QVERIFY(second.waitForFinished(120'000));
        const QByteArray output = second.readAll();
        QVERIFY2(output.contains(report), output.constData());
        QVERIFY(second.exitStatus() != QProcess::NormalExit || second.exitCode() != 0);
    }
};

ETCDSCOPE_TEST_MAIN(TestSanitizers, QCoreApplication)
#include "tst_sanitizers.moc"
