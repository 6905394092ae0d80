// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/tables/keytype.h"

#include <QByteArray>
#include <QHash>
#include <QObject>
#include <QString>

namespace etcdscope {

class KeySpace;

/// Names the rows of typed tables in the tree: "Slot 3", and below it each key as its UUIDs, numbers and
/// times. The type of the keys is the one that the user chose for the table, or else is detected from the
/// first keys of the slot.
class SlotNames final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SlotNames)

public:
    /// `keys` is borrowed.
    SlotNames(KeySpace &keys, QObject *parent);
    ~SlotNames() override = default;

    /// `key` is a slot, or a key in one. A key that is not of the slot's type gives its bytes, with escapes.
    [[nodiscard]] QString name(const QByteArray &key, bool isDirectory);

private:
    struct Detected
    {
        KeyType type;
        int samples = -1;
    };

    [[nodiscard]] KeyType typeOf(const QByteArray &key);

    KeySpace &m_keys;
    QHash<QByteArray, Detected> m_detected; // by slot
};

} // namespace etcdscope
