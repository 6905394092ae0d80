// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/encryption/encryption.h"

#include "core/text/textinput.h"
#include "core/values/content/coding.h"
#include "core/values/content/encryption/encryptionentry.h"
#include "core/values/content/formats/formats.h"
#include "core/values/kubernetes/valuemarks.h"

#include <QByteArrayList>
#include <QRegularExpression>
#include <QSet>

#include <sodium.h>

#include <algorithm>
#include <array>
#include <memory>
#include <span>
#include <utility>
#include <vector>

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

using EncryptionCause = EncryptionFileError::Cause;
using FlawCause = EncryptionFileFlaw::Cause;

void wipeTexts(Datum &datum)
{
    sodium_memzero(datum.text.data(), datum.text.size());
    std::ranges::for_each(datum.items, wipeTexts);
}

/// Returns the first alias that the decoder has left because it has no anchor, or null.
const Datum *findUndefinedAlias(const Datum &datum)
{
    const Datum *found = datum.hasTag("alias") ? &datum : nullptr;
    for (size_t i = 0; found == nullptr && i < datum.items.size(); ++i)
        found = findUndefinedAlias(datum.items[i]);
    return found;
}

/// Whether Kubernetes 1.27 and later accept this resource name in an EncryptionConfiguration.
bool isEncryptableResource(const QByteArray &name)
{
    static const QByteArrayList refused{"*", "apiserveripinfo", "serviceipallocations",
                                        "servicenodeportallocations"};
    static const QByteArrayList refusedGroups{"*.events.k8s.io", "*.extensions", "*.*"};
    return name == "*.*" || (name == name.toLower() && !refused.contains(name) &&
                             !refusedGroups.contains(groupWildcardOf(name)));
}

