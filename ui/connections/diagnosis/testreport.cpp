// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/diagnosis/testreport.h"

#include "core/client/net/endpoints/unixendpoint.h"
#include "core/client/net/tls/tlscause.h"
#include "core/client/net/tls/tlsidentity.h"
#include "ui/connections/diagnosis/testtext.h"
#include "ui/connections/tlstext.h"
#include "ui/workspace/sheets/question.h"

#include <QCoreApplication>
#include <QLocale>

namespace etcdscope {

namespace {

struct TestReport
{
    Q_DECLARE_TR_FUNCTIONS(TestReport)
};

/// Removes the accepted fingerprints that no endpoint presents any more. Keeps all of them if an endpoint has
/// shown no certificate, because it may still use one.
QByteArrayList fingerprintsInUse(const ConnectionTest &test, QByteArrayList accepted)
{
    QByteArrayList shown;
    for (const ConnectionTest::EndpointResult &result : test.results()) {
        if (!result.chain.isEmpty())
            shown << fingerprintOf(result.chain.first());
        else if (!result.isOlder)
            return accepted;
    }
    accepted.removeIf([&shown](const QByteArray &fingerprint) { return !shown.contains(fingerprint); });
    return accepted;
}

} // namespace

StatusDot::State dotOf(ConnectionTest::State state)
{
    switch (state) {
    case ConnectionTest::State::Running:
        return StatusDot::State::Working;
    case ConnectionTest::State::Passed:
        return StatusDot::State::Live;
    case ConnectionTest::State::Warned:
        return StatusDot::State::Stale;
    case ConnectionTest::State::Failed:
        return StatusDot::State::Error;
    case ConnectionTest::State::Waiting:
    case ConnectionTest::State::Skipped:
        break;
    }
    return StatusDot::State::Idle;
}

QString stageTimeText(qint64 microseconds)
{
    if (microseconds <= 0)
        return {};
    return TestReport::tr("%1 ms").arg(
        QLocale().toString(double(microseconds) / 1000, 'f', microseconds < 9'950 ? 1 : 0));
}

QString testedEndpointName(const ConnectionTest::EndpointResult &result)
{
    return result.isOlder ? TestReport::tr("%1 (port of etcd 0.4, for the v2 API)", "an endpoint")
                                .arg(endpointText(result.endpoint))
                          : endpointText(result.endpoint);
}

QString testReport(const ConnectionTest &test)
{
    QStringList lines;
    if (const std::optional<Error> &error = test.settingsError())
        return error->toString();
    for (const ConnectionTest::EndpointResult &result : test.results()) {
        lines += testedEndpointName(result);
        for (int i = 0; i < ConnectionTest::stageCount; ++i) {
            const auto which = ConnectionTest::Stage(i);
            const ConnectionTest::StageResult &stage = result.stage(which);
            if (which == ConnectionTest::Stage::Tunnel && stage.state == ConnectionTest::State::Skipped)
                continue;
            QStringList parts{QStringLiteral("  ") + stageName(which), stateText(stage.state),
                              stageTimeText(stage.microseconds)};
            parts +=
                stage.cause == ConnectionTest::Cause::None ? findingText(result, which) : causeText(stage);
            if (stage.error)
                parts += stage.error->toString();
            parts.removeAll(QString());
            lines += parts.join(u'\t');
        }
    }
    return lines.join(u'\n');
}

void showServerCertificate(const ConnectionTest &test, const ConnectionTest::EndpointResult &result,
                           const QByteArrayList &accepted, QWidget *parent,
                           const std::function<void(const QByteArrayList &)> &accept)
{
    const ConnectionTest::StageResult &stage = result.stage(ConnectionTest::Stage::Tls);
    const QSslCertificate &certificate = result.chain.first();
    const QByteArray fingerprint = fingerprintOf(certificate);
    // Show the host names last. Anybody can choose them, and could imitate a fingerprint line with one.
    const QString names = u'\n' + TestReport::tr("Valid for: %1").arg(validNames(certificate));
    if (!canAccept(stage.tlsCause())) {
        ask(*parent, {.name = "test.question",
                      .title = endpointText(result.endpoint),
                      .text = TestReport::tr("SHA-256: %1", "fingerprint").arg(fingerprintText(fingerprint)) +
                              QStringLiteral("\n\n") + certificateText(certificate) + names,
                      .cancel = {TestReport::tr("Close")}});
        return;
    }
    ask(*parent,
        {.name = "test.question",
         .title = TestReport::tr("Accept this certificate for %1?").arg(endpointText(result.endpoint)),
         .text =
             TestReport::tr(
                 "SHA-256: %1\n\nCheck this fingerprint with the cluster's administrator. Otherwise an "
                 "attacker "
                 "could read and change everything.\n\n%2\n\nThe certificate claims, without proof: %3")
                 .arg(fingerprintText(fingerprint), causeText(stage), certificateText(certificate) + names),
         .answers = {{TestReport::tr("&Accept"), "test.accepts",
                      [accept, all = fingerprintsInUse(test, accepted) << fingerprint] { accept(all); }}},
         .cancel = {TestReport::tr("&Do Not Accept")}});
}

} // namespace etcdscope
