// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/text/textinput.h"
#include "core/transfer/import/importchoice.h"

#include <QByteArray>
#include <QString>

#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

/// A pull parser for any number of consecutive JSON texts (RFC 8259). Unlike JsonScanner, it never holds the
/// whole input: memory grows only with a value that the caller reads. Numbers stay text.
///
///     while (json.next()) {       // each top-level value
///         json.enter();
///         while (json.next())     // each member; a value that is not read is checked and skipped
///             use(json.name(), json.readValue());
///     }
///
/// The first fault is kept, and next() returns false from then on.
class JsonStream final
{
    Q_DISABLE_COPY_MOVE(JsonStream)

public:
    static constexpr qsizetype maxDepth = 10'000;
    static constexpr qsizetype maxValueBytes = 128 * 1024 * 1024;

    enum class Kind { Object, Array, String, Number, Boolean, Null };

    /// `open` is called by the first next().
    explicit JsonStream(std::function<std::unique_ptr<TextInput>()> open);

    /// Goes to the next value of the innermost open object or array. At its end, closes it and returns false.
    [[nodiscard]] bool next();
    /// Enters the current value, which must be an object or an array that has not been read yet.
    void enter();
    /// Reads the current value: a string's unescaped text, or the exact source bytes of any other value.
    [[nodiscard]] QByteArray readValue();

    [[nodiscard]] Kind kind() const { return m_kind; }
    [[nodiscard]] const QByteArray &name() const { return m_name; } ///< the name of the current member
    [[nodiscard]] qint64 line() const { return m_itemLine; } ///< where the current member or value begins
    [[nodiscard]] qsizetype depth() const { return qsizetype(m_open.size()); }
    /// Call this only after the first next().
    [[nodiscard]] const TextInput &input() const { return *m_input; }

    [[nodiscard]] const std::optional<ImportFault> &fault() const { return m_fault; }
    /// Records a fault and returns false. Key readers report theirs here too. `line` 0 = the current value's.
    bool fail(ImportFault::Cause cause, const QString &detail = {}, qint64 line = 0, qint64 limit = 0);
    bool fail(const ImportFault &fault);

private:
    struct Level
    {
        char closer = 0;
        bool hasItems = false;
    };

    [[nodiscard]] int peek() { return m_at != m_end || refill() ? uchar(*m_at) : -1; }
    [[nodiscard]] bool refill();
    [[nodiscard]] int peekAfterSpace();
    [[nodiscard]] bool nextTopLevelValue();
    [[nodiscard]] bool readName(int first);
    [[nodiscard]] bool beginValue(int first);
    [[nodiscard]] bool readWord();
    bool readString(QByteArray *text);
    [[nodiscard]] bool readEscape(QByteArray *text);
    [[nodiscard]] std::optional<char16_t> readHex();
    [[nodiscard]] bool appendReadBytes(QByteArray *text, const char *from);
    void skip();
    bool failAt(int character);

    const std::function<std::unique_ptr<TextInput>()> m_openInput;
    std::unique_ptr<TextInput> m_input;
    QByteArray m_piece;
    const char *m_at = nullptr; // the read position in m_piece
    const char *m_end = nullptr;
    qint64 m_line = 1;
    qint64 m_itemLine = 1;
    std::vector<Level> m_open;
    Kind m_kind = Kind::Null;
    QByteArray m_name;
    QByteArray m_word;                // the current number or literal
    QByteArray *m_copy = nullptr;     // receives the bytes of the object or array that readValue() reads
    const char *m_copyFrom = nullptr; // the first byte in m_piece that m_copy has not received yet
    bool m_isUnread = false;          // m_at is at the start of the current string, object or array
    bool m_isSkipping = false;
    std::optional<ImportFault> m_fault;
};

} // namespace etcdscope
