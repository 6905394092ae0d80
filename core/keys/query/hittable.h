// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/queryplan.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QHash>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class Findings;

/// A key that matches. Its name and its sort key follow it in memory.
struct Hit
{
    qint64 modRevision = 0;
    qint32 valueSize = 0; ///< -1 = the value was not read
    quint32 keySize = 0;
    /// The last pass that found this key; 0 = the hit was removed. Only HitSorter may access it.
    mutable quint32 pass = 0;
    quint16 group = 0;
    quint16 orderSize = 0;

    [[nodiscard]] QByteArrayView key() const
    {
        return {reinterpret_cast<const char *>(this + 1), qsizetype(keySize)};
    }
    [[nodiscard]] QByteArrayView sortKey() const { return {key().end(), qsizetype(orderSize)}; }
};

/// The order of rows: by group, by the sorted column, and last by name.
struct HitOrder
{
    QuerySubject::Kind sortedBy = QuerySubject::Kind::Key;
    bool isDescending = false;
    bool isNatural = false;
    std::vector<quint16> ranks = {}; ///< the sort position of each Hit::group; empty without grouping

    [[nodiscard]] bool isByName() const
    {
        return sortedBy == QuerySubject::Kind::Key && !isDescending && !isNatural && ranks.empty();
    }
    [[nodiscard]] bool operator()(const Hit *left, const Hit *right) const;
};

/// All matches at one moment. It never changes, and shares the hits with the tables before and after it.
struct HitTable
{
    HitTable() = default;
    ~HitTable();
    Q_DISABLE_COPY_MOVE(HitTable)

    std::vector<std::shared_ptr<std::vector<qint64>>> blocks = {}; ///< the memory that the hits live in
    std::vector<const Hit *> byName = {};
    std::vector<const Hit *> sorted = {}; ///< empty if order.isByName()
    std::vector<QueryGroup> groups = {};
    HitOrder order = {};

    [[nodiscard]] const std::vector<const Hit *> &rows() const { return order.isByName() ? byName : sorted; }
    /// A large table takes so much memory that it should be released soon after the next table exists.
    [[nodiscard]] bool isLarge() const { return byName.size() > 500'000; }
    [[nodiscard]] qint64 rowOf(QByteArrayView key) const; ///< -1 = the key is not in the table
};

/// Builds each HitTable from the previous table and the new findings. Use it on one thread at a time.
class HitSorter final
{
public:
    struct Changes
    {
        struct Part
        {
            std::shared_ptr<const Findings> findings;
            quint32 pass = 0; ///< the pass that made the findings, counted from 1
        };

        std::vector<Part> parts = {}; ///< if a key appears twice, the later finding wins
        quint32 oldestPass = 0;       ///< removes the hits that were last found before this pass
        QueryLayout layout = {};      ///< its grouping must be the same in every apply()
    };

    /// Returns the same table if nothing has changed.
    [[nodiscard]] std::shared_ptr<const HitTable> apply(const Changes &changes);

private:
    struct Group
    {
        QueryCell name = {};
        QByteArray order = {};
        qint64 count = 0;
        qint64 bytes = 0;
    };
    // The numbers of the special groups. They sort after all named groups, and group 0 is the very last.
    static constexpr quint16 unknownGroup = 0;
    static constexpr quint16 undecodableGroup = 1;
    static constexpr quint16 encryptedGroup = 2;
    static constexpr quint16 lackingGroup = 3;
    static constexpr quint16 restGroup = 4;
    static constexpr quint16 unnamedGroups = 5;

    void applyFindings(const Changes &changes);
    [[nodiscard]] quint16 unnamedGroupFor(std::optional<QueryVerdict> obstacle);
    [[nodiscard]] quint16 findOrAddGroup(QByteArrayView name, bool isNumber);
    [[nodiscard]] const Hit *storeHit(Hit hit, QByteArrayView key, QByteArrayView order);
    void updateTotals(const Hit &hit, qint64 sign);
    void remove(const Hit &hit);
    void compact(std::vector<const Hit *> &hits);
    void rankGroups(HitTable &table, const QueryLayout &layout);

    std::shared_ptr<const HitTable> m_table = std::make_shared<HitTable>();
    std::vector<std::shared_ptr<std::vector<qint64>>> m_blocks;
    size_t m_used = 0; // how many words of the last block are used
    qint64 m_liveBytes = 0;
    qint64 m_deadBytes = 0;
    qint64 m_longOrderBytes = 0;
    std::vector<Group> m_groups = std::vector<Group>(unnamedGroups);
    QHash<QByteArray, quint16> m_groupNumbers;
    std::vector<quint16> m_freeGroups;
    std::vector<const Hit *> m_added; // the hits that the running apply() has added, sorted by name
    bool m_hasRemoved = false;
};

} // namespace etcdscope
