// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/query/querysearch.h"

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
    qint32 valueSize = 0; ///< -1 = not read
    quint32 keySize = 0;
    /// The last pass that has found it; 0 = it has left. Only the HitSorter may look at it.
    mutable quint32 pass = 0;
    quint16 group = 0;
    quint16 orderSize = 0;

    [[nodiscard]] QByteArrayView key() const
    {
        return {reinterpret_cast<const char *>(this + 1), qsizetype(keySize)};
    }
    [[nodiscard]] QByteArrayView order() const { return {key().end(), qsizetype(orderSize)}; }
};

/// The order of rows: by group, by the sorted column, and last by name.
struct HitOrder
{
    QuerySubject::Kind sortedBy = QuerySubject::Kind::Key;
    bool isDescending = false;
    bool isNatural = false;
    std::vector<quint16> ranks = {}; ///< by Hit::group; empty without groups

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

    std::vector<std::shared_ptr<std::vector<qint64>>> blocks = {}; ///< hold the hits
    std::vector<const Hit *> byName = {};
    std::vector<const Hit *> sorted = {}; ///< empty if order.isByName()
    std::vector<QueryGroup> groups = {};
    HitOrder order = {};

    [[nodiscard]] const std::vector<const Hit *> &rows() const { return order.isByName() ? byName : sorted; }
    /// It holds so much memory that it should not outlive the next table for long.
    [[nodiscard]] bool isLarge() const { return byName.size() > 500'000; }
    [[nodiscard]] qint64 rowOf(QByteArrayView key) const; ///< -1 = it has none
};

/// Makes each table from the one before and what was found since. For one worker at a time.
class HitSorter final
{
public:
    struct Changes
    {
        struct Part
        {
            std::shared_ptr<const Findings> findings;
            quint32 pass = 0; ///< from 1
        };

        std::vector<Part> parts = {}; ///< the last word on a key counts
        quint32 oldestPass = 0;       ///< hits that no pass from this one on has found leave
        QueryLayout layout = {};      ///< the groups stay the same for all changes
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
    // The groups without a name, from the last row upwards.
    static constexpr quint16 unknownGroup = 0;
    static constexpr quint16 undecodableGroup = 1;
    static constexpr quint16 encryptedGroup = 2;
    static constexpr quint16 lackingGroup = 3;
    static constexpr quint16 restGroup = 4;
    static constexpr quint16 unnamedGroups = 5;

    void file(const Changes &changes);
    [[nodiscard]] quint16 groupWithout(std::optional<QueryVerdict> obstacle);
    [[nodiscard]] quint16 groupNamed(QByteArrayView name, bool isNumber);
    [[nodiscard]] const Hit *store(Hit hit, QByteArrayView key, QByteArrayView order);
    void count(const Hit &hit, qint64 sign);
    void remove(const Hit &hit);
    void compact(std::vector<const Hit *> &hits);
    void rankGroups(HitTable &table, const QueryLayout &layout);

    std::shared_ptr<const HitTable> m_table = std::make_shared<HitTable>();
    std::vector<std::shared_ptr<std::vector<qint64>>> m_blocks;
    size_t m_used = 0; // words of the last block
    qint64 m_liveBytes = 0;
    qint64 m_deadBytes = 0;
    qint64 m_longOrderBytes = 0;
    std::vector<Group> m_groups = std::vector<Group>(unnamedGroups);
    QHash<QByteArray, quint16> m_groupNumbers;
    std::vector<quint16> m_freeGroups;
    std::vector<const Hit *> m_added; // by these changes, in the order of their names
    bool m_hasRemoved = false;
};

} // namespace etcdscope
