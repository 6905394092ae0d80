// SPDX-License-Identifier: Apache-2.0
#include "core/text/yamlparser.h"

#include <QScopeGuard>

#include <yaml.h>

#include <algorithm>

namespace etcdscope {

namespace {

QByteArray yamlBytes(const yaml_char_t *text, qsizetype size = -1)
{
    return {reinterpret_cast<const char *>(text), size};
}

bool isIndentingTab(QByteArrayView text, qsizetype offset)
{
    const QByteArrayView before = text.first(offset);
    return text.sliced(offset).startsWith('\t') &&
           before.sliced(before.lastIndexOf('\n') + 1).trimmed().isEmpty();
}

} // namespace

struct YamlParser::State : yaml_parser_t
{
};

YamlParser::YamlParser(QByteArrayView utf8)
    : m_text(utf8.isNull() ? QByteArrayView("") : utf8) // libyaml asserts that its input is not null
    , m_start(utf8.startsWith("\xef\xbb\xbf") ? 3 : 0)
    , m_state(std::make_unique<State>())
{
    yaml_parser_initialize(m_state.get());
    yaml_parser_set_encoding(m_state.get(), YAML_UTF8_ENCODING);
    yaml_parser_set_input_string(m_state.get(), reinterpret_cast<const uchar *>(m_text.data()) + m_start,
                                 size_t(m_text.size() - m_start));
}

YamlParser::~YamlParser()
{
    yaml_parser_delete(m_state.get());
}

std::optional<YamlParser::Event> YamlParser::next()
{
    using enum Event::Type;
    yaml_event_t parsed{};
    const auto release = qScopeGuard([&parsed] { yaml_event_delete(&parsed); });
    do {
        yaml_event_delete(&parsed);
        if (!m_problem && !yaml_parser_parse(m_state.get(), &parsed))
            m_problem = locateProblem();
        if (parsed.type == YAML_NO_EVENT || parsed.type == YAML_STREAM_END_EVENT)
            return std::nullopt;
    } while (parsed.type == YAML_STREAM_START_EVENT || parsed.type == YAML_DOCUMENT_START_EVENT ||
             parsed.type == YAML_DOCUMENT_END_EVENT);

    Event event;
    event.begin = advanceToCharacter(parsed.start_mark.index);
    event.line = m_line;
    event.end = advanceToCharacter(parsed.end_mark.index);
    const auto takeNode = [&event](Event::Type type, const auto &node, auto plainStyle) {
        event.type = type;
        event.isPlain = node.style == plainStyle;
        event.tag = yamlBytes(node.tag);
        event.anchor = yamlBytes(node.anchor);
    };
    if (parsed.type == YAML_SCALAR_EVENT) {
        const auto &scalar = parsed.data.scalar;
        takeNode(Scalar, scalar, YAML_PLAIN_SCALAR_STYLE);
        event.isPlain = event.isPlain && !scalar.tag;
        event.isImplicit = scalar.plain_implicit != 0;
        event.text = yamlBytes(scalar.value, qsizetype(scalar.length));
    } else if (parsed.type == YAML_ALIAS_EVENT) {
        event.type = Alias;
        event.text = yamlBytes(parsed.data.alias.anchor);
    } else if (parsed.type == YAML_MAPPING_START_EVENT) {
        takeNode(Mapping, parsed.data.mapping_start, YAML_FLOW_MAPPING_STYLE);
    } else if (parsed.type == YAML_SEQUENCE_START_EVENT) {
        takeNode(List, parsed.data.sequence_start, YAML_FLOW_SEQUENCE_STYLE);
    } else {
        event.type = End;
    }
    return event;
}

/// Advances m_offset and m_line to libyaml's character index, and returns the byte offset. We count lines
/// ourselves, because libyaml also counts characters such as U+0085 as line breaks.
qsizetype YamlParser::advanceToCharacter(size_t characters)
{
    for (; m_characters < characters && m_offset < m_text.size(); ++m_characters) {
        m_line += m_text[m_offset] == '\n' ? 1 : 0;
        do
            ++m_offset;
        while (m_offset < m_text.size() && (m_text[m_offset] & 0xc0) == 0x80);
    }
    return m_offset;
}

YamlParser::Problem YamlParser::locateProblem()
{
    Problem problem{.words = m_state->problem};
    if (m_state->error == YAML_READER_ERROR) {
        problem.offset = std::min(m_start + qsizetype(m_state->problem_offset), m_text.size());
        problem.line = 1 + m_text.first(problem.offset).count('\n');
        problem.causeLine = problem.line;
        return problem;
    }
    const bool isLate = problem.words.endsWith("expected ':'") || problem.words.endsWith("end of stream");
    advanceToCharacter((isLate ? m_state->context_mark : m_state->problem_mark).index);
    problem.causeLine = m_line;
    problem.offset = advanceToCharacter(m_state->problem_mark.index);
    problem.line = qint64(m_state->problem_mark.line) + 1;
    if (isIndentingTab(m_text.sliced(m_start), problem.offset - m_start))
        problem.words = Problem::tabIndentation;
    return problem;
}

} // namespace etcdscope
