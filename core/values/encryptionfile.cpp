// SPDX-License-Identifier: Apache-2.0
//
// How EncryptionKeys reads the file that an API server gets with --encryption-provider-config.
#include "core/text/textinput.h"
#include "core/values/coding.h"
#include "core/values/encryption.h"
#include "core/values/encryptionentry.h"

#include <QHash>
#include <QRegularExpression>

#include <yaml.h>

#include <deque>
#include <memory>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

using EncryptionCause = EncryptionFileError::Cause;

struct ConfigurationNode
{
    yaml_event_type_t type = YAML_SCALAR_EVENT; ///< of the event with which it begins
    qsizetype line = 0;
    QByteArray text = {};
    std::vector<const ConfigurationNode *> items = {}; ///< of a mapping: a name, its value, and so on
};

/// YAML in which an alias is the node of its anchor. The decoder of values leaves aliases unresolved, and
/// libyaml's own loader takes quadratic time for many anchors or brackets.
class ConfigurationTree
{
    Q_DISABLE_COPY_MOVE(ConfigurationTree)

public:
    explicit ConfigurationTree(const QByteArray &utf8)
    {
        yaml_parser_initialize(&m_parser);
        yaml_parser_set_input_string(&m_parser, reinterpret_cast<const uchar *>(utf8.constData()),
                                     size_t(utf8.size()));
        while (advance() && m_event.type != YAML_STREAM_END_EVENT) {
            if (m_event.type == YAML_DOCUMENT_START_EVENT && advance())
                documents.push_back(readNode(0));
        }
        if (error && m_parser.error == YAML_READER_ERROR)
            error->line = utf8.left(qsizetype(m_parser.problem_offset)).count('\n') + 1;
    }

    ~ConfigurationTree()
    {
        yaml_event_delete(&m_event);
        yaml_parser_delete(&m_parser);
        for (ConfigurationNode &node : m_nodes)
            wipe(node.text);
    }

    std::vector<const ConfigurationNode *> documents; ///< of no use after an error
    std::optional<EncryptionFileError> error;

private:
    void fail(const yaml_mark_t &mark, const char *words)
    {
        error = {EncryptionCause::Malformed, qsizetype(mark.line) + 1, QString::fromUtf8(words)};
    }

    bool advance()
    {
        yaml_event_delete(&m_event);
        if (!error && yaml_parser_parse(&m_parser, &m_event) == 0)
            fail(m_parser.problem_mark, m_parser.problem); // a constant, which quotes nothing
        return !error;
    }

    const ConfigurationNode *readNode(int depth)
    {
        const auto bytesOf = [](const yaml_char_t *text, qsizetype size = -1) {
            return QByteArray(reinterpret_cast<const char *>(text), size);
        };
        if (m_event.type == YAML_ALIAS_EVENT) {
            const ConfigurationNode *const anchored = m_anchors.value(bytesOf(m_event.data.alias.anchor));
            if (anchored == nullptr)
                fail(m_event.start_mark, "found undefined alias");
            return anchored;
        }
        ConfigurationNode &node =
            m_nodes.emplace_back(ConfigurationNode{m_event.type, qsizetype(m_event.start_mark.line) + 1});
        const QByteArray anchor =
            bytesOf(node.type == YAML_SCALAR_EVENT          ? m_event.data.scalar.anchor
                    : node.type == YAML_MAPPING_START_EVENT ? m_event.data.mapping_start.anchor
                                                            : m_event.data.sequence_start.anchor);
        if (node.type == YAML_SCALAR_EVENT) {
            node.text = bytesOf(m_event.data.scalar.value, qsizetype(m_event.data.scalar.length));
        } else if (depth >= DecodingLimits::depth) {
            fail(m_event.start_mark, "nested too deeply");
        } else {
            while (advance() && m_event.type != YAML_MAPPING_END_EVENT &&
                   m_event.type != YAML_SEQUENCE_END_EVENT)
                node.items.push_back(readNode(depth + 1));
        }
        if (!anchor.isEmpty()) // only now, so that no node can contain itself
            m_anchors[anchor] = &node;
        return &node;
    }

    yaml_parser_t m_parser{};
    yaml_event_t m_event{};
    std::deque<ConfigurationNode> m_nodes;
    QHash<QByteArray, const ConfigurationNode *> m_anchors;
};

/// Takes the entries from a tree. It goes on after the first error, but keeps that one.
class ConfigurationReader
{
public:
    using Node = ConfigurationNode;

