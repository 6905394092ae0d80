// SPDX-License-Identifier: Apache-2.0
//
// Monitors a cluster as a background tab does, and prints its health as one line of JSON each second. It
// takes the connection options of `etcdscope report`, and ends after ten minutes.
#include "app/cli/console.h"
#include "app/cli/sourceoptions.h"
#include "app/cli/verbsource.h"
#include "core/cluster/health/polling/clustermonitor.h"
#include "core/connections/session/session.h"
#include "ui/text/cluster/findingtext.h"
#include "ui/text/report/reportchecks.h"

#include <QCommandLineParser>
#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcessEnvironment>
#include <QTextStream>
#include <QTimer>

using namespace etcdscope;

namespace {

void printHealth(const ClusterState &state)
{
    const Health health = Health::of(state);
    QJsonArray findings;
    for (const Cause &cause : groupByCause(health.findings)) {
        const FindingText text = FindingText::of(cause, state, false);
        findings += QJsonObject{
            {QStringLiteral("id"), QLatin1String(ClusterFinding::traitsOf(cause.finding.kind).id)},
            {QStringLiteral("text"), QString(text.headline + u' ' + text.advice)}};
    }
    QJsonObject line{{QStringLiteral("findings"), findings}};
    addChecksToJson(line, health, state);
    QTextStream(stdout) << QJsonDocument(line).toJson(QJsonDocument::Compact) << Qt::endl;
}

} // namespace

int main(int argc, char **argv)
{
    const QCoreApplication application(argc, argv);
    QCommandLineParser parser;
    parser.addOptions(sourceOptions());
    const QCommandLineOption metrics(QStringLiteral("metrics-url"), {}, QStringLiteral("URL"));
    parser.addOption(metrics);
    parser.process(application);
    Result<SourceRequest> request = readSourceOptions(parser, QProcessEnvironment::systemEnvironment());
    if (!request)
        qFatal("%s", qPrintable(request.error().detail));
    request->readsKeys = false;
    Console console;
    const VerbSource source(*request, console);
    QTimer printing;
    printing.callOnTimeout(&printing, [&source] { printHealth(source.session().monitor()->state()); });
    QObject::connect(&source, &VerbSource::opened, &printing, [&] {
        source.session().monitor()->setMetricsAddresses(
            parseMetricsUrls(parser.value(metrics)).value_or(QList<QUrl>()));
        source.session().monitor()->setActive(true);
        printing.start(1'000);
    });
    QTimer::singleShot(600'000, &application, &QCoreApplication::quit);
    return QCoreApplication::exec();
}
