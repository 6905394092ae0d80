// SPDX-License-Identifier: Apache-2.0
#include "core/keys/search/keymatcher.h"

#include "core/base/printable.h"
#include "core/base/utf8.h"
#include "core/keys/index/decodedkey.h"
#include "core/keys/search/regexoptions.h"

#include <algorithm>
#include <iterator>

namespace etcdscope {

namespace {

constexpr size_t mostMarks = 64;

char lower(char c)
{
    return char(c + ((uchar(c - 'A') < 26) << 5));
}

} // namespace

KeyMatcher::KeyMatcher(const KeyPattern &pattern)
    : m_pattern(pattern)
{
    m_bytes = fromPrintable(pattern.text);
    switch (pattern.kind) {
    case KeyPattern::Kind::Substring:
        setSubstring(m_bytes, m_bytes != pattern.text.toUtf8());
        break;
    case KeyPattern::Kind::Fuzzy:
        m_fuzzy = FuzzyPattern(m_bytes, pattern.matchCase);
        break;
    case KeyPattern::Kind::RegularExpression:
        setExpression();
        break;
    case KeyPattern::Kind::Wildcard:
        m_wildcard = WildcardPattern(pattern.text, pattern.matchCase);
        break;
    case KeyPattern::Kind::Words:
        for (const QString &word : pattern.words())
            m_words.emplace_back(KeyPattern{.text = word, .matchCase = pattern.matchCase});
        break;
    }
}

void KeyMatcher::setSubstring(const QByteArray &bytes, bool isEscaped)
{
    constexpr qsizetype maxShift = 255;
    m_shifts.fill(quint8(std::min(bytes.size(), maxShift)));
    for (qsizetype i = 0; i + 1 < bytes.size(); ++i)
        m_shifts[uchar(lower(bytes[i]))] = quint8(std::min(bytes.size() - 1 - i, maxShift));
    for (char capital = 'A'; capital <= 'Z'; ++capital)
        m_shifts[uchar(capital)] = m_shifts[uchar(lower(capital))];
    if (m_pattern.matchCase)
        return;
    // Who writes an escape asks for bytes; those have no case beyond ASCII.
    m_asText = !isEscaped && !isAsciiText(bytes);
    if (m_asText)
        m_text = m_pattern.text;
    std::ranges::transform(m_bytes, m_bytes.begin(), lower);
}

void KeyMatcher::setExpression()
{
    if (m_pattern.text.isEmpty())
        return;
    QRegularExpression::PatternOptions options = QRegularExpression::DotMatchesEverythingOption;
    if (!m_pattern.matchCase)
        options |= QRegularExpression::CaseInsensitiveOption;
    const QString prefix = regexOptions(m_pattern.text, 100'000);
    m_expression = QRegularExpression(prefix + m_pattern.text, options);
    if (m_expression.isValid()) {
        m_expression.optimize();
        return;
    }
    const qsizetype position = m_expression.patternErrorOffset() - prefix.size();
    m_fault = Fault{.detail = m_expression.errorString(),
                    .position = std::clamp<qsizetype>(position, 0, m_pattern.text.size())};
}

bool KeyMatcher::isEmpty() const
{
    if (m_fault || (m_pattern.kind == KeyPattern::Kind::Words && m_words.empty()))
        return true;
    return m_pattern.kind == KeyPattern::Kind::Fuzzy ? m_fuzzy.isEmpty() : m_pattern.text.isEmpty();
}

bool KeyMatcher::narrows(const KeyMatcher &other) const
{
    const auto comparesBytes = [](const KeyMatcher &matcher) {
        return matcher.m_pattern.kind == KeyPattern::Kind::Substring && !matcher.m_asText &&
               !matcher.isEmpty();
    };
    return comparesBytes(*this) && comparesBytes(other) && m_pattern.matchCase == other.m_pattern.matchCase &&
           m_bytes.contains(other.m_bytes);
}

KeyMatcher::Answer KeyMatcher::match(QByteArrayView key, int *score) const
{
    if (isEmpty())
        return Answer::No;
    switch (m_pattern.kind) {
    case KeyPattern::Kind::Substring:
        if (m_asText) {
            decodeKey(key, &m_decoded);
            return m_decoded.contains(m_text, Qt::CaseInsensitive) ? Answer::Yes : Answer::No;
        }
        return indexOf(key, 0) >= 0 ? Answer::Yes : Answer::No;
    case KeyPattern::Kind::Fuzzy: {
        const auto found = m_fuzzy.score(key);
        if (found && score)
            *score = *found;
        return found ? Answer::Yes : Answer::No;
    }
    case KeyPattern::Kind::Wildcard:
        return m_wildcard.matches(key) ? Answer::Yes : Answer::No;
    case KeyPattern::Kind::Words: {
        const auto isInKey = [key](const KeyMatcher &word) { return word.match(key) == Answer::Yes; };
        return std::ranges::all_of(m_words, isInKey) ? Answer::Yes : Answer::No;
    }
    case KeyPattern::Kind::RegularExpression:
        break;
    }
    decodeKey(key, &m_decoded);
    const QRegularExpressionMatch match = m_expression.match(
        m_decoded, 0, QRegularExpression::NormalMatch, QRegularExpression::DontCheckSubjectStringMatchOption);
    if (!match.isValid())
        return Answer::Undecided;
    return match.hasMatch() ? Answer::Yes : Answer::No;
}

/// Returns where the typed bytes are, or -1. This is Horspool's algorithm: the last byte of each attempt says
/// how far to move on, so most bytes of a key are neither read nor converted to lower case.
qsizetype KeyMatcher::indexOf(QByteArrayView key, qsizetype from) const
{
    const char *const wanted = m_bytes.constData();
    const qsizetype last = m_bytes.size() - 1;
    for (qsizetype at = from; at + last < key.size(); at += m_shifts[uchar(key[at + last])]) {
        qsizetype i = last;
        while (i >= 0 && (m_pattern.matchCase ? key[at + i] : lower(key[at + i])) == wanted[i])
            --i;
        if (i < 0)
            return at;
    }
    return -1;
}

std::vector<ByteRange> KeyMatcher::marks(QByteArrayView key) const
{
    std::vector<ByteRange> ranges;
    if (isEmpty())
        return ranges;
    switch (m_pattern.kind) {
    case KeyPattern::Kind::Substring:
        if (m_asText)
            return textMarks(key);
        for (qsizetype at = indexOf(key, 0); at >= 0 && ranges.size() < mostMarks;
             at = indexOf(key, ranges.back().end))
            ranges.push_back({at, at + m_bytes.size()});
        break;
    case KeyPattern::Kind::Fuzzy:
        return m_fuzzy.marks(key);
    case KeyPattern::Kind::RegularExpression:
        return expressionMarks(key);
    case KeyPattern::Kind::Wildcard:
        return m_wildcard.matches(key, &ranges) ? ranges : std::vector<ByteRange>();
    case KeyPattern::Kind::Words:
        for (const KeyMatcher &word : m_words)
            std::ranges::copy(word.marks(key), std::back_inserter(ranges));
        mergeRanges(ranges);
        break;
    }
    return ranges;
}

std::vector<ByteRange> KeyMatcher::textMarks(QByteArrayView key) const
{
    std::vector<ByteRange> ranges;
    std::vector<qsizetype> bytes;
    decodeKey(key, &m_decoded, &bytes);
    for (qsizetype at = m_decoded.indexOf(m_text, 0, Qt::CaseInsensitive);
         at >= 0 && ranges.size() < mostMarks;
         at = m_decoded.indexOf(m_text, at + m_text.size(), Qt::CaseInsensitive))
        ranges.push_back({bytes[size_t(at)], bytes[size_t(at + m_text.size())]});
    return ranges;
}

std::vector<ByteRange> KeyMatcher::expressionMarks(QByteArrayView key) const
{
    std::vector<ByteRange> ranges;
    std::vector<qsizetype> bytes;
    decodeKey(key, &m_decoded, &bytes);
    auto matches = m_expression.globalMatch(m_decoded, 0, QRegularExpression::NormalMatch,
                                            QRegularExpression::DontCheckSubjectStringMatchOption);
    while (matches.hasNext() && ranges.size() < mostMarks) {
        const QRegularExpressionMatch match = matches.next();
        if (!match.hasMatch())
            break;
        if (match.capturedLength() > 0)
            ranges.push_back({bytes[size_t(match.capturedStart())], bytes[size_t(match.capturedEnd())]});
    }
    return ranges;
}

QByteArray KeyMatcher::literalPrefix() const
{
    const QString &text = m_pattern.text;
    if (m_pattern.kind == KeyPattern::Kind::Wildcard)
        return WildcardPattern::literalPrefix(text);
    if (m_pattern.kind != KeyPattern::Kind::RegularExpression)
        return fromPrintable(text);
    if (!text.startsWith(u'^') || text.contains(u'|'))
        return {};
    static const QString special = QStringLiteral("\\.[](){}*+?^$|");
    qsizetype end = 1;
    while (end < text.size() && !special.contains(text[end]))
        ++end;
    // What a quantifier follows may be there or not.
    if (end > 1 && end < text.size() && QStringLiteral("*?{").contains(text[end]))
        end -= text[end - 1].isLowSurrogate() ? 2 : 1;
    return text.mid(1, end - 1).toUtf8();
}

} // namespace etcdscope
