// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>
#include <QMetaType>

#include <algorithm>
#include <limits>
#include <optional>
#include <vector>

namespace etcdscope {

/// A point in a store's history. A watch can continue from it, and a read can ask for the data as of it.
/// Above the store it is opaque: v3 stores its revision in it, v2 its index. Positions of the same store can
/// be compared; the greater one is newer.
struct Position
{
    qint64 value = 0; ///< shown to users as "revision"; only the store may calculate with it

    [[nodiscard]] bool isValid() const { return value > 0; }
    friend auto operator<=>(const Position &, const Position &) = default;
};

/// The lease of a key: one lease, none, or not known. etcd 3.7 leaves the lease out of answers without
/// values. A lease that is not known differs from every id and from 0, so `lease != 0` reads "the key may
/// expire".
class KeyLease
{
public:
    /// 0 = none.
    constexpr KeyLease(qint64 id = 0) // NOLINT(google-explicit-constructor)
        : m_stored(id)
    {
    }
    [[nodiscard]] static constexpr KeyLease unknown() { return std::numeric_limits<qint64>::min(); }

    [[nodiscard]] constexpr bool isKnown() const { return *this != unknown(); }
    /// The id; 0 if the key has no lease, and also if that is not known. For showing, never for writing.
    [[nodiscard]] constexpr qint64 idIfKnown() const { return isKnown() ? m_stored : 0; }
    /// The number for files and writes; the constructor takes it back. For a lease that is not known it is an
    /// id that etcd never hands out, so a write with it is refused and cannot make a key permanent.
    [[nodiscard]] constexpr qint64 stored() const { return m_stored; }

    friend constexpr bool operator==(KeyLease, KeyLease) = default;

private:
    qint64 m_stored;
};

/// One key as the store returned it. Keys and values are bytes.
struct Entry
{
    enum class Kind {
        Value,
        Directory, ///< explicit directory without a value (only v2)
    };

    QByteArray key = {};
    QByteArray value = {};
    Kind kind = Kind::Value;
    qint64 createRevision = 0;
    qint64 modRevision = 0;
    qint64 version = 0; ///< number of changes since creation, 1 = just created; 0 = the store has no versions
    KeyLease lease = {};
    std::optional<qint64> timeToLive = {}; ///< seconds left at the time of reading (only v2)

    friend bool operator==(const Entry &, const Entry &) = default;
};

/// Many entries in two blocks of memory. Listings and watches deliver their entries this way. A batch can be
/// cleared and filled again without allocating memory.
class EntryBatch final
{
public:
    struct Item
    {
        quint32 keyOffset = 0;
        quint32 keySize = 0;
        quint32 valueSize = 0;           ///< in bytes; the value follows the key
        quint32 cutBytes = 0;            ///< by how many bytes appendCut() has shortened the value
        bool isDelete = false;           ///< in changes: the key is deleted; only modRevision is valid
        bool isExpired = false;          ///< with isDelete: the key's time to live ran out (v2)
        bool impliesDirectories = false; ///< the write also created any missing directories above the key
        bool isPrevious : 1 =
            false; ///< no change, but the key before the next item; see WatchQuery::wantPrevious
        bool isCompared : 1 = false; ///< the write was a compare-and-swap or a compare-and-delete (v2)
        Entry::Kind kind = Entry::Kind::Value;
        qint64 createRevision = 0;
        qint64 modRevision = 0;
        qint64 version = 0;
        KeyLease lease = {};
        qint64 expires = 0; ///< as steadyNow(); 0 = never, or by its lease
    };

    /// Appends copies of `key` and `value`, and fills in the offsets and sizes of `item`. A batch can hold
    /// less than 4 GiB of keys and values; it must be taken long before.
    void append(QByteArrayView key, QByteArrayView value, Item item)
    {
        item.keyOffset = quint32(m_bytes.size());
        item.keySize = quint32(key.size());
        item.valueSize = quint32(value.size());
        m_bytes.insert(m_bytes.end(), key.begin(), key.end());
        m_bytes.insert(m_bytes.end(), value.begin(), value.end());
        m_items.push_back(item);
    }

    /// Like append(), but keeps only the first `valueBytes` of the value.
    void appendCut(QByteArrayView key, QByteArrayView value, Item item, qsizetype valueBytes)
    {
        const QByteArrayView kept = value.first(std::min(value.size(), valueBytes));
        item.cutBytes = quint32(value.size() - kept.size());
        append(key, kept, item);
    }

    [[nodiscard]] qsizetype size() const { return qsizetype(m_items.size()); }
    [[nodiscard]] bool isEmpty() const { return m_items.empty(); }
    [[nodiscard]] qsizetype byteSize() const { return qsizetype(m_bytes.size()); } ///< keys and values
    /// Memory in use, in bytes. For limits.
    [[nodiscard]] qsizetype memorySize() const { return byteSize() + size() * qsizetype(sizeof(Item)); }
    [[nodiscard]] const Item &at(qsizetype i) const { return m_items[size_t(i)]; }
    [[nodiscard]] QByteArrayView key(qsizetype i) const
    {
        return {m_bytes.data() + at(i).keyOffset, qsizetype(at(i).keySize)};
    }
    [[nodiscard]] QByteArrayView value(qsizetype i) const
    {
        return {m_bytes.data() + at(i).keyOffset + at(i).keySize, qsizetype(at(i).valueSize)};
    }
    [[nodiscard]] Entry entry(qsizetype i) const
    {
        const Item &item = at(i);
        return {.key = key(i).toByteArray(),
                .value = value(i).toByteArray(),
                .kind = item.kind,
                .createRevision = item.createRevision,
                .modRevision = item.modRevision,
                .version = item.version,
                .lease = item.lease,
                .timeToLive = std::nullopt};
    }

    void clear()
    {
        m_items.clear();
        m_bytes.clear();
    }
    void swap(EntryBatch &other) noexcept
    {
        m_items.swap(other.m_items);
        m_bytes.swap(other.m_bytes);
    }

private:
    std::vector<Item> m_items;
    std::vector<char> m_bytes;
};

} // namespace etcdscope

Q_DECLARE_METATYPE(etcdscope::Entry)
Q_DECLARE_METATYPE(etcdscope::Position)
