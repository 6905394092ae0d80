// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QList>
#include <QString>

#include <optional>

namespace etcdscope {

enum class Charset {
    Utf8,
    Utf16Le,
    Utf16Be,
    Windows1252,
    Latin1,
    Gbk,
    ShiftJis, ///< as Windows writes it (code page 932)
    Big5,
    EucKr,
    Windows1250,
    Windows1251,
    Gb18030,
};

[[nodiscard]] QList<Charset> allCharsets();
/// The usual name, such as "Shift-JIS". It is the same in every language, and is what files store.
[[nodiscard]] QString charsetName(Charset charset);
[[nodiscard]] std::optional<Charset> charsetNamed(QStringView name);

/// The result of converting text to another character set. After a failure, `bytes` has the part before it.
struct Recoded
{
    QByteArray bytes = {};
    qsizetype failedAt = -1; ///< input offset of the first character that cannot be converted; -1 = none
    bool isCutOff = false;   ///< the failure is an incomplete character at the end of the input

    [[nodiscard]] bool ok() const { return failedAt < 0; }
};

// These two never substitute a character, and never add or remove a byte order mark. GBK, Shift-JIS and Big5
// have two codes for a few characters, so a round trip can change bytes.
[[nodiscard]] Recoded recodeToUtf8(QByteArrayView bytes, Charset from);
[[nodiscard]] Recoded recodeFromUtf8(QByteArrayView utf8, Charset to);

/// The character set that a byte order mark at the start names.
[[nodiscard]] std::optional<Charset> markedCharset(QByteArrayView bytes);

/// Whether at least half of the first characters have a zero byte, as ASCII has in UTF-16. Such bytes are
/// valid UTF-8 too, so this only serves to refuse them with the cause.
[[nodiscard]] bool hasZerosOfUtf16(QByteArrayView bytes);
/// Whether `bytes` are no UTF-8 text, but could be text in some other character set.
[[nodiscard]] bool needsCharset(QByteArrayView bytes);

} // namespace etcdscope
