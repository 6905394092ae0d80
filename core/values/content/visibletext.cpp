// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/visibletext.h"

#include <QRegularExpression>

#include <algorithm>

namespace etcdscope {

bool looksLikeOtherType(QStringView text)
{
    constexpr qsizetype maxLength = 400;
    if (text.isEmpty() || text.size() > maxLength)
        return false;
    static const QRegularExpression other(QStringLiteral(
        R"(\A(?:[-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?|0x[0-9a-fA-F]+|(?i:true|false|null)|NaN|-?Infinity)\z)"));
    return other.match(text.toString()).hasMatch();
}

bool isInvisibleCharacter(char32_t character)
{
    if (character < 0x7f)
        return character < ' ' && character != '\t' && character != '\n' && character != '\r';
    const QChar::Category category = QChar::category(character);
    // The Hangul fillers and U+034F are invisible, although Unicode classes them as letters and as a mark.
    const bool isFiller =
        character == 0x115f || character == 0x1160 || character == 0x3164 || character == 0xffa0;
    const bool isControl = category == QChar::Other_Control || category == QChar::Other_Format;
    return isControl || QChar::isSpace(character) || character == 0x034f || isFiller;
}

QString markedText(QStringView text)
{
    const auto isBlank = [](QChar c) { return c == u' ' || c == u'\t' || c == u'\n' || c == u'\r'; };
    const qsizetype begin = std::ranges::find_if_not(text, isBlank) - text.begin();
    qsizetype end = text.size();
    while (end > begin && isBlank(text[end - 1]))
        --end;
    if (text.endsWith(u'\n') && text.sliced(begin, end - begin).contains(u'\n'))
        text.chop(text.endsWith(u"\r\n") ? 2 : 1);
    QString marked;
    marked.reserve(text.size());
    for (qsizetype i = 0; i < text.size(); ++i) {
        const QChar c = text[i];
        const bool isAtEdge = i < begin || i >= end;
        const bool isBreak = c == u'\n' || c == u'\r';
        const bool isPair = c.isHighSurrogate() && i + 1 < text.size() && text[i + 1].isLowSurrogate();
        const char32_t character = isPair ? QChar::surrogateToUcs4(c, text[++i]) : char32_t(c.unicode());
        if (isBreak && !isAtEdge) {
            while (isBlank(text[i + 1]))
                ++i;
            marked += u' ';
        } else if (isBreak) {
            i += text.sliced(i).startsWith(u"\r\n") ? 1 : 0;
            marked += u'↵';
        } else if (c == u'\t' || (c == u' ' && isAtEdge)) {
            marked += c == u'\t' ? u'⇥' : u'␣';
        } else if (isInvisibleCharacter(character)) {
            marked += QStringLiteral("‹U+%1›").arg(
                QString::number(uint(character), 16).toUpper().rightJustified(4, u'0'));
        } else {
            marked += text.sliced(isPair ? i - 1 : i, isPair ? 2 : 1);
        }
    }
    return marked;
}

QString visibleString(QStringView text)
{
    return text.isEmpty() || looksLikeOtherType(text) ? QStringLiteral("\"%1\"").arg(text) : markedText(text);
}

} // namespace etcdscope
