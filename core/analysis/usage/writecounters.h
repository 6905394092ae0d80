// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArrayView>
#include <QtGlobal>

#include <algorithm>
#include <array>
#include <cstddef>
#include <memory>
#include <vector>

namespace etcdscope {

struct WriteCount
{
    quint32 writes = 0;
    quint32 deletes = 0;
    qint64 bytes = 0;

    [[nodiscard]] qint64 changes() const { return qint64(writes) + deletes; }
    WriteCount &operator+=(const WriteCount &other)
    {
        writes += other.writes;
        deletes += other.deletes;
        bytes += other.bytes;
        return *this;
    }
};

/// A sum for each of the last `Count` periods of `Length` milliseconds. Times start at 0 and never decrease.
template<class T, qint64 Count, qint64 Length> class PeriodSums
{
public:
    static constexpr qint64 length = Length;

    /// The number of the oldest period that sum() includes at `time`.
    [[nodiscard]] static qint64 firstAt(qint64 time)
    {
        return std::max<qint64>(time / Length - Count + 1, 0);
    }

    void clear() { m_first = m_end = 0; }
    void add(qint64 time, const T &amount)
    {
        const qint64 period = time / Length;
        if (period >= m_end) {
            if (m_end == 0 || period - m_end >= Count)
                m_first = m_end = period;
            for (; m_end <= period; ++m_end)
                m_sums[size_t(m_end % Count)] = {};
            m_first = std::max(m_first, m_end - Count);
        }
        m_sums[size_t(period % Count)] += amount;
    }
    [[nodiscard]] T of(qint64 period) const
    {
        return period >= m_first && period < m_end ? m_sums[size_t(period % Count)] : T();
    }
    [[nodiscard]] T sum(qint64 time) const
    {
        T sum = {};
        for (qint64 period = std::max(m_first, firstAt(time)); period < m_end; ++period)
            sum += m_sums[size_t(period % Count)];
        return sum;
    }

private:
    qint64 m_first = 0;
    qint64 m_end = 0;
    std::array<T, size_t(Count)> m_sums = {};
};

template<class T> using MinuteSums = PeriodSums<T, 30, 2'000>;
template<class T> using HourSums = PeriodSums<T, 60, 60'000>;

/// The write and delete counts of one key or folder. Times are milliseconds since counting began.
struct WriteCounter
{
    /// The puts to keys that have not been deleted yet. A folder counts only the puts that created a key.
    struct Undeleted
    {
        qint64 puts = 0;
        qint64 bytes = 0;
        qint64 firstRevision = 0;
        qint64 lastRevision = 0;
    };
    struct Facts
    {
        qint64 made = 0;
        /// An upper bound for the name's uncounted writes in the hour before it got this counter, at `made`.
        qint64 uncertainWrites = 0;
        qint64 since = -1; ///< when the current burst of changes began; -1 = none yet
        qint64 last = -1;
        qint64 lease = 0;
        qint64 version = 0;   ///< of a key's last put; 0 = none was seen
        size_t valueHash = 0; ///< of the size and the known bytes of that put's value
        Undeleted undeleted = {};
        bool wasDeleted = false;
    };

    std::vector<char> name;
    Facts facts;
    MinuteSums<WriteCount> minute;
    HourSums<WriteCount> hour;
    MinuteSums<quint32> sameValues; ///< see WriteRate
    MinuteSums<quint32> uncompared;

    [[nodiscard]] QByteArrayView nameView() const { return {name.data(), qsizetype(name.size())}; }
};

/// A fixed number of counters for any number of names, by the Space-Saving algorithm: a new name takes the
/// counter with the least weight, and inherits that weight. So a name with a large share keeps its counter.
/// The hash of a name picks a set of eight counters, which makes the search for the least one short.
class WriteCounters final
{
public:
    static constexpr size_t ways = 8;

    /// `count` is the number of counters, a multiple of `ways`. They are allocated on demand.
    explicit WriteCounters(size_t count);

    /// Returns the counter of `name`, evicting another name if needed, and adds `weight` to it. A weight of 0
    /// never evicts, so the result may be null. `isWrite` counts the change for maxUncountedWrites().
    WriteCounter *acquireCounter(QByteArrayView name, quint64 hash, float weight, bool isWrite, qint64 time);
    [[nodiscard]] const WriteCounter *find(QByteArrayView name, quint64 hash) const;
    /// The most writes that a name without a counter can have had in the last hour.
    [[nodiscard]] qint64 maxUncountedWrites(quint64 hash, qint64 time) const;
    /// Whether this hash's set has ever evicted a name. If not, the counts of its names are complete.
    [[nodiscard]] bool hasEvictedFromSetOf(quint64 hash) const;

    template<class Visitor> void visit(const Visitor &visitor) const
    {
        for (const Set &set : m_sets) {
            for (size_t way = 0; way < set.used; ++way)
                visitor(*set.counters[way]);
        }
    }
    [[nodiscard]] size_t memoryUsage() const;

private:
    /// Write counts for the current hour [0] and the previous hour [1].
    using TwoHours = std::array<quint32, 2>;

    struct Set
    {
        std::array<quint32, ways> tags = {};
        std::array<float, ways> weights = {};
        qint64 minute = 0;
        quint32 used = 0;
        bool hasDropped = false;
        TwoHours mostDropped = {};
        /// Per counter, an upper bound for its name's writes, including those before it got the counter.
        std::array<TwoHours, ways> mostWrites = {};
        std::array<std::unique_ptr<WriteCounter>, ways> counters = {};

        /// Returns the index of the name's counter in this set; `ways` = it has none.
        [[nodiscard]] size_t wayOf(QByteArrayView name, quint64 hash) const;
        [[nodiscard]] size_t assignCounter(QByteArrayView name, quint64 hash, qint64 time);
        void decayWeights(qint64 now);
    };

    [[nodiscard]] size_t setIndexOf(quint64 hash) const { return size_t(((hash >> 32) * m_setCount) >> 32); }

    quint64 m_setCount;
    std::vector<Set> m_sets; // allocated when the first name is counted
};

} // namespace etcdscope
