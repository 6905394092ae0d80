// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/language/textpattern.h"

#include "core/base/printable.h"
#include "core/base/threadclock.h"
#include "core/base/utf8.h"
#include "core/keys/index/decodedkey.h"
#include "core/keys/query/fields/fieldtree.h"
#include "core/keys/search/regexoptions.h"

#include <QByteArrayView>
#include <QChar>
#include <QRegularExpressionMatch>

#include <algorithm>
#include <array>
#include <cstring>

namespace etcdscope {

namespace {

constexpr qsizetype windowStarts = 128;
constexpr qsizetype shortSubject = 256;
constexpr std::array<qint64, 5> stepLimits{100'000, 25'000, 6'000, 1'500, 400};

/// Returns the index of the highest of stepLimits for which limit * `length` is within `work`, or else the
/// last index. The length counts because one PCRE2 step can scan the whole text.
size_t levelForWork(qsizetype length, qint64 work)
{
    size_t level = 0;
    while (level + 1 < stepLimits.size() && stepLimits[level] * length > work)
        ++level;
    return level;
}

/// Returns eight bytes with their ASCII letters in lower case.
quint64 asciiLowered(quint64 bytes)
{
    constexpr quint64 each = 0x0101'0101'0101'0101;
    const quint64 low = bytes & (0x7f * each);
    const quint64 isUpper = (low + (0x80 - 'A') * each) & ~(low + (0x7f - 'Z') * each) & ~bytes;
    return bytes | ((isUpper & (0x80 * each)) >> 2);
}

std::string_view foldedBeyondAscii(std::string_view text, std::string &buffer)
{
    buffer.clear();
    for (size_t at = 0; at < text.size();) {
        char32_t codePoint = 0;
        const int length = uchar(text[at]) < 0xc2 ? 0 : utf8Length(text, qsizetype(at), &codePoint);
        if (length == 0)
            buffer += char(asciiLowered(uchar(text[at])));
        else
            appendUtf8(buffer, QChar::toCaseFolded(codePoint));
        at += size_t(std::max(length, 1));
    }
    return buffer;
}

} // namespace

std::string_view caseFolded(std::string_view text, std::string &buffer)
{
    if (buffer.size() < text.size())
        buffer.resize(text.size());
    char *const folded = buffer.data();
    quint64 all = 0;
    size_t at = 0;
    for (quint64 bytes = 0; at + sizeof bytes <= text.size(); at += sizeof bytes) {
        std::memcpy(&bytes, text.data() + at, sizeof bytes);
        all |= bytes;
        bytes = asciiLowered(bytes);
        std::memcpy(folded + at, &bytes, sizeof bytes);
    }
    for (; at < text.size(); ++at) {
        all |= uchar(text[at]);
        folded[at] = char(asciiLowered(uchar(text[at])));
    }
    return (all & 0x8080'8080'8080'8080) == 0 ? std::string_view(folded, text.size())
                                              : foldedBeyondAscii(text, buffer);
}

bool MatchBudget::allowsAttempts(qsizetype starts)
{
    m_starts += starts;
    return m_starts > 2 * shortSubject ? hasTimeLeft() : !m_isSpent && !isCancelled();
}

bool MatchBudget::hasTimeLeft()
{
    constexpr qint64 maxNanoseconds = 300'000'000;
    m_starts = 0;
    // Reading the thread's clock is a system call. That clock cannot run faster than the cheap steady one.
    const auto steadyTime = std::chrono::steady_clock::now();
    if (m_deadline != 0 && steadyTime < m_earliestEnd)
        return !isCancelled();
    const qint64 now = threadTime();
    m_deadline = m_deadline == 0 ? now + maxNanoseconds : m_deadline;
    m_earliestEnd = steadyTime + std::chrono::nanoseconds(m_deadline - now);
    m_isSpent = now > m_deadline;
    return !m_isSpent && !isCancelled();
}

TextPattern TextPattern::substring(const QByteArray &bytes, bool matchCase, MatchBudget &budget)
{
    TextPattern pattern(matchCase, budget);
    pattern.m_bytes = bytes;
    pattern.m_needle = matchCase ? asStdView(bytes) : caseFolded(asStdView(bytes), pattern.m_folded);
    return pattern;
}

TextPattern TextPattern::expression(const QString &text, bool matchCase, MatchBudget &budget)
{
    TextPattern pattern(matchCase, budget);
    pattern.m_expression = text;
    return pattern;
}

TextPattern TextPattern::lineExpression(const QString &text, bool matchCase, MatchBudget &budget)
{
    TextPattern pattern = expression(text, matchCase, budget);
    pattern.m_options = QRegularExpression::MultilineOption | QRegularExpression::UseUnicodePropertiesOption;
    return pattern;
}

QueryVerdict TextPattern::find(std::string_view text)
{
    if (m_expression) {
        decodeKey(text, &m_subject);
        return search(0).verdict;
    }
    const std::string_view searched = m_matchCase ? text : caseFolded(text, m_folded);
    return searched.find(m_needle) != std::string_view::npos ? QueryVerdict::Yes : QueryVerdict::No;
}

std::vector<ByteRange> TextPattern::marks(std::string_view text)
{
    constexpr size_t maxMarks = 64;
    if (!m_expression)
        return KeyMatcher({.text = printable(m_bytes), .matchCase = m_matchCase}).marks(text);
    std::vector<ByteRange> ranges;
    std::vector<qsizetype> places;
    decodeKey(text, &m_subject, &places);
    for (qsizetype from = 0; from < m_subject.size() && ranges.size() < maxMarks;) {
        const Found found = search(from);
        if (found.verdict != QueryVerdict::Yes)
            break;
        if (found.begin < found.end)
            ranges.push_back({places[size_t(found.begin)], places[size_t(found.end)]});
        from = std::max(found.end, from + 1);
        from += int(from < m_subject.size() && m_subject.at(from).isLowSurrogate());
    }
    return ranges;
}

/// PCRE2 resets its step limit at each start position, so a long text could take hours. With `isWindow`, the
/// pattern tries 128 start positions under one limit, and the caller checks the time between windows.
const QRegularExpression &TextPattern::compiled(bool isWindow)
{
    std::optional<QRegularExpression> &known = m_compiled[2 * m_level + (isWindow ? 1 : 0)];
    if (known)
        return *known;
    const QString given = m_expression.value_or(QString());
    QString text = regexOptions(given, stepLimits[m_level]);
    if (isWindow) // the suffix closes any \Q or comment that the user's regex leaves open
        text += QStringLiteral("\\G(?s:.{0,%1}?)\\K(?:").arg(windowStarts - 1) + given +
                QLatin1String("\\E(?x)\n)");
    else
        text += given;
    QRegularExpression::PatternOptions options = m_options;
    options.setFlag(QRegularExpression::CaseInsensitiveOption, !m_matchCase);
    return known.emplace(text, options);
}

TextPattern::Found TextPattern::tryMatch(const QRegularExpression &compiled, qsizetype from, qsizetype starts)
{
    if (!m_budget->allowsAttempts(starts) || !compiled.isValid())
        return {QueryVerdict::TooCostly};
    QRegularExpression::MatchOptions options = QRegularExpression::DontCheckSubjectStringMatchOption;
    options.setFlag(QRegularExpression::AnchorAtOffsetMatchOption, starts == 1);
    const QRegularExpressionMatch match =
        compiled.match(m_subject, from, QRegularExpression::NormalMatch, options);
    if (!match.isValid())
        return {QueryVerdict::TooCostly};
    return match.hasMatch() ? Found{QueryVerdict::Yes, match.capturedStart(), match.capturedEnd(), match}
                            : Found();
}

TextPattern::Found TextPattern::matchAt(qsizetype at)
{
    m_level = levelForWork(m_subject.size(), 2'000'000'000);
    return m_budget->hasTimeLeft() ? tryMatch(compiled(false), at, 1) : Found{QueryVerdict::TooCostly};
}

TextPattern::Found TextPattern::searchEachPlace(qsizetype from)
{
    Found found;
    const qsizetype end = std::min(from + windowStarts, m_subject.size() + 1);
    for (qsizetype at = from; at < end && found.verdict == QueryVerdict::No; ++at) {
        if (at == m_subject.size() || !m_subject.at(at).isLowSurrogate())
            found =
                m_budget->hasTimeLeft() ? tryMatch(compiled(false), at, 1) : Found{QueryVerdict::TooCostly};
    }
    return found;
}

TextPattern::Found TextPattern::search(qsizetype from)
{
    m_level = levelForWork(m_subject.size(), 200'000'000);
    if (m_subject.size() <= shortSubject)
        return tryMatch(compiled(false), from, m_subject.size() - from + 1);
    // Try many start positions in one call (a window) only if the regex cannot recurse into the added prefix.
    const QString given = m_expression.value_or(QString());
    const bool fitsWindow = !given.contains(QLatin1String("(?R")) && !given.contains(QLatin1String("(?0")) &&
                            !given.contains(QLatin1String("\\g"));
    const size_t topLevel = levelForWork(m_subject.size(), 10'000'000'000);
    if (!m_budget->hasTimeLeft())
        return {QueryVerdict::TooCostly};
    while (from <= m_subject.size()) {
        from -= int(from < m_subject.size() && m_subject.at(from).isLowSurrogate());
        const bool isWindow = fitsWindow && compiled(true).isValid();
        Found found = isWindow ? tryMatch(compiled(true), from, windowStarts) : searchEachPlace(from);
        if (found.verdict == QueryVerdict::TooCostly && m_level > topLevel && m_budget->hasTimeLeft()) {
            --m_level; // the step limit was hit with time left, so retry with a higher limit
            continue;
        }
        // The window's start positions have used up their shared step limit, so try each one separately.
        if (found.verdict == QueryVerdict::TooCostly && isWindow)
            found = searchEachPlace(from);
        if (found.verdict != QueryVerdict::No)
            return found;
        from += windowStarts;
    }
    return {};
}

} // namespace etcdscope
