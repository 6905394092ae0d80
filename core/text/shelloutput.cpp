// SPDX-License-Identifier: Apache-2.0
#include "core/text/shelloutput.h"

#include <QByteArrayList>
#include <QRegularExpression>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

std::optional<QByteArray> printfOutput(const QByteArray &format, QByteArrayList arguments)
{
    // printf repeats its format while arguments remain. Refuse that for a long one: it could fill memory.
    const bool mayRepeat = format.size() < 100;
    QByteArray output;
    qsizetype left = 0;
    do {
        left = arguments.size();
        for (qsizetype at = 0; at < format.size();) {
            const QByteArrayView rest = QByteArrayView(format).sliced(at);
            if (rest.startsWith("%s") || rest.startsWith("%%")) {
                output += rest[1] == '%' ? "%"_ba : arguments.isEmpty() ? ""_ba : arguments.takeFirst();
                at += 2;
                continue;
            }
            const std::optional<char> byte = rest[0] == '\\' ? readShellEscape(format, at) : format[at++];
            if (!byte || rest[0] == '%')
                return std::nullopt;
            output += *byte;
        }
    } while (mayRepeat && !arguments.isEmpty() && arguments.size() < left);
    return arguments.isEmpty() && !format.startsWith('-') ? std::optional(output) : std::nullopt;
}

std::optional<QByteArray> echoOutput(QByteArrayList arguments)
{
    static const QRegularExpression option(uR"(^-[neE]*\z)"_s);
    static const QRegularExpression octal(uR"(\\\d)"_s); // echo and printf read octal escapes differently
    const bool hasOptions = QByteArrayList{"-n", "-e", "-ne", "-en"}.contains(arguments.value(0));
    const QByteArray options = hasOptions ? arguments.takeFirst() : QByteArray();
    QByteArray text = arguments.join(' ') + (options.contains('n') ? "" : "\n");
    // Refuse backslashes without -e, because zsh reads them as escapes and bash does not.
    const bool isAmbiguous =
        options.contains('e') ? QString::fromLatin1(text).contains(octal) : text.contains('\\');
    if (isAmbiguous || QString::fromLatin1(arguments.value(0)).contains(option))
        return std::nullopt;
    // Let printfOutput() expand the escapes. The leading empty %s keeps a dash from looking like an option.
    return printfOutput("%s" + text.replace('%', "%%"), {});
}

} // namespace

std::optional<char> readShellEscape(const QByteArray &text, qsizetype &place)
{
    static const QRegularExpression escape(uR"(^\\(?:x([\da-fA-F]{1,2})|([0-7]{1,3})|[abefnrtv\\]))"_s);
    const QRegularExpressionMatch match = escape.match(QString::fromLatin1(text.mid(place, 4)));
    if (!match.hasMatch())
        return std::nullopt;
    const qsizetype letter = QByteArrayView("abefnrtv\\").indexOf(text[place + 1]);
    const int byte = letter >= 0 ? "\a\b\x1b\f\n\r\t\v\\"[letter]
                                 : match.captured(1).toInt(nullptr, 16) + match.captured(2).toInt(nullptr, 8);
    place += byte <= 0xff ? match.capturedLength() : 0;
    return byte <= 0xff ? std::optional(char(byte)) : std::nullopt;
}

std::optional<QByteArray> shellOutputOf(const ExactShell::Command &command)
{
    if (command.fault)
        return std::nullopt;
    QByteArrayList words;
    for (const ExactShell::Word &word : command.words) {
        if (word.wildcard != 0)
            return std::nullopt;
        words += word.text;
    }
    if (words.value(0) == "echo")
        return echoOutput(words.mid(1));
    if (words.value(0) == "printf" && words.size() > 1)
        return printfOutput(words[1], words.mid(2));
    if (!command.input)
        return std::nullopt;
    if (words == QByteArrayList{"cat"})
        return command.input->text;
    const bool decodes =
        words == QByteArrayList{"base64", "-d"} || words == QByteArrayList{"base64", "--decode"};
    const QByteArray encoded = QByteArray(command.input->text).replace('\n', "");
    const QByteArray decoded = QByteArray::fromBase64(encoded);
    return decodes && decoded.toBase64() == encoded ? std::optional(decoded) : std::nullopt;
}

} // namespace etcdscope
