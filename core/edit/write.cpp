// SPDX-License-Identifier: Apache-2.0
#include "core/edit/write.h"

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

qint64 Write::leaseAfter() const
{
    return lease.kind == LeaseChoice::Kind::Keep && expected ? expected->lease.stored() : lease.id;
}

} // namespace etcdscope
