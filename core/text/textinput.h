// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/text/charset.h"

#include <QByteArray>
#include <QString>

#include <atomic>
#include <memory>
#include <optional>

namespace etcdscope {

/// Why a file gives no text. textFaultSentence() in ui/widgets says it.
struct TextFault
{
    enum class Cause {
        Missing,
        NotAFile,     ///< a folder, a pipe or a device
        Unreadable,   ///< `detail` is the system's reason
        TooLarge,     ///< `size` bytes, beyond `limit`; -1 = packed, and larger than that when unpacked
        LongLine,     ///< `line` has more than `limit` bytes
        Damaged,      ///< the packing, which `detail` names, is damaged or cut off
        Archive,      ///< zip, tar or another packing that is not read here, which `detail` names
        NotInCharset, ///< `line` is not in `charset`; see `proposed`
        Cancelled,
    };

    Cause cause = Cause::Unreadable;
    QString detail = {};
    qint64 line = 0; ///< from 1
    qint64 size = -1;
    qint64 limit = 0;
    Charset charset = Charset::Utf8;
    std::optional<Charset> proposed = {};
};

struct TextOptions
{
    /// Nothing = UTF-16 where the file begins like it, else UTF-8. No other is guessed: see
    /// TextFault::proposed. A byte order mark counts for more than this choice.
    std::optional<Charset> charset = {};
    qint64 limit = -1;          ///< of the file, and of what it unpacks to; -1 = none
    bool keepsLineEnds = false; ///< false: CRLF and CR become LF
    std::shared_ptr<std::atomic<bool>> isCancelled = {};
    /// For UTF-8 and UTF-16: bytes outside the character set are no fault. UTF-8 comes unchecked, and may be
    /// cut inside a character. In UTF-16, they become U+FFFD.
    bool acceptsAnyBytes = false;
    /// The path may be a pipe, a device or `standardInput`. Opening and reading may then block for ever.
    bool acceptsPipes = false;

    static constexpr QStringView standardInput = u"/dev/stdin"; ///< also on Windows
};

/// What was undone on the way in.
struct TextFacts
{
    Charset charset = Charset::Utf8;
    QString packing = {}; ///< "gzip", "zstd" or empty
    bool isFenced = false;
};

/// The one way in for people's text. It unpacks gzip and zstd, drops byte order marks at the start, and gives
/// valid UTF-8. A code fence of Markdown around the whole text becomes empty lines, so that every line keeps
/// its number. Memory does not grow with the file. All functions block; one thread at a time may use it.
class TextInput final
{
    Q_DISABLE_COPY_MOVE(TextInput)

public:
    /// Only opens the file; see fault().
    explicit TextInput(const QString &path, TextOptions options = {});
    /// For bytes in memory.
    explicit TextInput(QByteArray bytes, TextOptions options = {});
    ~TextInput();

    /// The next piece of about 64 KiB, cut between characters and never inside a CRLF. Empty at the end and
    /// after a fault. All text before a fault is handed out first.
    [[nodiscard]] QByteArray read();
    /// The next `size` bytes, or fewer at the end, without taking them. May end inside a character.
    [[nodiscard]] QByteArray peek(qsizetype size);
    /// The next line without its end, which is LF, CRLF or CR. False at the end and after a fault, which a
    /// line beyond `longest` bytes is.
    [[nodiscard]] bool readLine(QByteArray &line, qsizetype longest);
    /// How many lines readLine() has given: the number of the last.
    [[nodiscard]] qint64 line() const;

    /// Ask when read() or readLine() gives nothing more.
    [[nodiscard]] const std::optional<TextFault> &fault() const;
    [[nodiscard]] const TextFacts &facts() const; ///< valid after the first reading
    [[nodiscard]] qint64 bytesRead() const;       ///< of the file as it is stored, for progress
    [[nodiscard]] qint64 size() const;            ///< of the file as it is stored

private:
    struct State;
    const std::unique_ptr<State> m_state;
};

/// All text of a TextInput.
struct WholeText
{
    QByteArray utf8 = {}; ///< empty after a fault
    TextFacts facts = {};
    std::optional<TextFault> fault = {};
};

/// Give `options` a limit.
[[nodiscard]] WholeText readWholeText(const QString &path, TextOptions options);
[[nodiscard]] WholeText wholeTextOf(QByteArray bytes, TextOptions options = {});
/// The same care for what was pasted: no byte order mark, no code fence, and LF for every line end.
[[nodiscard]] QString pastedText(const QString &text);

} // namespace etcdscope
