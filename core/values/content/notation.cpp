// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/notation.h"

#include "core/values/content/json/jsonescapes.h"
#include "core/values/content/json/jsonscanner.h"
#include "core/values/content/textconversion.h"
#include "core/values/content/viewers/hexdump.h"

#include <algorithm>
#include <array>
#include <string>

namespace etcdscope {

namespace {

/// Whether a byte stands for itself in a JSON string. A table, because every byte of a value is looked up.
constexpr std::array<bool, 256> isPlainInString = [] {
    std::array<bool, 256> table{};
    for (size_t byte = 0x20; byte < table.size(); ++byte)
        table[byte] = byte != '"' && byte != '\\';
    return table;
}();

void appendQuoted(std::string &out, std::string_view text)
{
    const auto isPlain = [](char c) { return isPlainInString[uchar(c)]; };
    const size_t plain = std::ranges::find_if_not(text, isPlain) - text.begin();
    out += '"';
    out.append(text.data(), plain);
    for (const char c : text.substr(plain)) {
        if (isPlain(c))
            out += c;
        else if (const size_t simple = std::string_view("\"\\\b\f\n\r\t").find(c);
                 simple != std::string::npos)
            out += {'\\', "\"\\bfnrt"[simple]};
        else
            out += "\\u00" + QByteArray(1, c).toHex().toStdString();
    }
    out += '"';
}

/// What appendItem() leaves of an item that does not fit on a line: a Null with its text for level 1.
bool isLaidOut(const Datum &datum)
{
    return datum.kind == Datum::Kind::Null && !datum.text.empty();
}

/// Subtracts about the length of the datum from `room`. False when that is used up.
bool fitsLine(const Datum &datum, qsizetype &room)
{
    room -= qsizetype(datum.text.size()) * (datum.kind == Datum::Kind::Bytes ? 2 : 1) + 4;
    return room >= 0 && !isLaidOut(datum) &&
           std::ranges::all_of(datum.items, [&room](const Datum &item) { return fitsLine(item, room); });
}

struct NotationWriter
{
    static constexpr int oneLine = -1;
    static constexpr qsizetype lineRoom = 80;

    size_t most;
    std::string out = {};

    void write(const Datum &datum, int level)
    {
        using enum Datum::Kind;
        const std::string_view text = std::string_view(datum.text).substr(0, most + 1);
        switch (datum.kind) {
        case Null:
            writeIndented(isLaidOut(datum) ? text : "null", level);
            break;
        case Text:
            appendQuoted(out, text);
            break;
        case Bytes:
            out += "h'" + QByteArray(text.data(), qsizetype(text.size())).toHex().toStdString() + '\'';
            break;
        case List:
            writeItems(datum, "[]", level);
            break;
        case Map:
            writeItems(datum, "{}", level);
            break;
        case Tagged:
            out += text;
            writeItems(datum, "()", level);
            break;
        default:
            out += text;
        }
    }

    void writeItems(const Datum &datum, const char *brackets, int level)
    {
        if (qsizetype room = lineRoom; datum.items.empty() || (level > 0 && fitsLine(datum, room)))
            level = oneLine;
        const bool breaks = level != oneLine && (datum.kind != Datum::Kind::Tagged || datum.items.size() > 3);
        out += brackets[0];
        for (size_t i = 0; i < datum.items.size() && out.size() <= most; ++i) {
            if (i > 0)
                out += std::string_view(", ", breaks ? 1 : 2);
            if (breaks)
                breakLine(level + 1);
            if (datum.kind == Datum::Kind::Map) {
                write(datum.items[i++], oneLine);
                out += ": ";
            }
            write(datum.items[i], breaks ? level + 1 : level);
        }
        if (breaks)
            breakLine(level);
        out += brackets[1];
    }

    void writeIndented(std::string_view text, int level)
    {
        for (size_t end = 0; level > 1 && (end = text.find('\n')) != std::string_view::npos;) {
            out += text.substr(0, end + 1);
            out.append(2 * size_t(level - 1), ' ');
            text.remove_prefix(end + 1);
        }
        out += text;
    }

