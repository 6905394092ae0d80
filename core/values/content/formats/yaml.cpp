// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/formats/yaml.h"

#include "core/text/yamlparser.h"
#include "core/values/content/formats/configtext.h"
#include "core/values/content/formats/formats.h"
#include "core/values/content/notation.h"

#include <QByteArrayView>
#include <QRegularExpression>

#include <yaml.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <utility>

namespace etcdscope {

namespace {

/// What a scalar without quotes is. Only the spellings that all versions of YAML agree on get a type.
Datum plainScalar(const QByteArray &text)
{
    if (text.isEmpty() || text == "~" || text == "null")
        return {};
    return inferredScalar(text);
}

/// An alias stays a name unless DecodingLimits::followsAliases is set. Even then it stays one if it has no
/// anchor, or if it is inside its own anchor.
class YamlReader
{
    Q_DISABLE_COPY_MOVE(YamlReader)

public:
    explicit YamlReader(Coding &coding)
        : m_coding(coding)
        , m_parser(coding.source)
    {
        if (coding.limits.followsAliases)
            coding.limitRepetition();
    }

    Datum read()
    {
        Datum documents{Datum::Kind::Tagged, "documents"};
        readItems(documents, 0);
        if (const auto &problem = m_parser.problem()) {
            m_coding.error = errorInText(DecodingProblem::Malformed, problem->offset, m_coding.source);
            m_coding.error->detail = QString::fromUtf8(problem->words);
        }
        return std::move(documents.items.size() == 1 ? documents.items[0] : documents);
    }

private:
    using Type = YamlParser::Event::Type;

    void readItems(Datum &parent, int depth)
    {
        while (m_coding.ok()) {
            const std::optional<YamlParser::Event> event = m_parser.next();
            if (!event || event->type == Type::End)
                return;
            if (depth == 0) // each document has its own
                m_anchors.clear();
            parent.items.push_back(node(*event, depth));
        }
    }

    /// Counts a copy of `datum` against the limits, so that a small text cannot grow into a huge tree.
    [[nodiscard]] bool admitCopy(const Datum &datum, int depth)
    {
        return m_coding.admit(depth, m_parser.offset(), qsizetype(datum.text.size())) &&
               std::ranges::all_of(datum.items,
                                   [&](const Datum &item) { return admitCopy(item, depth + 1); });
    }

    [[nodiscard]] Datum aliased(const QByteArray &name, int depth)
    {
        const auto anchor = m_anchors.find(name);
        return anchor != m_anchors.end() && admitCopy(anchor->second, depth)
                   ? anchor->second
                   : Datum::tagged("alias", Datum::ofText(name));
    }

    /// Replaces each `<<` with the members of its maps. The own members win, and then the earlier maps.
    static void merge(Datum &map)
    {
        const auto isMap = [](const Datum &datum) { return datum.kind == Datum::Kind::Map; };
        std::vector<Datum> sources;
        std::vector<Datum> members = std::exchange(map.items, {});
        for (size_t i = 0; i + 1 < members.size(); i += 2) {
            Datum &value = members[i + 1];
            const bool isMergeKey =
                members[i].text == "<<" && members[i].end - members[i].begin == 2; // no quotes
            if (isMergeKey && isMap(value))
                sources.push_back(std::move(value));
            else if (isMergeKey && value.kind == Datum::Kind::List && std::ranges::all_of(value.items, isMap))
                std::ranges::move(value.items, std::back_inserter(sources));
            else
                map.add(std::move(members[i]), std::move(value));
        }
        std::set<std::string> names;
        for (size_t i = 0; i < map.items.size() && !sources.empty(); i += 2)
            names.insert(map.items[i].text);
        for (Datum &source : sources) {
            const size_t first = map.items.size();
            for (size_t i = 0; i + 1 < source.items.size(); i += 2) {
                if (!names.contains(source.items[i].text))
                    map.add(std::move(source.items[i]), std::move(source.items[i + 1]));
            }
            for (size_t i = first; i < map.items.size(); i += 2)
                names.insert(map.items[i].text);
        }
    }

