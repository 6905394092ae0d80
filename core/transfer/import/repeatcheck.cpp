// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/import/repeatcheck.h"

#include <QHashFunctions>

#include <string_view>
#include <utility>

namespace etcdscope {

RepeatCheck::RepeatCheck(std::function<std::unique_ptr<KeyReader>()> reopen)
    : m_reopen(std::move(reopen))
{
}

RepeatCheck::Verdict RepeatCheck::checkKey(const ImportedKey &key)
{
    const qint64 earlier = m_noted++;
    if (m_slots.empty()) {
        if (!m_last || *m_last < key.key) {
            m_last = key.key;
            return Verdict::New;
        }
        m_slots.resize(1'024);
        findEarlier(earlier, [this](const ImportedKey &one) {
            insert(hashesOf(one));
            return false;
        });
    }
    const Hashes hashes = hashesOf(key);
    const size_t mask = m_slots.size() - 1;
    bool hasSameName = false;
    for (size_t i = hashes.name & mask; m_slots[i].name != 0; i = (i + 1) & mask) {
        if (m_slots[i].name == hashes.name && m_slots[i].content == hashes.content)
            return Verdict::Repeated;
        hasSameName = hasSameName || m_slots[i].name == hashes.name;
    }
    const auto isSameKey = [&](const ImportedKey &one) {
        m_firstLine = one.line;
        return one.key == key.key;
    };
    if (hasSameName && findEarlier(earlier, isSameKey))
        return Verdict::Conflicting;
    insert(hashes);
    return Verdict::New;
}

RepeatCheck::Hashes RepeatCheck::hashesOf(const ImportedKey &key)
{
    const auto hashOf = [](const QByteArray &bytes) {
        return std::hash<std::string_view>()({bytes.constData(), size_t(bytes.size())});
    };
    const size_t name = hashOf(key.key);
    return {name == 0 ? 1 : name,
            hashOf(key.value) ^ qHashMulti(0, key.seconds, key.lease, key.isDirectory, key.lacksValue)};
}

void RepeatCheck::insert(Hashes hashes)
{
    if (m_used >= m_slots.size() / 4 * 3) {
        const std::vector<Hashes> old = std::exchange(m_slots, std::vector<Hashes>(2 * m_slots.size()));
        m_used = 0;
        for (const Hashes &one : old) {
            if (one.name != 0)
                insert(one);
        }
    }
    const size_t mask = m_slots.size() - 1;
    size_t i = hashes.name & mask;
    while (m_slots[i].name != 0)
        i = (i + 1) & mask;
    m_slots[i] = hashes;
    ++m_used;
}

bool RepeatCheck::findEarlier(qint64 count, const std::function<bool(const ImportedKey &)> &visit) const
{
    const std::unique_ptr<KeyReader> reader = m_reopen();
    for (; count > 0; --count) {
        const std::optional<ImportedKey> key = reader->next();
        if (!key || visit(*key))
            return key.has_value();
    }
    return false;
}

} // namespace etcdscope