/// Extracts the entries from a YAML text. It continues after an error, and reports only the first.
class ConfigurationReader
{
public:
    explicit ConfigurationReader(const QByteArray &utf8)
        : m_yaml(utf8, {}, {.bytes = 16 * 1024 * 1024, .items = 500'000, .followsAliases = true})
    {
    }

    EncryptionKeys::Reading read()
    {
        Datum root = yamlDecoder.decode(m_yaml);
        const Datum *const configuration = isWellFormed(root) ? findConfiguration(root) : nullptr;
        std::vector<EncryptionEntry> entries;
        if (configuration != nullptr) {
            for (const Datum &item : requiredList(*configuration, "resources"))
                entries.push_back(readEntry(item));
        }
        wipeTexts(root);
        // Create the keys even after an error, because their destructor wipes the secrets.
        auto keys = std::make_shared<const EncryptionKeys>(std::move(entries), m_flaw);
        if (!m_error && keys->names().isEmpty())
            fail(EncryptionCause::NoKeys, nullptr);
        return {m_error ? nullptr : std::move(keys), m_error};
    }

private:
    [[nodiscard]] qsizetype lineAt(qsizetype offset) const
    {
        return QByteArrayView(m_yaml.source).first(offset).count('\n') + 1;
    }

    /// `node` is null if the error has no place.
    void fail(EncryptionCause cause, const Datum *node, const QByteArray &detail = {})
    {
        if (!m_error)
            m_error = {cause, node != nullptr ? lineAt(node->begin) : 0, QString::fromLatin1(detail)};
    }

    void recordFirstFlaw(FlawCause cause, const Datum &node)
    {
        if (!m_flaw)
            m_flaw = {cause, lineAt(node.begin)};
    }

    bool isWellFormed(const Datum &root)
    {
        const std::optional<DecodingError> &error = m_yaml.error;
        if (error && error->problem == DecodingProblem::Malformed)
            m_error = {EncryptionCause::Malformed, error->line, error->detail};
        else if (error && error->problem == DecodingProblem::TooDeep)
            m_error = {EncryptionCause::Malformed, lineAt(error->offset),
                       QStringLiteral("nested too deeply")};
        else if (error)
            fail(EncryptionCause::TooLarge, nullptr);
        else if (const Datum *const alias = findUndefinedAlias(root))
            fail(EncryptionCause::Malformed, alias, "found undefined alias");
        return !m_error;
    }

    std::span<const Datum> requiredList(const Datum &map, const char *name)
    {
        const Datum *const found = map.find(name);
        if (found == nullptr || found->kind != Datum::Kind::List) {
            fail(EncryptionCause::Misshapen, found != nullptr ? found : &map, name);
            return {};
        }
        if (found->items.empty())
            recordFirstFlaw(FlawCause::EmptyList, *found);
        return found->items;
    }

    QByteArray requiredText(const Datum &map, const char *name)
    {
        constexpr size_t maxBytes = 253;
        const Datum *const found = map.find(name);
        if (found != nullptr && !found->text.empty() && found->text.size() <= maxBytes)
            return found->bytes();
        fail(EncryptionCause::Misshapen, found != nullptr ? found : &map, name);
        return {};
    }

    const Datum *findConfiguration(const Datum &root)
    {
        // An error message quotes a wrong `kind` only if it matches this, which no Base64 key does.
        static const QRegularExpression word(QStringLiteral("\\A[A-Z][A-Za-z]{0,30}\\z"));
        QByteArray other;
        for (const Datum &document : root.hasTag("documents") ? std::span(root.items) : std::span(&root, 1)) {
            const Datum *const kind = document.find("kind");
            const QByteArray name = kind != nullptr ? kind->bytes() : QByteArray();
            const Datum *const version = document.find("apiVersion");
            if (name == "EncryptionConfiguration" &&
                (version == nullptr || version->text != "apiserver.config.k8s.io/v1"))
                recordFirstFlaw(FlawCause::ApiVersion, version != nullptr ? *version : document);
            // The kind was "EncryptionConfig" before Kubernetes 1.13.
            if (name == "EncryptionConfiguration" || name == "EncryptionConfig")
                return &document;
            if (other.isEmpty() && word.match(QString::fromLatin1(name.left(32))).hasMatch())
                other = name;
        }
        fail(EncryptionCause::OtherKind, nullptr, other);
        return nullptr;
    }

    EncryptionEntry readEntry(const Datum &item)
    {
        EncryptionEntry entry;
        constexpr qsizetype maxNameBytes = 512; // longer names are cut
        const std::span<const Datum> resources = requiredList(item, "resources");
        for (const Datum &resource : resources) {
            const QByteArray name = resource.bytes().left(maxNameBytes);
            if (name.isEmpty())
                fail(EncryptionCause::Misshapen, &resource, "resources");
            entry.resources += name.endsWith('.') && name != "*." ? name.chopped(1) : name;
        }
        checkResources(entry.resources, resources);
        for (const Datum &provider : requiredList(item, "providers"))
            readProvider(provider, entry.keys);
        return entry;
    }

    void checkResources(const QByteArrayList &names, std::span<const Datum> nodes)
    {
        const QSet<QByteArray> listed(names.begin(), names.end());
        QSet<QByteArray> seen;
        for (size_t i = 0; i < nodes.size() && !m_flaw; ++i) {
            const QByteArray &name = names[qsizetype(i)];
            const auto isCoveredBy = [&](const QByteArray &wildcard) {
                return m_earlierResources.contains(wildcard) ||
                       (wildcard != name && listed.contains(wildcard));
            };
            if (!isEncryptableResource(name))
                recordFirstFlaw(FlawCause::ResourceName, nodes[i]);
            else if (seen.contains(name) || isCoveredBy(groupWildcardOf(name)) || isCoveredBy("*.*"))
                recordFirstFlaw(FlawCause::Overlap, nodes[i]);
            seen += name;
        }
        m_earlierResources += listed;
    }

    void readProvider(const Datum &item, std::vector<EncryptionKey> &keys)
    {
        // Only a mapping counts as a provider, because a generated file may list unused providers as null.
        const auto settings = [&](const char *name) {
            const Datum *const found = item.find(name);
            return found != nullptr && found->kind == Datum::Kind::Map ? found : nullptr;
        };
        if (std::ranges::count_if(std::array{"aescbc", "aesgcm", "secretbox", "kms", "identity"}, settings) !=
            1)
            recordFirstFlaw(FlawCause::ProviderCount, item);
        const size_t before = keys.size();
        for (const char *const name : {"aescbc", "aesgcm", "secretbox"}) {
            if (const Datum *const provider = settings(name)) {
                for (const Datum &key : requiredList(*provider, "keys"))
                    keys.push_back(readKey(key, name));
            }
        }
        if (const Datum *const kms = settings("kms"))
            keys.push_back({encryptedBy(encryptionHeader("kms", "v2", requiredText(*kms, "name")))});
        if (keys.size() > before)
            return;
        if (item.find("identity") == nullptr)
            fail(EncryptionCause::Misshapen, &item, "providers");
        keys.emplace_back();
    }

    EncryptionKey readKey(const Datum &item, const QByteArray &provider)
    {
        EncryptionKey key{.prefix = encryptionHeader(provider, "v1", requiredText(item, "name"))};
        key.by = encryptedBy(key.prefix);
        QByteArray base64 = requiredText(item, "secret");
        base64.replace("\n", ""); // a YAML block scalar has line breaks
        auto decoded = QByteArray::fromBase64Encoding(base64, QByteArray::AbortOnBase64DecodingErrors);
        wipe(base64);
        key.secret = std::move(decoded.decoded);
        if (const Datum *const secret = item.find("secret"); secret != nullptr && !key.isUsable())
            fail(EncryptionCause::InvalidKey, secret, provider);
        return key;
    }

    Coding m_yaml;
    std::optional<EncryptionFileError> m_error;
    std::optional<EncryptionFileFlaw> m_flaw;
    QSet<QByteArray> m_earlierResources;
};

EncryptionKeys::Reading readConfiguration(WholeText text)
{
    if (text.fault) {
        const bool isTooLarge = text.fault->cause == TextFault::Cause::TooLarge;
        return {.error = EncryptionFileError{.cause = isTooLarge ? EncryptionCause::TooLarge
                                                                 : EncryptionCause::Unreadable,
                                             .fault = *text.fault}};
    }
    EncryptionKeys::Reading reading = ConfigurationReader(text.utf8).read();
    wipe(text.utf8);
    return reading;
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

EncryptionKeys::Reading EncryptionKeys::read(const QString &path)
{
    return readConfiguration(readWholeText(path, {.limit = maxFileBytes}));
}

EncryptionKeys::Reading EncryptionKeys::parse(const QByteArray &contents)
{
    return readConfiguration(wholeTextOf(contents, {.limit = maxFileBytes}));
}

} // namespace etcdscope
