// SPDX-License-Identifier: Apache-2.0
//
// How EncryptionKeys reads the file that an API server gets with --encryption-provider-config.
#include "core/kubernetes/valuemarks.h"
#include "core/text/textinput.h"
#include "core/text/yamlparser.h"
#include "core/values/coding.h"
#include "core/values/encryption.h"
#include "core/values/encryptionentry.h"

#include <QHash>
#include <QRegularExpression>
#include <QSet>

#include <algorithm>
#include <array>
#include <deque>
#include <memory>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

using EncryptionCause = EncryptionFileError::Cause;
using FlawCause = EncryptionFileFlaw::Cause;
using YamlType = YamlParser::Event::Type;

struct ConfigurationNode
{
    YamlType type = YamlType::Scalar;
    qsizetype line = 0;
    QByteArray text = {};
    std::vector<const ConfigurationNode *> items = {}; ///< in a mapping, names and values alternate
};

/// A YAML tree with resolved aliases. Our YAML value decoder cannot be used, because it leaves aliases
/// unresolved. libyaml's own loader takes quadratic time for many anchors or brackets.
class ConfigurationTree
{
    Q_DISABLE_COPY_MOVE(ConfigurationTree)

public:
    explicit ConfigurationTree(const QByteArray &utf8)
    {
        YamlParser parser(utf8);
        readItems(parser, documents, 0);
        if (const auto &problem = parser.problem())
            fail(problem->line, problem->words);
    }

    ~ConfigurationTree()
    {
        for (ConfigurationNode &node : m_nodes)
            wipe(node.text);
    }

    std::vector<const ConfigurationNode *> documents; ///< must not be used if `error` is set
    std::optional<EncryptionFileError> error;

private:
    void fail(qint64 line, const QByteArray &words)
    {
        error = {EncryptionCause::Malformed, qsizetype(line), QString::fromUtf8(words)};
    }

    void readItems(YamlParser &parser, std::vector<const ConfigurationNode *> &items, int depth)
    {
        while (!error) {
            std::optional<YamlParser::Event> event = parser.next();
            if (!event || event->type == YamlType::End)
                return;
            items.push_back(readNode(parser, std::move(*event), depth));
        }
    }

    const ConfigurationNode *readNode(YamlParser &parser, YamlParser::Event event, int depth)
    {
        if (event.type == YamlType::Alias) {
            const ConfigurationNode *const anchored = m_anchors.value(event.text);
            if (anchored == nullptr)
                fail(event.line, "found undefined alias");
            return anchored;
        }
        ConfigurationNode &node = m_nodes.emplace_back(ConfigurationNode{event.type, qsizetype(event.line)});
        if (node.type == YamlType::Scalar)
            node.text = std::move(event.text);
        else if (depth >= DecodingLimits::depth)
            fail(event.line, "nested too deeply");
        else
            readItems(parser, node.items, depth + 1);
        if (!event.anchor.isEmpty()) // register the anchor last, so that no node can contain itself
            m_anchors[event.anchor] = &node;
        return &node;
    }

    std::deque<ConfigurationNode> m_nodes;
    QHash<QByteArray, const ConfigurationNode *> m_anchors;
};

/// Whether Kubernetes 1.27 and later accept this resource name in an EncryptionConfiguration.
bool isEncryptableResource(const QByteArray &name)
{
    static const QByteArrayList refused{"*", "apiserveripinfo", "serviceipallocations",
                                        "servicenodeportallocations"};
    static const QByteArrayList refusedGroups{"*.events.k8s.io", "*.extensions", "*.*"};
    return name == "*.*" || (name == name.toLower() && !refused.contains(name) &&
                             !refusedGroups.contains(groupWildcardOf(name)));
}

/// Extracts the entries from a ConfigurationTree. It continues after an error, and reports only the first.
class ConfigurationReader
{
public:
    using Node = ConfigurationNode;

