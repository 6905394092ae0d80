// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/settingstext.h"

#include <QRegularExpression>
#include <QString>

#include <algorithm>
#include <cctype>
#include <utility>

namespace etcdscope {

namespace {

/// Whether a word without "=" looks like an environment variable, which Docker passes on from the host. Any
/// other word is more likely the rest of a broken value.
bool isVariableName(const QByteArray &name)
{
    return (name.contains('_') || name == name.toUpper()) && std::isdigit(uchar(name[0])) == 0 &&
           std::ranges::all_of(name, [](uchar c) { return std::isalnum(c) != 0 || c == '_'; });
}

} // namespace

SettingsText::SettingsText(QByteArrayView text, Use use)
    : m_text(text)
    , m_use(use)
    , m_at(text.startsWith("\xef\xbb\xbf") ? 3 : 0)
{
    m_variables.room += 16 * text.size();
}

std::optional<SettingsText::Setting> SettingsText::nextEnvSetting()
{
    using enum Fault::Cause;
    if (!m_exported.isEmpty() && !m_fault)
        return m_exported.takeFirst();
    Setting setting;
    bool isExported = false;
    qsizetype exportAt = -1; // where the line begins, if an import may have to read it as a shell does
    for (;; nextLine()) {
        if (!skipToNextSetting("#"))
            return std::nullopt;
        const qsizetype begin = m_at;
        isExported = skipExport();
        exportAt = isExported && m_use != Use::Decoding ? begin : -1;
        setting = {.line = m_line, .nameBegin = m_at};
        while (m_at < m_text.size() && !isAt("=\r\n\"'") && blankSizeAt(m_at) == 0)
            ++m_at;
        setting.nameEnd = m_at;
        setting.name = m_text.sliced(setting.nameBegin, m_at - setting.nameBegin).toByteArray();
        skipBlanks();
        if (setting.name.isEmpty())
            return fail(NoName, setting.line, setting.nameBegin);
        if (isAt("="))
            break;
        if (exportAt >= 0 && setting.name == "\\")
            return readExportLine(exportAt, setting.line);
        const bool isAlone = m_at >= lineEnd() || isAt("#");
        if (m_use == Use::Decoding && !isAlone && setting.name.size() > 1 && setting.name.endsWith(':')) {
            setting.name.chop(1); // "NAME: value", as Docker Compose reads it
            m_at = --setting.nameEnd;
            break;
        }
        if (m_use != Use::Decoding || !(isExported || (isAlone && isVariableName(setting.name))))
            return fail(NoAssignment, setting.line, setting.nameEnd);
    }
    const qsizetype afterSign = ++m_at;
    skipBlanks();
    setting.valueBegin = m_at;
    setting.isQuoted = isAt("\"'");
    if (m_use == Use::Decoding && readDotenvQuotedValue(setting)) {
        setting.isQuoted = true;
    } else if (!setting.isQuoted) {
        static const QRegularExpression ofShell(
            QStringLiteral(R"(['";\\]|&&|\|\||\$[\w({]|\s[A-Za-z_]\w*=)"));
        readUnquotedValue(setting);
        if (m_use == Use::Decoding && isExported && setting.value.endsWith(" \\")) {
            setting.value = setting.value.chopped(1).trimmed(); // the next line has more settings
            setting.valueEnd = setting.valueBegin + setting.value.size();
        }
        if (exportAt >= 0 &&
            QString::fromLatin1(m_text.first(setting.valueEnd).sliced(afterSign)).contains(ofShell))
            return readExportLine(exportAt, setting.line);
    } else if (readQuotedValue(setting.value)) {
        setting.valueEnd = m_at;
        skipBlanks();
        static const QRegularExpression expanded(QStringLiteral(R"(^"(?:[^\\$]++|\\.|\$(?![\w({]))*+\$)"),
                                                 QRegularExpression::DotMatchesEverythingOption);
        const QByteArrayView quoted = m_text.first(setting.valueEnd).sliced(setting.valueBegin);
        if (exportAt >= 0 && ((m_at < lineEnd() && (m_at == setting.valueEnd || !isAt("#"))) ||
                              (quoted.contains('$') && QString::fromLatin1(quoted).contains(expanded))))
            return readExportLine(exportAt, setting.line);
        // Fail if text follows the closing quote. In a later line, that means our quote was never closed.
        if (m_at < lineEnd() && !isAt("#"))
            return m_line == setting.line ? fail(TextAfterQuote, setting.line, setting.valueEnd + 1)
                                          : fail(OpenQuote, setting.line, setting.valueBegin);
    } else {
        return fail(OpenQuote, setting.line, setting.valueBegin);
    }
    if (exportAt >= 0 && m_variables.values.size() < ExactShell::maxVariables)
        m_variables.values.insert(setting.name, {{setting.value}});
    else
        m_variables.values.remove(setting.name);
    nextLine();
    return setting;
}

/// Reads a line of `export` that is more than one plain value. Returns the first of its settings.
std::optional<SettingsText::Setting> SettingsText::readExportLine(qsizetype begin, qint64 line)
{
    const QByteArray text = QByteArray::fromRawData(m_text.data() + begin, m_text.size() - begin);
    ExactShell shell(text, m_variables);
    while (const std::optional<ExactShell::Command> command = shell.next()) {
        std::optional<ShellFault> fault = command->fault;
        for (const ExactShell::Word &word : command->words) {
            if (!fault && (word.wildcard != 0 || word.isArray))
                fault = {ShellFault::Cause::Special, 1,
                         QChar::fromLatin1(word.isArray ? '(' : word.wildcard)};
            if (const qsizetype sign = word.text.indexOf('='); sign > 0)
                m_exported += Setting{word.text.left(sign), word.text.mid(sign + 1), line};
            else if (!fault && &word != &command->words.first())
                return fail(Fault::Cause::NoAssignment, line, begin);
        }
        if (fault) {
            fault->line += line - 1;
            m_fault = Fault{.line = fault->line, .shell = fault};
        }
        if (m_fault || !command->isAssignment || command->isPiped)
            return fail(Fault::Cause::NoAssignment, line, begin);
        if (text.at(shell.bytesRead() - 1) == '\n')
            break;
    }
    m_at = begin + shell.bytesRead();
    m_line = line + text.left(shell.bytesRead()).count('\n');
    return m_exported.isEmpty() ? fail(Fault::Cause::NoAssignment, line, begin) : nextEnvSetting();
}

std::optional<SettingsText::Setting> SettingsText::nextProperty()
{
    if (!skipToNextSetting("#!"))
        return std::nullopt;
    Setting setting{.line = m_line, .nameBegin = m_at};
    setting.name = readPropertyText(true, setting.line);
    setting.nameEnd = m_at;
    const auto skipSpace = [this] {
        for (skipBlanks(); isAt("\\") && m_at + 1 == lineEnd(); skipBlanks())
            nextLine();
    };
    skipSpace();
    m_at += isAt("=:") ? 1 : 0;
    skipSpace();
    setting.valueBegin = m_at;
    setting.value = readPropertyText(false, setting.line);
    setting.valueEnd = m_at;
    nextLine();
    if (!m_fault && setting.name.isEmpty() && m_use != Use::Decoding)
        return fail(Fault::Cause::NoName, setting.line, setting.nameBegin);
    return m_fault ? std::nullopt : std::optional(std::move(setting));
}

bool SettingsText::isAt(QByteArrayView signs) const
{
    return m_at < m_text.size() && signs.contains(m_text[m_at]);
}

/// Returns the size of the blank at `at`, or 0. An import also skips no-break spaces and byte order marks.
qsizetype SettingsText::blankSizeAt(qsizetype at) const
{
    const QByteArrayView text = m_text.sliced(at);
    if (text.startsWith(' ') || text.startsWith('\t') || text.startsWith('\f'))
        return 1;
    if (m_use == Use::Decoding)
        return 0;
    return text.startsWith("\xc2\xa0") ? 2 : text.startsWith("\xef\xbb\xbf") ? 3 : 0;
}

void SettingsText::skipBlanks()
{
    while (const qsizetype blank = blankSizeAt(m_at))
        m_at += blank;
}

qsizetype SettingsText::lineEnd() const
{
    const qsizetype feed = m_text.indexOf('\n', m_at);
    const qsizetype end = feed < 0 ? m_text.size() : feed;
    return end > m_at && m_text[end - 1] == '\r' ? end - 1 : end;
}

void SettingsText::nextLine()
{
    const qsizetype feed = m_text.indexOf('\n', m_at);
    m_at = feed < 0 ? m_text.size() : feed + 1;
    ++m_line;
}

bool SettingsText::skipToNextSetting(QByteArrayView commentSigns)
{
    for (; !m_fault && m_at < m_text.size(); nextLine()) {
        skipBlanks();
        if (m_at < lineEnd() && !isAt(commentSigns))
            return true;
    }
    return false;
}

bool SettingsText::skipExport()
{
    const qsizetype start = m_at;
    for (const QByteArrayView word : {"export", "declare -x"}) {
        if (!rest().startsWith(word) || blankSizeAt(m_at + word.size()) == 0)
            continue;
        m_at += word.size();
        skipBlanks();
        m_at = isAt("=") ? start : m_at;
    }
    return m_at > start;
}

/// Reads the quoted values that dotenv accepts and a shell does not: 'it\'s' on one line, and several lines
/// between backticks. For any other value, it returns false and consumes nothing.
bool SettingsText::readDotenvQuotedValue(Setting &setting)
{
    if (!isAt("'`"))
        return false;
    const char quote = m_text[m_at];
    const QByteArrayView text = quote == '`' ? m_text : m_text.first(lineEnd());
    qsizetype close = text.indexOf(quote, m_at + 1);
    while (quote == '\'' && close > 0 && text[close - 1] == '\\')
        close = text.indexOf(quote, close + 1);
    if (close < 0)
        return false;
    QByteArray value = m_text.first(close).sliced(m_at + 1).toByteArray();
    const qsizetype begin = std::exchange(m_at, close + 1);
    skipBlanks();
    if (!value.contains(quote == '`' ? '\n' : quote) || (m_at < lineEnd() && !isAt("#"))) {
        m_at = begin;
        return false;
    }
    m_line += value.count('\n');
    setting.value = quote == '`' ? value : value.replace("\\'", "'");
    setting.valueEnd = close + 1;
    return true;
}

void SettingsText::readUnquotedValue(Setting &setting)
{
    qsizetype end = lineEnd();
    for (qsizetype at = m_at; at < end; ++at) {
        const bool mayBeComment = m_text[at] == '#' && (m_text[at - 1] == ' ' || m_text[at - 1] == '\t');
        if (mayBeComment && acceptAmbiguousSyntax())
            end = at;
    }
    while (end > m_at && std::isspace(uchar(m_text[end - 1])) != 0)
        --end;
    setting.valueEnd = end;
    setting.value = m_text.sliced(m_at, end - m_at).toByteArray();
    if (m_backtickLine == 0 && setting.value.contains('`'))
        m_backtickLine = m_line;
}

/// Reads a quoted value, and joins adjacent quoted parts as a shell does: 'it'\''s' or 'it'"'"'s'.
bool SettingsText::readQuotedValue(QByteArray &value)
{
    constexpr QByteArrayView escapes = "nrt\"\\$`";
    constexpr QByteArrayView meanings = "\n\r\t\"\\$`";
    const bool isLenient = m_use == Use::Decoding;
    const auto isEscapable = [isLenient](char c) {
        return c == '\'' || (isLenient && (c == '"' || c == '\\'));
    };
    char quote = 0;
    for (; m_at < m_text.size(); ++m_at) {
        const char c = m_text[m_at];
        const char next = m_at + 1 < m_text.size() && c == '\\' ? m_text[m_at + 1] : '\0';
        if (quote == 0 && (c == '"' || c == '\'')) {
            if (!isLenient && c == m_text[m_at - 1] && !m_text.first(m_at).endsWith("\\'"))
                break; // refuse "say ""hi""", because joining its parts would drop the inner quotes
            quote = c;
        } else if (quote == 0 && isEscapable(next)) {
            value += m_text[++m_at];
        } else if (quote == 0 && (!isLenient || isAt(" \t\r\n"))) {
            break;
        } else if (quote != 0 && c == quote) {
            quote = 0;
        } else if (quote == '"' && next == '\n') {
            ++m_at;
        } else if (quote == '"' && escapes.contains(next) &&
                   (!escapes.first(3).contains(next) || acceptAmbiguousSyntax())) {
            value += meanings[escapes.indexOf(m_text[++m_at])];
        } else {
            value += c;
        }
        m_line += m_text[m_at] == '\n' ? 1 : 0;
    }
    return quote == 0;
}

/// Reads a name or a value as java.util.Properties does.
QByteArray SettingsText::readPropertyText(bool isName, qint64 line)
{
    QByteArray text;
    QString escaped; // collects consecutive \u escapes, because a surrogate pair needs two
    const auto takeEscaped = [&] {
        if (!escaped.isValidUtf16() && m_use != Use::Decoding)
            fail(Fault::Cause::BadUnicodeEscape, line, m_at);
        text += std::exchange(escaped, {}).toUtf8();
    };
    const auto isAtNameEnd = [&] { return isName && (isAt("=:") || blankSizeAt(m_at) > 0); };
    while (!m_fault && m_at < m_text.size() && !isAt("\r\n") && !isAtNameEnd()) {
        const QByteArrayView from = rest();
        if (from.startsWith("\\u")) {
            const QByteArray digits = from.sliced(2, std::min<qsizetype>(4, from.size() - 2)).toByteArray();
            if (std::ranges::count_if(digits, [](uchar c) { return std::isxdigit(c) != 0; }) != 4)
                fail(Fault::Cause::BadUnicodeEscape, line, m_at);
            escaped += QChar(digits.toUShort(nullptr, 16));
            m_at += 2 + digits.size();
            continue;
        }
        ++m_at;
        if (from[0] == '\\' && isAt("\r\n")) {
            nextLine();
            skipBlanks();
            continue;
        }
        if (!escaped.isEmpty())
            takeEscaped();
        if (from[0] != '\\') {
            text += from[0];
        } else if (from.size() > 1) {
            const qsizetype known = QByteArrayView("tnrf").indexOf(from[1]);
            text += known < 0 ? from[1] : "\t\n\r\f"[known];
            ++m_at;
        }
    }
    takeEscaped();
    return text;
}

bool SettingsText::acceptAmbiguousSyntax()
{
    m_ambiguousLine = m_ambiguousLine == 0 ? m_line : m_ambiguousLine;
    return m_use != Use::LiteralImport;
}

std::nullopt_t SettingsText::fail(Fault::Cause cause, qint64 line, qsizetype at)
{
    m_fault = m_fault.value_or(Fault{cause, line, at});
    return std::nullopt;
}

} // namespace etcdscope
