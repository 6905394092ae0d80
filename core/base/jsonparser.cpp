// SPDX-License-Identifier: Apache-2.0
#include "core/base/jsonparser.h"

#include <QChar>

#include <boost/json/basic_parser_impl.hpp>
#include <boost/json/src.hpp> // compiled in, because each system has another soname

#include <charconv>
#include <optional>

// Without exceptions, Boost asks the program what to do. Its parser reports errors as codes.
void boost::throw_exception(const std::exception &error)
{
    qFatal("%s", error.what());
}

void boost::throw_exception(const std::exception &error, const boost::source_location & /*place*/)
{
    throw_exception(error);
}

namespace etcdscope {

namespace {

/// The place after the first quote from `at` on that no backslash escapes, or the end of `text`.
size_t afterClosingQuote(std::string_view text, size_t at)
{
    for (; (at = text.find('"', at)) != std::string_view::npos; ++at) {
        if ((at - text.find_last_not_of('\\', at - 1)) % 2 == 1)
            return at + 1;
    }
    return text.size();
}

} // namespace

char16_t mendSurrogateHalves(std::string &json)
{
    const auto unitAt = [&json](size_t at) {
        quint16 unit = 0;
        if (at + 6 <= json.size() && json.compare(at, 2, "\\u") == 0)
            std::from_chars(&json[at + 2], &json[at + 6], unit, 16);
        return char16_t(unit);
    };
    char16_t first = 0;
    for (size_t at = json.find('\\'); at != std::string::npos; at = json.find('\\', at + 2)) {
        if (QChar::isHighSurrogate(unitAt(at)) && QChar::isLowSurrogate(unitAt(at + 6))) {
            at += 6;
        } else if (QChar::isSurrogate(unitAt(at))) {
            first = first == 0 ? unitAt(at) : first;
            json.replace(at + 2, 4, "fffd");
        }
    }
    return first;
}

/// One run of Boost's parser. That parser cannot pause, and it recurses for each level. So a run ends at a
/// small depth, and the next one starts with a made-up text that leads to the same place in the grammar.
class JsonParser::Pass
{
public:
    Pass(JsonParser &owner, std::string_view text, char16_t half)
        : m_owner(owner)
        , m_at(text.data())
        , m_end(m_at + text.size())
        , m_half(half)
    {
    }

    /// Parses `input`, which is `text` or a mended copy of its start. No result means that a run must follow.
    static std::optional<Stop> run(JsonParser &owner, std::string_view &text, std::string_view input,
                                   char16_t half = 0)
    {
        boost::json::parse_options options;
        options.allow_invalid_utf8 = true;
        boost::json::basic_parser<Pass> parser(options, owner, text, half);
        Pass &pass = parser.handler();
        boost::system::error_code error;
        if (!owner.m_open.empty()) {
            const std::string_view start = owner.m_last == Kind::Object  ? "{"
                                           : owner.m_last == Kind::Array ? "["
                                           : owner.m_last == Kind::Name  ? R"({"")"
                                           : owner.m_open.back() == '{'  ? R"({"":[])"
                                                                         : "[[]";
            pass.m_isMadeUp = true;
            parser.write_some(true, start.data(), start.size(), error);
            pass.m_isMadeUp = false;
        }
        const size_t end = parser.write_some(true, input.data(), input.size(), error);
        const auto taken = size_t(pass.m_at - text.data());
        text.remove_prefix(taken);
        if (pass.m_stop || parser.done() || error == boost::json::error::too_deep || (half != 0 && taken > 0))
            return pass.m_stop;
        owner.m_errorOffset = end - taken;
        return error ? Stop::Invalid : Stop::NeedsMore;
    }

    // NOLINTBEGIN(readability-identifier-naming, readability-named-parameter): Boost's interface
    using Code = boost::system::error_code &;
    using Text = boost::json::string_view;
    static constexpr size_t max_object_size = SIZE_MAX;
    static constexpr size_t max_array_size = SIZE_MAX;
    static constexpr size_t max_key_size = SIZE_MAX;
    static constexpr size_t max_string_size = SIZE_MAX;

