// SPDX-License-Identifier: Apache-2.0
#include "core/apps/definitionparser.h"

#include "core/text/yamlparser.h"

#include <algorithm>

namespace etcdscope {

namespace {

constexpr int maxDefinitionDepth = 16;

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
        return error ? AppDefinition() : definition(root);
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

    Node readNode(const YamlParser::Event &start, int depth)
    {
        Node node{.type = start.type, .text = start.text, .line = start.line};
        if (start.type == NodeType::Alias)
            fail(node, "aliases are not supported; put text that begins with * in quotes");
        if (depth > maxDefinitionDepth)
            fail(node, "nested too deeply");
        QSet<QByteArray> names;
        while (start.type != NodeType::Scalar && !error) {
            const std::optional<YamlParser::Event> event = m_yaml.next();
            if (!event || event->type == NodeType::End)
                break;
            Node item = readNode(*event, depth + 1);
            if (start.type == NodeType::Mapping) {
                const QByteArray name = text(item);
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
        return node;
    }

    QByteArray text(const Node &node)
    {
        if (node.type != NodeType::Scalar || node.text.isEmpty())
            fail(node, node.name.isEmpty() ? "expected a single value" : "%1 needs a single value",
                 node.name);
        return node.text;
    }

    QString words(const Node &node) { return QString::fromUtf8(text(node)).simplified(); }

    const std::vector<Node> &members(const Node &node)
    {
        if (node.type != NodeType::Mapping)
            fail(node, "expected settings of the form \"name: value\"");
        return node.items;
    }

    /// Returns the items of a list node. Any other node counts as a list of one item.
    static std::span<const Node> list(const Node &node)
    {
        return node.type == NodeType::List ? std::span(node.items) : std::span(&node, 1);
    }

    /// Returns the index of the node's text in `choices`.
    qsizetype choice(const Node &node, const QByteArrayList &choices)
    {
        const qsizetype at = choices.indexOf(text(node));
        if (at < 0)
            fail(node, "expected one of: %1", choices.join(", "));
        return std::max<qsizetype>(at, 0);
    }

    bool flag(Node node)
    {
        node.text = node.text.toLower(); // YAML also allows True and TRUE
        return choice(node, {"false", "true"}) == 1;
    }

    double number(const Node &node)
    {
        bool isNumber = false;
        const double value = text(node).toDouble(&isNumber);
        if (!isNumber)
            fail(node, "%1 needs a number", node.name);
        return value;
    }

    QRegularExpression expression(const Node &node)
    {
        // Replace a final `$` by `\z`, as `$` accepts a trailing line feed, the most common typo in values.
        QRegularExpression compiled(
            QString::fromUtf8(text(node))
                .replace(QRegularExpression(QStringLiteral(R"((?<!\\)\$\z)")), QStringLiteral("\\z")));
        if (!compiled.isValid())
            fail(node, "invalid regular expression: %1", compiled.errorString().toUtf8());
        return compiled;
    }

    Query condition(const Node &node)
    {
        Query query({.pattern = {QString::fromUtf8(text(node))}});
        if (query.kind() != Query::Kind::Condition || query.mistake())
            fail(node, "not a valid condition: %1", node.text);
        else if (query.uses(QuerySubject::Kind::Problem) || query.uses(QuerySubject::Kind::TimeToLive))
            fail(node, "@problem and @ttl cannot be used here");
        return query;
    }

    AppPattern pattern(const Node &node)
    {
        const std::optional<AppPattern> parsed = AppPattern::parse(text(node));
        if (!parsed)
            fail(node, "not a valid path below the app's folder: %1", node.text);
        return parsed.value_or(AppPattern());
    }

    AppExpression computed(const Node &node)
    {
        const auto parsed = AppExpression::parse(text(node));
        if (const auto *const reason = std::get_if<QString>(&parsed)) {
            fail(node, "%1", reason->toUtf8());
            return {};
        }
        return std::get<AppExpression>(parsed);
    }

    void unknown(const Node &node) { fail(node, "unknown setting: %1", node.name); }

    /// Returns the field at a dotted path such as "a.b". Missing fields on the path are created.
    AppField &fieldAt(AppField &parent, const Node &node, const QByteArray &path)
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

    unsigned types(const Node &node)
    {
        unsigned types = 0;
        for (const Node &name : list(node))
            types |= 1U << choice(name, {AppField::typeNames.begin(), AppField::typeNames.end()});
        return types;
    }

    AppField::Reference reference(const Node &node)
    {
        AppField::Reference reference;
        if (node.type == NodeType::Scalar)
            reference.target = text(node);
        for (const Node &item : node.type == NodeType::Scalar ? node.items : members(node)) {
            if (item.name == "to")
                reference.target = text(item);
            else if (item.name == "extract")
                reference.extract = expression(item);
            else if (item.name == "missing")
                reference.missing =
                    AppField::Reference::Missing(choice(item, {"report", "on-write", "ignore"}));
            else if (item.name == "by")
                reference.isByName = choice(item, {"value", "name"}) == 1;
            else
                unknown(item);
        }
        if (reference.extract && reference.extract->captureCount() == 0)
            fail(node, "\"extract\" needs parentheses around the name");
        m_targets.push_back({.text = reference.target, .line = node.line});
        return reference;
    }

    void fieldSetting(AppField &field, const Node &item)
    {
        if (item.name == "type") {
            field.types = types(item);
        } else if (item.name == "required") {
            field.isRequired = flag(item);
        } else if (item.name == "closed") {
            field.isClosed = flag(item);
        } else if (item.name == "allowed") {
            for (const Node &value : list(item))
                field.allowed += text(value);
        } else if (item.name == "min" || item.name == "max") {
            (item.name == "min" ? field.min : field.max) = number(item);
        } else if (item.name == "pattern") {
            field.pattern = expression(item);
        } else if (item.name == "message" || item.name == "effect") {
            (item.name == "message" ? field.message : field.effect) = words(item);
        } else if (item.name == "refers") {
            field.reference = reference(item);
        } else if (item.name == "known") {
            for (const Node &name : list(item))
                fieldAt(field, name, text(name));
        } else if (item.name == "fields") {
            for (const Node &member : members(item))
                fieldSettings(fieldAt(field, member, member.name), member);
        } else {
            unknown(item);
        }
    }

    void fieldSettings(AppField &field, const Node &node)
    {
        if (node.type != NodeType::Mapping) {
            field.types = types(node);
            return;
        }
        for (const Node &item : node.items)
            fieldSetting(field, item);
    }

    AppRule rule(const Node &node)
    {
        AppRule rule;
        for (const Node &item : members(node)) {
            if (item.name == "when")
                rule.when = condition(item);
            else if (item.name == "field")
                rule.field = text(item).split('.');
            else if (item.name == "message" || item.name == "effect")
                (item.name == "message" ? rule.message : rule.effect) = words(item);
            else
                unknown(item);
        }
        if (rule.when.kind() == Query::Kind::Empty || rule.message.isEmpty())
            fail(node, "a rule needs \"when\" and \"message\"");
        return rule;
    }

    AppColumn column(const Node &node)
    {
        AppColumn column{QString::fromUtf8(node.name)};
        if (node.type != NodeType::Mapping)
            column.value = computed(node);
        for (const Node &item : node.items)
            column.cases.emplace_back(QString::fromUtf8(item.name), condition(item));
        return column;
    }

    void typeSetting(AppObjectType &type, const Node &item)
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
            type.*texts[item.name] = words(item);
        } else if (item.name == "path") {
            type.path = pattern(item);
        } else if (item.name == "format") {
            type.format = formats[choice(item, formats)];
        } else if (item.name == "role") {
            type.role = AppObjectType::Role(1 + choice(item, {"leader", "instance"}));
        } else if (item.name == "names") {
            type.hasDnsNames = choice(item, {"plain", "dns"}) == 1;
        } else if (item.name == "compute") {
            for (const Node &value : members(item))
                type.computed.emplace_back(value.name, computed(value));
        } else if (item.name == "rules") {
            for (const Node &one : list(item))
                type.rules.push_back(rule(one));
        } else if (item.name == "columns") {
            for (const Node &one : members(item))
                type.columns.push_back(column(one));
        } else if (item.name == "secrets") {
            for (const Node &path : list(item))
                type.secrets += path.text == "@value" ? FieldPath() : text(path).split('.');
        } else {
            fieldSetting(type.value, item);
        }
    }

