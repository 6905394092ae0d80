// SPDX-License-Identifier: Apache-2.0
#include "core/values/kubernetes/writeeffects.h"

#include "core/values/kubernetes/resourcepath.h"

#include <algorithm>

namespace etcdscope {

bool WriteEffects::addPut(const QByteArray &key, const QByteArray &before, const QByteArray &after,
                          Expiry expiry, const ObjectReader &read)
{
    using enum ApiServerEffect;
    const std::optional<StoredObject> former = storedObject(before);
    std::optional<StoredObject> object = storedObject(after);
    if (!former && !object)
        return false;
    const bool losesEncryption =
        former && !former->provider.isEmpty() && object && object->provider.isEmpty();
    const ObjectReading reading = read && object && before != after ? read(key, after) : ObjectReading{after};
    if (object && reading.value != after)
        object = storedObject(reading.value).value_or(*object);
    if (!object || object->isDamaged || !reading.defect.isEmpty())
        add(Unreadable, key, former ? *former : *object, 1, reading.defect);
    else if (!object->provider.isEmpty() && before != after)
        add(object->isBoundToKey() ? BoundToKey : Encrypted, key, *object);
    else if (object->contradicts(key))
        add(Misnamed, key, *object);
    else if (losesEncryption)
        add(Unencrypted, key, *object);
    else if (before != after || expiry == Expiry::Same)
        add(before.isEmpty() ? Created : Changed, key, *object);
    addExpiry(key, object ? *object : *former, expiry);
    return true;
}

void WriteEffects::addExpiry(const QByteArray &key, const QByteArray &value, Expiry expiry)
{
    if (const std::optional<StoredObject> object = storedObject(value))
        addExpiry(key, *object, expiry);
}

void WriteEffects::addExpiry(const QByteArray &key, const StoredObject &object, Expiry expiry)
{
    if (expiry != Expiry::Same)
        add(expiry == Expiry::Set ? ApiServerEffect::Expires : ApiServerEffect::NoLongerExpires, key, object);
}

void WriteEffects::addDeletion(const QByteArray &key, const QByteArray &value, const ObjectReader &read)
{
    using enum ApiServerEffect;
    if (const std::optional<StoredObject> object = storedObject(value); object && !object->isDamaged)
        add(object->contradicts(key)              ? MisnamedGone
            : object->provider.isEmpty()          ? Deleted
            : read && read(key, value).isRejected ? RejectedGone
                                                  : EncryptedGone,
            key, *object);
}

void WriteEffects::addUndo(const QByteArray &key, const QByteArray &before,
                           const std::optional<QByteArray> &after, bool isRenaming)
{
    const std::optional<StoredObject> object = storedObject(after.value_or(before));
    if (!object || object->isDamaged)
        return;
    const bool mayBeReadableCopy = !object->provider.isEmpty() && !object->isBoundToKey();
    if (after && object->contradicts(key))
        add(ApiServerEffect::Misnamed, key, *object);
    else if (!after && !isRenaming && (object->contradicts(key) || mayBeReadableCopy))
        addDeletion(key, before);
}

int WriteEffects::harmRank() const
{
    constexpr int kinds = int(ApiServerEffect::NoLongerExpires) + 1;
    int worst = 0;
    for (const auto &[effect, finding] : m_findings)
        worst = std::max(worst, (finding.isInUsualPlace ? 2 * kinds : kinds) - int(effect));
    return worst;
}

bool WriteEffects::onlySkipsValidation() const
{
    return std::ranges::all_of(m_findings, [](const auto &found) {
        return found.first == ApiServerEffect::Changed || found.first == ApiServerEffect::Created;
    });
}

bool WriteEffects::onlyDeletes() const
{
    using enum ApiServerEffect;
    return std::ranges::all_of(m_findings, [](const auto &found) {
        return QList{MisnamedGone, EncryptedGone, Deleted, RejectedGone}.contains(found.first);
    });
}

void WriteEffects::addNonObjectValues(const QByteArray &key, qint64 count)
{
    add(ApiServerEffect::Unreadable, key, {}, count);
}

void WriteEffects::add(ApiServerEffect effect, const QByteArray &key, const StoredObject &object,
                       qint64 count, const QString &defect)
{
    Finding &finding = m_findings[effect];
    if (!finding.isInUsualPlace) {
        const bool isUsual =
            !usualResourceFolder(key).isEmpty() || ResourcePath::belowAny(foundPrefixes, key);
        if (finding.count == 0 || isUsual)
            finding = {.key = key,
                       .object = object,
                       .count = finding.count,
                       .isInUsualPlace = isUsual,
                       .defect = defect};
    }
    finding.count += count;
}

} // namespace etcdscope
