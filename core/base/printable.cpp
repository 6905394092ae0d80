// SPDX-License-Identifier: Apache-2.0
#include "core/base/printable.h"

#include "core/base/utf8.h"

#include <QChar>

#include <algorithm>
#include <numeric>
#include <utility>

namespace etcdscope {

namespace {

/// Letters, marks and symbols by category that draw nothing: joiners, fillers, variation selectors, blanks
/// (Unicode's Default_Ignorable_Code_Point, and the empty braille pattern).
bool hasNoShape(char32_t codePoint)
{
    static constexpr std::pair<char32_t, char32_t> ranges[] = {
        {0x034f, 0x034f}, {0x115f, 0x1160}, {0x17b4, 0x17b5}, {0x180b, 0x180f},   {0x2800, 0x2800},
        {0x3164, 0x3164}, {0xfe00, 0xfe0f}, {0xffa0, 0xffa0}, {0xe0100, 0xe01ef},
    };
    return std::ranges::any_of(ranges, [codePoint](const auto &range) {
        return codePoint >= range.first && codePoint <= range.second;
    });
}

bool isMark(char32_t codePoint)
{
    const auto category = QChar::category(codePoint);
    return category == QChar::Mark_NonSpacing || category == QChar::Mark_SpacingCombining ||
           category == QChar::Mark_Enclosing;
}

/// Whether a text, or bytes taken for one, begins with `\xNN`.
template<class Text> bool looksLikeEscape(Text text)
{
    return text.size() > 3 && text[0] == QLatin1Char('\\') && text[1] == QLatin1Char('x') &&
           hexDigitValue(text[2]) >= 0 && hexDigitValue(text[3]) >= 0;
}

void appendHex(QString &text, uchar byte)
{
    static constexpr char digits[] = "0123456789abcdef";
    text += QLatin1String("\\x");
    text += QLatin1Char(digits[byte >> 4]);
    text += QLatin1Char(digits[byte & 15]);
}

} // namespace

bool hasVisibleGlyph(char32_t codePoint)
{
    if (codePoint == U' ')
        return true;
    switch (QChar::category(codePoint)) {
    case QChar::Other_Control:
    case QChar::Other_Format:
    case QChar::Other_Surrogate:
    case QChar::Other_PrivateUse:
    case QChar::Other_NotAssigned:
    case QChar::Separator_Space:
    case QChar::Separator_Line:
    case QChar::Separator_Paragraph:
        return false;
    default:
        return !hasNoShape(codePoint);
    }
}

QString printable(QByteArrayView bytes, std::vector<qsizetype> *places)
{
    QString text;
    text.reserve(bytes.size());
    if (places)
        places->resize(size_t(bytes.size()) + 1);
    const auto notePlace = [places, &text](qsizetype byte, int count) {
        if (places)
            std::fill_n(places->begin() + byte, count, text.size());
    };
    bool afterShown = false; // a combining mark is shown only on a character it was written for
    for (qsizetype i = 0; i < bytes.size();) {
        const char c = bytes[i];
        const char *const run = bytes.data() + i;
        const char *runEnd = run;
        for (const char *const end = bytes.end();
             runEnd != end && *runEnd > ' ' && *runEnd < 0x7f && *runEnd != '\\';)
            ++runEnd;
        if (const qsizetype plain = runEnd - run; plain > 0) {
            if (places)
                std::iota(places->begin() + i, places->begin() + i + plain, text.size());
            text += QLatin1String(run, plain);
            afterShown = true;
            i += plain;
            continue;
        }
        char32_t codePoint = 0;
        const int length = utf8Length(bytes, i, &codePoint);
        const bool edgeSpace = c == ' ' && (i == 0 || i == bytes.size() - 1);
        const QLatin1String rest(bytes.data() + i, bytes.size() - i);
        const bool shown = length > 0 && hasVisibleGlyph(codePoint) && !edgeSpace && !looksLikeEscape(rest) &&
                           (afterShown || !isMark(codePoint));
        if (length < 2 || shown)
            notePlace(i, qMax(1, length));
        if (shown)
            text += QString::fromUcs4(&codePoint, 1);
        else
            for (int k = 0; k < qMax(1, length); ++k) {
                if (length > 1)
                    notePlace(i + k, 1);
                appendHex(text, uchar(bytes[i + k]));
            }
        afterShown = shown;
        i += qMax(1, length);
    }
    notePlace(bytes.size(), 1);
    return text;
}

QByteArray fromPrintable(QStringView text)
{
    QByteArray bytes;
    bytes.reserve(text.size());
    qsizetype plain = 0;
    for (qsizetype i = text.indexOf(u'\\'); i >= 0; i = text.indexOf(u'\\', i)) {
        if (!looksLikeEscape(text.sliced(i))) {
            ++i;
            continue;
        }
        bytes += text.sliced(plain, i - plain).toUtf8();
        bytes += char(hexDigitValue(text[i + 2]) << 4 | hexDigitValue(text[i + 3]));
        i += 4;
        plain = i;
    }
    return bytes + text.sliced(plain).toUtf8();
}

int hexDigitValue(QChar c)
{
    const char16_t u = c.unicode();
    if (u >= u'0' && u <= u'9')
        return u - u'0';
    if (u >= u'a' && u <= u'f')
        return u - u'a' + 10;
    if (u >= u'A' && u <= u'F')
        return u - u'A' + 10;
    return -1;
}

} // namespace etcdscope
