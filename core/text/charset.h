// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QList>
#include <QString>

#include <optional>

namespace etcdscope {

/// The character sets that can be chosen for a file or a value.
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

/// Text in another character set. After a failure, `bytes` is what stands before it.
struct Recoded
{
    QByteArray bytes = {};
    qsizetype failedAt = -1; ///< offset in the input of the first character that has no counterpart
    bool isCutOff = false;   ///< that character is only begun: the input ends inside of it

    [[nodiscard]] bool ok() const { return failedAt < 0; }
};

// Neither replaces a character, and neither adds or removes a byte order mark. GBK, Shift-JIS and Big5 have a
// few characters with two codes, so the way there and back can change bytes.
[[nodiscard]] Recoded recodeToUtf8(QByteArrayView bytes, Charset from);
[[nodiscard]] Recoded recodeFromUtf8(QByteArrayView utf8, Charset to);

/// The character set that a byte order mark at the start names.
[[nodiscard]] std::optional<Charset> markedCharset(QByteArrayView bytes);

/// The character set in which `bytes` read most like text; nothing if they read like text in none. Except for
/// UTF-8 and a byte order mark this is a guess, which the user has to see. Looks at 64 KiB, which may end
/// inside a character.
[[nodiscard]] std::optional<Charset> proposedCharset(QByteArrayView bytes);

} // namespace etcdscope
