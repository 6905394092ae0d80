// SPDX-License-Identifier: Apache-2.0
#include "core/base/async/job.h"
#include "core/base/diagnosticlog.h"
#include "tests/support/testclass.h"

#include <QLoggingCategory>
#include <QRegularExpression>
#include <QTest>

#include <type_traits>

using namespace etcdscope;
using namespace Qt::StringLiterals;

static_assert(!std::is_constructible_v<LogWord, QByteArray> && !std::is_constructible_v<LogWord, QString>);

class TestDiagnosticLog : public QObject
{
    Q_OBJECT

private slots:
    void anErrorLeavesItsWordsBehind()
    {
        const std::optional<Error> error = Error{.kind = ErrorKind::NotFound,
                                                 .v2Code = 100,
                                                 .serverMessage = u"Key not found: /planted"_s,
                                                 .detail = u"password=planted"_s};
        logState(LogCategory::Writes, this, {Job::State::Failed, "after", error, "at", 7});
        const QString line = QString::fromUtf8(diagnosticLog().constLast());
        const QRegularExpression form(
            uR"(^\S+Z etcdscope.writes #\w+ Failed after not found \(100\) at 7$)"_s);
        QVERIFY2(line.contains(form), qPrintable(line));
    }

    void keepsTheLastThousandLines()
    {
        for (int i = 1; i <= 1'500; ++i)
            logState(LogCategory::Feed, this, {i});
        const QByteArrayList lines = diagnosticLog();
        QCOMPARE(lines.size(), 1'000);
        QVERIFY(lines.first().endsWith(" 501") && lines.last().endsWith(" 1500"));
    }

    void reachesTheTerminalOnlyOnRequest()
    {
        static int printed = 0;
        const QtMessageHandler former =
            qInstallMessageHandler([](QtMsgType, const QMessageLogContext &, const QString &) { ++printed; });
        logState(LogCategory::Tunnel, this, {"quiet"});
        const int byDefault = printed;
        QLoggingCategory::setFilterRules(u"etcdscope.tunnel.debug=true"_s);
        logState(LogCategory::Tunnel, this, {"printed"});
        logState(LogCategory::Storage, this, {"quiet"});
        QLoggingCategory::setFilterRules({});
        qInstallMessageHandler(former);
        QCOMPARE(byDefault, 0);
        QCOMPARE(printed, 1);
    }
};

ETCDSCOPE_TEST_MAIN(TestDiagnosticLog, QCoreApplication)
#include "tst_diagnosticlog.moc"
