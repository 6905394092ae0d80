// SPDX-License-Identifier: Apache-2.0
#include "core/coordination/elections.h"

#include "core/base/chained.h"

#include <QSysInfo>

#include <algorithm>

namespace etcdscope {

Elections::Elections(Locks &candidacies)
    : m_locks(candidacies)
{
}

QByteArray Elections::thisComputer()
{
    const QByteArray name = QSysInfo::machineHostName().toUtf8();
    return name.isEmpty() ? QByteArrayLiteral("localhost") : name;
}

std::unique_ptr<LockClaim> Elections::stand(const QByteArray &election, const CandidateOptions &options)
{
    LockOptions lock;
    lock.timeToLive = options.timeToLive > 0 ? std::optional(options.timeToLive) : std::nullopt;
    lock.patience = options.patience;
    lock.renewing = options.renewing;
    lock.token = options.name.isEmpty() ? thisComputer() : options.name;
    return m_locks.acquire(election, lock);
}

Call<std::optional<Contender>> Elections::leader(const QByteArray &election)
{
    return m_locks.queue(election).transform([](Result<LockQueue> queue) {
        using Leader = std::optional<Contender>;
        if (!queue)
            return Result<Leader>(queue.error());
        return Result<Leader>(queue->contenders.empty() ? Leader() : Leader(queue->contenders.front()));
    });
}

Call<Position> Elections::withdraw(const QByteArray &election, const QByteArray &name)
{
    return chained<Position>(
        m_locks.queue(election), &m_context, [this, name](const Result<LockQueue> &queue) {
            if (!queue)
                return answered<Position>(queue.error());
            const auto found = std::ranges::find(queue->contenders, name, &Contender::token);
            if (found == queue->contenders.end())
                return answered<Position>(Error{.kind = ErrorKind::NotFound,
                                                .fate = RequestFate::NotSent,
                                                .detail = QStringLiteral("no such candidate")});
            return m_locks.remove(*found);
        });
}

} // namespace etcdscope