    bool on_object_begin(Code code) { return bracket(Kind::Object, code); }
    bool on_array_begin(Code code) { return bracket(Kind::Array, code); }
    bool on_object_end(size_t, Code code) { return bracket(Kind::End, code); }
    bool on_array_end(size_t, Code code) { return bracket(Kind::End, code); }
    bool on_key(Text text, size_t, Code code) { return m_isMadeUp || string(Kind::Name, text, code); }
    bool on_string(Text text, size_t, Code code) { return string(Kind::String, text, code); }
    bool on_key_part(Text text, size_t, Code) { return part(text); }
    bool on_string_part(Text text, size_t, Code) { return part(text); }
    bool on_int64(int64_t, Text text, Code code) { return word(Kind::Number, text.size(), code); }
    bool on_uint64(uint64_t, Text text, Code code) { return word(Kind::Number, text.size(), code); }
    bool on_double(double, Text text, Code code) { return word(Kind::Number, text.size(), code); }
    bool on_bool(bool value, Code code) { return word(Kind::Boolean, value ? 4 : 5, code); }
    bool on_null(Code code) { return word(Kind::Null, 4, code); }
    static bool on_number_part(Text, Code) { return true; } // the next run reads the number again
    static bool on_document_begin(Code) { return true; }
    static bool on_document_end(Code) { return true; }
    static bool on_comment_part(Text, Code) { return true; }
    static bool on_comment(Text, Code) { return true; }
    // NOLINTEND(readability-identifier-naming, readability-named-parameter)

private:
    /// Boost does not tell places. But it has checked the text, so only separators precede the token.
    [[nodiscard]] const char *tokenStart() const
    {
        const char *at = m_at;
        while (*at == ':' || *at == ',' || *at <= ' ')
            ++at;
        return at;
    }

    bool part(Text text)
    {
        m_decoded.append(text.data(), text.size());
        return true;
    }

    bool string(Kind kind, Text text, Code code)
    {
        const char *const start = tokenStart();
        if (text.data() != start + 1)
            return escapedString(kind, start, text, code);
        return report({{start, text.size() + 2}, {text.data(), text.size()}, kind}, code);
    }

    Q_NEVER_INLINE bool escapedString(Kind kind, const char *start, Text lastPart, Code code)
    {
        part(lastPart);
        const std::string_view rest(start, m_end);
        const std::string_view source = rest.substr(0, afterClosingQuote(rest, m_decoded.size() + 1));
        const bool goesOn = report({source, m_decoded, kind, true, m_half}, code);
        m_decoded.clear();
        return goesOn;
    }

    bool bracket(Kind kind, Code code)
    {
        if (m_isMadeUp)
            return true;
        if (kind == Kind::End)
            m_owner.m_open.pop_back();
        else
            m_owner.m_open.push_back(kind == Kind::Object ? '{' : '[');
        return word(kind, 1, code);
    }

    bool word(Kind kind, size_t size, Code code)
    {
        const std::string_view source(tokenStart(), size);
        return report({source, source, kind}, code);
    }

    bool report(const Token &token, Code code)
    {
        m_at = token.source.data() + token.source.size();
        m_owner.m_last = token.kind;
        const bool goesOn = m_owner.take(token);
        if (goesOn && !m_owner.m_open.empty())
            return true;
        m_stop = goesOn ? Stop::Done : Stop::Paused;
        code = boost::json::error::extra_data; // any error ends the run
        return false;
    }

    JsonParser &m_owner;
    const char *m_at; // the end of the last token
    const char *const m_end;
    const char16_t m_half;
    bool m_isMadeUp = false;
    std::optional<Stop> m_stop;
    std::string m_decoded;
};

JsonParser::Stop JsonParser::parse(std::string_view &text)
{
    std::optional<Stop> stop;
    while (!stop && !text.empty()) {
        stop = Pass::run(*this, text, text);
        if (stop != Stop::Invalid || text.find('"') >= m_errorOffset)
            continue;
        // The error is in a string, and may be half a surrogate pair.
        std::string mended(text.substr(0, afterClosingQuote(text, text.find('"') + 1)));
        if (const char16_t half = mendSurrogateHalves(mended))
            stop = Pass::run(*this, text, mended, half);
    }
    return stop.value_or(Stop::NeedsMore);
}

} // namespace etcdscope
