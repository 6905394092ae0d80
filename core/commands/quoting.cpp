// SPDX-License-Identifier: Apache-2.0
#include "core/commands/quoting.h"

#include "core/base/printable.h"
#include "core/base/utf8.h"

#include <QStringList>

#include <algorithm>
#include <string_view>

namespace etcdscope {

namespace {

// Long words are split at this length. In shells such as dash, the terminal limits a line to 4,095 bytes.
constexpr qsizetype longestPiece = 800;

bool isBare(char byte)
{
    const bool isLetter = (byte >= 'a' && byte <= 'z') || (byte >= 'A' && byte <= 'Z');
    return isLetter || std::string_view("0123456789/._-:,@+%").find(byte) != std::string_view::npos;
}

/// Appends the byte as an octal escape, which ends after three digits and cannot swallow the next character.
void appendOctal(QString &text, uchar byte)
{
    text += QLatin1Char('\\');
    for (const int shift : {6, 3, 0})
        text += QLatin1Char(char('0' + ((byte >> shift) & 7)));
}

QString quoted(QByteArrayView bytes)
{
    const QString text = wholeText(bytes);
    QString word(QLatin1Char('\''));
    qsizetype line = 0;
    for (const QChar c : text) {
        if (++line > longestPiece && !c.isLowSurrogate()) {
            word += QLatin1String("'\\\n'"); // close the quote, continue the line, and reopen the quote
            line = 0;
        }
        if (c == QLatin1Char('\''))
            word += QLatin1String("'\\''");
        else
            word += c;
    }
    return word + QLatin1Char('\'');
}

/// Escapes bytes for a Go or Python literal, without the quotes. `hasShortEscapes` allows `\n` for `\x0a`.
QString asciiLiteral(QByteArrayView bytes, bool hasShortEscapes = true)
{
    QByteArray text;
    for (const char c : bytes) {
        const qsizetype special = QByteArrayView("\n\r\t\\\"").indexOf(c);
        if (special >= 0 && hasShortEscapes)
            text.append('\\').append("nrt\\\""[special]);
        else if (special < 0 && c >= ' ' && c < 0x7f)
            text += c;
        else
            text += "\\x" + QByteArray(1, c).toHex();
    }
    return QString::fromLatin1(text);
}

} // namespace

bool isPasteable(QByteArrayView bytes)
{
    if (firstInvalidUtf8(bytes) >= 0)
        return false;
    const QList<uint> text = wholeText(bytes).toUcs4();
    return std::ranges::all_of(text, [](char32_t c) {
        return QChar::isPrint(c) && c != U'\u2028' && c != U'\u2029'; // Unicode line separators
    });
}

QString printfs(QByteArrayView bytes)
{
    QStringList commands;
    QString format;
    const auto finish = [&] {
        commands += QLatin1String("printf '") + format + QLatin1Char('\'');
        format.clear();
    };
    for (const char c : bytes) {
        if (format.size() > longestPiece)
            finish();
        // bash expands '!' from its history, and printf would read a leading '-' as an option.
        const bool isSpecial = c == '\'' || c == '\\' || c == '!';
        const bool beginsOption = c == '-' && format.isEmpty();
        if (c < ' ' || c >= 0x7f || isSpecial || beginsOption)
            appendOctal(format, uchar(c));
        else if (c == '%')
            format += QLatin1String("%%");
        else
            format += QLatin1Char(c);
    }
    finish();
    return commands.join(QLatin1Char('\n'));
}

QString shellBytes(QByteArrayView bytes)
{
    if (!bytes.isEmpty() && bytes.size() < longestPiece && std::ranges::all_of(bytes, isBare))
        return QString::fromLatin1(bytes);
    return isPasteable(bytes) ? quoted(bytes) : QLatin1String("\"$(") + printfs(bytes) + QLatin1String(")\"");
}

QString shellWord(const QString &text)
{
    const QByteArray bytes = text.toUtf8();
    return !bytes.isEmpty() && std::ranges::all_of(bytes, isBare) ? text : shellBytes(bytes);
}

QString goLiteral(QByteArrayView bytes)
{
    QString text(u'"');
    for (auto next = bytes.begin(); next != bytes.end();) {
        const auto isAscii = [](uchar c) { return c < 0x80; };
        const auto middle = std::find_if_not(next, bytes.end(), isAscii);
        const auto end = std::find_if(middle, bytes.end(), isAscii);
        text += asciiLiteral({next, middle}) + printable({middle, end});
        next = end;
    }
    return text + u'"';
}

QString goHexLiteral(QByteArrayView bytes)
{
    return u'"' + asciiLiteral(bytes, false) + u'"';
}

QString pythonLiteral(QByteArrayView bytes)
{
    return QStringLiteral("b\"%1\"").arg(asciiLiteral(bytes));
}

} // namespace etcdscope