    EncryptionKeys::Reading read(const std::vector<const Node *> &documents)
    {
        const Node *const configuration = configurationAmong(documents);
        std::vector<EncryptionEntry> entries;
        if (configuration != nullptr) {
            for (const Node *const item : list(*configuration, "resources"))
                entries.push_back(readEntry(*item));
        }
        auto keys = std::make_shared<const EncryptionKeys>(std::move(entries)); // it wipes them in any case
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

    /// Aliases can multiply a small file, so the work has a limit of its own.
    bool spend(size_t steps)
    {
        constexpr size_t maxSteps = 200'000;
        m_steps += steps;
        if (m_steps > maxSteps)
            fail(EncryptionCause::TooLarge, 0);
        return m_steps <= maxSteps;
    }

    /// Null if there is none. It also looks into what `<<` merges.
    const Node *member(const Node &map, const char *name, int depth = 0)
    {
        if (map.type != YAML_MAPPING_START_EVENT || depth >= DecodingLimits::depth ||
            !spend(map.items.size() + 1))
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
        if (merged->type != YAML_SEQUENCE_START_EVENT)
            return member(*merged, name, depth + 1);
        for (size_t i = 0; found == nullptr && i < merged->items.size() && spend(1); ++i)
            found = member(*merged->items[i], name, depth + 1);
        return found;
    }

    std::vector<const Node *> list(const Node &map, const char *name)
    {
        const Node *const found = member(map, name);
        if (found == nullptr || found->type != YAML_SEQUENCE_START_EVENT) {
            fail(EncryptionCause::Misshapen, (found != nullptr ? *found : map).line, name);
            return {};
        }
        return spend(found->items.size()) ? found->items : std::vector<const Node *>();
    }

    QByteArray text(const Node &map, const char *name)
    {
        constexpr qsizetype maxBytes = 253;
        const Node *const found = member(map, name);
        if (found != nullptr && !found->text.isEmpty() && found->text.size() <= maxBytes)
            return found->text;
        fail(EncryptionCause::Misshapen, (found != nullptr ? *found : map).line, name);
        return {};
    }

    const Node *configurationAmong(const std::vector<const Node *> &documents)
    {
        // Too short for a key, or without its padding.
        static const QRegularExpression word(QStringLiteral("\\A[A-Z][A-Za-z]{0,30}\\z"));
        QByteArray other;
        for (const Node *const document : documents) {
            const Node *const kind = member(*document, "kind");
            const QByteArray name = kind != nullptr ? kind->text : QByteArray();
            if (name == "EncryptionConfiguration" || name == "EncryptionConfig") // before Kubernetes 1.13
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
        for (const Node *const resource : list(item, "resources")) {
            const QByteArray &name = resource->text;
            if (name.isEmpty())
                fail(EncryptionCause::Misshapen, resource->line, "resources");
            entry.resources += name.endsWith('.') && name != "*." ? name.chopped(1) : name;
        }
        for (const Node *const provider : list(item, "providers"))
            readProvider(*provider, entry.keys);
        return entry;
    }

    void readProvider(const Node &item, std::vector<EncryptionKey> &keys)
    {
        // A program that writes the file may list the providers that it does not use, as null.
        const auto settings = [&](const char *name) {
            const Node *const found = member(item, name);
            return found != nullptr && found->type == YAML_MAPPING_START_EVENT ? found : nullptr;
        };
        const size_t before = keys.size();
        for (const char *const name : {"aescbc", "aesgcm", "secretbox"}) {
            if (const Node *const provider = settings(name)) {
                for (const Node *const key : list(*provider, "keys"))
                    keys.push_back(readKey(*key, name));
            }
        }
        if (const Node *const kms = settings("kms"))
            keys.push_back({encryptedBy("k8s:enc:kms:v2:" + text(*kms, "name") + ':')});
        if (keys.size() > before)
            return;
        if (member(item, "identity") == nullptr)
            fail(EncryptionCause::Misshapen, item.line, "providers");
        keys.emplace_back();
    }

    EncryptionKey readKey(const Node &item, const QByteArray &provider)
    {
        EncryptionKey key{.prefix = "k8s:enc:" + provider + ":v1:" + text(item, "name") + ':'};
        key.by = encryptedBy(key.prefix);
        QByteArray base64 = text(item, "secret");
        base64.replace("\n", ""); // of a block scalar
        auto decoded = QByteArray::fromBase64Encoding(base64, QByteArray::AbortOnBase64DecodingErrors);
        wipe(base64);
        key.secret = std::move(decoded.decoded);
        if (const Node *const secret = member(item, "secret"); secret != nullptr && !key.isUsable())
            fail(EncryptionCause::InvalidKey, secret->line, provider);
        return key;
    }

    std::optional<EncryptionFileError> m_error;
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
