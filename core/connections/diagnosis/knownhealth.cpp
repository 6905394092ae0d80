// SPDX-License-Identifier: Apache-2.0
#include "core/connections/diagnosis/knownhealth.h"

#include "core/base/error.h"
#include "core/cluster/health/clusterstate.h"
#include "core/cluster/health/findings.h"
#include "core/cluster/health/health.h"

#include <QJsonValue>
#include <QStringList>

#include <cmath>
#include <vector>

namespace etcdscope {

namespace {

using namespace Qt::StringLiterals;

/// In the order of KnownHealth::Verdict.
QStringList verdictNames()
{
    return {u"unknown"_s, u"well"_s, u"partial"_s, u"warning"_s, u"critical"_s, u"noAnswer"_s, u"refused"_s};
}

KnownHealth::Verdict verdictOn(const ClusterState &state, const QDateTime &now)
{
    using enum KnownHealth::Verdict;
    const std::vector<ClusterFinding> findings = findingsOf(state, now);
    if (!findings.empty() && findings.front().is(FindingTraits::OutOfReach))
        return NoAnswer;
    if (!findings.empty() && findings.front().severity != Severity::Note)
        return findings.front().severity == Severity::Critical ? Critical : Warning;
    const Health health = Health::of(state, findings);
    return health.verdict == Health::Verdict::Healthy && health.gaps.empty() ? Well
           : health.verdict == Health::Verdict::Checking                     ? Unknown
                                                                             : Partial;
}

qint64 bytesOrZero(double figure)
{
    return std::isfinite(figure) && figure > 0 && figure < 1e18 ? qint64(figure) : 0;
}

} // namespace

KnownHealth KnownHealth::of(const ClusterState &state, const QDateTime &now)
{
    KnownHealth health;
    health.verdict = verdictOn(state, now);
    health.seen = now;
    if (health.verdict == Verdict::NoAnswer)
        return health;
    health.answered = now;
    health.members = state.isListed ? int(state.members.size()) : 0;
    health.version = state.newestVersion().toString();
    for (const MemberState &one : state.members) {
        if (!one.answers())
            continue;
        ++health.answering;
        if (const qint64 size = bytesOrZero(one.now[Figure::DatabaseSize]); size > health.databaseSize) {
            health.databaseSize = size;
            health.quota = bytesOrZero(one.now[Figure::Quota]);
        }
    }
    return health;
}

KnownHealth KnownHealth::of(const Error &error, const QDateTime &now)
{
    const bool isSilent = error.kind == ErrorKind::Network || error.kind == ErrorKind::Timeout;
    KnownHealth health;
    health.verdict = isSilent ? Verdict::NoAnswer : Verdict::Refused;
    health.seen = now;
    return health;
}

QJsonObject KnownHealth::toJson() const
{
    return {{u"verdict"_s, verdictNames().at(int(verdict))},
            {u"seen"_s, seen.toUTC().toString(Qt::ISODate)},
            {u"answered"_s, answered.toUTC().toString(Qt::ISODate)},
            {u"words"_s, words},
            {u"members"_s, members},
            {u"answering"_s, answering},
            {u"databaseSize"_s, databaseSize},
            {u"quota"_s, quota},
            {u"version"_s, version}};
}

KnownHealth KnownHealth::fromJson(const QJsonObject &json)
{
    const qsizetype verdict = verdictNames().indexOf(json[u"verdict"].toString());
    const QDateTime seen = QDateTime::fromString(json[u"seen"].toString(), Qt::ISODate);
    if (verdict < 0 || !seen.isValid())
        return {};
    return {.verdict = Verdict(verdict),
            .seen = seen,
            .answered = QDateTime::fromString(json[u"answered"].toString(), Qt::ISODate),
            .words = json[u"words"].toString(),
            .members = json[u"members"].toInt(),
            .answering = json[u"answering"].toInt(),
            .databaseSize = json[u"databaseSize"].toInteger(),
            .quota = json[u"quota"].toInteger(),
            .version = json[u"version"].toString()};
}

} // namespace etcdscope
