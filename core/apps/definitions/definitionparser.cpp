// SPDX-License-Identifier: Apache-2.0
#include "core/apps/definitions/definitionparser.h"

#include "core/text/yamlparser.h"

#include <algorithm>

namespace etcdscope {

namespace {

constexpr int maxDefinitionDepth = 16;
constexpr qsizetype maxAliasedBytes = qsizetype(256) * 1024;
constexpr qsizetype bytesOfNode = 32;

/// A YAML node. All scalars are text, so that `no` and `010` stay as they are written.
struct DefinitionNode
{
    YamlParser::Event::Type type = YamlParser::Event::Type::Scalar;
    QByteArray name = {}; // the node's key, if its parent is a mapping
    QByteArray text = {};
    std::vector<DefinitionNode> items = {};
    qint64 line = 0;
};

class DefinitionParser final
{
    using Node = DefinitionNode;
    using NodeType = YamlParser::Event::Type;

public:
    explicit DefinitionParser(const QByteArray &yaml)
        : m_yaml(yaml)
    {
    }

    AppDefinition parse()
    {
        const std::optional<YamlParser::Event> first = m_yaml.next();
        const Node root = first ? readNode(*first, 0) : Node{.line = 1};
        if (const auto second = error ? std::nullopt : m_yaml.next())
            fail({.line = second->line}, "a file holds one definition");
        if (const auto &problem = m_yaml.problem(); problem && !error)
            fail({.line = problem->causeLine > 0 ? problem->causeLine : problem->line}, "invalid YAML: %1",
                 problem->words);
        return error ? AppDefinition() : parseRoot(root);
    }

    std::optional<DefinitionError> error;

private:
    void fail(const Node &node, const char *message, const QByteArray &part = {})
    {
        if (!error)
            error = {{},
                     node.line,
                     QString::fromLatin1(message).replace(QLatin1String("%1"), QString::fromUtf8(part))};
    }

    /// The memory that a copy of `node` takes, roughly.
    static qsizetype sizeOf(const Node &node)
    {
        qsizetype size = node.name.size() + node.text.size();
        for (const Node &item : node.items)
            size += bytesOfNode + sizeOf(item);
        return size;
    }

    Node resolveAlias(const Node &alias)
    {
        Node node = m_anchors.value(alias.text);
        if (!m_anchors.contains(alias.text))
            fail(alias, "aliases must name an earlier value; put text that begins with * in quotes");
        m_aliasedBytes += sizeOf(node);
        if (m_aliasedBytes > maxAliasedBytes)
            fail(alias, "aliases repeat more than 256 KiB");
        node.line = alias.line;
        return node;
    }

    Node readNode(const YamlParser::Event &start, int depth)
    {
        Node node{.type = start.type, .text = start.text, .line = start.line};
        if (start.type == NodeType::Alias)
            return resolveAlias(node);
        if (depth > maxDefinitionDepth)
            fail(node, "nested too deeply");
        QSet<QByteArray> names;
        while (start.type != NodeType::Scalar && !error) {
            const std::optional<YamlParser::Event> event = m_yaml.next();
            if (!event || event->type == NodeType::End)
                break;
            Node item = readNode(*event, depth + 1);
            if (start.type == NodeType::Mapping) {
                const QByteArray name = parseText(item);
                if (names.contains(name))
                    fail(item, "%1 appears twice", name);
                names += name;
                const std::optional<YamlParser::Event> value = error ? std::nullopt : m_yaml.next();
                item = value ? readNode(*value, depth + 1) : Node();
                item.name = name;
                item.line = event->line;
            }
            node.items.push_back(std::move(item));
        }
        if (!start.anchor.isEmpty())
            m_anchors.insert(start.anchor, node);
        return node;
    }

    QByteArray parseText(const Node &node)
    {
        if (node.type != NodeType::Scalar || node.text.isEmpty())
            fail(node, node.name.isEmpty() ? "expected a single value" : "%1 needs a single value",
                 node.name);
        return node.text;
    }

    QString parseSentence(const Node &node) { return QString::fromUtf8(parseText(node)).simplified(); }

    const std::vector<Node> &members(const Node &node)
    {
        if (node.type != NodeType::Mapping)
            fail(node, "expected settings of the form \"name: value\"");
        return node.items;
    }