    AppObjectType objectType(const Node &node)
    {
        AppObjectType type{
            .id = node.name, .title = QString::fromUtf8(node.name), .noun = QString::fromUtf8(node.name)};
        for (const Node &item : members(node))
            typeSetting(type, item);
        if (type.path.segments.isEmpty())
            fail(node, "%1 needs a \"path\"", node.name);
        return type;
    }

    AppShape shape(const Node &node)
    {
        AppShape shape;
        for (const Node &item : members(node)) {
            if (item.name == "prefix") {
                shape.prefix = text(item).endsWith('/') ? item.text : item.text + '/';
            } else if (item.name == "folder") {
                shape.folder = text(item);
            } else if (item.name == "keys") {
                for (const Node &key : list(item))
                    shape.keys.push_back(pattern(key));
            } else if (item.name == "where") {
                shape.where = condition(item);
            } else {
                unknown(item);
            }
        }
        if (shape.keys.empty() && (shape.where || shape.prefix.isEmpty()))
            fail(node, shape.where ? "\"where\" needs \"keys\"" : "expected \"prefix\" or \"keys\"");
        return shape;
    }

    AppDefinition definition(const Node &root)
    {
        // Check the version first: for a newer file, that is a clearer error than "unknown setting".
        const auto version = std::ranges::find(members(root), QByteArray("version"), &Node::name);
        if (version == root.items.end())
            fail(root, "\"version: 1\" is missing");
        else if (text(*version) != "1")
            fail(*version, "this program reads version 1, not %1", version->text);

        AppDefinition definition;
        for (const Node &item : root.items) {
            if (item.name == "name") {
                definition.name = words(item);
            } else if (item.name == "ignore-case") {
                definition.ignoresCase = flag(item);
            } else if (item.name == "recognize") {
                for (const Node &one : list(item))
                    definition.shapes.push_back(shape(one));
            } else if (item.name == "objects") {
                for (const Node &one : members(item))
                    definition.types.push_back(objectType(one));
            } else if (item.name != "version") {
                unknown(item);
            }
        }
        if (definition.name.isEmpty() || definition.shapes.empty() || definition.types.empty())
            fail(root, "a definition needs \"name\", \"recognize\" and \"objects\"");
        for (const Node &target : m_targets) {
            if (!definition.type(target.text))
                fail(target, "\"refers\" needs one of the objects, but found \"%1\"", target.text);
        }
        return definition;
    }

    YamlParser m_yaml;
    std::vector<Node> m_targets;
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