    EncryptionKeys::Reading read(const std::vector<const Node *> &documents)
    {
        const Node *const configuration = findConfiguration(documents);
        std::vector<EncryptionEntry> entries;
        if (configuration != nullptr) {
            for (const Node *const item : requiredList(*configuration, "resources"))
                entries.push_back(readEntry(*item));
        }
        // Create the keys even after an error, because their destructor wipes the secrets.
        auto keys = std::make_shared<const EncryptionKeys>(std::move(entries), m_flaw);
        if (!m_error && keys->names().isEmpty())
            fail(EncryptionCause::NoKeys, 0);
        return {m_error ? nullptr : std::move(keys), m_error};
    }

private:
    void fail(EncryptionCause cause, qsizetype line, const QByteArray &detail = {})
    {
        if (!m_error)
            m_error = {cause, line, QString::fromLatin1(detail)};
    }

    void recordFirstFlaw(FlawCause cause, const Node &node)
    {
        if (!m_flaw)
            m_flaw = {cause, node.line};
    }

    /// Adds `steps` to the work done, and fails beyond a limit, because YAML aliases can expand enormously.
    bool countSteps(size_t steps)
    {
        constexpr size_t maxSteps = 200'000;
        m_steps += steps;
        if (m_steps > maxSteps)
            fail(EncryptionCause::TooLarge, 0);
        return m_steps <= maxSteps;
    }

    /// Returns the value of `name` in `map`, or null. It also searches the maps that YAML's `<<` merges in.
    const Node *findMember(const Node &map, const char *name, int depth = 0)
    {
        if (map.type != YamlType::Mapping || depth >= DecodingLimits::depth ||
            !countSteps(map.items.size() + 1))
            return nullptr;
        const Node *found = nullptr;
        const Node *merged = nullptr;
        for (size_t i = 0; i + 1 < map.items.size(); i += 2) {
            if (map.items[i]->text == name)
                found = map.items[i + 1];
            else if (map.items[i]->text == "<<")
                merged = map.items[i + 1];
        }
        if (found != nullptr || merged == nullptr)
            return found;
        if (merged->type != YamlType::List)
            return findMember(*merged, name, depth + 1);
        for (size_t i = 0; found == nullptr && i < merged->items.size() && countSteps(1); ++i)
            found = findMember(*merged->items[i], name, depth + 1);
        return found;
    }

    std::vector<const Node *> requiredList(const Node &map, const char *name)
    {
        const Node *const found = findMember(map, name);
        if (found == nullptr || found->type != YamlType::List) {
            fail(EncryptionCause::Misshapen, (found != nullptr ? *found : map).line, name);
            return {};
        }
        if (found->items.empty())
            recordFirstFlaw(FlawCause::EmptyList, *found);
        return countSteps(found->items.size()) ? found->items : std::vector<const Node *>();
    }

    QByteArray requiredText(const Node &map, const char *name)
    {
        constexpr qsizetype maxBytes = 253;
        const Node *const found = findMember(map, name);
        if (found != nullptr && !found->text.isEmpty() && found->text.size() <= maxBytes)
            return found->text;
        fail(EncryptionCause::Misshapen, (found != nullptr ? *found : map).line, name);
        return {};
    }

    const Node *findConfiguration(const std::vector<const Node *> &documents)
    {
        // An error message quotes a wrong `kind` only if it matches this, which no Base64 key does.
        static const QRegularExpression word(QStringLiteral("\\A[A-Z][A-Za-z]{0,30}\\z"));
        QByteArray other;
        for (const Node *const document : documents) {
            const Node *const kind = findMember(*document, "kind");
            const QByteArray name = kind != nullptr ? kind->text : QByteArray();
            const Node *const version = findMember(*document, "apiVersion");
            if (name == "EncryptionConfiguration" &&
                (version == nullptr || version->text != "apiserver.config.k8s.io/v1"))
                recordFirstFlaw(FlawCause::ApiVersion, version != nullptr ? *version : *document);
            // The kind was "EncryptionConfig" before Kubernetes 1.13.
            if (name == "EncryptionConfiguration" || name == "EncryptionConfig")
                return document;
            if (other.isEmpty() && word.match(QString::fromLatin1(name.left(32))).hasMatch())
                other = name;
        }
        fail(EncryptionCause::OtherKind, 0, other);
        return nullptr;
    }

