// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/jsonparser.h"
#include "core/text/textinput.h"
#include "core/transfer/import/importchoice.h"

#include <QByteArray>
#include <QString>

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

/// Steps through any number of consecutive JSON texts in a file. Memory grows only with the longest string,
/// and with a value that the caller reads. Numbers stay text.
///
///     while (json.next()) {       // each top-level value
///         json.enter();
///         while (json.next())     // each member; a value that is not read is checked and skipped
///             use(json.name(), json.readValue());
///     }
///
/// The first fault is kept, and next() returns false from then on.
class JsonStream final : private JsonParser
{
public:
    static constexpr qsizetype maxDepth = 10'000;
    static constexpr qsizetype maxValueBytes = 128 * 1024 * 1024;

    using JsonParser::Kind; ///< a value is never an End or a Name

    /// `open` is called by the first next().
    explicit JsonStream(std::function<std::unique_ptr<TextInput>()> open);

    /// Goes to the next value of the innermost open object or array. At its end, closes it and returns false.
    [[nodiscard]] bool next();
    /// Enters the current value, which must be an object or an array that has not been read yet.
    void enter() { m_isUnread = false; }
    /// Reads the current value: a string's unescaped text, or the exact source bytes of any other value.
    [[nodiscard]] QByteArray readValue();

    [[nodiscard]] Kind kind() const { return m_kind; }
    [[nodiscard]] const QByteArray &name() const { return m_name; } ///< the name of the current member
    [[nodiscard]] qint64 line() const { return m_itemLine; } ///< where the current member or value begins
    [[nodiscard]] qsizetype depth() const { return m_depth - qsizetype(m_isUnread); }
    /// Call this only after the first next().
    [[nodiscard]] const TextInput &input() const { return *m_input; }

    [[nodiscard]] const std::optional<ImportFault> &fault() const { return m_fault; }
    /// Records a fault and returns false. Key readers report theirs here too. `line` 0 = the current value's.
    bool fail(ImportFault::Cause cause, const QString &detail = {}, qint64 line = 0, qint64 limit = 0);
    bool fail(const ImportFault &fault);

private:
    bool take(const Token &token) override;
    [[nodiscard]] bool advance();
    [[nodiscard]] bool parseMore();
    [[nodiscard]] bool refill();
    void skip();
    [[nodiscard]] QByteArrayView checkedText();
    bool failAtError();
    [[nodiscard]] const Token &current() const { return m_tokens[m_passed - 1]; }

    const std::function<std::unique_ptr<TextInput>()> m_openInput;
    std::unique_ptr<TextInput> m_input;
    QByteArray m_buffer;
    std::string_view m_rest;           // the part of m_buffer behind the current token
    qsizetype m_keptFrom = -1;         // where the object or array that readValue() reads begins in m_buffer
    std::vector<Token> m_tokens;       // parsed ahead
    std::deque<std::string> m_decoded; // the texts of those with escapes
    size_t m_passed = 0;               // how many of m_tokens; the last of these is the current one
    qsizetype m_depth = 0;
    qint64 m_line = 1;
    qint64 m_itemLine = 1;
    Kind m_kind = Kind::Null;
    QByteArray m_name;
    bool m_isUnread = false; // the current value is an object or array that was neither entered nor read
    std::optional<ImportFault> m_fault;
};

} // namespace etcdscope
