// SPDX-License-Identifier: Apache-2.0
//
// How EncryptionKeys reads the file that an API server gets with --encryption-provider-config.
#include "core/text/textinput.h"
#include "core/values/content/coding.h"
#include "core/values/content/encryption/encryption.h"
#include "core/values/content/encryption/encryptionentry.h"
#include "core/values/content/formats/formats.h"
#include "core/values/kubernetes/valuemarks.h"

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

EncryptionKeys::Reading EncryptionKeys::read(const QString &path)
{
    return readConfiguration(readWholeText(path, {.limit = maxFileBytes}));
}

EncryptionKeys::Reading EncryptionKeys::parse(const QByteArray &contents)
{
    return readConfiguration(wholeTextOf(contents, {.limit = maxFileBytes}));
}

} // namespace etcdscope
