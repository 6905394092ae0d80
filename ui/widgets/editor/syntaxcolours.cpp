// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/editor/syntaxcolours.h"

#include "core/values/content/json/jsonline.h"
#include "ui/widgets/style/palette.h"

#include <QPalette>

#include <QRegularExpression>

namespace etcdscope {

namespace {

QList<JsonToken> yamlTokens(const QString &line)
{
    static const QRegularExpression parts(QStringLiteral(
        R"(^\s*+((?:- +)*+)(?:("[^"]*"|'[^']*'|[^\s"'#{\[][^\s]*?)(:)(?:\s+|$))?)"
        R"((?:(-?\d[\d.]*)|(true|false|null|~)|((?:"(?:\\.|[^"])*+"|'[^']*')?.*?))((?<!\S)#.*|\s+#.*)?$)"));
    using enum JsonTokenType;
    const QRegularExpressionMatch match = parts.match(line);
    QList<JsonToken> tokens;
    int group = 0;
    for (const JsonTokenType type : {Comma, Name, Colon, Number, Literal, String, Comma}) {
        if (match.capturedLength(++group) > 0)
            tokens.append({type, match.capturedStart(group), match.capturedLength(group)});
    }
    return tokens;
}

/// Tags and bytes are no errors here.
QList<JsonToken> notationTokens(const QString &line)
{
    QList<JsonToken> tokens = jsonTokensOfLine(line);
    for (JsonToken &token : tokens) {
        const QStringView next = QStringView(line).mid(token.offset + token.length, 1);
        if (token.type == JsonTokenType::Invalid || next == u"(" || next == u"'")
            token.type = JsonTokenType::Literal;
        else if (next == u":")
            token.type = JsonTokenType::Name;
    }
    return tokens;
}

QList<JsonToken> factTokens(const QString &line)
{
    if (const qsizetype tab = line.indexOf(u'\t'); tab >= 0)
        return {JsonToken{JsonTokenType::Comma, 0, tab}};
    return line.isEmpty() || QStringView(u" {}").contains(line.front())
               ? jsonTokensOfLine(line)
               : QList{JsonToken{JsonTokenType::Literal, 0, line.size()}};
}

} // namespace

void SyntaxColours::setPalette(const QPalette &palette)
{
    m_name.setForeground(syntaxText(palette, Syntax::Name));
    m_string.setForeground(syntaxText(palette, Syntax::String));
    m_number.setForeground(syntaxText(palette, Syntax::Number));
    m_literal.setForeground(syntaxText(palette, Syntax::Literal));
    m_punctuation.setForeground(syntaxText(palette, Syntax::Punctuation));
    m_invalid.setForeground(syntaxText(palette, Syntax::Invalid));
    m_invalid.setUnderlineStyle(QTextCharFormat::WaveUnderline);
    m_invalid.setUnderlineColor(syntaxText(palette, Syntax::Invalid));
}

QList<QTextLayout::FormatRange> SyntaxColours::ofLine(const QString &text, TextSyntax syntax,
                                                      ConfigState before) const
{
    QList<QTextLayout::FormatRange> ranges;
    if (text.size() > longestLine)
        return ranges;
    for (const JsonToken &token : isConfigSyntax(syntax)       ? scanConfigLine(text, syntax, before).tokens
                                  : syntax == TextSyntax::Yaml ? yamlTokens(text)
                                  : syntax == TextSyntax::Notation ? notationTokens(text)
                                  : syntax == TextSyntax::Facts    ? factTokens(text)
                                                                   : jsonTokensOfLine(text)) {
        const QTextCharFormat *format = &m_punctuation;
        if (token.type == JsonTokenType::Name)
            format = &m_name;
        else if (token.type == JsonTokenType::String)
            format = &m_string;
        else if (token.type == JsonTokenType::Number)
            format = &m_number;
        else if (token.type == JsonTokenType::Literal)
            format = &m_literal;
        else if (token.type == JsonTokenType::Invalid)
            format = &m_invalid;
        ranges.append({int(token.offset), int(token.length), *format});
    }
    return ranges;
}

} // namespace etcdscope