    /// Returns the items of a list node. Any other node counts as a list of one item.
    static std::span<const Node> itemsOf(const Node &node)
    {
        return node.type == NodeType::List ? std::span(node.items) : std::span(&node, 1);
    }

    qsizetype parseChoice(const Node &node, const QByteArrayList &choices)
    {
        const qsizetype at = choices.indexOf(parseText(node));
        if (at < 0)
            fail(node, "expected one of: %1", choices.join(", "));
        return std::max<qsizetype>(at, 0);
    }

    bool parseBoolean(Node node)
    {
        node.text = node.text.toLower(); // YAML also allows True and TRUE
        return parseChoice(node, {"false", "true"}) == 1;
    }

    double parseNumber(const Node &node)
    {
        bool isNumber = false;
        const double value = parseText(node).toDouble(&isNumber);
        if (!isNumber)
            fail(node, "%1 needs a number", node.name);
        return value;
    }

    QRegularExpression parseRegularExpression(const Node &node)
    {
        // Replace a final `$` by `\z`, as `$` accepts a trailing line feed, the most common typo in values.
        QRegularExpression compiled(
            QString::fromUtf8(parseText(node))
                .replace(QRegularExpression(QStringLiteral(R"((?<!\\)\$\z)")), QStringLiteral("\\z")));
        if (!compiled.isValid())
            fail(node, "invalid regular expression: %1", compiled.errorString().toUtf8());
        return compiled;
    }

    Query parseCondition(const Node &node)
    {
        Query query({.pattern = {QString::fromUtf8(parseText(node))}});
        if (query.kind() != Query::Kind::Condition || query.mistake())
            fail(node, "not a valid condition: %1", node.text);
        else if (query.uses(QuerySubject::Kind::Problem) || query.uses(QuerySubject::Kind::TimeToLive))
            fail(node, "@problem and @ttl cannot be used here");
        return query;
    }

    AppPattern parsePattern(const Node &node)
    {
        const std::optional<AppPattern> parsed = AppPattern::parse(parseText(node));
        if (!parsed)
            fail(node, "not a valid path below the app's folder: %1", node.text);
        return parsed.value_or(AppPattern());
    }

    AppExpression parseExpression(const Node &node)
    {
        const auto parsed = AppExpression::parse(parseText(node));
        if (const auto *const reason = std::get_if<QString>(&parsed)) {
            fail(node, "%1", reason->toUtf8());
            return {};
        }
        return std::get<AppExpression>(parsed);
    }

    void failOnUnknownSetting(const Node &node) { fail(node, "unknown setting: %1", node.name); }

    /// Returns the field at a dotted path such as "a.b". Missing fields on the path are created.
    AppField &findOrCreateField(AppField &parent, const Node &node, const QByteArray &path)
    {
        AppField *field = &parent;
        const QByteArrayList names = path.split('.');
        if (names.contains(QByteArray()) || names.size() > maxDefinitionDepth)
            fail(node, "not a valid field name: %1", path);
        for (const QByteArray &name : error ? QByteArrayList() : names) {
            const auto found = std::ranges::find(field->fields, name, &AppField::name);
            field =
                found != field->fields.end() ? &*found : &field->fields.emplace_back(AppField{.name = name});
        }
        return *field;
    }

    unsigned parseTypes(const Node &node)
    {
        unsigned types = 0;
        for (const Node &name : itemsOf(node))
            types |= 1U << parseChoice(name, {AppField::typeNames.begin(), AppField::typeNames.end()});
        return types;
    }

    AppField::Reference parseReference(const Node &node)
    {
        AppField::Reference reference;
        if (node.type == NodeType::Scalar)
            reference.target = parseText(node);
        for (const Node &item : node.type == NodeType::Scalar ? node.items : members(node)) {
            if (item.name == "to")
                reference.target = parseText(item);
            else if (item.name == "extract")
                reference.extract = parseRegularExpression(item);
            else if (item.name == "missing")
                reference.missing =
                    AppField::Reference::Missing(parseChoice(item, {"report", "on-write", "ignore"}));
            else if (item.name == "by")
                reference.isByName = parseChoice(item, {"value", "name"}) == 1;
            else
                failOnUnknownSetting(item);
        }
        if (reference.extract && reference.extract->captureCount() == 0)
            fail(node, "\"extract\" needs parentheses around the name");
        m_targets.push_back({.name = "refers", .text = reference.target, .line = node.line});
        return reference;
    }

