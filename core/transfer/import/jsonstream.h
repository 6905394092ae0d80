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

/// Walks through any number of JSON texts (RFC 8259), one after the other. Unlike JsonScanner it never has
/// the whole input: memory grows only with a value that is asked for. Numbers stay text.
///
///     while (json.next()) {       // each text of the input
///         json.enter();
///         while (json.next())     // each member; a value that is not taken is checked and passed over
///             use(json.name(), json.take());
///     }
///
/// The first fault is kept, and next() is false from then on.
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
    /// Opens the present value. Precondition: it is an object or an array, and was not taken.
    void enter();
    /// The text of the present string, or the exact bytes of another value.
    [[nodiscard]] QByteArray take();

    [[nodiscard]] Kind kind() const { return m_kind; }
    [[nodiscard]] const QByteArray &name() const { return m_name; } ///< of the present member
    [[nodiscard]] qint64 line() const { return m_itemLine; } ///< where the present member or value begins
    [[nodiscard]] qsizetype depth() const { return qsizetype(m_open.size()); }
    [[nodiscard]] const TextInput &input() const { return *m_input; } ///< after the first next()

    [[nodiscard]] const std::optional<ImportFault> &fault() const { return m_fault; }
    /// Also for what the caller finds wrong. `line` 0 = that of the present value. Returns false.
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
    [[nodiscard]] bool nextText();
    [[nodiscard]] bool readName(int first);
    [[nodiscard]] bool beginValue(int first);
    [[nodiscard]] bool readWord();
    bool readString(QByteArray *text);
    [[nodiscard]] bool readEscape(QByteArray *text);
    [[nodiscard]] std::optional<char16_t> readHex();
    [[nodiscard]] bool keep(QByteArray *text, const char *from);
    void skip();
    bool failAt(int character);

    const std::function<std::unique_ptr<TextInput>()> m_openInput;
    std::unique_ptr<TextInput> m_input;
    QByteArray m_piece;
    const char *m_at = nullptr; // in m_piece
    const char *m_end = nullptr;
    qint64 m_line = 1;
    qint64 m_itemLine = 1;
    std::vector<Level> m_open;
    Kind m_kind = Kind::Null;
    QByteArray m_name;
    QByteArray m_word;                // the present number or literal
    QByteArray *m_copy = nullptr;     // gets all that is read while take() passes an object or an array
    const char *m_copyFrom = nullptr; // in m_piece
    bool m_isUnread = false;          // m_at is at the start of the present string, object or array
    bool m_isSkipping = false;
    std::optional<ImportFault> m_fault;
};

} // namespace etcdscope
