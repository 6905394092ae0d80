// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/tree/slotnames.h"

#include "core/apps/tables/keytype.h"
#include "core/apps/tables/slots.h"
#include "core/edit/writes/keyspace.h"
#include "core/keys/index/keyindex.h"
#include "core/values/preferences/preferences.h"

#include <QByteArrayList>
#include <QVariant>

#include <algorithm>

namespace etcdscope {

SlotNames::SlotNames(KeySpace &keys, QObject *parent)
    : QObject(parent)
    , m_keys(keys)
{
}

QString SlotNames::name(const QByteArray &key, bool isDirectory)
{
    if (isDirectory)
        return tr("Slot %1").arg(slotNumber(key));
    return typeOf(key).text(key.mid(slotLabelSize));
}

KeyType SlotNames::typeOf(const QByteArray &key)
{
    constexpr int maxSamples = 32;
    const QByteArray slot = key.first(slotLabelSize);
    if (const QVariant id = m_keys.preferences().tableChoice(slot, "type"); id.isValid()) {
        const QList<KeyType> types = KeyType::all();
        if (const auto chosen = std::ranges::find(types, id.toInt(), &KeyType::id); chosen != types.end())
            return *chosen;
    }
    const KeyIndex &index = m_keys.index();
    const auto directory = index.findDirectory(slot);
    if (!directory) // the table has only staged keys, so detect the type from this key
        return KeyType::propose({key.mid(slotLabelSize)});
    Detected &detected = m_detected[slot];
    if (const int samples = std::min(index.rowCount(*directory), maxSamples); samples != detected.samples) {
        QByteArrayList names;
        for (int row = 0; row < samples; ++row)
            names += index.row(*directory, row).label.toByteArray();
        detected = {.type = KeyType::propose(names), .samples = samples};
    }
    return detected.type;
}

} // namespace etcdscope
