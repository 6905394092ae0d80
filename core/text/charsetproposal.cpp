// SPDX-License-Identifier: Apache-2.0
// Each character set gets points for the characters that are frequent in its languages. The libraries for
// this count pairs of letters, and need more text than the few words of a value.
#include "core/text/charset.h"

#include <algorithm>

namespace etcdscope {

namespace {

bool isWithin(int number, int least, int most)
{
    return number >= least && number <= most;
}

bool isAsciiLetter(QChar c)
{
    return c.unicode() < 0x80 && c.isLetter();
}

/// Decodes `bytes`, unless they are invalid or have control or private-use characters. If `isSample`, they
/// are only the start of a text, and may end inside a character.
std::optional<QString> plainText(QByteArrayView bytes, Charset charset, bool isSample)
{
    const Recoded recoded = recodeToUtf8(bytes, charset);
    const QString text = QString::fromUtf8(recoded.bytes);
    const bool hasControl = std::ranges::any_of(text, [](QChar c) {
        return (c.category() == QChar::Other_Control && !QStringView(u"\t\n\r\f").contains(c)) ||
               c.category() == QChar::Other_PrivateUse;
    });
    return (recoded.ok() || (recoded.isCutOff && isSample)) && !hasControl ? std::optional(text)
                                                                           : std::nullopt;
}

/// Scores how much `run`, a sequence of non-ASCII characters, looks like text in a single-byte charset.
int pointsOfRun(Charset charset, QStringView run, bool touchesAsciiLetter)
{
    int points = 0;
    QChar former;
    for (const QChar c : run) {
        const bool isUsualSign = QStringView(u"\u00a0€£¥§©®°±µ²³·«»¿¡‘’‚“”„–—…•™×").contains(c);
        if (isUsualSign)
            points += run.size() <= 2 ? 2 : 0;
        else if (!c.isLetter() || (c.isUpper() && former.isLower()))
            points -= 2;
        else if (charset == Charset::Windows1252)
            points += run.size() > 3 ? -2 : touchesAsciiLetter || run.size() == 1 ? 2 : 0;
        else if (isWithin(c.unicode(), 0x410, 0x451) && !touchesAsciiLetter && run.size() > 2)
            points += c.isLower() ? 2 : 1;
        former = c;
    }
    return points;
}

int pointsOfAlphabet(Charset charset, QStringView text)
{
    int points = 0;
    for (qsizetype begin = 0, end = 0; begin < text.size(); begin = end + 1) {
        for (end = begin; end < text.size() && text[end].unicode() >= 0x80;)
            ++end;
        const bool touchesAsciiLetter =
            (begin > 0 && isAsciiLetter(text[begin - 1])) || (end < text.size() && isAsciiLetter(text[end]));
        points += pointsOfRun(charset, text.sliced(begin, end - begin), touchesAsciiLetter);
    }
    return points;
}

/// Scores a two-byte character: high if its lead byte is that of punctuation or of frequent characters.
int pointsOfPair(Charset charset, int lead, int trail)
{
    switch (charset) {
    case Charset::ShiftJis:
        return isWithin(lead, 0x82, 0x83) ? 4 : lead == 0x81 || isWithin(lead, 0x88, 0x98) ? 3 : 0;
    case Charset::Big5:
        return isWithin(lead, 0xa1, 0xc6) ? 3 : -1;
    default:
        break;
    }
    const int lastFrequentRow = charset == Charset::Gbk ? 0xd7 : 0xc8;
    if (trail >= 0xa1 && (isWithin(lead, 0xa1, 0xa3) || isWithin(lead, 0xb0, lastFrequentRow)))
        return 3;
    return trail >= 0xa1 && charset == Charset::Gbk ? 1 : -1;
}

int pointsOfPairs(Charset charset, QByteArrayView bytes)
{
    int points = 0;
    int pairs = 0;
    qsizetype formerEnd = -1;
    for (qsizetype at = 0; at + 1 < bytes.size(); ++at) {
        const int lead = uchar(bytes[at]);
        if (lead <= 0x80 || (charset == Charset::ShiftJis && isWithin(lead, 0xa1, 0xdf)))
            continue;
        // An isolated pair scores low: it may just be an accented Latin letter and the letter after it.
        const bool isAlone = at != formerEnd && (at + 2 == bytes.size() || uchar(bytes[at + 2]) < 0x80);
        points += std::min(pointsOfPair(charset, lead, uchar(bytes[++at])), isAlone ? 1 : 4);
        formerEnd = at + 1;
        ++pairs;
    }
    // Korean gets a bonus point from 8 characters on, to win a tie with Chinese. Hangul uses about half of
    // the lead bytes of frequent Chinese characters, and 8 Chinese ones rarely all fall into that half.
    return points + (charset == Charset::EucKr && pairs >= 8 ? 1 : 0);
}

/// Detects UTF-16 without a byte order mark by the zero byte in each ASCII character.
std::optional<Charset> unmarkedUtf16(QByteArrayView bytes)
{
    qsizetype first = 0;
    qsizetype second = 0;
    for (qsizetype at = 0; at + 1 < bytes.size(); at += 2) {
        first += bytes[at] == 0 && bytes[at + 1] > 0 ? 1 : 0;
        second += bytes[at + 1] == 0 && bytes[at] > 0 ? 1 : 0;
    }
    if (std::max(first, second) < std::max<qsizetype>(2, bytes.size() / 4))
        return std::nullopt;
    return first > second ? Charset::Utf16Be : Charset::Utf16Le;
}

} // namespace

std::optional<Charset> proposedCharset(QByteArrayView bytes)
{
    constexpr qsizetype sampleSize = 64 * 1024;
    const bool isSample = bytes.size() >= sampleSize;
    bytes = bytes.first(std::min(bytes.size(), sampleSize));
    for (const auto sure : {markedCharset(bytes), unmarkedUtf16(bytes), std::optional(Charset::Utf8)}) {
        if (sure && plainText(bytes, *sure, isSample))
            return sure;
    }
    std::optional<Charset> best;
    int mostPoints = 0;
    for (const Charset charset : {Charset::Windows1252, Charset::Gbk, Charset::ShiftJis, Charset::Big5,
                                  Charset::EucKr, Charset::Windows1251}) {
        const std::optional<QString> text = plainText(bytes, charset, isSample);
        if (!text)
            continue;
        const bool isAlphabet = charset == Charset::Windows1252 || charset == Charset::Windows1251;
        const int points = isAlphabet ? pointsOfAlphabet(charset, *text) : pointsOfPairs(charset, bytes);
        if (points > mostPoints) {
            best = charset;
            mostPoints = points;
        }
    }
    return best;
}

} // namespace etcdscope
