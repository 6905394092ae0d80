// SPDX-License-Identifier: Apache-2.0
// The decoders of INI, Java properties and .env. Each gives a map with the names as they are written, in
// their order and with their duplicates.
#include "core/values/formats/configtext.h"
#include "core/values/formats/formats.h"
#include "core/values/notation.h"

namespace etcdscope {

namespace {

/// A position in a text of settings, and the steps that all three formats take.
class SettingsCursor final
{
public:
    explicit SettingsCursor(Coding &source)
        : coding(source)
        , text(source.source)
        , at(text.startsWith("\xef\xbb\xbf") ? 3 : 0)
    {
    }

    /// Moves to the first character of the next line that is neither empty nor a comment.
    [[nodiscard]] bool findStatement(QByteArrayView commentSigns)
    {
        while (coding.ok() && at < text.size()) {
            const qsizetype start = at;
            skipBlanks();
            indent = at - start;
            if (at < lineEnd() && !commentSigns.contains(text[at]))
                return coding.admit(1, at);
            nextLine();
        }
        return false;
    }
    void skipBlanks()
    {
        while (isAt(" \t\f"))
            ++at;
    }
    [[nodiscard]] bool isAt(QByteArrayView signs) const
    {
        return at < text.size() && signs.contains(text[at]);
    }
    /// Before the line ending.
    [[nodiscard]] qsizetype lineEnd() const
    {
        const qsizetype feed = text.indexOf('\n', at);
        const qsizetype end = feed < 0 ? text.size() : feed;
        return end > at && text[end - 1] == '\r' ? end - 1 : end;
    }
    void nextLine()
    {
        const qsizetype feed = text.indexOf('\n', at);
        at = feed < 0 ? text.size() : feed + 1;
    }
    /// The text up to `end`, without blanks at its end.
    [[nodiscard]] QByteArrayView upTo(qsizetype end) const
    {
        while (end > at && (text[end - 1] == ' ' || text[end - 1] == '\t'))
            --end;
        return text.sliced(at, end - at);
    }
    /// Where a comment begins after a value, or the end of the line.
    [[nodiscard]] qsizetype valueEnd(QByteArrayView commentSigns) const
    {
        const qsizetype end = lineEnd();
        for (qsizetype i = at; i < end; ++i) {
            if (i > 0 && commentSigns.contains(text[i]) && (text[i - 1] == ' ' || text[i - 1] == '\t'))
                return i;
        }
        return end;
    }

