// SPDX-License-Identifier: Apache-2.0
// One character is converted at a time, because Windows does not tell where a conversion has failed.
#include "core/text/codepagewindows.h"

#ifdef Q_OS_WIN

#include "core/base/utf8.h"

#include <QtEndian>

#include <array>
#include <optional>

#include <qt_windows.h>

namespace etcdscope {

namespace {

UINT codePageOf(Charset charset)
{
    switch (charset) {
    case Charset::Windows1250:
        return 1250;
    case Charset::Windows1251:
        return 1251;
    case Charset::Gbk:
        return 936;
    case Charset::Gb18030:
        return 54936;
    case Charset::Big5:
        return 950;
    case Charset::ShiftJis:
        return 932;
    case Charset::EucKr:
        return 949;
    default:
        return 1252;
    }
}

bool isUtf16(Charset charset)
{
    return charset == Charset::Utf16Le || charset == Charset::Utf16Be;
}

char16_t unitAt(const char *bytes, Charset charset)
{
    return charset == Charset::Utf16Le ? qFromLittleEndian<quint16>(bytes) : qFromBigEndian<quint16>(bytes);
}

/// Returns how many bytes the first character needs. That may be more than `bytes` has.
qsizetype codeSize(QByteArrayView bytes, Charset charset)
{
    const auto lead = uchar(bytes[0]);
    const bool isLead = lead >= 0x81 && lead <= 0xfe;
    switch (charset) {
    case Charset::Utf16Le:
    case Charset::Utf16Be:
        return bytes.size() >= 2 && QChar::isHighSurrogate(unitAt(bytes.data(), charset)) ? 4 : 2;
    case Charset::ShiftJis:
        return isLead && (lead <= 0x9f || (lead >= 0xe0 && lead <= 0xfc)) ? 2 : 1;
    case Charset::Gb18030:
        return !isLead ? 1 : bytes.size() >= 2 && bytes[1] >= '0' && bytes[1] <= '9' ? 4 : 2;
    case Charset::Gbk:
    case Charset::Big5:
    case Charset::EucKr:
        return isLead ? 2 : 1;
    default:
        return 1;
    }
}

/// Whether Windows returns this character only as a placeholder for an unassigned code. The private-use
/// ranges that glibc also decodes are accepted, so that a value reads the same on Windows and Linux.
bool isUnassignedCode(char32_t character, Charset charset)
{
    const bool isShiftJisPrivate = charset == Charset::ShiftJis && character >= 0xe000 && character <= 0xe757;
    const bool isBig5Private = charset == Charset::Big5 && character >= 0xf6b1 && character <= 0xf848;
    if (charset == Charset::Gb18030 || isShiftJisPrivate || isBig5Private)
        return false;
    return (character >= 0x80 && character <= 0x9f) || (character >= 0xe000 && character <= 0xf8ff);
}

std::optional<char32_t> characterOfUnits(char16_t first, std::optional<char16_t> second)
{
    if (!second)
        return QChar::isSurrogate(first) ? std::nullopt : std::optional<char32_t>(first);
    return QChar::isHighSurrogate(first) && QChar::isLowSurrogate(*second)
               ? std::optional(QChar::surrogateToUcs4(first, *second))
               : std::nullopt;
}

std::optional<char32_t> characterOfCode(QByteArrayView code, Charset charset)
{
    if (isUtf16(charset))
        return characterOfUnits(unitAt(code.data(), charset),
                                code.size() == 4 ? std::optional(unitAt(code.data() + 2, charset))
                                                 : std::nullopt);
    if (uchar(code[0]) < 0x80 || charset == Charset::Latin1)
        return uchar(code[0]);
    std::array<wchar_t, 2> units{};
    const int count = ::MultiByteToWideChar(codePageOf(charset), MB_ERR_INVALID_CHARS, code.data(),
                                            int(code.size()), units.data(), int(units.size()));
    if (count == 0 || isUnassignedCode(units[0], charset))
        return std::nullopt;
    return characterOfUnits(units[0], count == 2 ? std::optional<char16_t>(units[1]) : std::nullopt);
}

bool appendCode(QByteArray &bytes, char32_t character, Charset charset)
{
    const auto units = QChar::fromUcs4(character);
    if (isUtf16(charset)) {
        for (const char16_t unit : units) {
            const quint16 ordered =
                charset == Charset::Utf16Le ? qToLittleEndian<quint16>(unit) : qToBigEndian<quint16>(unit);
            bytes.append(reinterpret_cast<const char *>(&ordered), 2);
        }
        return true;
    }
    if (character < 0x80 || charset == Charset::Latin1) {
        if (character <= 0xff)
            bytes += char(character);
        return character <= 0xff;
    }
    // GB 18030 has every character, and Windows refuses WC_NO_BEST_FIT_CHARS and `isReplaced` for it.
    const bool isComplete = charset == Charset::Gb18030;
    std::array<char, 4> code{};
    BOOL isReplaced = FALSE;
    const int size =
        ::WideCharToMultiByte(codePageOf(charset), isComplete ? 0 : WC_NO_BEST_FIT_CHARS,
                              reinterpret_cast<const wchar_t *>(units.begin()), int(units.size()),
                              code.data(), int(code.size()), nullptr, isComplete ? nullptr : &isReplaced);
    if (size == 0 || isReplaced)
        return false;
    bytes.append(code.data(), size);
    return true;
}

} // namespace

Recoded decodeCodePage(QByteArrayView bytes, Charset from)
{
    Recoded result;
    result.bytes.reserve(bytes.size());
    for (qsizetype at = 0; at < bytes.size();) {
        const qsizetype size = codeSize(bytes.sliced(at), from);
        result.isCutOff = at + size > bytes.size();
        const std::optional<char32_t> character =
            result.isCutOff ? std::nullopt : characterOfCode(bytes.sliced(at, size), from);
        if (!character) {
            result.failedAt = at;
            break;
        }
        appendUtf8(result.bytes, *character);
        at += size;
    }
    return result;
}

Recoded encodeCodePage(QByteArrayView utf8, Charset to)
{
    Recoded result;
    result.bytes.reserve(utf8.size());
    for (qsizetype at = 0; at < utf8.size();) {
        char32_t character = uchar(utf8[at]);
        const int size = character < 0x80 ? 1 : utf8Length(utf8, at, &character);
        if (size == 0 || !appendCode(result.bytes, character, to)) {
            result.failedAt = at;
            break;
        }
        at += size;
    }
    return result;
}

} // namespace etcdscope

#endif