    Datum node(const YamlParser::Event &event, int depth)
    {
        if (!m_coding.admit(depth, event.begin))
            return {};
        const bool isAnchor = m_coding.limits.followsAliases && !event.anchor.isEmpty();
        if (isAnchor)
            m_anchors.erase(event.anchor);
        Datum datum;
        if (event.type == Type::Scalar) {
            datum = event.isImplicit ? plainScalar(event.text) : Datum::ofText(event.text);
        } else if (event.type == Type::Alias) {
            datum = aliased(event.text, depth);
        } else {
            datum.kind = event.type == Type::Mapping ? Datum::Kind::Map : Datum::Kind::List;
            readItems(datum, depth + 1);
            if (m_coding.limits.followsAliases && event.type == Type::Mapping && m_coding.ok())
                merge(datum);
        }
        if (isAnchor && admitCopy(datum, depth))
            m_anchors.try_emplace(event.anchor, datum); // an anchor of the same name inside it is later
        return placed(std::move(datum), event.begin, m_parser.offset());
    }

    Coding &m_coding;
    YamlParser m_parser;
    std::map<QByteArray, Datum> m_anchors;
};

void emitEvent(yaml_emitter_t &emitter, yaml_event_t &event)
{
    if (emitter.error == YAML_NO_ERROR)
        yaml_emitter_emit(&emitter, &event);
    else
        yaml_event_delete(&event);
}

void emitYaml(yaml_emitter_t &emitter, const Datum &datum)
{
    if (emitter.error != YAML_NO_ERROR)
        return;
    yaml_event_t event{};
    if (datum.isScalar()) {
        const bool isText = datum.kind == Datum::Kind::Text;
        QByteArray text = isText ? datum.bytes() : notationLine(datum);
        // Only YAML 1.1 ends a line at U+0085, U+2028 and U+2029. In double quotes they are escaped.
        const bool hasSeparator =
            text.contains("\xc2\x85") || text.contains("\u2028") || text.contains("\u2029");
        const auto style = text.contains('\n') && !hasSeparator           ? YAML_LITERAL_SCALAR_STYLE
                           : hasSeparator || (isText && looksTyped(text)) ? YAML_DOUBLE_QUOTED_SCALAR_STYLE
                                                                          : YAML_ANY_SCALAR_STYLE;
        yaml_scalar_event_initialize(&event, nullptr, nullptr, reinterpret_cast<uchar *>(text.data()),
                                     int(text.size()), 1, 1, style);
    } else {
        const bool isMap = datum.kind == Datum::Kind::Map;
        isMap ? yaml_mapping_start_event_initialize(&event, nullptr, nullptr, 1, YAML_BLOCK_MAPPING_STYLE)
              : yaml_sequence_start_event_initialize(&event, nullptr, nullptr, 1, YAML_BLOCK_SEQUENCE_STYLE);
        emitEvent(emitter, event);
        for (const Datum &item : datum.items)
            emitYaml(emitter, item);
        isMap ? yaml_mapping_end_event_initialize(&event) : yaml_sequence_end_event_initialize(&event);
    }
    emitEvent(emitter, event);
}

/// Returns `wanted` in one line, with the quotes that `former` has.
QByteArray yamlToken(const Datum &wanted, const QByteArray &former = {})
{
    static const QRegularExpression plain(QStringLiteral("^[\\w/]([-\\w/.@+= ]|:(?=\\S))*(?<! )\\z"),
                                          QRegularExpression::UseUnicodePropertiesOption);
    QByteArray text = wanted.bytes();
    if (wanted.kind != Datum::Kind::Text || former.startsWith('"') || text.contains('\n'))
        return notationLine(wanted);
    if (former.startsWith('\''))
        return '\'' + text.replace('\'', "''") + '\'';
    // `yes` that becomes `no` has to stay without quotes: its reader takes it for a truth value.
    const bool needsQuotes =
        looksTyped(text) && (former.isEmpty() || !looksTyped(former) || plainScalar(text) != wanted);
    return plain.match(QString::fromUtf8(text)).hasMatch() && !needsQuotes ? text : jsonQuoted(text);
}

/// Replaces tokens in the text, so that comments and layout stay.
QByteArray encodeYaml(Coding &coding, const Datum &wanted, const Datum *former)
{
    if (!former)
        return yamlOf(wanted);
    QByteArray text = coding.source;
    const size_t known = former->items.size();
    if (wanted.kind == Datum::Kind::Map && wanted.items.size() == known + 2) {
        const QByteArray lineEnd = text.contains("\r\n") ? "\r\n" : "\n";
        const QByteArray member = yamlToken(wanted.items[known]) + ": " + yamlToken(wanted.items[known + 1]);
        return text + (text.endsWith('\n') ? member + lineEnd : lineEnd + member);
    }
    for (const ChangedPart &part : changedParts(wanted, *former)) {
        const QByteArray token = coding.sourceOf(*part.former).toByteArray();
        if (token.contains('\n') || token.startsWith('&') || token.startsWith('!'))
            coding.fail(DecodingProblem::OnlyScalars, 0);
        text.replace(part.former->begin, token.size(),
                     (token.isEmpty() ? " " : "") + yamlToken(*part.wanted, token));
    }
    return text;
}

/// Nearly every text is valid YAML. So it has to begin with a member or an element, and have a second one.
ValueDecoder::Guess recogniseYaml(const QByteArray &bytes, bool isText)
{
    static const QRegularExpression members(
        QStringLiteral("\\A(?:(?:#.*|---.*|%YAML.*|\\h*\\r?)\\n)*+(?:- )?[-\\w./\"']+:(?=\\s)[\\s\\S]*?\\n "
                       "*(?:- |[-\\w./\"']+:\\s)"));
    return maybeIf(isText && bytes.contains('\n') &&
                   members.match(QString::fromUtf8(bytes.left(8'192))).hasMatch());
}

} // namespace

QByteArray yamlMember(const QByteArray &name, DecodedValue value)
{
    Datum one{Datum::Kind::Map};
    one.add(Datum::ofText(name), value.error || value.encoding.format == "yaml"
                                     ? Datum::ofTextOrBytes(value.layers.last())
                                     : std::move(value.datum));
    // The emitter ends the document after a text that keeps its last line ends. Another member may follow
    // here.
    const QByteArray text = yamlOf(one);
    return text.endsWith("\n...\n") ? text.chopped(4) : text;
}

QByteArray yamlOf(const Datum &datum)
{
    QByteArray text;
    yaml_emitter_t emitter;
    yaml_emitter_initialize(&emitter);
    yaml_emitter_set_unicode(&emitter, 1);
    yaml_emitter_set_width(&emitter, -1);
    const auto append = [](void *out, uchar *bytes, size_t size) {
        return int(static_cast<QByteArray *>(out)->append(QByteArrayView(bytes, qsizetype(size))).size() <
                   32 * 1024 * 1024);
    };
    yaml_emitter_set_output(&emitter, append, &text);
    yaml_event_t event;
    yaml_stream_start_event_initialize(&event, YAML_UTF8_ENCODING);
    emitEvent(emitter, event);
    yaml_document_start_event_initialize(&event, nullptr, nullptr, nullptr, 1);
    emitEvent(emitter, event);
    emitYaml(emitter, asJson(datum));
    yaml_document_end_event_initialize(&event, 1);
    emitEvent(emitter, event);
    yaml_emitter_delete(&emitter);
    return text;
}

const ValueDecoder yamlDecoder{.id = "yaml",
                               .name = "YAML",
                               .recognises = recogniseYaml,
                               .decode = [](Coding &coding) { return YamlReader(coding).read(); },
                               .encode = encodeYaml,
                               .syntax = TextSyntax::Yaml,
                               .isText = true};

bool looksTyped(const QByteArray &text)
{
    static const QRegularExpression typed(
        QStringLiteral("^(|~|<<|=|null|true|false|yes|no|y|n|on|off|[-+]?\\.(inf|nan)|[-+.]*\\d[-+\\d_.:eTZ "
                       "]*|[-+]?0[xob]\\w+)$"),
        QRegularExpression::CaseInsensitiveOption);
    return typed.match(QString::fromUtf8(text)).hasMatch();
}

} // namespace etcdscope