    void parseFieldSetting(AppField &field, const Node &item)
    {
        if (item.name == "type") {
            field.types = parseTypes(item);
        } else if (item.name == "required") {
            field.isRequired = parseBoolean(item);
        } else if (item.name == "closed") {
            field.isClosed = parseBoolean(item);
        } else if (item.name == "allowed") {
            for (const Node &value : itemsOf(item))
                field.allowed += parseText(value);
        } else if (item.name == "min" || item.name == "max") {
            (item.name == "min" ? field.min : field.max) = parseNumber(item);
        } else if (item.name == "pattern") {
            field.pattern = parseRegularExpression(item);
        } else if (item.name == "message" || item.name == "effect") {
            (item.name == "message" ? field.message : field.effect) = parseSentence(item);
        } else if (item.name == "refers") {
            field.reference = parseReference(item);
        } else if (item.name == "known") {
            for (const Node &name : itemsOf(item))
                findOrCreateField(field, name, parseText(name));
        } else if (item.name == "fields") {
            for (const Node &member : members(item))
                parseFieldSettings(findOrCreateField(field, member, member.name), member);
        } else {
            failOnUnknownSetting(item);
        }
    }

    void parseFieldSettings(AppField &field, const Node &node)
    {
        if (node.type != NodeType::Mapping) {
            field.types = parseTypes(node);
            return;
        }
        for (const Node &item : node.items)
            parseFieldSetting(field, item);
    }

    AppRule parseRule(const Node &node)
    {
        AppRule rule;
        for (const Node &item : members(node)) {
            if (item.name == "when")
                rule.when = parseCondition(item);
            else if (item.name == "field")
                rule.field = parseText(item).split('.');
            else if (item.name == "message" || item.name == "effect")
                (item.name == "message" ? rule.message : rule.effect) = parseSentence(item);
            else
                failOnUnknownSetting(item);
        }
        if (rule.when.kind() == Query::Kind::Empty || rule.message.isEmpty())
            fail(node, "a rule needs \"when\" and \"message\"");
        return rule;
    }

    AppColumn parseColumn(const Node &node)
    {
        AppColumn column{QString::fromUtf8(node.name)};
        if (node.type != NodeType::Mapping)
            column.value = parseExpression(node);
        for (const Node &item : node.items)
            column.cases.emplace_back(QString::fromUtf8(item.name), parseCondition(item));
        return column;
    }

    void parseTypeSetting(AppObjectType &type, const Node &item)
    {
        static const QHash<QByteArray, QString AppObjectType::*> texts = {
            {"title", &AppObjectType::title},
            {"noun", &AppObjectType::noun},
            {"effect", &AppObjectType::effect},
            {"unknown-effect", &AppObjectType::unknownEffect},
            {"on-change", &AppObjectType::changeWarning},
            {"on-delete", &AppObjectType::deleteWarning},
        };
        static const QByteArrayList formats = {"json", "yaml",       "toml", "xml",
                                               "ini",  "properties", "env",  "text"};
        if (texts.contains(item.name)) {
            type.*texts[item.name] = parseSentence(item);
        } else if (item.name == "path") {
            type.path = parsePattern(item);
        } else if (item.name == "format") {
            type.format = formats[parseChoice(item, formats)];
        } else if (item.name == "role") {
            type.role = AppObjectType::Role(1 + parseChoice(item, {"leader", "instance"}));
        } else if (item.name == "names") {
            type.hasDnsNames = parseChoice(item, {"plain", "dns"}) == 1;
        } else if (item.name == "compute") {
            for (const Node &value : members(item))
                type.computed.emplace_back(value.name, parseExpression(value));
        } else if (item.name == "rules") {
            for (const Node &one : itemsOf(item))
                type.rules.push_back(parseRule(one));
        } else if (item.name == "columns") {
            for (const Node &one : members(item))
                type.columns.push_back(parseColumn(one));
        } else if (item.name == "secrets") {
            for (const Node &path : itemsOf(item))
                type.secrets += path.text == "@value" ? FieldPath() : parseText(path).split('.');
        } else {
            parseFieldSetting(type.value, item);
        }
    }

