// SPDX-License-Identifier: Apache-2.0
#include "core/client/v2/v2ttlcache.h"

#include "core/base/steadytime.h"
#include "core/client/v2/v2entries.h"

#include <algorithm>
#include <cstdlib>

namespace etcdscope {

namespace {

constexpr qint64 expiryTolerance = 2'000; // milliseconds: etcd rounds a TTL up, and a request takes time

qint64 expiryOfNode(const v2::Node &node)
{
    return v2entries::item(node, steadyNow()).expires;
}

} // namespace

V2TtlCache::Record V2TtlCache::Record::afterSave(qint64 oldIndex, qint64 newIndex) const
{
    Record saved = *this;
    saved.timeLeftIndex = newIndex;
    if (index == oldIndex)
        saved.index = newIndex;
    return saved;
}

bool V2TtlCache::Record::describes(const v2::Node &node) const
{
    // The modifiedIndex of a directory does not move when its TTL changes.
    if (node.isDirectory)
        return fitsRefreshOf(node) && expiryOfNode(node) <= expires + expiryTolerance;
    return seconds > 0 && node.modifiedIndex == index;
}

bool V2TtlCache::Record::fitsRefreshOf(const v2::Node &node) const
{
    return seconds > 0 && node.createdIndex <= index && node.timeToLive.value_or(0) <= seconds &&
           expiryOfNode(node) >= expires - expiryTolerance;
}

V2TtlCache::Record V2TtlCache::find(const QByteArray &key) const
{
    const Record *const record = m_records.object(key);
    return record ? *record : Record();
}

void V2TtlCache::insert(const QByteArray &key, const Record &record)
{
    m_records.insert(key, new Record(record));
}

void V2TtlCache::addEvent(const v2::KeysAnswer &event, qint64 secondsLeft)
{
    const v2::Node &node = event.node;
    const QByteArray key = node.isDirectory ? v2entries::directoryKey(node.key) : node.key;
    const Record known = find(key);
    if (node.modifiedIndex <= std::max(known.index, known.timeLeftIndex))
        return;
    if (!node.timeToLive)
        remove(key);
    else if (event.previous && keepsExpiry(event))
        insert(key, known.afterSave(event.previous->modifiedIndex, node.modifiedIndex));
    else
        insert(key, {*node.timeToLive, node.modifiedIndex, steadyNow() + (secondsLeft * 1'000)});
}

bool V2TtlCache::keepsExpiry(const v2::KeysAnswer &event)
{
    return event.action == v2::Action::CompareAndSwap && event.previous &&
           event.previous->expiration.isValid() &&
           std::abs(event.previous->expiration.msecsTo(event.node.expiration)) <= expiryTolerance;
}

} // namespace etcdscope
