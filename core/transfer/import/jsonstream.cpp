// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/import/jsonstream.h"

#include "core/base/utf8.h"

#include <QByteArrayView>
#include <QChar>

#include <string_view>
#include <utility>

namespace etcdscope {

namespace {

bool isJsonDigit(int c)
{
    return c >= '0' && c <= '9';
}

bool isJsonLetter(int c)
{
    return (c | 0x20) >= 'a' && (c | 0x20) <= 'z';
}

bool isJsonWordByte(int c)
{
    return isJsonDigit(c) || isJsonLetter(c) || c == '-' || c == '+' || c == '.';
}

bool isJsonNumber(const QByteArray &word)
{
    const char *at = word.constData(); // the terminating NUL stops the scans below
    const auto takes = [&at](char one, char other) { return (*at == one || *at == other) && *at++ != 0; };
    const auto takesDigits = [&at] {
        const char *const first = at;
        while (isJsonDigit(*at))
            ++at;
        return at != first;
    };
    takes('-', '-');
    if ((!takes('0', '0') && !takesDigits()) || (takes('.', '.') && !takesDigits()))
        return false;
    if (takes('e', 'E')) {
        takes('+', '-');
        return takesDigits() && *at == 0;
    }
    return *at == 0;
}

} // namespace

JsonStream::JsonStream(std::function<std::unique_ptr<TextInput>()> open)
    : m_openInput(std::move(open))
{
}

bool JsonStream::fail(ImportFault::Cause cause, const QString &detail, qint64 line, qint64 limit)
{
    return fail({.cause = cause, .line = line > 0 ? line : m_itemLine, .detail = detail, .limit = limit});
}

bool JsonStream::fail(const ImportFault &fault)
{
    if (!m_fault)
        m_fault = fault;
    return false;
}

/// Fails because the next byte, `character`, is not allowed here. -1 means the end of the input.
bool JsonStream::failAt(int character)
{
    using enum ImportFault::Cause;
    if (character < 0)
        return fail(JsonCutOff);
    char32_t code = 0;
    if (utf8Length(QByteArrayView(m_at, m_end), 0, &code) == 0)
        code = char32_t(character);
    if (code == '\'' || (code >= 0x2018 && code <= 0x201e))
        return fail(WrongQuotes, {}, m_line);
    const QString shown = QChar::isPrint(code) && !QChar::isSpace(code)
                              ? QString::fromUcs4(&code, 1)
                              : QString::asprintf("U+%04X", uint(code));
    return fail(code == '#' || code == '/' ? JsonComment : JsonSyntax, shown, m_line);
}

bool JsonStream::appendReadBytes(QByteArray *text, const char *from)
{
    if (text && text->size() + (m_at - from) > maxValueBytes)
        return fail(ImportFault::Cause::LongValue, {}, 0, maxValueBytes);
    if (text)
        text->append(from, m_at - from);
    return true;
}

bool JsonStream::refill()
{
    if (m_fault || !appendReadBytes(m_copy, m_copyFrom))
        return false;
    if (!m_input)
        m_input = m_openInput();
    m_piece = m_input->read();
    m_at = m_copyFrom = m_piece.constData();
    m_end = m_at + m_piece.size();
    if (m_piece.isEmpty() && m_input->fault())
        fail({.cause = ImportFault::Cause::Text, .line = m_input->fault()->line, .text = *m_input->fault()});
    return !m_piece.isEmpty();
}

int JsonStream::peekAfterSpace()
{
    int c = peek();
    for (; c == ' ' || c == '\n' || c == '\t' || c == '\r'; c = peek()) {
        m_line += c == '\n';
        ++m_at;
    }
    return c;
}

bool JsonStream::next()
{
    skip();
    if (m_fault)
        return false;
    if (m_open.empty())
        return nextTopLevelValue();
    Level &level = m_open.back();
    int c = peekAfterSpace();
    if (c == level.closer) {
        ++m_at;
        m_open.pop_back();
        return false;
    }
    if (std::exchange(level.hasItems, true)) {
        if (c != ',')
            return failAt(c);
        const qint64 commaLine = m_line;
        ++m_at;
        c = peekAfterSpace();
        if (c == level.closer)
            return fail(ImportFault::Cause::TrailingComma, {}, commaLine);
    }
    if (c >= 0 && !m_copy)
        m_itemLine = m_line;
    return level.closer == ']' ? beginValue(c) : readName(c) && beginValue(peekAfterSpace());
}

bool JsonStream::nextTopLevelValue()
{
    // Skip what tools put between JSON texts: byte order marks of concatenated files, RS (0x1e) from `jq
    // --seq`, and SUB (0x1a) from the `copy` command of Windows.
    constexpr QByteArrayView mark("\xef\xbb\xbf");
    int c = peekAfterSpace();
    for (; c == 0x1e || c == 0x1a || QByteArrayView(m_at, m_end).startsWith(mark); c = peekAfterSpace())
        m_at += c == 0xef ? mark.size() : 1;
    if (c < 0)
        return false;
    m_itemLine = m_line;
    return c == ',' ? fail(ImportFault::Cause::TrailingComma) : beginValue(c);
}

bool JsonStream::readName(int first)
{
    if (first != '"') {
        return isJsonLetter(first) || isJsonDigit(first) ? fail(ImportFault::Cause::WrongQuotes, {}, m_line)
                                                         : failAt(first);
    }
    if (!m_isSkipping)
        m_name.resize(0);
    if (!readString(m_isSkipping ? nullptr : &m_name))
        return false;
    if (const int c = peekAfterSpace(); c != ':')
        return failAt(c);
    ++m_at;
    return true;
}

bool JsonStream::beginValue(int first)
{
    if (isJsonWordByte(first))
        return readWord();
    if (first != '{' && first != '[' && first != '"')
        return failAt(first);
    m_kind = first == '{' ? Kind::Object : first == '[' ? Kind::Array : Kind::String;
    m_isUnread = true;
    return true;
}

bool JsonStream::readWord()
{
    using enum ImportFault::Cause;
    m_word.resize(0);
    while (peek() >= 0) {
        const char *const from = m_at;
        while (m_at != m_end && isJsonWordByte(*m_at))
            ++m_at;
        if (!appendReadBytes(&m_word, from))
            return false;
        if (m_at != m_end)
            break;
    }
    if (m_fault || (m_at == m_end && !m_open.empty()))
        return fail(JsonCutOff);
    if (!isJsonLetter(m_word.front())) {
        m_kind = Kind::Number;
        return isJsonNumber(m_word) || fail(BadNumber, {}, m_line);
    }
    m_kind = m_word == "null" ? Kind::Null : Kind::Boolean;
    return m_kind == Kind::Null || m_word == "true" || m_word == "false" || fail(WrongQuotes, {}, m_line);
}

/// Reads a string, starting at its opening quote. If `text` is null, the string is only checked.
bool JsonStream::readString(QByteArray *text)
{
    for (++m_at; peek() >= 0;) {
        const char *const from = m_at;
        const char *at = from;
        while (at != m_end && *at != '"' && *at != '\\' && uchar(*at) >= ' ')
            ++at;
        m_at = at;
        if (!appendReadBytes(text, from))
            return false;
        if (m_at == m_end)
            continue;
        const char c = *m_at++;
        if (c == '"')
            return true;
        // Fail at a raw control character. If it is the file's last line break, report a truncated file.
        if (c != '\\')
            return c == '\n' && peek() < 0 ? failAt(-1) : fail(ImportFault::Cause::RawControl, {}, m_line);
        if (!readEscape(text))
            return false;
    }
    return failAt(-1);
}

bool JsonStream::readEscape(QByteArray *text)
{
    constexpr std::string_view letters = "\"\\/bfnrtu";
    constexpr std::string_view meanings = "\"\\/\b\f\n\r\t";
    const int c = peek();
    const size_t place = letters.find(char(c));
    if (place == std::string_view::npos)
        return c < 0 ? failAt(c) : fail(ImportFault::Cause::BadEscape, {}, m_line);
    ++m_at;
    if (c != 'u') {
        if (text)
            text->append(meanings[place]);
        return true;
    }
    const std::optional<char16_t> unit = readHex();
    // If the string is not being decoded (`text` is null), accept any \uXXXX, even a lone surrogate.
    if (!unit || !text)
        return unit.has_value();
    char32_t code = *unit;
    const auto takes = [this](char wanted) { return peek() == wanted && *m_at++ == wanted; };
    if (QChar::isHighSurrogate(code) && takes('\\') && takes('u')) {
        if (const std::optional<char16_t> low = readHex(); low && QChar::isLowSurrogate(*low))
            code = QChar::surrogateToUcs4(*unit, *low);
    }
    if (QChar::isSurrogate(code)) {
        return peek() < 0 ? failAt(-1)
                          : fail(ImportFault::Cause::HalfCharacter, QString::asprintf("\\u%04x", uint(code)),
                                 m_line);
    }
    const int following = code < 0x80 ? 0 : code < 0x800 ? 1 : code < 0x10000 ? 2 : 3;
    text->append(char(following == 0 ? code : (0xff80U >> following) | (code >> (6 * following))));
    for (int i = following - 1; i >= 0; --i)
        text->append(char(0x80 | ((code >> (6 * i)) & 0x3f)));
    return true;
}

std::optional<char16_t> JsonStream::readHex()
{
    int unit = 0;
    for (int i = 0; i < 4; ++i, ++m_at) {
        const int c = peek();
        const int digit = isJsonDigit(c) ? c - '0' : isJsonLetter(c) ? (c | 0x20) - 'a' + 10 : 16;
        if (digit >= 16) {
            fail(c < 0 ? ImportFault::Cause::JsonCutOff : ImportFault::Cause::BadEscape, {}, m_line);
            return std::nullopt;
        }
        unit = unit * 16 + digit;
    }
    return char16_t(unit);
}

void JsonStream::enter()
{
    if (!std::exchange(m_isUnread, false) || m_fault)
        return;
    if (depth() == maxDepth)
        fail(ImportFault::Cause::JsonTooDeep, {}, m_line, maxDepth);
    m_open.push_back({*m_at++ == '{' ? '}' : ']'});
}

void JsonStream::skip()
{
    if (!m_isUnread || m_fault)
        return;
    if (m_kind == Kind::String) {
        m_isUnread = false;
        readString(nullptr);
        return;
    }
    const Kind kind = m_kind;
    const qsizetype outside = depth();
    m_isSkipping = true;
    for (enter(); depth() > outside && !m_fault;) {
        if (next() && (m_kind == Kind::Object || m_kind == Kind::Array))
            enter();
    }
    m_isSkipping = false;
    m_kind = kind;
}

QByteArray JsonStream::readValue()
{
    QByteArray text;
    if (m_fault)
        return text;
    if (!m_isUnread) {
        text.append(QByteArrayView(m_word)); // copy instead of sharing, so that m_word can reuse its buffer
    } else if (m_kind == Kind::String) {
        m_isUnread = false;
        readString(&text);
    } else {
        m_copy = &text;
        m_copyFrom = m_at;
        skip();
        m_copy = nullptr;
        if (!appendReadBytes(&text, m_copyFrom))
            text.clear();
    }
    return text;
}

} // namespace etcdscope
