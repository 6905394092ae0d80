// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/list/rowstatus.h"

#include "core/connections/diagnosis/knownhealth.h"
#include "ui/text/format.h"
#include "ui/text/timetext.h"

#include <QCoreApplication>

#include <algorithm>

namespace etcdscope {

namespace {

struct RowStatusText
{
    Q_DECLARE_TR_FUNCTIONS(RowStatus)
};

QString healthFacts(const KnownHealth &health, const QDateTime &now)
{
    QStringList facts;
    if (health.answered != health.seen) {
        facts += health.words;
        if (health.answered.isValid())
            facts += RowStatusText::tr("last seen %1", "a time ago").arg(timeAgoText(health.answered, now));
    } else if (health.members == 0) {
        facts += RowStatusText::tr("Member list unavailable");
    } else if (health.answering < health.members) {
        facts +=
            RowStatusText::tr("%1 of %n member(s) checked", nullptr, health.members).arg(health.answering);
    } else {
        facts += RowStatusText::tr("%n member(s)", nullptr, health.members);
    }
    if (health.quota > 0)
        facts += RowStatusText::tr("%1 of %2", "the size of a database, its quota")
                     .arg(formatSize(health.databaseSize), formatSize(health.quota));
    else if (health.databaseSize > 0)
        facts += formatSize(health.databaseSize);
    if (!health.version.isEmpty())
        facts += QStringLiteral("etcd %1").arg(health.version);
    facts.removeAll(QString());
    return facts.join(QStringLiteral(" · "));
}

} // namespace

RowStatus RowStatus::of(const KnownHealth &health, const QDateTime &now)
{
    using Verdict = KnownHealth::Verdict;
    // The health is stale after an hour, or if its time is in the future, which means that the clock changed.
    const qint64 age = health.seen.secsTo(now);
    const bool isFresh = age > -60 && age < 3'600;
    const auto status = [&](Mark mark, const QString &words) {
        return RowStatus{.mark = mark,
                         .health = words,
                         .facts = healthFacts(health, now),
                         .seen = timeAgoText(health.seen, now),
                         .seenAt = health.seen};
    };
    switch (health.verdict) {
    case Verdict::Unknown:
        break;
    case Verdict::Well:
        return isFresh ? status(Mark::Well, RowStatusText::tr("Healthy"))
                       : status(Mark::Neutral, RowStatusText::tr("Was healthy"));
    case Verdict::Partial:
        return status(Mark::Neutral,
                      health.words.isEmpty() ? RowStatusText::tr("Partly checked") : health.words);
    case Verdict::Warning:
        return status(Mark::Warning, health.words);
    case Verdict::Critical:
        return status(Mark::Critical, health.words);
    case Verdict::NoAnswer:
        return status(Mark::Silent, RowStatusText::tr("Unreachable"));
    case Verdict::Refused:
        return status(Mark::Warning, RowStatusText::tr("Cannot connect"));
    }
    return {.mark = Mark::Neutral, .health = RowStatusText::tr("Not checked yet")};
}

void RowStatus::setUnsavedWorkCounts(qsizetype staged, qsizetype edited)
{
    work.clear();
    if (staged > 0)
        work += RowStatusText::tr("%Ln staged change(s)", nullptr, int(staged));
    if (edited > 0)
        work += RowStatusText::tr("%Ln edited key(s)", nullptr, int(edited));
}

QString healthSummary(const QList<RowStatus> &statuses)
{
    const auto count = [&statuses](RowStatus::Mark mark) {
        return int(std::ranges::count(statuses, mark, &RowStatus::mark));
    };
    QStringList parts;
    if (const int troubled = count(RowStatus::Mark::Warning) + count(RowStatus::Mark::Critical); troubled > 0)
        parts += RowStatusText::tr("%n need(s) attention", "connections", troubled);
    if (const int silent = count(RowStatus::Mark::Silent); silent > 0)
        parts += RowStatusText::tr("%n unreachable", "connections", silent);
    return parts.join(RowStatusText::tr(", "));
}

} // namespace etcdscope
