// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/stoptoken.h"
#include "core/text/charset.h"

#include <QByteArray>
#include <QString>

#include <memory>
#include <optional>

namespace etcdscope {

/// Why a file cannot be read as text. textFaultSentence() in ui/text turns it into a message.
struct TextFault
{
    enum class Cause {
        Missing,
        NotAFile,     ///< a folder, a pipe or a device
        Unreadable,   ///< `detail` is the system's reason
        TooLarge,     ///< `size` exceeds `limit`; `size` is -1 if only the decompressed data is too large
        LongLine,     ///< `line` has more than `limit` bytes
        Damaged,      ///< the compressed data is damaged or truncated; `detail` names its format
        Archive,      ///< an unsupported archive or compression, such as zip or tar; `detail` names it
        NotInCharset, ///< `line` is not valid in `charset`
        Cancelled,
    };

    Cause cause = Cause::Unreadable;
    QString detail = {};
    qint64 line = 0; ///< from 1
    qint64 size = -1;
    qint64 limit = 0;
    Charset charset = Charset::Utf8;
    bool hasZerosOfUtf16 = false; ///< the reason for NotInCharset; the file has no byte order mark
};

struct TextOptions
{
    /// The file's character set, unless a byte order mark overrides it. Without either, it is UTF-8.
    std::optional<Charset> charset = {};
    qint64 limit = -1;          ///< maximum bytes of the file, also after decompression; -1 = no limit
    bool keepsLineEnds = false; ///< false: CRLF and CR become LF
    StopToken stop = {};
    /// Tolerates invalid bytes in UTF-8 and UTF-16. UTF-8 is passed on unchecked, so a piece may end inside a
    /// character. Invalid UTF-16 becomes U+FFFD.
    bool acceptsAnyBytes = false;
    /// The path may be a pipe, a device or `standardInput`. Opening and reading may then block for ever.
    bool acceptsPipes = false;

    static constexpr QStringView standardInput = u"/dev/stdin"; ///< means standard input on Windows too
};

/// The character set, compression and Markdown code fence that TextInput found in its input and removed.
struct TextFacts
{
    Charset charset = Charset::Utf8;
    QString packing = {}; ///< "gzip", "zstd" or empty
    bool isFenced = false;
};

/// Reads any text that the user supplies, piece by piece, as valid UTF-8. It decompresses gzip and zstd, and
/// drops leading byte order marks. A Markdown code fence around the whole text becomes empty lines, so line
/// numbers stay. Memory use does not grow with the file. All functions block; use it on one thread at a time.
class TextInput final
{
    Q_DISABLE_COPY_MOVE(TextInput)

public:
    /// Opens the file without reading it. fault() says whether that has failed.
    explicit TextInput(const QString &path, TextOptions options = {});
    explicit TextInput(QByteArray bytes, TextOptions options = {});
    ~TextInput();

    /// The next piece of about 64 KiB, cut between characters and never inside a CRLF. Empty at the end and
    /// after a fault. All text before a fault is handed out first.
    [[nodiscard]] QByteArray read();
    /// The next `size` bytes, or fewer at the end, without taking them. May end inside a character.
    [[nodiscard]] QByteArray peek(qsizetype size);
    /// Reads the next line, without its LF, CRLF or CR. Returns false at the end and after a fault. A line of
    /// more than `longest` bytes is a fault.
    [[nodiscard]] bool readLine(QByteArray &line, qsizetype longest);
    /// The number of the line that readLine() has returned last, counted from 1.
    [[nodiscard]] qint64 line() const;

    /// Check this when read() or readLine() returns nothing, to tell a failure from the end of the text.
    [[nodiscard]] const std::optional<TextFault> &fault() const;
    [[nodiscard]] const TextFacts &facts() const; ///< valid once some text has been read
    [[nodiscard]] qint64 bytesRead() const;       ///< counts stored (compressed) bytes, for progress
    [[nodiscard]] qint64 size() const;            ///< the stored (compressed) size of the file

private:
    struct State;
    const std::unique_ptr<State> m_state;
};

struct WholeText
{
    QByteArray utf8 = {}; ///< empty after a fault
    TextFacts facts = {};
    std::optional<TextFault> fault = {};
};

/// These read all text into memory, so set TextOptions::limit for a file.
[[nodiscard]] WholeText readWholeText(const QString &path, TextOptions options);
[[nodiscard]] WholeText wholeTextOf(QByteArray bytes, TextOptions options = {});
/// Cleans pasted text as TextInput cleans a file: no byte order mark, no code fence, and LF as the line end.
[[nodiscard]] QString pastedText(const QString &text);

} // namespace etcdscope
