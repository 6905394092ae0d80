// SPDX-License-Identifier: Apache-2.0
#include "core/commands/powershell.h"

#include "core/base/utf8.h"
#include "core/commands/quoting.h"

#include <QRegularExpression>
#include <QStringList>

#include <algorithm>

namespace etcdscope {

namespace {

// The limit for one argument. Windows allows 32,767 characters per command, so key, value and options fit.
constexpr qsizetype longestPowerShellArgument = 8'000;

/// PowerShell treats curly quotes as quotes, and the Windows console drops some other symbols from a paste.
bool survivesPaste(QChar c)
{
    return c.unicode() < 0x80 || c.isLetterOrNumber();
}

QString singleQuoted(QString text)
{
    return u'\'' + text.replace(u'\'', QLatin1String("''")) + u'\'';
}

} // namespace

bool isPowerShellArgument(QByteArrayView bytes)
{
    if (bytes.isEmpty() || bytes.size() > longestPowerShellArgument || bytes.contains('"') ||
        !isPasteable(bytes))
        return false;
    const QString text = wholeText(bytes);
    // PowerShell 5.1 quotes an argument that has a space. A final backslash would escape the closing quote.
    return text != u"--%" &&
           (!text.endsWith(u'\\') || std::ranges::none_of(text, [](QChar c) { return c.isSpace(); }));
}

QString powerShellWord(const QString &text)
{
    if (!isPowerShellArgument(text.toUtf8()))
        return QStringLiteral("$(throw 'PowerShell cannot pass an argument exactly that is empty or long, or "
                              "has a double quote, a control character, or a blank and a final backslash')");
    // Matches words that need no quotes. Unquoted, PowerShell would read 1e3 as a number and split -a.b.
    static const QRegularExpression bare(QStringLiteral(R"(\A([A-Za-z/][A-Za-z0-9/._-]*|--[a-z][a-z-]*)\z)"));
    if (bare.match(text).hasMatch())
        return text;
    if (std::ranges::all_of(text, survivesPaste))
        return singleQuoted(text);
    QString word(u'"');
    for (const QChar c : text) {
        if (!survivesPaste(c))
            word += QStringLiteral("$([char]0x%1)").arg(uint(c.unicode()), 0, 16);
        else if (c == u'$' || c == u'`')
            word.append(u'`').append(c);
        else
            word += c;
    }
    return word + u'"';
}

QString powerShellVariable(const QString &name, const char *content)
{
    return QStringLiteral("$(if ($env:%1) { $env:%1 } else { throw 'Set $env:%1 to %2' })")
        .arg(name, QLatin1String(content));
}

QString powerShellInput(const QString &lines)
{
    QStringList parts = QString::fromLatin1(asciiEscaped(lines.toUtf8())).split(u'\n');
    if (lines.endsWith(u'\n'))
        parts.removeLast();
    QString text;
    bool hasContent = false;
    for (const QString &line : std::as_const(parts)) {
        if (!text.isEmpty())
            text += QLatin1String(hasContent && !line.isEmpty() ? ",\n" : ", ");
        text += singleQuoted(line);
        hasContent |= !line.isEmpty();
    }
    return text + QLatin1String(" | ");
}

// PowerShell 5.1 can put a byte order mark before piped text, because of the global $OutputEncoding or a
// console with code page 65001 (UTF-8). This turns off both, but leaves the console's code page unchanged.
QString powerShellPipeSetup()
{
    return QStringLiteral("$encoding = $global:OutputEncoding; "
                          "$OutputEncoding = $global:OutputEncoding = [Text.Encoding]::ASCII; "
                          "if ([Console]::InputEncoding.GetPreamble().Length -eq 3) "
                          "{ [Console]::InputEncoding = [Text.UTF8Encoding]::new($false) }");
}

QString powerShellPipeReset()
{
    return QStringLiteral("$global:OutputEncoding = $encoding");
}

QString powerShellBytePipe(const QString &pipeline)
{
#ifdef Q_OS_WIN
    return QLatin1String("cmd /c ") + singleQuoted(pipeline);
#else
    return QLatin1String("sh -c ") + singleQuoted(pipeline);
#endif
}

QString powerShellCurl()
{
#ifdef Q_OS_WIN
    return QStringLiteral("curl.exe");
#else
    return QStringLiteral("curl");
#endif
}

QString powerShellPassword()
{
    return QStringLiteral("[Net.NetworkCredential]::new('', (Read-Host Password -AsSecureString)).Password");
}

QByteArray asciiEscaped(QByteArrayView text)
{
    QByteArray escaped;
    for (const char c : text) {
        if (uchar(c) < 0x80)
            escaped += c;
        else
            escaped += "\\x" + QByteArray(1, c).toHex();
    }
    return escaped;
}

} // namespace etcdscope
