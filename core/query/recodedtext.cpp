// SPDX-License-Identifier: Apache-2.0
#include "core/query/recodedtext.h"

#include "core/text/charset.h"
#include "core/validation/declaredcharset.h"
#include "core/values/charsetedit.h"
#include "core/values/proposedencoding.h"

#include <QString>

#include <algorithm>

namespace etcdscope {

namespace {

bool hasControlByte(const QByteArray &bytes)
{
    return std::ranges::any_of(bytes, [](uchar c) { return c < ' ' && (c < '\t' || c > '\r') && c != 0x1b; });
}

/// A cheap check that rules out most binary values, because trying character sets is slow.
bool mayBeUtf16(const QByteArray &bytes)
{
    return bytes.size() % 2 == 0 && !bytes.contains(QByteArrayView("\0\0\0", 3)) &&
           4 * bytes.count('\0') >= bytes.size();
}

/// Tells short text from a binary ID, in which about half of the bytes are not ASCII.
bool isLikelyText(const QByteArray &bytes)
{
    const qsizetype beyondAscii = std::ranges::count_if(bytes, [](uchar c) { return c >= 0x80; });
    return bytes.size() > RecodedText::maxIdBytes || 5 * beyondAscii <= 2 * bytes.size();
}

/// Whether four non-ASCII bytes occur in a row, which is very rare in Latin-1 words.
bool hasLongRunBeyondAscii(const QByteArray &bytes)
{
    const auto isBeyondAscii = [](uchar c, uchar least) { return c >= least; };
    return std::search_n(bytes.cbegin(), bytes.cend(), 4, uchar(0x80), isBeyondAscii) != bytes.cend();
}

} // namespace

std::optional<RecodedText> recodeForSearch(const DecodedValue &value)
{
    if (value.layers.isEmpty() || !value.isUnwrapped() || value.decryptionProblem)
        return std::nullopt;
    const QByteArray &bytes = value.layers.last();
    const bool hasControl = hasControlByte(bytes);
    if (hasControl ? !mayBeUtf16(bytes) : bytes.isValidUtf8())
        return std::nullopt;
    if (const std::optional<DeclaredCharset> declared = DeclaredCharset::ofXml(bytes);
        declared && declared->known) {
        if (const Recoded text = textInCharset(bytes, *declared->known); text.ok())
            return RecodedText{text.bytes, false};
    }
    if (const std::optional<Encoding> proposed = proposedEncoding({{"binary"}, {bytes}}))
        return RecodedText{textInCharset(bytes, charsetOf(*proposed)).bytes};
    if (hasControl || !isLikelyText(bytes))
        return std::nullopt;
    QString text = QString::fromLatin1(bytes); // never fails, because every byte is a Latin-1 character
    // If the text is probably not Latin-1, replace its non-ASCII bytes, or a search for "é" would match them.
    if (hasLongRunBeyondAscii(bytes))
        std::ranges::replace_if(
            text, [](QChar c) { return c.unicode() >= 0x80; }, QChar(QChar::ReplacementCharacter));
    return RecodedText{text.toUtf8()};
}

bool isAsciiText(QByteArrayView text)
{
    return std::ranges::all_of(text, [](uchar c) { return c < 0x80; });
}

} // namespace etcdscope
