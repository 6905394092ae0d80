// SPDX-License-Identifier: Apache-2.0
// The decoders of INI, Java properties and .env. Each gives a map with the names as they are written, in
// their order and with their duplicates.
#include "core/values/content/formats/configtext.h"
#include "core/values/content/formats/formats.h"
#include "core/values/content/notation.h"
#include "core/values/content/settingstext.h"

namespace etcdscope {

namespace {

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
    [[nodiscard]] QByteArrayView textUpTo(qsizetype end) const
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
    qsizetype indent = 0; ///< the indentation of the line that findStatement() has found last
};

Datum iniValue(SettingsCursor &in)
{
    in.skipBlanks();
    const qsizetype begin = in.at;
    if (in.isAt("\"")) {
        const qsizetype close = in.text.first(in.lineEnd()).indexOf('"', begin + 1);
        if (close > 0) {
            in.at = close + 1;
            if (in.textUpTo(in.valueEnd(";#")).isEmpty())
                return placed(Datum::ofText(in.text.sliced(begin + 1, close - begin - 1)), begin, close + 1);
            in.at = begin;
        }
    }
    const QByteArrayView token = in.textUpTo(in.valueEnd(";#"));
    return placed(inferredScalar(token), begin, begin + token.size());
}

/// Appends continuation lines to `value`: those after a backslash (systemd), and indented ones (Python).
void continueIniValue(SettingsCursor &in, Datum &value)
{
    const qsizetype indent = in.indent;
    const bool isBlock = value.text.empty();
    for (in.nextLine(); true; in.nextLine()) {
        const qsizetype start = in.at;
        const bool isEscaped = value.text.ends_with('\\');
        if (!in.findStatement(";#"))
            return;
        const QByteArrayView line = in.textUpTo(in.lineEnd());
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
    while (in.findStatement(";#!")) { // "!" skips MySQL's "!include" lines like comments
        const qsizetype begin = in.at;
        const QByteArrayView line = in.textUpTo(in.valueEnd(";#"));
        const qsizetype end = begin + line.size();
        if (line.startsWith('[')) {
            const qsizetype close = in.textUpTo(in.lineEnd()).lastIndexOf(']');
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
        const QByteArrayView name = in.textUpTo(sign < 0 ? end : begin + sign);
        if (name.isEmpty())
            return failInText(coding, DecodingProblem::ExpectedText, begin);
        if (sign < 0 && (name.contains(' ') || name.endsWith(']'))) // only a single word may lack "=" (MySQL)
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

Datum decodeSettings(Coding &coding, std::optional<SettingsText::Setting> (SettingsText::*next)())
{
    SettingsText text(coding.source, SettingsText::Use::Decoding);
    Datum root{Datum::Kind::Map};
    for (auto one = (text.*next)(); one && coding.admit(1, one->nameBegin); one = (text.*next)())
        root.add(placed(Datum::ofText(one->name), one->nameBegin, one->nameEnd),
                 placed(one->isQuoted ? Datum::ofText(one->value) : inferredScalar(one->value),
                        one->valueBegin, one->valueEnd));
    using enum DecodingProblem;
    constexpr std::array problems{ExpectedText, ExpectedEquals, UnclosedQuote, TrailingContent,
                                  InvalidEscape};
    if (const std::optional<SettingsText::Fault> &fault = text.fault())
        return failInText(coding, problems[size_t(fault->cause)], fault->at);
    return placed(std::move(root), 0, coding.source.size());
}

Datum decodeProperties(Coding &coding)
{
    return decodeSettings(coding, &SettingsText::nextProperty);
}

Datum decodeEnv(Coding &coding)
{
    return decodeSettings(coding, &SettingsText::nextEnvSetting);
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
