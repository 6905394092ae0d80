// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/tables/keytype.h"

#include <QByteArray>
#include <QHash>
#include <QObject>
#include <QString>

namespace etcdscope {

class KeySpace;

/// Labels the tree rows of typed tables, whose keys are binary. A table is shown as "Slot 3", and its keys as
/// decoded UUIDs, numbers and times. The key type is the user's choice for that table, or else is detected
/// from its first keys.
class SlotNames final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SlotNames)

public:
    SlotNames(KeySpace &keys, QObject *parent);
    ~SlotNames() override = default;

    /// Returns the label of a table or of a key in it. A key that does not decode is shown as escaped bytes.
    [[nodiscard]] QString name(const QByteArray &key, bool isDirectory);

private:
    struct Detected
    {
        KeyType type;
        int samples = -1;
    };

    [[nodiscard]] KeyType typeOf(const QByteArray &key);

    KeySpace &m_keys;
    QHash<QByteArray, Detected> m_detected; // by the table's prefix
};

} // namespace etcdscope