    AppObjectType parseObjectType(const Node &node)
    {
        AppObjectType type{
            .id = node.name, .title = QString::fromUtf8(node.name), .noun = QString::fromUtf8(node.name)};
        for (const Node &item : members(node))
            parseTypeSetting(type, item);
        if (type.path.segments.isEmpty())
            fail(node, "%1 needs a \"path\"", node.name);
        return type;
    }

    AppCount parseCount(const Node &node)
    {
        AppCount count{.name = node.name};
        if (node.type == NodeType::Scalar)
            count.type = parseText(node);
        for (const Node &item : node.type == NodeType::Scalar ? node.items : members(node)) {
            if (item.name == "of")
                count.type = parseText(item);
            else if (item.name == "where")
                count.where = parseCondition(item);
            else
                failOnUnknownSetting(item);
        }
        m_targets.push_back({.name = "count", .text = count.type, .line = node.line});
        return count;
    }

    void parseFolder(AppDefinition &definition, const Node &node)
    {
        for (const Node &item : members(node)) {
            if (item.name == "count") {
                for (const Node &one : members(item))
                    definition.counts.push_back(parseCount(one));
            } else if (item.name == "compute" || item.name == "rules") {
                parseTypeSetting(definition.folder, item);
            } else {
                failOnUnknownSetting(item);
            }
        }
    }

    AppShape parseShape(const Node &node)
    {
        AppShape shape;
        for (const Node &item : members(node)) {
            if (item.name == "prefix") {
                shape.prefix = parseText(item).endsWith('/') ? item.text : item.text + '/';
            } else if (item.name == "folder") {
                shape.folder = parseText(item);
            } else if (item.name == "keys") {
                for (const Node &key : itemsOf(item))
                    shape.keys.push_back(parsePattern(key));
            } else if (item.name == "where") {
                shape.where = parseCondition(item);
            } else {
                failOnUnknownSetting(item);
            }
        }
        if (shape.keys.empty() && (shape.where || shape.prefix.isEmpty()))
            fail(node, shape.where ? "\"where\" needs \"keys\"" : "expected \"prefix\" or \"keys\"");
        return shape;
    }

    AppDefinition parseRoot(const Node &root)
    {
        // Check the version first: for a newer file, that is a clearer error than "unknown setting".
        const auto version = std::ranges::find(members(root), QByteArray("version"), &Node::name);
        if (version == root.items.end())
            fail(root, "\"version: 1\" is missing");
        else if (parseText(*version) != "1")
            fail(*version, "this program reads version 1, not %1", version->text);

        AppDefinition definition;
        for (const Node &item : root.items) {
            if (item.name == "name") {
                definition.name = parseSentence(item);
            } else if (item.name == "app-version") {
                definition.appVersion = parseSentence(item);
            } else if (item.name == "folder") {
                parseFolder(definition, item);
            } else if (item.name == "ignore-case") {
                definition.ignoresCase = parseBoolean(item);
            } else if (item.name == "recognize") {
                for (const Node &one : itemsOf(item))
                    definition.shapes.push_back(parseShape(one));
            } else if (item.name == "objects") {
                for (const Node &one : members(item))
                    definition.types.push_back(parseObjectType(one));
            } else if (item.name != "version") {
                failOnUnknownSetting(item);
            }
        }
        if (definition.name.isEmpty() || definition.shapes.empty() || definition.types.empty())
            fail(root, "a definition needs \"name\", \"recognize\" and \"objects\"");
        for (const Node &target : m_targets) {
            if (!definition.type(target.text))
                fail(target, "%1",
                     '"' + target.name + "\" needs one of the objects, but found \"" + target.text + '"');
        }
        return definition;
    }

    YamlParser m_yaml;
    std::vector<Node> m_targets;
    QHash<QByteArray, Node> m_anchors;
    qsizetype m_aliasedBytes = 0;
};

} // namespace

std::variant<SharedDefinition, DefinitionError> parseDefinition(const QByteArray &yaml, const QString &file)
{
    DefinitionParser parser(yaml);
    AppDefinition definition = parser.parse();
    if (parser.error)
        return DefinitionError{file, parser.error->line, parser.error->message};
    definition.file = file;
    return std::make_shared<const AppDefinition>(std::move(definition));
}

} // namespace etcdscope
