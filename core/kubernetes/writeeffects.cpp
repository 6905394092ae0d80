// SPDX-License-Identifier: Apache-2.0
#include "core/kubernetes/writeeffects.h"

namespace etcdscope {

bool WriteEffects::addPut(const QByteArray &key, const QByteArray &before, const QByteArray &after,
                          Expiry expiry)
{
    using enum ApiServerEffect;
    const std::optional<StoredObject> former = storedObject(before);
    const std::optional<StoredObject> object = storedObject(after);
    if (!former && !object)
        return false;
    if (!object || object->isDamaged)
        add(Unreadable, key, former ? *former : *object);
    else if (!object->provider.isEmpty() && before != after)
        add(object->isBoundToKey() ? BoundToKey : Encrypted, key, *object);
    else if (object->contradicts(key))
        add(Misnamed, key, *object);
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

void WriteEffects::addDeletion(const QByteArray &key, const QByteArray &value)
{
    if (const std::optional<StoredObject> object = storedObject(value); object && !object->isDamaged)
        add(object->contradicts(key) ? ApiServerEffect::MisnamedGone : ApiServerEffect::Deleted, key,
            *object);
}

void WriteEffects::addStrangers(const QByteArray &key, qint64 count)
{
    add(ApiServerEffect::Unreadable, key, {}, count);
}

void WriteEffects::add(ApiServerEffect effect, const QByteArray &key, const StoredObject &object,
                       qint64 count)
{
    Finding &finding = m_findings[effect];
    if (finding.count == 0)
        finding = {.key = key, .object = object};
    finding.count += count;
}

} // namespace etcdscope
