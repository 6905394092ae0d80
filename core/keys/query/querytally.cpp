// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/querytally.h"

#include "core/keys/query/query.h"
#include "core/keys/query/querymatcher.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

void QueryTally::count(QueryVerdict verdict)
{
    ++searched;
    matches += int(verdict == QueryVerdict::Yes);
    encrypted += int(verdict == QueryVerdict::Encrypted);
    undecodable += int(verdict == QueryVerdict::Undecodable);
    tooCostly += int(verdict == QueryVerdict::TooCostly);
    unchecked += int(verdict == QueryVerdict::NotChecked);
    templates += int(verdict == QueryVerdict::Template);
    appsUnread += int(verdict == QueryVerdict::AppUnread);
    lackingFacts += int(verdict == QueryVerdict::LacksFact);
}

void QueryTally::addRemark(const QueryRemark &remark)
{
    constexpr qsizetype maxUncheckedKeys = 5;
    const bool isFull =
        remark.kind == QueryRemark::Kind::NotChecked &&
        std::ranges::count(std::as_const(remarks), remark.kind, &QueryRemark::kind) >= maxUncheckedKeys;
    if (!isFull && !remarks.contains(remark))
        remarks += remark;
}

void QueryTally::merge(const QueryTally &other)
{
    searched += other.searched;
    matches += other.matches;
    encrypted += other.encrypted;
    undecodable += other.undecodable;
    tooCostly += other.tooCostly;
    unchecked += other.unchecked;
    templates += other.templates;
    appsUnread += other.appsUnread;
    lackingFacts += other.lackingFacts;
    withoutFields += other.withoutFields;
    while (isPresent.size() < other.isPresent.size())
        isPresent += false;
    for (qsizetype i = 0; i < other.isPresent.size(); ++i)
        isPresent[i] = isPresent.at(i) || other.isPresent.at(i);
    for (const QueryRemark &remark : other.remarks)
        addRemark(remark);
    seen.merge(other.seen);
    found.merge(other.found);
}

QList<QuerySubject> QueryTally::missingFields(const Query &query) const
{
    QList<QuerySubject> missing;
    const QList<QuerySubject> &subjects = query.subjects();
    for (qsizetype i = 0; i < subjects.size(); ++i) {
        if (subjects[i].kind == QuerySubject::Kind::Field && !isPresent.value(i, true))
            missing += subjects[i];
    }
    return missing;
}

} // namespace etcdscope
