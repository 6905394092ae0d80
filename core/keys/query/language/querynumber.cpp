// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/language/querynumber.h"

#include "core/keys/query/language/querysyntax.h"
#include "core/text/duration.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <utility>

namespace etcdscope::querysyntax {

namespace {

/// A number that needs more zeros is written with an exponent, so that "1e999999999" takes no memory.
constexpr qint64 maxZeros = 40;

/// digits * 10^exponent
struct Amount
{
    std::string digits = {};
    qint64 exponent = 0;

    void multiply(quint64 factor)
    {
        quint64 carry = 0;
        for (auto digit = digits.rbegin(); digit != digits.rend(); ++digit) {
            carry += quint64(*digit - '0') * factor;
            *digit = char('0' + carry % 10);
            carry /= 10;
        }
        digits.insert(0, std::to_string(carry));
    }

    [[nodiscard]] bool add(Amount other)
    {
        if (std::abs(exponent - other.exponent) > maxZeros)
            return false;
        if (exponent < other.exponent)
            std::swap(*this, other);
        digits.append(size_t(exponent - other.exponent), '0');
        exponent = other.exponent;
        const size_t size = std::max(digits.size(), other.digits.size()) + 1;
        digits.insert(0, size - digits.size(), '0');
        other.digits.insert(0, size - other.digits.size(), '0');
        int carry = 0;
        for (size_t i = size; i-- > 0; carry /= 10) {
            carry += digits[i] - '0' + other.digits[i] - '0';
            digits[i] = char('0' + carry % 10);
        }
        return true;
    }