    void breakLine(int level) { (out += '\n').append(2 * size_t(level), ' '); }
};

class NotationParser
{
public:
    explicit NotationParser(Coding &coding)
        : m_coding(coding)
        , m_text(coding.source)
        , m_at(m_text.startsWith("\xef\xbb\xbf") ? 3 : 0)
    {
    }

    Datum parse()
    {
        Datum datum = item(0);
        if (skipSpace(); m_at < m_text.size())
            fail(DecodingProblem::TrailingContent);
        return datum;
    }

private:
    Datum fail(DecodingProblem problem)
    {
        return m_coding.fail(m_at < m_text.size() ? problem : DecodingProblem::UnexpectedEnd, m_at);
    }
    [[nodiscard]] char next() const { return m_at < m_text.size() ? m_text[m_at] : '\0'; }

    void skipSpace()
    {
        while (next() == ' ' || next() == '\n' || next() == '\r' || next() == '\t')
            ++m_at;
    }

    bool skip(char c)
    {
        skipSpace();
        const bool isThere = next() == c;
        m_at += isThere;
        return isThere;
    }

    Datum item(int depth)
    {
        skipSpace();
        const qsizetype begin = m_at;
        if (!m_coding.admit(depth, begin))
            return {};
        Datum datum = skip('"')   ? string()
                      : skip('[') ? items({Datum::Kind::List}, ']', depth)
                      : skip('{') ? items({Datum::Kind::Map}, '}', depth)
                                  : word(depth);
        return placed(std::move(datum), begin, m_at);
    }

    Datum items(Datum datum, char closing, int depth)
    {
        if (skip(closing))
            return datum;
        do {
            datum.items.push_back(item(depth + 1));
            if (datum.kind == Datum::Kind::Map)
                datum.items.push_back(skip(':') ? item(depth + 1) : fail(DecodingProblem::ExpectedColon));
        } while (m_coding.ok() && skip(','));
        if (!skip(closing))
            fail(DecodingProblem::ExpectedComma);
        return datum;
    }

    Datum word(int depth)
    {
        using enum Datum::Kind;
        const qsizetype begin = m_at;
        while ((uchar(next()) < 0x80 && QChar::isLetterOrNumber(uchar(next()))) || next() == '.' ||
               next() == '+' || next() == '-')
            ++m_at;
        const std::string text(m_text.constData() + begin, size_t(m_at - begin));
        if (text.empty())
            return fail(DecodingProblem::ExpectedValue);
        if (next() == '(' && skip('('))
            return items({Tagged, text}, ')', depth);
        if (text == "h" && skip('\''))
            return hexBytes();
        if (text == "null")
            return {};
        if (text == "true" || text == "false")
            return {Boolean, text};
        if (text == "NaN" || text == "Infinity" || text == "-Infinity")
            return {Float, text};
        if (const auto error = checkJson(QByteArray::fromRawData(text.data(), qsizetype(text.size()))))
            return m_coding.fail(
                text[0] <= '9' ? DecodingProblem::InvalidNumber : DecodingProblem::ExpectedValue, begin);
        return {text.find_first_of(".eE") == std::string::npos ? Integer : Float, text};
    }

    Datum hexBytes()
    {
        const qsizetype end = m_text.indexOf('\'', m_at);
        const auto bytes = end < 0       ? std::nullopt
                           : end == m_at ? QByteArray()
                                         : fromHexText(QString::fromLatin1(m_text.sliced(m_at, end - m_at)));
        if (!bytes)
            return fail(DecodingProblem::InvalidNumber);
        m_at = end + 1;
        return Datum::ofBytes(*bytes);
    }

    Datum string()
    {
        Datum datum{Datum::Kind::Text};
        while (m_coding.ok() && next() != '"') {
            if (uchar(next()) < 0x20)
                return fail(DecodingProblem::ControlCharacter);
            if (next() == '\\')
                datum.text += escape().toStdString();
            else
                datum.text += m_text[m_at++];
        }
        skip('"');
        return datum;
    }

