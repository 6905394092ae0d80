// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/json/jsonscanner.h"

#include <cstring>
#include <utility>

namespace etcdscope {

namespace {

bool isDigit(uchar c)
{
    return c >= '0' && c <= '9';
}
bool isHexDigit(uchar c)
{
    return isDigit(c) || ((c | 0x20) >= 'a' && (c | 0x20) <= 'f');
}
bool isSpace(uchar c)
{
    return c == ' ' || c == '\n' || c == '\r' || c == '\t';
}

} // namespace

JsonScanner::JsonScanner(QByteArray bytes)
    : m_bytes(std::move(bytes))
{
    if (m_bytes.startsWith("\xef\xbb\xbf"))
        m_at = 3;
}

JsonScanner::Event JsonScanner::next()
{
    if (m_failed)
        return Event::Error;
    while (isSpace(current()))
        ++m_at;
    if (m_at < m_bytes.size())
        return readToken(current());
    return m_expect == Expect::Nothing ? Event::End : fail(DecodingProblem::UnexpectedEnd, m_at);
}

JsonScanner::Event JsonScanner::fail(DecodingProblem problem, qsizetype offset)
{
    m_failed = true;
    m_error = errorInText(problem, offset, m_bytes);
    return Event::Error;
}

/// Fails at the current byte. If the text has ended there, that is the problem.
JsonScanner::Event JsonScanner::failHere(DecodingProblem problem)
{
    return fail(m_at < m_bytes.size() ? problem : DecodingProblem::UnexpectedEnd, m_at);
}

/// Returns 0 at the end. Borrowed bytes have no terminating NUL.
uchar JsonScanner::current() const
{
    return m_at < m_bytes.size() ? uchar(m_bytes[m_at]) : 0;
}

JsonScanner::Event JsonScanner::readToken(uchar c)
{
    const bool wantsValue = m_expect == Expect::Value || m_expect == Expect::ValueOrArrayEnd;
    const bool wantsName = m_expect == Expect::Name || m_expect == Expect::NameOrObjectEnd;
    m_token.offset = m_at;
    switch (c) {
    case '{':
        return wantsValue ? open(JsonTokenType::ObjectStart) : unexpected();
    case '[':
        return wantsValue ? open(JsonTokenType::ArrayStart) : unexpected();
    case '}':
        if (m_expect == Expect::NameOrObjectEnd || (m_expect == Expect::CommaOrEnd && m_open.back()))
            return close(JsonTokenType::ObjectEnd);
        return unexpected();
    case ']':
        if (m_expect == Expect::ValueOrArrayEnd || (m_expect == Expect::CommaOrEnd && !m_open.back()))
            return close(JsonTokenType::ArrayEnd);
        return unexpected();
    case ':':
        return m_expect == Expect::Colon ? single(JsonTokenType::Colon, Expect::Value) : unexpected();
    case ',':
        if (m_expect == Expect::CommaOrEnd)
            return single(JsonTokenType::Comma, m_open.back() ? Expect::Name : Expect::Value);
        return unexpected();
    case '"':
        if (!wantsValue && !wantsName)
            return unexpected();
        return readString(wantsName ? JsonTokenType::Name : JsonTokenType::String);
    default:
        break;
    }
    if (!wantsValue)
        return unexpected();
    if (c == '-' || isDigit(c))
        return readNumber();
    return readLiteral(c == 't' ? "true" : c == 'f' ? "false" : "null");
}

JsonScanner::Event JsonScanner::open(JsonTokenType type)
{
    if (depth() == maximumDepth)
        return fail(DecodingProblem::TooDeep, m_at);
    const bool object = type == JsonTokenType::ObjectStart;
    m_open.push_back(object);
    return single(type, object ? Expect::NameOrObjectEnd : Expect::ValueOrArrayEnd);
}

JsonScanner::Event JsonScanner::close(JsonTokenType type)
{
    m_open.pop_back();
    return single(type, m_open.empty() ? Expect::Nothing : Expect::CommaOrEnd);
}

JsonScanner::Event JsonScanner::single(JsonTokenType type, Expect then)
{
    m_token.type = type;
    m_token.length = 1;
    m_expect = then;
    ++m_at;
    return Event::Token;
}

JsonScanner::Event JsonScanner::finish(JsonTokenType type)
{
    m_token.type = type;
    m_token.length = m_at - m_token.offset;
    if (type == JsonTokenType::Name)
        m_expect = Expect::Colon;
    else
        m_expect = m_open.empty() ? Expect::Nothing : Expect::CommaOrEnd;
    return Event::Token;
}

JsonScanner::Event JsonScanner::unexpected()
{
    switch (m_expect) {
    case Expect::Value:
    case Expect::ValueOrArrayEnd:
        return fail(DecodingProblem::ExpectedValue, m_at);
    case Expect::Name:
    case Expect::NameOrObjectEnd:
        return fail(DecodingProblem::ExpectedName, m_at);
    case Expect::Colon:
        return fail(DecodingProblem::ExpectedColon, m_at);
    case Expect::CommaOrEnd:
        return fail(DecodingProblem::ExpectedComma, m_at);
    case Expect::Nothing:
        break;
    }
    return fail(DecodingProblem::TrailingContent, m_at);
}

JsonScanner::Event JsonScanner::readString(JsonTokenType type)
{
    ++m_at;
    for (uchar c = current(); c != '"'; c = current()) {
        if (c < 0x20)
            return failHere(DecodingProblem::ControlCharacter);
        if (c == '\\' && !skipEscape())
            return failHere(DecodingProblem::InvalidEscape);
        if (c >= 0x80 && !skipSequence(c))
            return failHere(DecodingProblem::InvalidUtf8);
        ++m_at;
    }
    ++m_at;
    return finish(type);
}

/// Moves from a backslash to the last byte of its escape, or to the byte that is wrong.
bool JsonScanner::skipEscape()
{
    ++m_at;
    if (current() != 'u')
        return current() != 0 && std::strchr("\"\\/bfnrt", current()) != nullptr;
    for (int digit = 0; digit < 4; ++digit) {
        ++m_at;
        if (!isHexDigit(current()))
            return false;
    }
    return true;
}

/// Moves to the last byte of a UTF-8 sequence, or to the byte that is wrong. The bounds of the second byte
/// keep out overlong forms, surrogates and what lies above U+10FFFF (RFC 3629, section 4).
bool JsonScanner::skipSequence(uchar lead)
{
    if (lead < 0xc2 || lead > 0xf4)
        return false;
    int lowest = lead == 0xe0 ? 0xa0 : lead == 0xf0 ? 0x90 : 0x80;
    int highest = lead == 0xed ? 0x9f : lead == 0xf4 ? 0x8f : 0xbf;
    for (int left = lead < 0xe0 ? 1 : lead < 0xf0 ? 2 : 3; left > 0; --left) {
        ++m_at;
        if (current() < std::exchange(lowest, 0x80) || current() > std::exchange(highest, 0xbf))
            return false;
    }
    return true;
}

JsonScanner::Event JsonScanner::readNumber()
{
    std::string_view rest(m_bytes.constData() + m_at, size_t(m_bytes.size() - m_at));
    const bool isNumber = skipJsonNumber(rest);
    m_at = m_bytes.size() - std::ssize(rest);
    const uchar c = current();
    const bool isSeparated = rest.empty() || isSpace(c) || c == ',' || c == ']' || c == '}';
    return isNumber && isSeparated ? finish(JsonTokenType::Number) : failHere(DecodingProblem::InvalidNumber);
}

JsonScanner::Event JsonScanner::readLiteral(std::string_view literal)
{
    for (const char wanted : literal) {
        if (m_at == m_bytes.size())
            return fail(DecodingProblem::UnexpectedEnd, m_at);
        if (current() != uchar(wanted))
            return fail(DecodingProblem::ExpectedValue, m_token.offset);
        ++m_at;
    }
    return finish(JsonTokenType::Literal);
}

std::optional<DecodingError> checkJson(const QByteArray &bytes)
{
    JsonScanner scanner(bytes);
    JsonScanner::Event event = scanner.next();
    while (event == JsonScanner::Event::Token)
        event = scanner.next();
    return event == JsonScanner::Event::End ? std::nullopt : std::optional(scanner.error());
}

} // namespace etcdscope