    EncryptionEntry readEntry(const Node &item)
    {
        EncryptionEntry entry;
        constexpr qsizetype maxNameBytes = 512; // longer names are cut, as aliases could multiply them
        const std::vector<const Node *> resources = requiredList(item, "resources");
        for (const Node *const resource : resources) {
            const QByteArray name = resource->text.left(maxNameBytes);
            if (name.isEmpty())
                fail(EncryptionCause::Misshapen, resource->line, "resources");
            entry.resources += name.endsWith('.') && name != "*." ? name.chopped(1) : name;
        }
        checkResources(entry.resources, resources);
        for (const Node *const provider : requiredList(item, "providers"))
            readProvider(*provider, entry.keys);
        return entry;
    }

    void checkResources(const QByteArrayList &names, const std::vector<const Node *> &nodes)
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
                recordFirstFlaw(FlawCause::ResourceName, *nodes[i]);
            else if (seen.contains(name) || isCoveredBy(groupWildcardOf(name)) || isCoveredBy("*.*"))
                recordFirstFlaw(FlawCause::Overlap, *nodes[i]);
            seen += name;
        }
        m_earlierResources += listed;
    }

    void readProvider(const Node &item, std::vector<EncryptionKey> &keys)
    {
        // Only a mapping counts as a provider, because a generated file may list unused providers as null.
        const auto settings = [&](const char *name) {
            const Node *const found = findMember(item, name);
            return found != nullptr && found->type == YamlType::Mapping ? found : nullptr;
        };
        if (std::ranges::count_if(std::array{"aescbc", "aesgcm", "secretbox", "kms", "identity"}, settings) !=
            1)
            recordFirstFlaw(FlawCause::ProviderCount, item);
        const size_t before = keys.size();
        for (const char *const name : {"aescbc", "aesgcm", "secretbox"}) {
            if (const Node *const provider = settings(name)) {
                for (const Node *const key : requiredList(*provider, "keys"))
                    keys.push_back(readKey(*key, name));
            }
        }
        if (const Node *const kms = settings("kms"))
            keys.push_back({encryptedBy(encryptionHeader("kms", "v2", requiredText(*kms, "name")))});
        if (keys.size() > before)
            return;
        if (findMember(item, "identity") == nullptr)
            fail(EncryptionCause::Misshapen, item.line, "providers");
        keys.emplace_back();
    }

    EncryptionKey readKey(const Node &item, const QByteArray &provider)
    {
        EncryptionKey key{.prefix = encryptionHeader(provider, "v1", requiredText(item, "name"))};
        key.by = encryptedBy(key.prefix);
        QByteArray base64 = requiredText(item, "secret");
        base64.replace("\n", ""); // a YAML block scalar has line breaks
        auto decoded = QByteArray::fromBase64Encoding(base64, QByteArray::AbortOnBase64DecodingErrors);
        wipe(base64);
        key.secret = std::move(decoded.decoded);
        if (const Node *const secret = findMember(item, "secret"); secret != nullptr && !key.isUsable())
            fail(EncryptionCause::InvalidKey, secret->line, provider);
        return key;
    }

    std::optional<EncryptionFileError> m_error;
    std::optional<EncryptionFileFlaw> m_flaw;
    QSet<QByteArray> m_earlierResources;
    size_t m_steps = 0;
};

EncryptionKeys::Reading readConfiguration(WholeText text)
{
    if (text.fault) {
        const bool isTooLarge = text.fault->cause == TextFault::Cause::TooLarge;
        return {.error = EncryptionFileError{.cause = isTooLarge ? EncryptionCause::TooLarge
                                                                 : EncryptionCause::Unreadable,
                                             .fault = *text.fault}};
    }
    const ConfigurationTree tree(text.utf8);
    wipe(text.utf8);
    return tree.error ? EncryptionKeys::Reading{.error = tree.error}
                      : ConfigurationReader().read(tree.documents);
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
