// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/encryption/encryption.h"

#include "core/values/content/encryption/encryptionentry.h"
#include "core/values/kubernetes/valuemarks.h"

#include <QByteArrayList>
#include <QSet>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

/// Returns the encryption keys of all entries that name `resource`, as an API server does. Without such an
/// entry it uses those for the group's wildcard, and then those for "*.*". Empty if nothing matches.
std::vector<const EncryptionKey *> keysOfResource(const std::vector<EncryptionEntry> &entries,
                                                  const QByteArray &resource)
{
    std::vector<const EncryptionKey *> keys;
    for (const QByteArray &name : {resource, groupWildcardOf(resource), QByteArray("*.*")}) {
        for (const EncryptionEntry &entry : entries) {
            if (!entry.resources.contains(name))
                continue;
            for (const EncryptionKey &key : entry.keys)
                keys.push_back(&key);
        }
        if (!keys.empty())
            break;
    }
    return keys;
}

struct KeyTrial
{
    Decrypted result = {.problem = DecryptionProblem::MissingKey};
    const EncryptionKey *key = nullptr;
};

KeyTrial tryEncryptionKeys(const std::vector<EncryptionEntry> &entries, QByteArrayView value,
                           QByteArrayView etcdKey)
{
    KeyTrial trial;
    for (const EncryptionEntry &entry : entries) {
        for (const EncryptionKey &key : entry.keys) {
            if (key.prefix.isEmpty() || !value.startsWith(key.prefix))
                continue;
            if (std::optional<QByteArray> clear = key.decrypt(value.sliced(key.prefix.size()), etcdKey))
                return {{std::move(*clear)}, &key};
            trial.result.problem = DecryptionProblem::Rejected;
        }
    }
    return trial;
}

/// Returns how many bytes at the start of `rest` still belong to the key's `name`. A name normally ends at a
/// colon, but k3s and RKE2 put a timestamp with colons into it: "aescbckey-2026-01-31T12:00:00Z".
qsizetype timestampBytesAfter(QByteArrayView name, QByteArrayView rest)
{
    const auto beginsAs = [](QByteArrayView text, QByteArrayView form) {
        return text.size() >= form.size() &&
               std::equal(form.begin(), form.end(), text.begin(), [](char wanted, char c) {
                   return wanted == '0' ? c >= '0' && c <= '9' : c == wanted;
               });
    };
    if (name.size() < 3 || !beginsAs(name.last(3), "T00"))
        return 0;
    for (const QByteArrayView form : {"00:00Z:", "00:00+00:00:", "00:00-00:00:"}) {
        if (beginsAs(rest, form))
            return form.size();
    }
    return 0;
}

bool isEncryptedByKms(QByteArrayView value)
{
    return isEncrypted(value) && value.sliced(kubernetesEncryptionMagic.size()).startsWith("kms:");
}

} // namespace

std::optional<EncryptedBy> encryptedBy(QByteArrayView value)
{
    constexpr qsizetype maxPrefixBytes = 512;
    if (!isEncrypted(value))
        return std::nullopt;
    // Split at the colons. Ignore the bytes after the last colon, because they may be ciphertext.
    QByteArrayView rest = value.first(std::min(value.size(), maxPrefixBytes));
    const auto takePart = [&rest] {
        const qsizetype colon = rest.indexOf(':');
        const QByteArrayView part = rest.first(std::max<qsizetype>(colon, 0));
        rest = rest.sliced(colon + 1);
        return part;
    };
    takePart();
    takePart();
    const QByteArrayView provider = takePart();
    takePart(); // the version
    const QByteArrayView name = takePart();
    return EncryptedBy{provider.toByteArray(),
                       QByteArray(name.data(), name.size() + timestampBytesAfter(name, rest))};
}

EncryptionKeys::EncryptionKeys(std::vector<EncryptionEntry> entries, std::optional<EncryptionFileFlaw> flaw)
    : m_entries(std::move(entries))
    , m_flaw(flaw)
{
}

EncryptionKeys::~EncryptionKeys()
{
    for (EncryptionEntry &entry : m_entries) {
        for (EncryptionKey &key : entry.keys)
            wipe(key.secret);
    }
}

QList<EncryptedBy> EncryptionKeys::names() const
{
    QList<EncryptedBy> names;
    QSet<std::pair<QByteArray, QByteArray>> seen;
    for (const EncryptionEntry &entry : m_entries) {
        for (const EncryptionKey &key : entry.keys) {
            if (!key.by || seen.contains({key.by->provider, key.by->keyName}))
                continue;
            seen.insert({key.by->provider, key.by->keyName});
            names += *key.by;
        }
    }
    return names;
}

std::optional<EncryptedBy> EncryptionKeys::keyForWriting(const QByteArray &resource) const
{
    const std::vector<const EncryptionKey *> keys = keysOfResource(m_entries, resource);
    return keys.empty() ? std::nullopt : keys.front()->by;
}

bool EncryptionKeys::canRead(const QByteArray &resource, const std::optional<EncryptedBy> &by) const
{
    const std::vector<const EncryptionKey *> keys = keysOfResource(m_entries, resource);
    return keys.empty()
               ? !by
               : std::ranges::any_of(keys, [&by](const EncryptionKey *key) { return key->by == by; });
}

bool EncryptionKeys::isUsedForWriting(const EncryptedBy &by) const
{
    return std::ranges::any_of(m_entries, [&by](const EncryptionEntry &entry) {
        return !entry.keys.empty() && entry.keys.front().by == by;
    });
}

Decrypted EncryptionKeys::decrypt(QByteArrayView value, QByteArrayView key) const
{
    if (isEncryptedByKms(value))
        return {.problem = DecryptionProblem::Kms};
    return tryEncryptionKeys(m_entries, value, key).result;
}

std::optional<QByteArray> EncryptionKeys::decryptAs(const QByteArray &resource, QByteArrayView value,
                                                    QByteArrayView key) const
{
    for (const EncryptionKey *const one : keysOfResource(m_entries, resource)) {
        if (one->prefix.isEmpty() || !value.startsWith(one->prefix))
            continue;
        if (std::optional<QByteArray> clear = one->decrypt(value.sliced(one->prefix.size()), key))
            return clear;
    }
    return std::nullopt;
}

std::optional<QByteArray> EncryptionKeys::encrypt(QByteArrayView clear, QByteArrayView key,
                                                  const EncryptedBy &by) const
{
    for (const EncryptionEntry &entry : m_entries) {
        for (const EncryptionKey &one : entry.keys) {
            if (one.by == by)
                return one.encrypt(clear, key);
        }
    }
    return std::nullopt;
}

std::optional<QByteArray> EncryptionKeys::encryptLike(QByteArrayView former, QByteArrayView clear,
                                                      QByteArrayView key) const
{
    const EncryptionKey *const fitting = tryEncryptionKeys(m_entries, former, key).key;
    return fitting != nullptr ? fitting->encrypt(clear, key) : std::nullopt;
}

Decrypted clearValue(const QByteArray &value, QByteArrayView key, const EncryptionKeys *keys)
{
    if (!isEncrypted(value))
        return {value};
    if (keys != nullptr)
        return keys->decrypt(value, key);
    return {.problem = isEncryptedByKms(value) ? DecryptionProblem::Kms : DecryptionProblem::NoKeys};
}

} // namespace etcdscope
