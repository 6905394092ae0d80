// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/import/settingstext.h"

#include <QString>

#include <algorithm>
#include <cctype>

namespace etcdscope {

namespace {

/// Text from a web page has no-break spaces, and joined files have byte order marks.
qsizetype blankAtStart(QByteArrayView text)
{
    if (text.startsWith(' ') || text.startsWith('\t') || text.startsWith('\f'))
        return 1;
    return text.startsWith("\xc2\xa0") ? 2 : text.startsWith("\xef\xbb\xbf") ? 3 : 0;
}

QByteArrayView afterBlanks(QByteArrayView text)
{
    while (const qsizetype blank = blankAtStart(text))
        text = text.sliced(blank);
    return text;
}

/// The name ends at a blank or at one of `signs`.
qsizetype settingNameSize(QByteArrayView text, QByteArrayView signs, bool hasEscapes)
{
    qsizetype size = 0;
    while (size < text.size() && !signs.contains(text[size]) && blankAtStart(text.sliced(size)) == 0)
        size += hasEscapes && text[size] == '\\' ? 2 : 1;
    return std::min(size, text.size());
}

bool endsWithOpenEscape(QByteArrayView line)
{
    const auto other = std::find_if(line.rbegin(), line.rend(), [](char c) { return c != '\\'; });
    return (other - line.rbegin()) % 2 == 1;
}

/// Nothing for a `\u` that gives no character.
std::optional<QByteArray> unescapedProperty(QByteArrayView text)
{
    if (!text.contains('\\'))
        return text.toByteArray();
    const QString escaped = QString::fromUtf8(text);
    QString plain;
    for (qsizetype i = 0; i < escaped.size(); ++i) {
        if (escaped[i] != u'\\' || ++i == escaped.size()) {
            plain += QStringView(escaped).mid(i, 1);
        } else if (escaped[i] == u'u') {
            const QByteArray digits = escaped.mid(i + 1, 4).toLatin1();
            if (std::ranges::count_if(digits, [](uchar c) { return std::isxdigit(c) != 0; }) != 4)
                return std::nullopt;
            plain += QChar(digits.toUShort(nullptr, 16));
            i += 4;
        } else {
            const qsizetype known = QStringView(u"tnrf").indexOf(escaped[i]);
            plain += known < 0 ? escaped[i] : QStringView(u"\t\n\r\f")[known];
        }
    }
    return plain.isValidUtf16() ? std::optional(plain.toUtf8()) : std::nullopt;
}

} // namespace

std::optional<ImportedKey> SettingsText::nextOfEnv()
{
    if (!findSetting("#"))
        return std::nullopt;
    ImportedKey setting{.line = m_line};
    for (const QByteArrayView word : {"export", "declare -x"}) {
        const QByteArrayView after = m_rest.startsWith(word) ? m_rest.sliced(word.size()) : QByteArrayView();
        if (blankAtStart(after) > 0 && !afterBlanks(after).startsWith('='))
            m_rest = afterBlanks(after);
    }
    setting.key = m_rest.first(settingNameSize(m_rest, "=\n\"'", false)).toByteArray();
    m_rest = afterBlanks(m_rest.sliced(setting.key.size()));
    if (setting.key.isEmpty() || !m_rest.startsWith('='))
        return fail(ImportFault::Cause::NoAssignment, setting.line);
    m_rest = m_rest.sliced(1);

    if (const QByteArrayView value = afterBlanks(m_rest); value.startsWith('"') || value.startsWith('\'')) {
        m_rest = value;
        if (!takeQuoted(setting.value))
            return fail(ImportFault::Cause::OpenQuote, setting.line);
        // A quote that is not closed takes the opening quote of a later line for its end.
        const bool isOneLine = m_line == setting.line;
        if (const QByteArrayView rest = afterBlanks(takeLine()); !rest.isEmpty() && !rest.startsWith('#'))
            return fail(isOneLine ? ImportFault::Cause::TextAfterQuote : ImportFault::Cause::OpenQuote,
                        setting.line);
        return setting;
    }
    QByteArrayView value = takeLine();
    for (const char *const comment : {" #", "\t#"}) {
        if (const qsizetype at = value.indexOf(comment); at >= 0 && takesAsSyntax(setting.line))
            value = value.first(at);
    }
    if (m_backtickLine == 0 && value.contains('`'))
        m_backtickLine = setting.line;
    setting.value = afterBlanks(value).trimmed().toByteArray();
    return setting;
}

std::optional<ImportedKey> SettingsText::nextOfProperties()
{
    if (!findSetting("#!"))
        return std::nullopt;
    const qint64 line = m_line;
    QByteArray joined;
    for (bool goesOn = true; goesOn;) {
        const QByteArrayView part = afterBlanks(takeLine());
        goesOn = endsWithOpenEscape(part);
        joined += part.chopped(goesOn ? 1 : 0);
    }
    const QByteArrayView text = joined;
    const qsizetype nameSize = settingNameSize(text, "=:", true);
    QByteArrayView rest = afterBlanks(text.sliced(nameSize));
    if (rest.startsWith('=') || rest.startsWith(':'))
        rest = afterBlanks(rest.sliced(1));
    const std::optional<QByteArray> key = unescapedProperty(text.first(nameSize));
    const std::optional<QByteArray> value = unescapedProperty(rest);
    if (!key || !value)
        return fail(ImportFault::Cause::BadUnicodeEscape, line);
    if (key->isEmpty())
        return fail(ImportFault::Cause::RowWithoutKey, line);
    return ImportedKey{.key = *key, .value = *value, .line = line};
}

/// Skips empty lines, comments, and the blanks before a name.
bool SettingsText::findSetting(QByteArrayView commentSigns)
{
    while (!m_fault && !(m_rest = afterBlanks(m_rest)).isEmpty()) {
        if (m_rest[0] != '\n' && !commentSigns.contains(m_rest[0]))
            return true;
        takeLine();
    }
    return false;
}

QByteArrayView SettingsText::takeLine()
{
    const qsizetype end = m_rest.indexOf('\n');
    const QByteArrayView line = end < 0 ? m_rest : m_rest.first(end);
    m_rest = m_rest.sliced(end < 0 ? m_rest.size() : end + 1);
    ++m_line;
    return line;
}

/// Also takes the parts that follow at once, as a shell writes an apostrophe: 'it'\''s' or 'it'"'"'s'.
bool SettingsText::takeQuoted(QByteArray &value)
{
    constexpr QByteArrayView escapes = "nrt\"\\$`";
    constexpr QByteArrayView meanings = "\n\r\t\"\\$`";
    while (m_rest.startsWith('"') || m_rest.startsWith('\'')) {
        const char quote = m_rest[0];
        qsizetype at = 1;
        for (; at < m_rest.size() && m_rest[at] != quote; ++at) {
            const bool isEscape = quote == '"' && m_rest[at] == '\\' && at + 1 < m_rest.size();
            if (isEscape && m_rest[at + 1] == '\n')
                ++at;
            else if (isEscape && escapes.contains(m_rest[at + 1]) &&
                     (!escapes.first(3).contains(m_rest[at + 1]) || takesAsSyntax(m_line)))
                value += meanings[escapes.indexOf(m_rest[++at])];
            else
                value += m_rest[at];
            m_line += m_rest[at] == '\n' ? 1 : 0;
        }
        if (at == m_rest.size())
            return false;
        m_rest = m_rest.sliced(at + 1);
        if (m_rest.startsWith(quote))
            break; // in "say ""hi""", the inner quotes would vanish
        for (; m_rest.startsWith("\\'"); m_rest = m_rest.sliced(2))
            value += '\'';
    }
    return true;
}

bool SettingsText::takesAsSyntax(qint64 line)
{
    m_doubtfulLine = m_doubtfulLine == 0 ? line : m_doubtfulLine;
    return !m_isLiteral;
}

std::nullopt_t SettingsText::fail(ImportFault::Cause cause, qint64 line)
{
    m_fault = {cause, line};
    return std::nullopt;
}

} // namespace etcdscope
