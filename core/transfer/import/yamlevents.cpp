// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/import/yamlevents.h"

#include <QScopeGuard>

#include <yaml.h>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

QByteArray yamlBytes(const yaml_char_t *text, qsizetype size = -1)
{
    return {reinterpret_cast<const char *>(text), size};
}

} // namespace

struct YamlEvents::Parser : yaml_parser_t
{
};

YamlEvents::YamlEvents(QByteArray utf8)
    : m_text(std::move(utf8))
    , m_parser(std::make_unique<Parser>())
{
    yaml_parser_initialize(m_parser.get());
    yaml_parser_set_encoding(m_parser.get(), YAML_UTF8_ENCODING);
    yaml_parser_set_input_string(m_parser.get(), reinterpret_cast<const uchar *>(m_text.constData()),
                                 size_t(m_text.size()));
}

YamlEvents::~YamlEvents()
{
    yaml_parser_delete(m_parser.get());
}

std::optional<YamlEvent> YamlEvents::next()
{
    if (m_fault)
        return std::nullopt;
    if (m_replays.empty())
        return parse();
    Replay &replay = m_replays.back();
    const YamlEvent &event = m_kept[replay.at++];
    if (event.type == YamlEvent::Type::Mapping || event.type == YamlEvent::Type::List)
        ++replay.depth;
    else if (event.type == YamlEvent::Type::End)
        --replay.depth;
    if (replay.depth == 0)
        m_replays.pop_back();
    return admit(event) ? std::optional(event) : std::nullopt;
}

void YamlEvents::replay(const YamlEvent &alias)
{
    m_replays.push_back({alias.anchored});
}

std::optional<YamlEvent> YamlEvents::parse()
{
    using enum YamlEvent::Type;
    yaml_event_t parsed{};
    const auto release = qScopeGuard([&parsed] { yaml_event_delete(&parsed); });
    do {
        yaml_event_delete(&parsed);
        if (!yaml_parser_parse(m_parser.get(), &parsed))
            failOfSyntax();
        if (parsed.type == YAML_NO_EVENT || parsed.type == YAML_STREAM_END_EVENT)
            return std::nullopt;
    } while (parsed.type == YAML_STREAM_START_EVENT || parsed.type == YAML_DOCUMENT_START_EVENT ||
             parsed.type == YAML_DOCUMENT_END_EVENT);

    YamlEvent event;
    event.begin = offsetOf(parsed.start_mark.index);
    event.line = m_line;
    event.end = offsetOf(parsed.end_mark.index);
    Open node{.kept = m_kept.size()};
    if (parsed.type == YAML_SCALAR_EVENT) {
        const auto &scalar = parsed.data.scalar;
        event.text = yamlBytes(scalar.value, qsizetype(scalar.length));
        event.tag = yamlBytes(scalar.tag);
        event.isPlain = scalar.style == YAML_PLAIN_SCALAR_STYLE && !scalar.tag;
        node.anchor = yamlBytes(scalar.anchor);
    } else if (parsed.type == YAML_ALIAS_EVENT) {
        event.type = Alias;
        event.text = yamlBytes(parsed.data.alias.anchor);
        const auto found = m_anchors.constFind(event.text);
        if (found == m_anchors.constEnd()) {
            m_fault = {ImportFault::Cause::UnknownAlias, event.line, shortYamlName(event.text)};
            return std::nullopt;
        }
        event.anchored = *found;
    } else if (parsed.type == YAML_MAPPING_START_EVENT) {
        event.type = Mapping;
        event.tag = yamlBytes(parsed.data.mapping_start.tag);
        event.isPlain = parsed.data.mapping_start.style == YAML_FLOW_MAPPING_STYLE;
        node.anchor = yamlBytes(parsed.data.mapping_start.anchor);
    } else if (parsed.type == YAML_SEQUENCE_START_EVENT) {
        event.type = List;
        event.tag = yamlBytes(parsed.data.sequence_start.tag);
        event.isPlain = parsed.data.sequence_start.style == YAML_FLOW_SEQUENCE_STYLE;
        node.anchor = yamlBytes(parsed.data.sequence_start.anchor);
    } else {
        event.type = End;
        node = std::move(m_open.back());
        m_open.pop_back();
        event.isPlain = node.hasBrackets;
    }

    const bool opens = event.type == Mapping || event.type == List;
    if (opens) {
        // libyaml begins it at its anchor or tag. The mark of a list that is not indented is after the dash.
        const bool isAfterSign = event.isPlain || (event.end > 0 && m_text[event.end - 1] == '-');
        event.begin = std::max<qsizetype>(event.end - (isAfterSign ? 1 : 0), 0);
        node.hasBrackets = event.isPlain;
        m_open.push_back(node);
        if (std::ssize(m_open) > maxDepth) {
            m_fault = {.cause = ImportFault::Cause::YamlTooDeep, .line = event.line, .limit = maxDepth};
            return std::nullopt;
        }
    }
    if (!node.anchor.isEmpty() && event.type != End)
        ++m_openAnchors;
    if (m_openAnchors > 0) {
        if (!admit(event))
            return std::nullopt;
        m_kept.push_back(event);
    }
    if (!node.anchor.isEmpty() && !opens) {
        --m_openAnchors;
        m_anchors.insert(node.anchor, node.kept);
    }
    return event;
}

bool YamlEvents::admit(const YamlEvent &event)
{
    m_aliasBytes += 64 + event.text.size() + event.tag.size();
    if (m_aliasBytes > maxAliasBytes)
        m_fault = {.cause = ImportFault::Cause::YamlExpansion,
                   .line = m_line,
                   .size = m_aliasBytes,
                   .limit = maxAliasBytes};
    return !m_fault;
}

/// libyaml counts characters, and has more kinds of line ends than an editor.
qsizetype YamlEvents::offsetOf(size_t characters)
{
    for (; m_characters < characters && m_offset < m_text.size(); ++m_characters) {
        m_line += m_text[m_offset] == '\n' ? 1 : 0;
        do
            ++m_offset;
        while (m_offset < m_text.size() && (m_text[m_offset] & 0xc0) == 0x80);
    }
    return m_offset;
}

void YamlEvents::failOfSyntax()
{
    const QByteArray problem = m_parser->problem;
    if (m_parser->error == YAML_READER_ERROR) {
        m_line = 1 + m_text.left(qsizetype(m_parser->problem_offset)).count('\n');
    } else {
        // A missing colon or quote is noticed only later.
        const bool isLate = problem.endsWith("expected ':'") || problem.endsWith("end of stream");
        (void)offsetOf((isLate ? m_parser->context_mark : m_parser->problem_mark).index);
    }
    const bool isTab = problem.endsWith("cannot start any token") && m_text.constData()[m_offset] == '\t';
    m_fault = {ImportFault::Cause::YamlSyntax, m_line,
               QString::fromUtf8(isTab ? QByteArray("found a tab where YAML indents with spaces") : problem)};
}

QString shortYamlName(const QByteArray &name)
{
    return QString::fromUtf8(name).left(std::min<qsizetype>(3, name.size() / 2)) + u'…';
}

} // namespace etcdscope
