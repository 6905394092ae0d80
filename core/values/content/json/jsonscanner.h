// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/decodingerror.h"

#include <QByteArray>
#include <QtGlobal>

#include <optional>
#include <string_view>
#include <vector>

namespace etcdscope {

enum class JsonTokenType : quint8 {
    ObjectStart,
    ObjectEnd,
    ArrayStart,
    ArrayEnd,
    Colon,
    Comma,
    Name, ///< a string that is the name of a member
    String,
    Number,
    Literal, ///< true, false, null
    Invalid, ///< only in tokens from jsonTokensOfLine()
};

/// The position of a token in the scanned bytes. A string includes its quotation marks.
struct JsonToken
{
    JsonTokenType type = JsonTokenType::Invalid;
    qsizetype offset = 0;
    qsizetype length = 0;

    bool operator==(const JsonToken &) const = default;
};

/// Checks a JSON text (RFC 8259) and gives its tokens one by one with their places, without turning any of
/// them into a value: order, duplicate names, digits and escapes stay what they are. Any value may stand
/// alone. A byte order mark at the start is passed over like white space. Not recursive.
class JsonScanner final
{
public:
    static constexpr qsizetype maximumDepth = 10'000;

    enum class Event {
        Token, ///< token() has the next token
        End,   ///< the text is complete and valid
        Error, ///< error() says what is wrong and where; next() returns Error from now on
    };

    explicit JsonScanner(QByteArray bytes);

    Event next();

    [[nodiscard]] const JsonToken &token() const { return m_token; }
    [[nodiscard]] const DecodingError &error() const { return m_error; }

    [[nodiscard]] const QByteArray &bytes() const { return m_bytes; }
    [[nodiscard]] qsizetype position() const { return m_at; }
    /// How many arrays and objects are open after token().
    [[nodiscard]] qsizetype depth() const { return qsizetype(m_open.size()); }

private:
    enum class Expect : quint8 { Value, ValueOrArrayEnd, Name, NameOrObjectEnd, Colon, CommaOrEnd, Nothing };

    [[nodiscard]] Event fail(DecodingProblem problem, qsizetype offset);
    [[nodiscard]] Event failHere(DecodingProblem problem);
    [[nodiscard]] uchar current() const;
    [[nodiscard]] Event readToken(uchar c);
    [[nodiscard]] Event open(JsonTokenType type);
    [[nodiscard]] Event close(JsonTokenType type);
    [[nodiscard]] Event single(JsonTokenType type, Expect then);
    [[nodiscard]] Event finish(JsonTokenType type);
    [[nodiscard]] Event unexpected();
    [[nodiscard]] Event readString(JsonTokenType type);
    [[nodiscard]] Event readNumber();
    [[nodiscard]] Event readLiteral(std::string_view literal);
    [[nodiscard]] bool skipEscape();
    [[nodiscard]] bool skipSequence(uchar lead);

    QByteArray m_bytes;
    qsizetype m_at = 0;
    JsonToken m_token;
    DecodingError m_error;
    std::vector<bool> m_open; // one per open bracket, true for an object
    Expect m_expect = Expect::Value;
    bool m_failed = false;
};

/// Removes the JSON number from the start of `text`. If that is malformed, returns false, and `text` then
/// begins with the character that does not fit.
template<class Char> [[nodiscard]] bool skipJsonNumber(std::basic_string_view<Char> &text)
{
    const auto skip = [&text](Char wanted) {
        const bool isThere = text.starts_with(wanted);
        text.remove_prefix(isThere ? 1 : 0);
        return isThere;
    };
    const auto skipDigits = [&text] {
        const size_t before = text.size();
        while (!text.empty() && text.front() >= '0' && text.front() <= '9')
            text.remove_prefix(1);
        return text.size() < before;
    };
    skip('-');
    if (!skip('0') && !skipDigits())
        return false;
    if (skip('.') && !skipDigits())
        return false;
    if (!skip('e') && !skip('E'))
        return true;
    if (!skip('+'))
        skip('-');
    return skipDigits();
}

/// Scans all of it: std::nullopt when valid. For 1 MiB about 4 ms; a longer text belongs on a worker.
[[nodiscard]] std::optional<DecodingError> checkJson(const QByteArray &bytes);

} // namespace etcdscope
