// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/import/jsonstream.h"

#include "core/values/content/errorcauses.h"

#include <QRegularExpression>

#include "core/base/utf8.h"
#include "core/transfer/import/keyreader.h"

#include <QByteArrayView>
#include <QChar>

#include <algorithm>
#include <string_view>
#include <utility>

namespace etcdscope {

namespace {

constexpr std::string_view jsonSeparators = " \t\r\n,:";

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

/// Boost only reports a syntax error, so the cause is told from the text around it.
bool JsonStream::failAtError()
{
    using enum ImportFault::Cause;
    const size_t at = errorOffset();
    const size_t start = std::min(m_rest.find_first_not_of(jsonSeparators), at);
    const std::string_view gap = m_rest.substr(0, start);
    const auto lineAt = [this](size_t place) {
        return m_line + std::ranges::count(m_rest.substr(0, place), '\n');
    };
    const qint64 line = lineAt(start);
    char32_t code = uchar(m_rest[start]);
    (void)utf8Length(m_rest, qsizetype(start), &code);

    if (code == '"' && at > start) {
        if (m_rest.substr(at) == "\n" && !refill()) // the line break at the end of the file
            return fail(JsonCutOff, {}, line);
        return fail(uchar(m_rest[at]) < ' ' ? RawControl : BadEscape, {}, line);
    }
    const size_t comma = gap.find(',');
    if (m_depth == 0 ? code == ',' : comma != std::string_view::npos && (code == '}' || code == ']'))
        return fail(TrailingComma, {}, lineAt(std::min(comma, start)));
    const std::string_view word = m_rest.substr(start, 100);
    if (startsWithNonNumber(word))
        return fail(NotANumber, {}, line);
    static const QRegularExpression hugeNumber(QStringLiteral(R"(^-?(0|[1-9]\d*)(\.\d+)?[eE][-+]?\d{10})"));
    if (QString::fromLatin1(QByteArrayView(word)).contains(hugeNumber))
        return fail(HugeExponent, {}, line);
    const Kind last = lastKind();
    const bool isLetter = code < 0x80 && QChar::isLetter(code);
    if (isLetter || (code >= '0' && code <= '9') || code == '-' || code == '+' || code == '.') {
        if (start == 0 && last >= Kind::Number && m_depth > 0) // the word goes on, as in 007 or nullable
            return fail(last == Kind::Number ? BadNumber : WrongQuotes, {}, line);
        const bool isName = openBrackets().ends_with('{') && last != Kind::Name;
        if (m_depth == 0 || last <= Kind::Array || gap.find_first_of(",:") != std::string_view::npos)
            return fail(isLetter || isName ? WrongQuotes : BadNumber, {}, line);
    }
    if (code == '\'' || (code >= 0x2018 && code <= 0x201e))
        return fail(WrongQuotes, {}, line);
    const QString shown = QChar::isPrint(code) && !QChar::isSpace(code)
                              ? QString::fromUcs4(&code, 1)
                              : QString::asprintf("U+%04X", uint(code));
    return fail(code == '#' || code == '/' ? JsonComment : JsonSyntax, shown, line);
}

/// Drops what was read from the buffer, and reads more. Returns false if there is no more.
bool JsonStream::refill()
{
    const qsizetype unread = std::ssize(m_rest);
    const qsizetype kept = m_keptFrom < 0 ? unread : m_buffer.size() - m_keptFrom;
    if (kept > maxValueBytes)
        return fail(ImportFault::Cause::LongValue, {}, 0, maxValueBytes);
    if (!m_input)
        m_input = m_openInput();
    m_buffer.remove(0, m_buffer.size() - kept);
    m_keptFrom = std::min<qsizetype>(m_keptFrom, 0);
    // An incomplete token is parsed again from its start. Doubling the text keeps that linear.
    for (bool wantsMore = true; wantsMore;) {
        const QByteArray piece = m_input->read();
        m_buffer += piece;
        wantsMore = !piece.isEmpty() && m_buffer.size() < std::min(kept + unread, maxValueBytes);
    }
    m_rest = {m_buffer.constBegin() + kept - unread, m_buffer.constEnd()};
    if (m_buffer.size() == kept && m_input->fault())
        fail(importFaultOf(*m_input->fault()));
    return m_buffer.size() > kept;
}

bool JsonStream::take(const Token &token)
{
    constexpr size_t batch = 512;
    m_tokens.push_back(token);
    if (token.isEscaped)
        m_tokens.back().text = m_decoded.emplace_back(token.text);
    return m_tokens.size() < batch;
}

bool JsonStream::parseMore()
{
    m_tokens.clear();
    m_decoded.clear();
    m_passed = 0;
    do {
        // Skip what tools put between JSON texts: byte order marks of concatenated files, RS (0x1e) from `jq
        // --seq`, and SUB (0x1a) from the `copy` command of Windows.
        while (m_depth == 0 && !m_rest.empty()) {
            const bool isMark = m_rest.starts_with("\xef\xbb\xbf");
            if (!isMark && m_rest.substr(0, 1).find_first_of(" \t\r\n\x1e\x1a") != 0)
                break;
            m_line += qint64(m_rest.front() == '\n');
            m_rest.remove_prefix(isMark ? 3 : 1);
        }
        std::string_view text = m_rest;
        const Stop stop = parse(text);
        if (!m_tokens.empty()) // an error behind them is met again by the next call
            return true;
        if (stop == Stop::Invalid)
            return failAtError();
    } while (refill());
    if (const size_t start = m_rest.find_first_not_of(jsonSeparators); start != std::string_view::npos)
        m_line += std::ranges::count(m_rest.substr(0, start), '\n');
    return (m_depth > 0 || !m_rest.empty()) &&
           fail(ImportFault::Cause::JsonCutOff, {}, m_keptFrom < 0 ? m_line : 0);
}

bool JsonStream::advance()
{
    if (m_fault || (m_passed == m_tokens.size() && !parseMore()))
        return false;
    const Token &token = m_tokens[m_passed++];
    m_line += std::count(m_rest.data(), token.source.data(), '\n');
    m_rest = {token.source.data() + token.source.size(), m_rest.data() + m_rest.size()};
    m_depth += int(token.opens()) - int(token.kind == Kind::End);
    return m_depth <= maxDepth || fail(ImportFault::Cause::JsonTooDeep, {}, m_line, maxDepth);
}

bool JsonStream::next()
{
    skip();
    if (!advance() || current().kind == Kind::End)
        return false;
    m_itemLine = m_line;
    if (current().kind == Kind::Name) {
        m_name.resize(0);
        m_name.append(checkedText());
        // The start of a file may end inside of a long string. Its member still helps to tell the format.
        m_kind = Kind::String;
        if (!advance())
            return m_fault->cause == ImportFault::Cause::JsonCutOff &&
                   m_rest.find('"') != std::string_view::npos;
    }
    m_kind = current().kind;
    m_isUnread = current().opens();
    return true;
}

void JsonStream::skip()
{
    const qsizetype outside = depth();
    m_isUnread = false;
    while (m_depth > outside && advance()) {
    }
}

QByteArrayView JsonStream::checkedText()
{
    if (const uint half = current().half; half != 0)
        fail(ImportFault::Cause::HalfCharacter, QString::asprintf("\\u%04x", half), m_line);
    return current().text;
}

QByteArray JsonStream::readValue()
{
    if (m_fault)
        return {};
    QByteArrayView text = checkedText();
    if (m_isUnread) {
        m_keptFrom = text.data() - m_buffer.constData();
        skip();
        text = {m_buffer.constData() + std::exchange(m_keptFrom, -1), m_rest.data()};
    }
    if (text.size() > maxValueBytes)
        fail(ImportFault::Cause::LongValue, {}, 0, maxValueBytes);
    return m_fault ? QByteArray() : text.toByteArray();
}

} // namespace etcdscope