    Coding &coding;
    const QByteArrayView text;
    qsizetype at;
    qsizetype indent = 0; ///< of the last statement
};

Datum iniValue(SettingsCursor &in)
{
    in.skipBlanks();
    const qsizetype begin = in.at;
    if (in.isAt("\"")) {
        const qsizetype close = in.text.first(in.lineEnd()).indexOf('"', begin + 1);
        if (close > 0) {
            in.at = close + 1;
            if (in.upTo(in.valueEnd(";#")).isEmpty())
                return placed(Datum::ofText(in.text.sliced(begin + 1, close - begin - 1)), begin, close + 1);
            in.at = begin;
        }
    }
    const QByteArrayView token = in.upTo(in.valueEnd(";#"));
    return placed(inferredScalar(token), begin, begin + token.size());
}

/// Takes the lines that continue a value: after a backslash as in systemd, or indented as in Python.
void continueIniValue(SettingsCursor &in, Datum &value)
{
    const qsizetype indent = in.indent;
    const bool isBlock = value.text.empty();
    for (in.nextLine(); true; in.nextLine()) {
        const qsizetype start = in.at;
        const bool isEscaped = value.text.ends_with('\\');
        if (!in.findStatement(";#"))
            return;
        const QByteArrayView line = in.upTo(in.lineEnd());
        const bool isStatement = line.startsWith('[') || (!isBlock && line.contains('='));
        if (!isEscaped && (in.indent <= indent || isStatement)) {
            in.at = start;
            return;
        }
        value.kind = Datum::Kind::Text;
        value.text.append(value.text.empty() ? "" : "\n").append(line.begin(), line.end());
        value.end = quint32(in.at + line.size());
    }
}

Datum decodeIni(Coding &coding)
{
    SettingsCursor in(coding);
    Datum root{Datum::Kind::Map};
    Datum *section = &root;
    while (in.findStatement(";#!")) { // MySQL has "!include"
        const qsizetype begin = in.at;
        const QByteArrayView line = in.upTo(in.valueEnd(";#"));
        const qsizetype end = begin + line.size();
        if (line.startsWith('[')) {
            const qsizetype close = in.upTo(in.lineEnd()).lastIndexOf(']');
            if (close < 2)
                return failInText(
                    coding, close < 0 ? DecodingProblem::UnclosedSection : DecodingProblem::ExpectedText,
                    end);
            const qsizetype size = (line.contains(']') ? line.lastIndexOf(']') : close) - 1;
            const QByteArrayView name = in.text.sliced(begin + 1, size).trimmed();
            const qsizetype nameBegin = name.data() - in.text.data();
            root.add(placed(Datum::ofText(name), nameBegin, nameBegin + name.size()),
                     placed({Datum::Kind::Map}, begin, end));
            section = &root.items.back();
            in.nextLine();
            continue;
        }
        const qsizetype equals = line.indexOf('=');
        const qsizetype colon = line.indexOf(':');
        const bool usesColon = colon > 0 && (equals < 0 || (colon < equals && line[colon + 1] == ' '));
        const qsizetype sign = usesColon ? colon : equals;
        const QByteArrayView name = in.upTo(sign < 0 ? end : begin + sign);
        if (name.isEmpty())
            return failInText(coding, DecodingProblem::ExpectedText, begin);
        if (sign < 0 && (name.contains(' ') || name.endsWith(']'))) // a word alone is a switch, as in MySQL
            return failInText(coding, DecodingProblem::ExpectedEquals,
                              begin + std::max<qsizetype>(0, name.indexOf(' ')));
        Datum value = placed({}, end, end);
        if (sign < 0) {
            in.nextLine();
        } else {
            in.at = begin + sign + 1;
            value = iniValue(in);
            continueIniValue(in, value);
        }
        section->add(placed(Datum::ofText(name), begin, begin + name.size()), std::move(value));
    }
    return placed(std::move(root), 0, coding.source.size());
}

/// Reads a name or a value as java.util.Properties does, up to one of `stops` or the end of the logical line.
QByteArray propertyText(SettingsCursor &in, QByteArrayView stops)
{
    QByteArray text;
    QString escaped; // a surrogate pair takes two escapes
    while (in.coding.ok() && in.at < in.text.size() && !in.isAt(stops)) {
        const QByteArrayView rest = in.text.sliced(in.at);
        if (rest.startsWith("\\u")) {
            const QByteArray digits =
                rest.sliced(2).first(std::min<qsizetype>(4, rest.size() - 2)).toByteArray();
            if (digits.size() < 4 || !std::ranges::all_of(digits, [](uchar c) { return std::isxdigit(c); }))
                failInText(in.coding, DecodingProblem::InvalidEscape, in.at);
            escaped += QChar(digits.toUShort(nullptr, 16));
            in.at += 2 + digits.size();
            continue;
        }
        if (!escaped.isEmpty())
            text += std::exchange(escaped, {}).toUtf8();
        ++in.at;
        if (rest[0] != '\\') {
            text += rest[0];
        } else if (in.isAt("\r\n")) {
            in.nextLine();
            in.skipBlanks();
        } else if (rest.size() > 1) {
            const qsizetype known = QByteArrayView("tnrf").indexOf(rest[1]);
            text += known < 0 ? rest[1] : "\t\n\r\f"[known];
            ++in.at;
        }
    }
    return text + escaped.toUtf8();
}

Datum decodeProperties(Coding &coding)
{
    SettingsCursor in(coding);
    Datum root{Datum::Kind::Map};
    for (; in.findStatement("#!"); in.nextLine()) {
        qsizetype begin = in.at;
        Datum name = Datum::ofText(propertyText(in, "=: \t\f\r\n"));
        name = placed(std::move(name), begin, in.at);
        in.skipBlanks();
        in.at += in.isAt("=:") ? 1 : 0;
        in.skipBlanks();
        begin = in.at;
        Datum value = inferredScalar(propertyText(in, "\r\n"));
        root.add(std::move(name), placed(std::move(value), begin, in.at));
    }
    return placed(std::move(root), 0, coding.source.size());
}

/// Also takes what follows the closing quote at once, as a shell does: 'it'\''s', "$HOME"/bin.
Datum quotedEnvValue(SettingsCursor &in)
{
    const qsizetype begin = in.at;
    Datum value{Datum::Kind::Text};
    char quote = 0;
    for (; in.at < in.text.size() && (quote != 0 || !in.isAt(" \t\r\n")); ++in.at) {
        const char c = in.text[in.at];
        const char next = in.at + 1 < in.text.size() ? in.text[in.at + 1] : '\0';
        if (c == '\\' && quote != '\'' && QByteArrayView(quote != 0 ? "\"\\$`n" : "\"\\'").contains(next)) {
            value.text += next == 'n' ? '\n' : next;
            ++in.at;
        } else if (c == quote || (quote == 0 && (c == '"' || c == '\''))) {
            quote = quote == 0 ? c : '\0';
        } else {
            value.text += c;
        }
    }
    if (quote != 0)
        return failInText(in.coding, DecodingProblem::UnclosedQuote, begin);
    if (in.upTo(in.valueEnd("#")).isEmpty())
        return placed(std::move(value), begin, in.at);
    // A quote that is not closed takes the opening quote of a later line for its end.
    return value.text.find('\n') == std::string::npos
               ? failInText(in.coding, DecodingProblem::TrailingContent, in.at + 1)
               : failInText(in.coding, DecodingProblem::UnclosedQuote, begin);
}

Datum decodeEnv(Coding &coding)
{
    SettingsCursor in(coding);
    Datum root{Datum::Kind::Map};
    for (; in.findStatement("#"); in.nextLine()) {
        const bool isExported = in.text.sliced(in.at).startsWith("export ");
        in.at += isExported ? 7 : 0;
        in.skipBlanks();
        const qsizetype begin = in.at;
        while (in.at < in.text.size() && !in.isAt("= \t\r\n\"'"))
            ++in.at;
        Datum name = placed(Datum::ofText(in.text.sliced(begin, in.at - begin)), begin, in.at);
        in.skipBlanks();
        if (name.text.empty())
            return failInText(coding, DecodingProblem::ExpectedText, begin);
        if (isExported && !in.isAt("="))
            continue;
        if (!in.isAt("="))
            return failInText(coding, DecodingProblem::ExpectedEquals, name.end);
        ++in.at;
        in.skipBlanks();
        if (in.isAt("\"'")) {
            root.add(std::move(name), quotedEnvValue(in));
        } else {
            const QByteArrayView token = in.upTo(in.valueEnd("#"));
            root.add(std::move(name), placed(inferredScalar(token), in.at, in.at + token.size()));
        }
    }
    return placed(std::move(root), 0, coding.source.size());
}

QByteArray encodeIni(Coding &coding, const Datum &wanted, const Datum *former)
{
    return replaceScalars(coding, wanted, former, decodeIni, [](const Datum &value, QByteArrayView token) {
        return token.startsWith('"') ? '"' + value.bytes() + '"' : value.bytes();
    });
}

QByteArray encodeProperties(Coding &coding, const Datum &wanted, const Datum *former)
{
    return replaceScalars(coding, wanted, former, decodeProperties, [](const Datum &value, QByteArrayView) {
        const QByteArray text = value.bytes().replace('\\', "\\\\").replace('\n', "\\n").replace('\r', "\\r");
        return text.startsWith(' ') ? '\\' + text : text;
    });
}

QByteArray encodeEnv(Coding &coding, const Datum &wanted, const Datum *former)
{
    return replaceScalars(coding, wanted, former, decodeEnv, [](const Datum &value, QByteArrayView token) {
        if (token.startsWith('\''))
            return '\'' + value.bytes() + '\'';
        const bool needsQuotes = value.text.find_first_of(" \t\n#\"'") != std::string::npos;
        return token.startsWith('"') || needsQuotes ? jsonQuoted(value.bytes()) : value.bytes();
    });
}

} // namespace

const ValueDecoder iniDecoder{.id = "ini",
                              .name = "INI",
                              .decode = decodeIni,
                              .encode = encodeIni,
                              .syntax = TextSyntax::Ini,
                              .isText = true,
                              .normalises = true};
const ValueDecoder propertiesDecoder{.id = "properties",
                                     .name = "Properties",
                                     .decode = decodeProperties,
                                     .encode = encodeProperties,
                                     .syntax = TextSyntax::Properties,
                                     .isText = true,
                                     .normalises = true};
const ValueDecoder envDecoder{.id = "env",
                              .name = ".env",
                              .decode = decodeEnv,
                              .encode = encodeEnv,
                              .syntax = TextSyntax::Env,
                              .isText = true,
                              .normalises = true};

} // namespace etcdscope
