// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QtGlobal>

#include <string>
#include <string_view>

namespace etcdscope {

/// Overwrites each escape of half a surrogate pair with that of U+FFFD. Returns the first half, or 0.
/// Boost refuses such an escape, but the grammar allows it and JavaScript writes it.
[[nodiscard]] char16_t mendSurrogateHalves(std::string &json);

/// Reports the tokens of a JSON text (RFC 8259) to a subclass, with Boost.JSON. The text may come in pieces.
/// Only memory limits its depth. Strings may have any bytes: they are not checked for UTF-8.
class JsonParser
{
    Q_DISABLE_COPY_MOVE(JsonParser)

public:
    enum class Kind : quint8 { Object, Array, End, Name, String, Number, Boolean, Null };
    enum class Stop : quint8 { Done, Paused, NeedsMore, Invalid };

    struct Token
    {
        std::string_view source; ///< as written, with its quotes; of an object or an array, the bracket
        std::string_view text;   ///< a name's or string's decoded text; otherwise `source`
        Kind kind = Kind::Null;
        bool isEscaped = false; ///< `text` is no part of `source`, and is valid only during take()
        char16_t half = 0;      ///< the first escape of half a surrogate pair; `text` has U+FFFD for each

        [[nodiscard]] bool opens() const { return kind == Kind::Object || kind == Kind::Array; }
    };

    JsonParser() = default;
    virtual ~JsonParser() = default;

    /// Reads up to the end of one JSON text, and removes each reported token from the front of `text`. To go
    /// on, call it with what is left, and after NeedsMore with more bytes behind that.
    [[nodiscard]] Stop parse(std::string_view &text);
    /// After Invalid, the place of the error in what is left of the text.
    [[nodiscard]] size_t errorOffset() const { return m_errorOffset; }
    /// The brackets that the reported tokens have left open, the outermost first.
    [[nodiscard]] const std::string &openBrackets() const { return m_open; }
    [[nodiscard]] Kind lastKind() const { return m_last; }

private:
    class Pass;

    /// Return false to make parse() stop with Paused.
    virtual bool take(const Token &token) = 0;

    std::string m_open;
    Kind m_last = Kind::End;
    size_t m_errorOffset = 0;
};

} // namespace etcdscope