    QByteArray escape()
    {
        const JsonCharacter character = JsonCharacter::read(m_text, m_at);
        if (character.codePoint == JsonCharacter::invalid) {
            ++m_at;
            fail(DecodingProblem::InvalidEscape);
            return {};
        }
        m_at += character.spelling.size();
        return QStringView(QChar::fromUcs4(character.codePoint)).toUtf8();
    }

    Coding &m_coding;
    const QByteArray &m_text;
    qsizetype m_at;
};

} // namespace

QByteArray notationOf(const Datum &datum, qsizetype most)
{
    NotationWriter writer{size_t(most)};
    writer.out.reserve(std::min<size_t>(2 * size_t(datum.end - datum.begin), writer.most + 4'096));
    writer.write(datum, 0);
    return QByteArray::fromStdString(writer.out);
}

void appendItem(Datum &container, Datum &&item, int depth, const Coding &coding)
{
    // These bound how often a part is laid out again, and how much text a hostile value can cause.
    constexpr int maxDepth = 4;
    constexpr size_t maxSize = 4'096;
    constexpr size_t maxGrowth = 8;
    constexpr qsizetype largeValue = qsizetype(1024) * 1024;

    const bool isName = container.kind == Datum::Kind::Map && container.items.size() % 2 == 0;
    Datum &added = container.items.emplace_back(std::move(item));
    if (added.items.empty() || isName || !coding.limits.isOnlyForNotation ||
        coding.source.size() < largeValue)
        return;
    const size_t size = added.end - added.begin;
    if (qsizetype room = NotationWriter::lineRoom;
        !coding.ok() || depth > maxDepth || size > maxSize || fitsLine(added, room))
        return;
    NotationWriter writer{maxGrowth * size};
    writer.out.reserve(3 * size);
    writer.write(added, 1);
    if (writer.out.size() <= writer.most)
        added = {Datum::Kind::Null, std::move(writer.out)};
}

QByteArray notationLine(const Datum &datum, qsizetype most)
{
    NotationWriter writer{size_t(most)};
    writer.write(datum, NotationWriter::oneLine);
    const QByteArray line = QByteArray::fromStdString(writer.out);
    return line.size() <= most ? line : utf8Prefix(line, most).toByteArray() + "…";
}

Datum parseNotation(Coding &coding)
{
    Datum datum = NotationParser(coding).parse();
    if (coding.error)
        coding.error = errorInText(coding.error->problem, coding.error->offset, coding.source);
    return datum;
}

Datum asJson(Datum datum)
{
    using enum Datum::Kind;
    if (datum.kind == Bytes || datum.kind == Tagged || (datum.kind == Float && datum.text.back() > '9'))
        return Datum::ofText(notationLine(datum));
    for (size_t i = 0; i < datum.items.size(); ++i) {
        Datum &item = datum.items[i];
        item = datum.kind == Map && i % 2 == 0 && item.kind != Text ? Datum::ofText(notationLine(item))
                                                                    : asJson(std::move(item));
    }
    return datum;
}

bool looksLikeFormula(const QByteArray &cell)
{
    if (cell.isEmpty() || !QByteArrayView("=+-@\t\r").contains(cell[0]))
        return false;
    bool isNumber = false;
    (void)cell.toDouble(&isNumber);
    return !isNumber ||
           !std::ranges::all_of(cell, [](char c) { return QByteArrayView("+-.0123456789eE").contains(c); });
}

QByteArray csvCell(QByteArray text, char separator)
{
    if (looksLikeFormula(text))
        text.prepend('\'');
    if (text.contains(separator) || text.contains('"') || text.contains('\n') || text.contains('\r'))
        return '"' + text.replace('"', "\"\"") + '"';
    return text;
}

QByteArray jsonQuoted(QByteArrayView text)
{
    std::string quoted;
    appendQuoted(quoted, {text.data(), size_t(text.size())});
    return QByteArray::fromStdString(quoted);
}

} // namespace etcdscope
