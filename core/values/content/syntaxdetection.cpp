// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/syntaxdetection.h"

#include "core/values/content/configline.h"

#include <QRegularExpression>
#include <QStringList>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr std::pair<const char *, TextSyntax> syntaxExtensions[] = {{"json", TextSyntax::Json},
                                                                    {"yaml", TextSyntax::Yaml},
                                                                    {"yml", TextSyntax::Yaml},
                                                                    {"jsonc", TextSyntax::Json},
                                                                    {"toml", TextSyntax::Toml},
                                                                    {"xml", TextSyntax::Xml},
                                                                    {"xsd", TextSyntax::Xml},
                                                                    {"xsl", TextSyntax::Xml},
                                                                    {"svg", TextSyntax::Xml},
                                                                    {"ini", TextSyntax::Ini},
                                                                    {"cnf", TextSyntax::Ini},
                                                                    {"env", TextSyntax::Env},
                                                                    {"properties", TextSyntax::Properties}};

/// Whether all lines fit `syntax`. A text without a section needs two assignments: one "a=b" proves nothing.
bool hasOnlyStatements(const QStringList &lines, TextSyntax syntax, const QRegularExpression &statement)
{
    static const QRegularExpression header(QStringLiteral(R"(^\s*\[\[?[^\[\],]+\]\]?\s*(?:[#;]|$))"));
    ConfigState state;
    int sections = 0;
    int assignments = 0;
    for (const QString &text : lines) {
        const ConfigLine line = scanConfigLine(text, syntax, state);
        const bool isContinuation = std::exchange(state, line.after).nesting() > 0;
        if (isContinuation || line.kind == ConfigLine::Kind::Blank || line.kind == ConfigLine::Kind::Comment)
            continue;
        const bool isSection = line.kind == ConfigLine::Kind::Section;
        if (!(isSection ? header : statement).match(text).hasMatch())
            return false;
        sections += isSection ? 1 : 0;
        assignments += text.contains(u'=') || text.contains(u':') ? 1 : 0;
    }
    return sections > 0 ? assignments > 0 : assignments > 1 && syntax != TextSyntax::Ini;
}

} // namespace

TextSyntax syntaxOfKey(const QByteArray &key, const QByteArray &text)
{
    const QByteArrayView file = QByteArrayView(key).sliced(key.lastIndexOf('/') + 1);
    if (!file.contains('.'))
        return TextSyntax::Plain;
    const QByteArray name = file.toByteArray().toLower();
    QByteArrayList extensions = name.split('.').mid(1);
    while (!extensions.isEmpty() &&
           QByteArrayList{"gz", "zst", "lz4", "sz", "b64"}.contains(extensions.last()))
        extensions.removeLast();
    TextSyntax named = name.startsWith(".env.") ? TextSyntax::Env : TextSyntax::Plain;
    for (const auto &[extension, syntax] : syntaxExtensions) {
        if (extensions.endsWith(extension))
            named = syntax;
    }
    const bool isOneWord =
        !text.isEmpty() && std::ranges::none_of(QByteArrayView(text).trimmed(), [](char c) {
            return QByteArrayView("=:<[#\n ").contains(c);
        });
    return isConfigSyntax(named) && isOneWord ? TextSyntax::Plain : named;
}

TextSyntax syntaxOfContent(const QByteArray &text)
{
    if (!text.contains('\n') && !text.contains('<'))
        return TextSyntax::Plain;
    // HTML does not count as XML, because its unclosed elements would break code folding.
    static const QRegularExpression xml(
        QStringLiteral(
            R"(\A\s*<(?!html|!doctype html)(?:\?xml|!--|!doctype|[a-z_][-\w:.]*+(?=[\s/>]).*?(?:</|/>)))"),
        QRegularExpression::CaseInsensitiveOption | QRegularExpression::DotMatchesEverythingOption);
    // The pattern of an assignment line in each syntax. The first syntax that fits wins, so strict ones lead.
    static const std::pair<TextSyntax, QRegularExpression> statements[] = {
        {TextSyntax::Env, QRegularExpression(QStringLiteral(R"(^(?:export +\w+|[A-Z_][A-Z\d_]*)=)"))},
        {TextSyntax::Toml,
         QRegularExpression(QStringLiteral(R"(^\s*(?:[-\w.]|"[^"]*")++\s*=\s*(?:["'\[{]|)"
                                           R"((?:true|false|[-+]?\d[-+\w:]*+(?:\.[-+\w:]+)?)\s*(?:#|$)))"))},
        {TextSyntax::Properties, QRegularExpression(QStringLiteral(R"(^\s*\w(?:[-\w./\[\]]|\\.)*+\s*=)"))},
        {TextSyntax::Ini, QRegularExpression(QStringLiteral(R"(^(?:\s|[^=:]+[=:]|[-\w]+\s*$))"))}};
    constexpr qsizetype sampleSize = 4096;
    const QString sample =
        QString::fromUtf8(text.left(sampleSize)).remove(QChar::ByteOrderMark).remove(u'\r');
    if (xml.match(sample).hasMatch())
        return TextSyntax::Xml;
    QStringList lines = sample.split(u'\n');
    if (text.size() > sampleSize)
        lines.removeLast();
    for (const auto &[syntax, statement] : statements) {
        if (hasOnlyStatements(lines, syntax, statement))
            return syntax;
    }
    return TextSyntax::Plain;
}

TextSyntax detectSyntax(const QByteArray &key, const QByteArray &text, TextSyntax ofFormat)
{
    // Properties can look like YAML, so the key's extension overrides YAML, except for a Kubernetes object.
    const bool mayBeProperties = ofFormat == TextSyntax::Yaml && !text.startsWith("apiVersion:");
    if (ofFormat != TextSyntax::Plain && !mayBeProperties)
        return ofFormat;
    if (const TextSyntax named = syntaxOfKey(key, {}); isConfigSyntax(named))
        return named;
    return mayBeProperties ? ofFormat : syntaxOfContent(text);
}

const char *extensionOf(TextSyntax syntax)
{
    for (const auto &[extension, named] : syntaxExtensions) {
        if (named == syntax)
            return extension;
    }
    return "txt";
}

} // namespace etcdscope