    [[nodiscard]] std::string text(bool isNegative) const
    {
        const size_t first = digits.find_first_not_of('0');
        if (first == std::string::npos)
            return "0";
        const size_t end = digits.find_last_not_of('0') + 1;
        std::string result = digits.substr(first, end - first);
        const qint64 power = exponent + qint64(digits.size() - end);
        const qint64 point = qint64(result.size()) + power;
        if (power > maxZeros || point < -maxZeros)
            result += 'e' + std::to_string(power);
        else if (power >= 0)
            result.append(size_t(power), '0');
        else if (point > 0)
            result.insert(size_t(point), 1, '.');
        else
            result.insert(0, "0." + std::string(size_t(-point), '0'));
        return isNegative ? '-' + result : result;
    }
};

struct NamedUnit
{
    QStringView name;
    quint64 factor; ///< bytes per unit
};

const NamedUnit *unitNamed(QStringView name)
{
    static constexpr std::array<NamedUnit, 12> units{{{u"B", 1},
                                                      {u"byte", 1},
                                                      {u"bytes", 1},
                                                      {u"字节", 1},
                                                      {u"KiB", 1ULL << 10},
                                                      {u"MiB", 1ULL << 20},
                                                      {u"GiB", 1ULL << 30},
                                                      {u"TiB", 1ULL << 40},
                                                      {u"kB", 1'000},
                                                      {u"MB", 1'000'000},
                                                      {u"GB", 1'000'000'000},
                                                      {u"TB", 1'000'000'000'000}}};
    for (const NamedUnit &unit : units) {
        if (unit.name.compare(name, Qt::CaseInsensitive) == 0)
            return &unit;
    }
    return nullptr;
}

/// Maps digits of any script, no-break spaces and full-width characters to their ASCII equivalents.
QChar plainCharacter(QChar c)
{
    if (c.isDigit())
        return QChar(u'0' + c.digitValue());
    if (c.isSpace())
        return u' ';
    if (c.unicode() >= 0xff01 && c.unicode() <= 0xff5e)
        return QChar(c.unicode() - 0xfee0);
    return c == u'\u2212' ? QChar(u'-') : c == u'’' ? QChar(u'\'') : c;
}

class NumberReader
{
public:
    NumberReader(QStringView text, const QLocale &language)
        : m_point(plainCharacter(language.decimalPoint().front()).unicode())
        , m_group(plainCharacter((language.groupSeparator() + u',').front()).unicode())
        , m_hasPairs(language.toString(100'000).indexOf(language.groupSeparator()) == 1)
    {
        for (const QChar c : text)
            m_text += plainCharacter(c);
    }

    /// Reads a plain number, or a size such as "1.5 MiB".
    std::optional<TypedNumber> read()
    {
        const bool isNegative = consumeSign();
        std::optional<Amount> number = readAmount();
        if (!number)
            return std::nullopt;
        if (m_at == m_text.size())
            return TypedNumber{number->text(isNegative), TypedNumber::Unit::None, m_english};
        const NamedUnit *const named = unitNamed(consumeUnit());
        if (!named || m_at < m_text.size())
            return std::nullopt;
        number->multiply(named->factor);
        return TypedNumber{number->text(isNegative), TypedNumber::Unit::Size, m_english};
    }

    std::optional<TypedNumber> readTime(bool expectsTime)
    {
        static const QStringList symbols = QStringLiteral("ms s min h d").split(u' ');
        const bool isNegative = consumeSign();
        std::optional<Amount> sum;
        auto lastUnit = std::chrono::nanoseconds::max();
        for (const DurationPart &part : splitDuration(QStringView(m_text).sliced(m_at))) {
            std::optional<Amount> seconds = readAmount();
            const bool isKnown =
                expectsTime ? !part.unit.isEmpty() : symbols.contains(part.unit, Qt::CaseInsensitive);
            if (!seconds || !isKnown || consumeUnit() != part.unit || part.unitLength >= lastUnit)
                return std::nullopt;
            seconds->multiply(quint64(part.unitLength.count()));
            seconds->exponent -= 9;
            if (sum && !seconds->add(*sum))
                return std::nullopt;
            sum = std::move(seconds);
            lastUnit = part.unitLength;
        }
        if (!sum)
            return std::nullopt;
        return TypedNumber{sum->text(isNegative), TypedNumber::Unit::Time, m_english};
    }

private:
    /// Consumes an optional sign, and returns true if it is a minus.
    bool consumeSign() { return !consumeChar(u'+') && consumeChar(u'-'); }

    bool consumeChar(char16_t c)
    {
        if (!isAt(m_text, m_at, c))
            return false;
        m_english += m_text[m_at++];
        return true;
    }

    [[nodiscard]] qsizetype digitsAt(qsizetype at) const
    {
        qsizetype end = at;
        while (end < m_text.size() && m_text[end].isDigit())
            ++end;
        return end - at;
    }

    std::string consumeDigits()
    {
        const QString digits = m_text.sliced(m_at, digitsAt(m_at));
        m_at += digits.size();
        m_english += digits;
        return digits.toStdString();
    }

    std::optional<Amount> readAmount()
    {
        Amount result{consumeDigits()};
        if (!result.digits.empty() && result.digits.size() <= 3 && result.digits.front() != '0') {
            qsizetype size = 3;
            while (isAt(m_text, m_at, m_group) &&
                   (digitsAt(m_at + 1) == 3 || (m_hasPairs && digitsAt(m_at + 1) == 2))) {
                size = digitsAt(++m_at);
                result.digits += consumeDigits();
            }
            if (size != 3)
                return std::nullopt;
        }
        if (isAt(m_text, m_at, m_point)) {
            ++m_at;
            m_english += u'.';
            const std::string fraction = consumeDigits();
            result.digits += fraction;
            result.exponent = -qint64(fraction.size());
        }
        if (result.digits.empty())
            return std::nullopt;
        if (consumeChar(u'e') || consumeChar(u'E')) {
            const bool isNegative = consumeSign();
            const std::string power = consumeDigits();
            if (power.empty() || power.size() > 9)
                return std::nullopt;
            result.exponent += isNegative ? -std::stoll(power) : std::stoll(power);
        }
        return result;
    }

    QStringView consumeUnit()
    {
        const qsizetype before = m_at;
        const qsizetype begin = skipBlanks(m_text, m_at);
        qsizetype end = begin;
        while (end < m_text.size() && m_text[end].isLetter())
            ++end;
        m_at = skipBlanks(m_text, end);
        m_english += m_text.sliced(before, m_at - before);
        return QStringView(m_text).sliced(begin, end - begin);
    }

    char16_t m_point;
    char16_t m_group;
    bool m_hasPairs; // the locale has groups of two digits, as in India: 1,00,000
    QString m_text;
    qsizetype m_at = 0;
    QString m_english;
};

std::optional<TypedNumber> readTypedQuantity(QStringView text, const QLocale &language)
{
    const qsizetype digits = text.size() - (text.endsWith(u'i') ? 2 : 1);
    if (digits < 1 || !text[digits - 1].isDigit())
        return std::nullopt;
    const QString suffix = text.sliced(digits).toString();
    const std::optional<TypedNumber> amount = NumberReader(text.first(digits), language).read();
    const std::optional<std::string> exact =
        amount ? numberOfQuantity(amount->exact + suffix.toStdString()) : std::nullopt;
    if (!amount || !exact)
        return std::nullopt;
    const bool isFraction = QStringView(u"mun").contains(suffix.front());
    return TypedNumber{*exact, isFraction ? TypedNumber::Unit::Fraction : TypedNumber::Unit::Quantity,
                       amount->english + suffix};
}

} // namespace

std::optional<std::string> numberOfQuantity(std::string_view text)
{
    const bool isBinary = text.ends_with('i');
    text.remove_suffix(isBinary ? 1 : 0);
    const size_t place = text.empty() ? std::string_view::npos
                                      : std::string_view(isBinary ? "KMGTPE" : "numkMGTPE").find(text.back());
    if (place == std::string_view::npos)
        return std::nullopt;
    text.remove_suffix(1);
    const bool isNegative = text.starts_with('-');
    text.remove_prefix(isNegative || text.starts_with('+') ? 1 : 0);
    const auto areDigits = [](std::string_view part) {
        return !part.empty() && part.find_first_not_of("0123456789") == std::string_view::npos;
    };
    const std::string_view whole = text.substr(0, text.find('.'));
    const std::string_view fraction = text.substr(std::min(whole.size() + 1, text.size()));
    if (!areDigits(whole) || (whole.size() < text.size() && !areDigits(fraction)))
        return std::nullopt;
    Amount amount{std::string(whole).append(fraction), -qint64(fraction.size())};
    if (isBinary)
        amount.multiply(1ULL << (10 * (place + 1)));
    else
        amount.exponent += 3 * (qint64(place) - (place < 3 ? 3 : 2));
    return amount.text(isNegative);
}

std::optional<TypedNumber> readTypedNumber(QStringView text, const QLocale &language, bool expectsTime)
{
    for (const QLocale &locale : {language, QLocale::c()}) {
        if (std::optional<TypedNumber> number = NumberReader(text.trimmed(), locale).read())
            return number;
        if (std::optional<TypedNumber> time = NumberReader(text.trimmed(), locale).readTime(expectsTime))
            return time;
        if (std::optional<TypedNumber> quantity = readTypedQuantity(text.trimmed(), locale))
            return quantity;
    }
    return std::nullopt;
}

} // namespace etcdscope::querysyntax
