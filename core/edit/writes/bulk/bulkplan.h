// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/steadytime.h"
#include "core/edit/writes/bulk/bulkscope.h"
#include "core/store/entry.h"

#include <array>
#include <memory>
#include <vector>

namespace etcdscope {

/// The keys of a bulk operation as they were at one position, in ascending order. The plan also has their
/// values, unless these are too large for the journal.
///
/// BulkPreview fills the plan. After that the plan is shared and does not change any more. The keys lie in
/// large blocks of memory, so that a million keys need few allocations and are never moved.
class BulkPlan final
{
    Q_DISABLE_COPY_MOVE(BulkPlan)

public:
    /// One key. The plan owns the bytes.
    struct Key
    {
        const char *bytes = nullptr;
        const char *valueBytes = nullptr;
        quint32 size = 0;
        quint32 valueSize = 0; ///< also 0 if the value was not read
        quint32 part = 0;      ///< number of the part of the scope
        Entry::Kind kind = Entry::Kind::Value;
        qint64 createRevision = 0;
        qint64 modRevision = 0;
        qint64 version = 0;
        qint64 lease = 0;
        qint64 expires = 0; ///< as EntryBatch::Item::expires
    };

    explicit BulkPlan(BulkScope scope);

    /// Adds a key, which must be greater than all keys before it. Its value is only kept with `keepValue`.
    void append(QByteArrayView key, QByteArrayView value, const EntryBatch::Item &item, quint32 part,
                bool keepValue);
    /// Removes all values and frees their memory.
    void dropValues();
    void setPosition(Position position) { m_position = position; }
    void setFiltered() { m_isFiltered = true; }

    [[nodiscard]] const BulkScope &scope() const { return m_scope; }
    [[nodiscard]] Position position() const { return m_position; }
    /// Whether the scope may have other keys between those of the plan.
    [[nodiscard]] bool isFiltered() const { return m_isFiltered; }
    [[nodiscard]] quint32 size() const { return m_size; }
    [[nodiscard]] const Key &at(quint32 i) const { return (*m_pieces[i / pieceSize])[i % pieceSize]; }
    [[nodiscard]] QByteArrayView key(quint32 i) const { return {at(i).bytes, qsizetype(at(i).size)}; }
    /// Empty if hasValues() is false.
    [[nodiscard]] QByteArrayView value(quint32 i) const
    {
        if (!m_hasValues || !at(i).valueBytes)
            return {};
        return {at(i).valueBytes, qsizetype(at(i).valueSize)};
    }
    [[nodiscard]] Entry entry(quint32 i) const;
    /// Returns the number of the first key, from number `from` on, that is not less than `key`.
    [[nodiscard]] quint32 lowerBound(QByteArrayView key, quint32 from = 0) const;

    [[nodiscard]] bool hasValues() const { return m_hasValues; }
    /// How many keys are known to have a lease. With hasUnknownLeases() there may be more.
    [[nodiscard]] qint64 leasedKeys() const { return m_leasedKeys; }
    [[nodiscard]] bool hasUnknownLeases() const { return m_hasUnknownLeases; }
    [[nodiscard]] bool isDirectory(quint32 i) const { return at(i).kind == Entry::Kind::Directory; }
    /// How many of the keys are directories.
    [[nodiscard]] quint32 directories() const { return m_directories; }

private:
    static constexpr quint32 pieceSize = 8'192;
    using Piece = std::array<Key, pieceSize>;

    /// Large blocks of memory that are filled from the beginning to the end.
    class Arena
    {
    public:
        const char *copy(QByteArrayView bytes);
        void clear();

    private:
        std::vector<std::unique_ptr<char[]>> m_blocks;
        char *m_next = nullptr;
        qsizetype m_left = 0;
    };

    const BulkScope m_scope;
    const qint64 m_begun = steadyNow();
    Position m_position;
    std::vector<std::unique_ptr<Piece>> m_pieces;
    quint32 m_size = 0;
    Arena m_keys;
    Arena m_values;
    bool m_hasValues = true;
    bool m_isFiltered = false;
    bool m_hasUnknownLeases = false;
    qint64 m_leasedKeys = 0;
    quint32 m_directories = 0;
};

} // namespace etcdscope
