// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/write.h"
#include <algorithm>

namespace etcdscope {

Write Write::save(const Entry &base, const QByteArray &value)
{
    return {.key = base.key,
            .expected = base.modRevision == 0 ? std::nullopt : std::optional(base),
            .value = value,
            .guard = Guard::RevisionAndValue};
}

Write Write::create(const QByteArray &key, const QByteArray &value, LeaseChoice lease, TimeToLive timeToLive)
{
    return {.key = key, .value = value, .lease = lease, .timeToLive = timeToLive};
}

Write Write::remove(const Entry &base)
{
    return {.key = base.key, .expected = base, .wanted = Wanted::Gone, .guard = Guard::RevisionAndValue};
}

Write Write::writeUnread(const QByteArray &key, const QByteArray &value, LeaseChoice lease,
                         TimeToLive timeToLive)
{
    return {.key = key, .value = value, .lease = lease, .timeToLive = timeToLive, .guard = Guard::Nothing};
}

Write Write::removeUnread(const QByteArray &key)
{
    return {.key = key, .wanted = Wanted::Gone, .guard = Guard::Nothing};
}

Write Write::setTimeToLive(const Entry &base, TimeToLive timeToLive, bool quiet)
{
    return {.key = base.key,
            .expected = base,
            .wanted = Wanted::Unchanged,
            .timeToLive = timeToLive,
            .quiet = quiet};
}

Write Write::setLease(const Entry &base, LeaseChoice lease)
{
    return {.key = base.key, .expected = base, .wanted = Wanted::Unchanged, .lease = lease};
}

Write Write::makeDirectory(const QByteArray &directory, TimeToLive timeToLive)
{
    return {.key = directory, .wanted = Wanted::Directory, .timeToLive = timeToLive};
}

bool Write::onlyCompares() const
{
    return wanted == Wanted::Unchanged && !changesExpiry();
}

std::optional<QByteArray> Write::valueAfter() const
{
    if (wanted == Wanted::Gone)
        return std::nullopt;
    return wanted == Wanted::Unchanged && expected ? expected->value : value;
}

bool Write::isDirectory() const
{
    return wanted == Wanted::Directory || (expected && expected->kind == Entry::Kind::Directory);
}

bool Write::changesExpiry() const
{
    return lease.kind != LeaseChoice::Kind::Keep || timeToLive.kind != TimeToLive::Kind::Keep;
}

bool Write::losesExpiry() const
{
    if (wanted != Wanted::Value || timeToLive.kind == TimeToLive::Kind::Seconds || lease.id != 0)
        return false;
    if (!expected)
        return hadExpiry;
    const bool losesLease = expected->lease != 0 && changesExpiry();
    return losesLease || (expected->timeToLive && timeToLive.kind == TimeToLive::Kind::None);
}

void Write::restoreExpiry(const Entry &former)
{
    if (former.timeToLive)
        timeToLive = TimeToLive::of(std::max<qint64>(*former.timeToLive, 1));
    else if (former.lease != 0)
        lease = LeaseChoice::of(former.lease);
}

qint64 Write::leaseAfter() const
{
    return lease.kind == LeaseChoice::Kind::Keep && expected ? expected->lease.stored() : lease.id;
}

std::shared_ptr<const Writes> WriteList::apart(std::vector<Write> writes)
{
    std::vector<std::vector<Write>> groups(writes.size());
    for (size_t i = 0; i < writes.size(); ++i)
        groups[i].push_back(std::move(writes[i]));
    return std::make_shared<WriteList>(std::move(groups));
}

} // namespace etcdscope
