// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/usage/writecounters.h"

#include <algorithm>
#include <cmath>
#include <memory>

namespace etcdscope {

WriteCounters::WriteCounters(size_t count)
    : m_setCount(count / ways)
{
}

size_t WriteCounters::Set::wayOf(QByteArrayView name, quint64 hash) const
{
    for (size_t way = 0; way < used; ++way) {
        if (tags[way] == quint32(hash) && counters[way]->nameView() == name)
            return way;
    }
    return ways;
}

size_t WriteCounters::Set::assignCounter(QByteArrayView name, quint64 hash, qint64 time)
{
    size_t way = used;
    if (used < ways) {
        counters[used++] = std::make_unique<WriteCounter>();
    } else {
        way = size_t(std::ranges::min_element(weights) - weights.begin());
        hasDropped = true;
    }
    // mostDropped is the most writes that any evicted name can have had. The new name may be one of those, so
    // it starts with that bound, but without the name that is evicted only now.
    const TwoHours inherited = mostDropped;
    mostDropped = {std::max(mostDropped[0], mostWrites[way][0]),
                   std::max(mostDropped[1], mostWrites[way][1])};
    mostWrites[way] = inherited;
    tags[way] = quint32(hash);
    WriteCounter &counter = *counters[way];
    counter.name.assign(name.begin(), name.end());
    counter.facts = {.made = time, .uncertainWrites = qint64(inherited[0]) + inherited[1]};
    counter.minute.clear();
    counter.hour.clear();
    counter.sameValues.clear();
    counter.uncompared.clear();
    return way;
}

/// Halves the weights for each elapsed minute, so that names that are no longer written lose their counters.
void WriteCounters::Set::decayWeights(qint64 now)
{
    const float share = std::exp2(float(minute - now));
    for (float &weight : weights)
        weight *= share;
    if (const qint64 hours = now / 60 - minute / 60; hours > 0) {
        mostDropped = {0, hours == 1 ? mostDropped[0] : 0};
        for (TwoHours &writes : mostWrites)
            writes = {0, hours == 1 ? writes[0] : 0};
    }
    minute = now;
}

WriteCounter *WriteCounters::acquireCounter(QByteArrayView name, quint64 hash, float weight, bool isWrite,
                                            qint64 time)
{
    if (m_sets.empty())
        m_sets.resize(size_t(m_setCount));
    Set &set = m_sets[setIndexOf(hash)];
    if (const qint64 minute = time / HourSums<WriteCount>::length; minute > set.minute)
        set.decayWeights(minute);
    size_t way = set.wayOf(name, hash);
    if (way == ways) {
        if (weight == 0 && set.used == ways)
            return nullptr;
        way = set.assignCounter(name, hash, time);
    }
    set.weights[way] += weight;
    set.mostWrites[way][0] += isWrite ? 1 : 0;
    return set.counters[way].get();
}

const WriteCounter *WriteCounters::find(QByteArrayView name, quint64 hash) const
{
    if (m_sets.empty())
        return nullptr;
    const Set &set = m_sets[setIndexOf(hash)];
    const size_t way = set.wayOf(name, hash);
    return way == ways ? nullptr : set.counters[way].get();
}

qint64 WriteCounters::maxUncountedWrites(quint64 hash, qint64 time) const
{
    if (m_sets.empty())
        return 0;
    const Set &set = m_sets[setIndexOf(hash)];
    const qint64 hours = time / HourSums<WriteCount>::length / 60 - set.minute / 60;
    return qint64(hours <= 1 ? set.mostDropped[0] : 0) + (hours == 0 ? set.mostDropped[1] : 0);
}

bool WriteCounters::hasEvictedFromSetOf(quint64 hash) const
{
    return !m_sets.empty() && m_sets[setIndexOf(hash)].hasDropped;
}

size_t WriteCounters::memoryUsage() const
{
    size_t bytes = m_sets.capacity() * sizeof(Set);
    visit([&bytes](const WriteCounter &counter) { bytes += sizeof(counter) + counter.name.capacity(); });
    return bytes;
}

} // namespace etcdscope
