// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/matcherpool.h"

#include <QMutex>
#include <QMutexLocker>

#include <vector>

namespace etcdscope {

QueriedKey QueriedBatch::at(qsizetype i) const
{
    QueriedKey key = QueriedKey::of(*entries, i);
    if (entries->at(i).isPrevious)
        key.key = entries->key(i + 1); // a previous value is stored without its key; the next item has it
    if (!hasValues)
        key.value.reset();
    if (const qint64 lease = key.lease.idIfKnown(); lease != 0) {
        if (const auto left = seconds.constFind(lease); left != seconds.constEnd())
            key.secondsLeft = *left;
    }
    return key;
}

struct MatcherPool::Shared
{
    Query query;
    FormatRules rules;
    PlainText plainText = PlainText::AsAsked;
    StopToken stop;
    QMutex mutex;
    std::vector<std::unique_ptr<QueryMatcher>> idle;
};

MatcherPool::MatcherPool(const Query &query, FormatRules rules, LeaseDeadlines *deadlines,
                         PlainText plainText)
    : m_shared(std::make_shared<Shared>())
    , m_deadlines(deadlines)
{
    m_shared->query = query;
    m_shared->plainText = plainText;
    m_shared->rules = std::move(rules);
    m_shared->stop = m_stopSource.token();
}

void MatcherPool::runWithMatcher(Shared &shared, const QueriedBatch &batch,
                                 const std::function<void(const Turn &)> &work)
{
    if (shared.stop.isStopped())
        return;
    std::unique_ptr<QueryMatcher> matcher;
    if (const QMutexLocker locked(&shared.mutex); !shared.idle.empty()) {
        matcher = std::move(shared.idle.back());
        shared.idle.pop_back();
    }
    if (!matcher) {
        matcher = std::make_unique<QueryMatcher>(shared.query, shared.rules, shared.stop);
        if (shared.plainText == PlainText::InValues)
            matcher->ignoreNames();
    }
    work({*matcher, batch, shared.stop});
    const QMutexLocker locked(&shared.mutex);
    shared.idle.push_back(std::move(matcher));
}

} // namespace etcdscope
