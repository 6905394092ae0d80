// SPDX-License-Identifier: Apache-2.0
#include "core/values/formats/yaml.h"

#include "core/values/formats/formats.h"
#include "core/values/jsonscanner.h"
#include "core/values/notation.h"

#include <QByteArrayView>
#include <QRegularExpression>

#include <yaml.h>

namespace etcdscope {

namespace {

/// What a scalar without quotes is. Only the spellings that all versions of YAML agree on get a type.
Datum plainScalar(const QByteArray &text)
{
    if (text.isEmpty() || text == "~" || text == "null")
        return {};
    if (text == "true" || text == "false")
        return Datum::ofBoolean(text == "true");
    Coding number(text);
    return text[0] >= '-' && text[0] <= '9' && !checkJson(text) ? parseNotation(number) : Datum::ofText(text);
}

/// An alias stays a name, so that a small text cannot grow into a huge tree.
class YamlReader
{
    Q_DISABLE_COPY_MOVE(YamlReader)

public:
    explicit YamlReader(Coding &coding)
        : m_coding(coding)
        , m_offset(coding.source.startsWith("\xef\xbb\xbf") ? 3 : 0)
    {
        yaml_parser_initialize(&m_parser);
        yaml_parser_set_encoding(&m_parser, YAML_UTF8_ENCODING);
        yaml_parser_set_input_string(&m_parser,
                                     reinterpret_cast<const uchar *>(coding.source.constData()) + m_offset,
                                     coding.source.size() - m_offset);
    }

    ~YamlReader()
    {
        yaml_event_delete(&m_event);
        yaml_parser_delete(&m_parser);
    }

    Datum read()
    {
        Datum documents{Datum::Kind::Tagged, "documents"};
        while (advance() && m_event.type != YAML_STREAM_END_EVENT) {
            if (m_event.type == YAML_DOCUMENT_START_EVENT && advance())
                documents.items.push_back(node(0));
        }
        return std::move(documents.items.size() == 1 ? documents.items[0] : documents);
    }

private:
    /// libyaml counts characters.
    qsizetype offsetOf(const yaml_mark_t &mark)
    {
        const QByteArray &text = m_coding.source;
        for (; m_characters < mark.index && m_offset < text.size(); ++m_characters) {
            do
                ++m_offset;
            while (m_offset < text.size() && (text[m_offset] & 0xc0) == 0x80);
        }
        return m_offset;
    }

    bool advance()
    {
        yaml_event_delete(&m_event);
        if (m_coding.ok() && !yaml_parser_parse(&m_parser, &m_event)) {
            const qsizetype offset = m_parser.error == YAML_READER_ERROR ? qsizetype(m_parser.problem_offset)
                                                                         : offsetOf(m_parser.problem_mark);
            m_coding.error = errorInText(DecodingProblem::Malformed, std::min(offset, m_coding.source.size()),
                                         m_coding.source);
            m_coding.error->detail = QString::fromUtf8(m_parser.problem);
        }
        return m_coding.ok();
    }

    Datum node(int depth)
    {
        const qsizetype begin = offsetOf(m_event.start_mark);
        if (!m_coding.admit(depth, begin))
            return {};
        Datum datum;
        if (m_event.type == YAML_SCALAR_EVENT) {
            const QByteArray text(reinterpret_cast<const char *>(m_event.data.scalar.value),
                                  qsizetype(m_event.data.scalar.length));
            datum = m_event.data.scalar.plain_implicit ? plainScalar(text) : Datum::ofText(text);
        } else if (m_event.type == YAML_ALIAS_EVENT) {
            datum = Datum::tagged("alias",
                                  Datum::ofText(reinterpret_cast<const char *>(m_event.data.alias.anchor)));
        } else {
            datum.kind = m_event.type == YAML_MAPPING_START_EVENT ? Datum::Kind::Map : Datum::Kind::List;
            while (advance() && m_event.type != YAML_MAPPING_END_EVENT &&
                   m_event.type != YAML_SEQUENCE_END_EVENT)
                datum.items.push_back(node(depth + 1));
        }
        return placed(std::move(datum), begin, offsetOf(m_event.end_mark));
    }

    Coding &m_coding;
    yaml_parser_t m_parser{};
    yaml_event_t m_event{};
    qsizetype m_offset;
    size_t m_characters = 0; // before m_offset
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
