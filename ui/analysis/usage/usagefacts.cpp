// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/usage/usagefacts.h"

#include "core/analysis/usage/sessionusage.h"
#include "core/base/steadytime.h"
#include "core/cluster/health/forecast.h"
#include "ui/text/cluster/findingtext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"
#include "ui/text/timetext.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QLocale>
#include <QStringList>

#include <algorithm>
#include <chrono>
#include <memory>

namespace etcdscope {

namespace {

struct UsageFacts
{
    Q_DECLARE_TR_FUNCTIONS(UsageFacts)
};

QString factRate(double perSecond)
{
    return perSecond == 0 || perSecond >= 100 ? formatNumber(qRound64(perSecond))
                                              : QLocale().toString(perSecond, 'f', perSecond < 0.1 ? 2 : 1);
}

QList<Fact> writeFacts(SessionUsage &usage, const WriteRates &rates)
{
    const qint64 now = steadyNow();
    const UsageCulprit culprit = usage.largestSpaceConsumer();
    const bool isKey = !culprit.name.isEmpty() && !culprit.isFolder;
    const WriteRate rate =
        culprit.name.isEmpty() ? rates.total(now) : rates.of(culprit.name, culprit.isFolder, now);
    QList<Fact> facts;
    if (rates.watchedFor(now) < 1'000) // under a second is too short for a meaningful rate
        facts += Fact{UsageFacts::tr("writes are not counted yet"), {}};
    else if (rate.isUnknown)
        facts += Fact{UsageFacts::tr("write rate unknown"), {}};
    else if (isKey && rate.now.writes == 0)
        facts += Fact{UsageFacts::tr("not being written"), {}};
    else if (isKey)
        facts += Fact{UsageFacts::tr("rewritten %1 times/s"), factRate(rate.current.writes)};
    else
        facts += Fact{culprit.name.isEmpty() ? UsageFacts::tr("%1 writes/s in total")
                                             : UsageFacts::tr("%1 writes/s in this folder"),
                      factRate(rate.now.writes)};
    if (!rate.isUnknown && rate.missed >= 3'000)
        facts += Fact{UsageFacts::tr("%1 of the last minute not counted"),
                      formatDuration(std::chrono::milliseconds(rate.missed))};
    // Say "or earlier" if the writes were there in the first minute of counting.
    if (rate.now.writes > 0 && rate.since > 0)
        facts += Fact{rate.since - rates.countingStartTime() < 60'000 ? UsageFacts::tr("since %1 or earlier")
                                                                      : UsageFacts::tr("since %1"),
                      momentText(rate.since, TimeDetail::Minutes)};
    const bool mayHaveManager = isKey && usage.unfilteredReport()->isKubernetes;
    if (const QByteArray manager = mayHaveManager ? usage.lastFieldManagerOf(culprit.name) : QByteArray();
        !manager.isEmpty())
        facts += Fact{UsageFacts::tr("writer %1"), shortName(manager)};
    else if (isKey && rate.lease != 0)
        facts += Fact{UsageFacts::tr("written with lease %1"), leaseText(rate.lease)};
    return facts;
}

QList<Fact> compactionFacts(const SessionUsage &usage)
{
    using namespace std::chrono;
    const std::shared_ptr<const UsageReport> report = usage.unfilteredReport();
    if (usage.lastCompaction() > 0) {
        const milliseconds age(
            std::max<qint64>(1'000, QDateTime::currentMSecsSinceEpoch() - usage.lastCompaction()));
        return {Fact{UsageFacts::tr("last compaction %1 ago"), age < minutes(1)
                                                                   ? formatDuration(floor<seconds>(age))
                                                                   : formatDuration(floor<minutes>(age))}};
    }
    if (!report || !report->oldest.isValid())
        return {};
    if (report->oldest.value == 1)
        return {Fact{UsageFacts::tr("never compacted"), {}}};
    return {Fact{UsageFacts::tr("compacted to revision %1"), formatNumber(report->oldest.value)}};
}

} // namespace

QList<Fact> usageFacts(SessionUsage &usage)
{
    QList<Fact> facts = usage.rates() ? writeFacts(usage, *usage.rates()) : QList<Fact>();
    facts += compactionFacts(usage);
    if (const std::shared_ptr<const UsageReport> report = usage.unfilteredReport();
        report && report->leases > 0)
        facts += Fact{UsageFacts::tr("leases: %1"), formatNumber(report->leases.value_or(0))};
    if (!usage.cluster())
        return facts;
    constexpr double year = 365.0 * 24 * 3'600;
    // Skip the forecast during an alarm, or if a notice already shows it as a quota warning.
    if (const auto forecast = quotaForecast(*usage.cluster(), steadyNow());
        forecast && forecast->secondsLeft < year && !usage.cluster()->quotaWarning &&
        usage.cluster()->alarms.empty())
        facts += Fact{UsageFacts::tr("full in about %1"), FindingText::timeLeft(forecast->secondsLeft)};
    QStringList calls;
    for (const CallRate &call : usage.cluster()->callsByKind()) {
        if (call.mayWrite() && calls.size() < 3)
            calls += shortName(call.method) + u' ' + factRate(call.perSecond);
    }
    if (!calls.isEmpty())
        facts += Fact{UsageFacts::tr("RPC/s: %1"), calls.join(UsageFacts::tr(", "))};
    return facts;
}

} // namespace etcdscope
