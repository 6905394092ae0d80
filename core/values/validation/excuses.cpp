// SPDX-License-Identifier: Apache-2.0
#include "core/values/validation/excuses.h"

#include <QRegularExpression>

#include <algorithm>

// The patterns here run on text that is read as Latin-1, so that match positions are byte offsets.

namespace etcdscope {

namespace {

/// Builds a pattern that finds `wanted`, except inside a match of `skipped`. It also skips lines with an odd
/// number of double quotes: `a: {{ x }}"` is a string that has lost a quote, not a template.
QRegularExpression patternOutside(const QByteArrayList &skipped, const char *wanted)
{
    const QByteArray oddLine = R"(^(?!.*""")(?:[^"\n]*+"[^"\n]*+")*+[^"\n]*+"[^"\n]*+$)";
    const QByteArray pattern = "(?:" + (skipped + QByteArrayList{oddLine}).join('|') + ")(*SKIP)(*FAIL)|";
    return QRegularExpression(QString::fromLatin1(pattern + wanted), QRegularExpression::MultilineOption);
}

QByteArray withMatchesOverwritten(QByteArray text, const QRegularExpression &pattern, char filler = 'x')
{
    for (const QRegularExpressionMatch &match : pattern.globalMatch(QString::fromLatin1(text)))
        std::fill_n(text.begin() + match.capturedStart(), match.capturedLength(), filler);
    return text;
}

/// Matches the start of a template placeholder outside of strings and comments. The text does not parse, so
/// patterns have to find the strings and comments.
const QRegularExpression &barePlaceholder(TextSyntax syntax)
{
    // "{{" only counts if "}}" follows in its line, because `a = {{ b = 1 }` is probably a typo.
    constexpr const char *start = R"(\{\{(?:-|/\*|(?:\h*+[\w.$(/#^]|\h++").{0,500}?\}\})|\{%|<%)";
    constexpr const char *doubleQuoted = R"("(?:[^"\\\n]++|\\.)*+"?)";
    constexpr const char *singleQuoted = R"('[^'\n]*+'?)";
    constexpr const char *blockScalar =
        R"(^( *+).*[:-] ++[|>][-+\d]*+\h*+(?:#.*|\r)?\n(?:\1 .*+\n?|\h*+\r?\n)*+)";
    constexpr const char *plainScalar = R"([^-\s"'#{}\[\],:<](?:[^\s:]++|:(?=\S)|\h++(?!#))*+)";
    static const auto json = patternOutside({doubleQuoted, "//.*", R"(/\*[\s\S]*?(?:\*/|\z))"}, start);
    static const auto yaml =
        patternOutside({blockScalar, doubleQuoted, singleQuoted, "#.*", plainScalar}, start);
    static const auto toml =
        patternOutside({R"(("""|''')[\s\S]*?(?:\1|\z))", doubleQuoted, singleQuoted, "#.*"}, start);
    static const auto xml = patternOutside({R"(<!--[\s\S]*?(?:-->|\z))", R"(<!\[CDATA\[[\s\S]*?(?:]]>|\z))",
                                            doubleQuoted, singleQuoted, R"(>(?:[^<{\n]++|\{(?!%))*+)"},
                                           start);
    static const auto settings = patternOutside({R"(^\h*+[#;!].*)", "[=:].*"}, start);
    return syntax == TextSyntax::Json   ? json
           : syntax == TextSyntax::Yaml ? yaml
           : syntax == TextSyntax::Toml ? toml
           : syntax == TextSyntax::Xml  ? xml
                                        : settings;
}

} // namespace

QByteArray withoutNewerYaml(const QByteArray &text)
{
    static const QRegularExpression forms(
        QStringLiteral(R"((?<=[\s\[{,])[:?](?=[^\s\[\]{},])|(?<=[\w:]):(?=[,\]}]))" // [::1, fe80::]
                       R"(|(?<=\s[&*])\w[-\w]*+[./][-\w./]*+)"                      // &base.v1
                       R"(|\\u(?i:d[89ab]\w\w\\ud[c-f]\w\w))"));                    // a surrogate pair
    return withMatchesOverwritten(text, forms);
}

QByteArray withoutShellSyntax(const QByteArray &text)
{
    // The patterns for `$(…)` and the like need paired quotes, so that a missing quote is still reported.
    static const QRegularExpression partsOfValues(
        QStringLiteral(R"(^\h*+#.*(*SKIP)(*FAIL))"
                       R"(|\\\\(*SKIP)(*FAIL)|(?:(?<=["'])\h++)?\\\r?\n\h*+)"        // a continued line
                       R"(|(?<=[$=])\((?:[^"()]++|"[^"\n]*+"|\([^()]*+\)){0,40}+\))" // $(…), an array
                       R"(|\$\{(?:[^{}"\n]++|"[^"\n]*+"){0,20}+\})"                  // ${A:-"b c"}
                       R"(|`(?:[^`"\n]++|"[^`"\n]*+")*+`)"                           // `cat "a b"`
                       R"(|(?<=["'])\h*+(?:;|&&|\|\|)\h*+(?:export\h++[\w ]*+)?)"    // A="1"; export A
                       R"(|(?<=["'])\h++(?=\w++=))"),                                // A="1" B="2"
        QRegularExpression::MultilineOption);
    static const QRegularExpression commands(
        QStringLiteral(
            R"(^\h*+case\h.*\hin\b(?:.*+\n){0,200}?.*\besac\b)"
            R"(|^\h*+(?:set|unset|source|\.|alias|umask|ulimit|shopt|eval|echo|printf|cd|test|trap)"
            R"(|readonly|declare|typeset|local|return|exit|if|then|elif|else|fi|for|while|do|done)"
            R"(|function|\w++\h*+\(\)|\[\[?|[{}:])(?=[\s;]|\z)(?!\h*+=))"),
        QRegularExpression::MultilineOption);
    return withMatchesOverwritten(withMatchesOverwritten(text, partsOfValues), commands, '#');
}

QByteArray withoutPlaceholders(const QByteArray &text)
{
    static const auto placeholder =
        patternOutside({}, R"(\{\{(?!")(?:[^\n"{}]++|"[^\n"{]*+")++\}\}|\{%[^\n%]*+%\}|<%[^\n%]*+%>)");
    return text.contains("{{") || text.contains('%') ? withMatchesOverwritten(text, placeholder) : text;
}

bool mayFailAsTemplate(const QByteArray &text, TextSyntax syntax, qsizetype offset)
{
    static const QRegularExpression variable(QStringLiteral(R"(^.?(?:\$[{(]?\w|@\w[\w.]*@|%\(?\w+[%)]))"));
    const qsizetype feed = text.indexOf('\n', offset);
    const QByteArray read = feed < 0 ? text : text.first(feed);
    const QByteArray atError = read.mid(std::max<qsizetype>(0, offset - 1), 80);
    const bool hasPairedQuotes = read.mid(read.lastIndexOf('\n') + 1).count('"') % 2 == 0;
    // In YAML, a word such as "$ref" is a valid string, so it does not count as a variable. "${" does.
    const bool isWord =
        syntax == TextSyntax::Yaml && atError.left(2).contains('$') && !atError.startsWith("${");
    if (hasPairedQuotes && !isWord && variable.match(QString::fromLatin1(atError)).hasMatch())
        return true;
    return (read.contains("{{") || read.contains('%')) &&
           barePlaceholder(syntax).match(QString::fromLatin1(read)).hasMatch();
}

} // namespace etcdscope
