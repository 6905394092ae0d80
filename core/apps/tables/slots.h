// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/tables/tablelayout.h"

#include <QByteArrayList>
#include <QByteArrayView>
#include <QList>

#include <optional>

namespace etcdscope {

// A typed table of txaioetcd is a slot: its keys begin with the same big-endian uint16. Here a slot is these
// two bytes.

/// The slot of a key that begins with a control character, which no name does; otherwise empty.
[[nodiscard]] QByteArray slotOf(QByteArrayView key);
[[nodiscard]] int slotNumber(const QByteArray &slot);
/// The first 200 slots that have keys.
[[nodiscard]] QByteArrayList slotsOf(const KeyIndex &index);
/// Takes no time, but counts keys only once that are equal up to a separator.
[[nodiscard]] qint64 leastRowsOfSlot(const KeyIndex &index, const QByteArray &slot);

/// A slot whose values are the keys of another slot.
struct TableIndex
{
    QByteArray slot;
    QByteArray table;
    std::optional<FieldPath> field =
        {}; ///< the field of the table that is the key of the index; empty = none was found
    ScalarType type = ScalarType::String; ///< in which that field is written

    /// The key that the index has for this value of the table; empty if it lacks the field.
    [[nodiscard]] QByteArray keyOf(const Datum &value) const;
};

/// Reads a few rows of every slot and returns those that look like an index.
[[nodiscard]] Call<QList<TableIndex>> findIndexes(KeySpace &keys);

} // namespace etcdscope
