// SPDX-License-Identifier: Apache-2.0
#include "core/values/proposedencoding.h"

#include "core/text/charset.h"
#include "core/values/charsetedit.h"
#include "core/values/encoding.h"
#include "core/values/richcontent.h"
#include "core/values/valuedecoder.h"
#include "core/values/valuedetector.h"

#include <QByteArray>
#include <QChar>
#include <QString>
#include <QtGlobal>

#include <optional>

namespace etcdscope {

namespace {

/// Tells short text from random bytes: one binary UUID in ten is valid text in some character set. In real
/// words, accented letters are rare, and letters of other scripts come in runs.
bool readsLikeWords(const QString &text, Charset charset)
{
    qsizetype beyondAscii = 0;
    qsizetype runs = 0;
    qsizetype unusual = 0;
    bool isInRun = false;
    for (const QChar c : text) {
        const char16_t unit = c.unicode();
        const bool isBeyond = unit >= 0x80;
        const bool isHalfWidthKana = unit >= 0xff61 && unit <= 0xff9f;
        const bool isRussian = unit >= 0x410 && unit <= 0x451;
        beyondAscii += isBeyond ? 1 : 0;
        runs += isBeyond && !isInRun ? 1 : 0;
        unusual += isBeyond && (charset == Charset::Windows1251 ? !isRussian : isHalfWidthKana) ? 1 : 0;
        isInRun = isBeyond;
    }
    const bool areRare = 4 * beyondAscii <= text.size() + 2;
    switch (charset) {
    case Charset::Utf16Le:
    case Charset::Utf16Be:
        return true;
    case Charset::Windows1252:
    case Charset::Windows1250:
    case Charset::Latin1:
        return areRare;
    default:
        return 8 * unusual <= beyondAscii && (beyondAscii >= 2 * runs || (areRare && runs == 1));
    }
}

} // namespace

std::optional<Encoding> proposedEncoding(const DecodedValue &value)
{
    // A value up to this size may be a binary ID, such as a UUID, that decodes by chance, so it must also
    // read like words.
    constexpr qsizetype longestId = 32;
    const QByteArray &bytes = value.layers.last();
    if (value.error || value.encoding.format != "binary" ||
        detectValue(bytes).content != KnownContent::None || richContentOf(bytes) != RichContent::None)
        return std::nullopt;
    const Charset charset = proposedCharset(bytes).value_or(Charset::Utf8);
    if (charset == Charset::Utf8)
        return std::nullopt;
    const Recoded text = textInCharset(bytes, charset);
    if (!text.ok() || detectValue(text.bytes).format == ValueFormat::Binary ||
        (bytes.size() <= longestId && !readsLikeWords(QString::fromUtf8(text.bytes), charset)))
        return std::nullopt;
    return withCharset({.wrappers = value.encoding.wrappers}, charset);
}

} // namespace etcdscope
