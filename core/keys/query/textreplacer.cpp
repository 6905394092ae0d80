// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/textreplacer.h"

#include "core/base/utf8.h"
#include "core/keys/index/decodedkey.h"
#include "core/keys/query/fields/fieldtree.h"
#include "core/values/content/escapestyle.h"
#include "core/values/content/json/jsonescapes.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

void normalizeLineBreaks(QString &text)
{
    if (text.contains(u'\r'))
        text.replace("\r\n"_L1, "\n"_L1).replace(u'\r', u'\n');
}

/// Rewrites each ^ so that it also matches after a final line break, as in editors and Python. PCRE2 has an
/// option for that, but Qt does not offer it.
QString withLastLineStart(const QString &pattern)
{
    static const QRegularExpression endsMultiline(uR"(\(\?(\^|\w*-\w*m))"_s);
    static const QRegularExpression tokens(uR"(\\Q.*?(\\E|$)|\\[pP]\{.*?\}|\\c?.|\(\?#.*?\))"
                                           uR"(|\[\^?\]?(\[:\^?\w+:\]|\\Q.*?\\E|\\.|[^\]])*+\]|\^)"_s);
    if (!pattern.contains(u'^') || pattern.contains(endsMultiline))
        return pattern;
    QString result = pattern;
    for (const QRegularExpressionMatch &token : tokens.globalMatch(pattern)) {
        if (token.capturedView() == u"^")
            result.replace(token.capturedStart() + result.size() - pattern.size(), 1, uR"((?<![^\n]))"_s);
    }
    return result;
}

/// Maps ascending positions in decoded text, in which CRLF is one character, to offsets in the UTF-8 bytes.
class BytePositions
{
public:
    explicit BytePositions(QByteArrayView bytes)
        : m_bytes(asStdView(bytes))
    {
    }

    qsizetype advanceTo(qsizetype position)
    {
        while (m_position < position) {
            char32_t codePoint = 0;
            const int length = uchar(m_bytes[m_offset]) >= 0x80
                                   ? utf8Length(m_bytes, qsizetype(m_offset), &codePoint)
                               : isCrLf(m_offset) ? 2
                                                  : 1;
            m_offset += size_t(std::max(length, 1));
            m_position += length == 4 ? 2 : 1;
        }
        return qsizetype(m_offset);
    }

    /// The line break that ends the current line. The last line has none, and uses that of the line before.
    QString lineEnding()
    {
        if (!m_ending.isEmpty() && m_offset <= m_lineEnd)
            return m_ending;
        m_lineEnd = m_bytes.find_first_of("\r\n", m_offset);
        const size_t at = m_lineEnd == std::string_view::npos ? m_bytes.find_last_of("\r\n") : m_lineEnd;
        if (at == std::string_view::npos)
            m_ending = u"\n"_s;
        else
            m_ending =
                isCrLf(at) || (at > 0 && isCrLf(at - 1)) ? u"\r\n"_s : QString(QLatin1Char(m_bytes[at]));
        return m_ending;
    }

private:
    [[nodiscard]] bool isCrLf(size_t at) const
    {
        return m_bytes[at] == '\r' && m_bytes.substr(at + 1).starts_with('\n');
    }

    std::string_view m_bytes;
    size_t m_offset = 0;
    qsizetype m_position = 0;
    size_t m_lineEnd = 0;
    QString m_ending;
};

/// A filler for the bytes of a JSON escape after its backslash. Valid JSON never contains this byte.
constexpr char insideEscape = '\1';

QByteArray withBlankEscapes(QByteArray json)
{
    json.detach();
    for (qsizetype at = json.indexOf('\\'); at >= 0; at = json.indexOf('\\', at + 1))
        std::fill_n(json.data() + at + 1, JsonCharacter::read(json, at).spelling.size() - 1, insideEscape);
    return json;
}

bool spellsOutEscape(const TextSearch &search)
{
    const QString &text = search.text;
    return search.isRegex ? text.contains(uR"(\\)")
                          : text.contains(u"\\u") || text.contains(u"\\/") || text.endsWith(u'\\');
}

} // namespace

TextReplacer::TextReplacer(TextSearch search, StopToken stop)
    : m_search(std::move(search))
    , m_budget(std::move(stop))
{
    normalizeLineBreaks(m_search.text);
    normalizeLineBreaks(m_search.replacement);
    m_parts = {{m_search.replacement}};
    if (!m_search.isRegex && !m_search.text.contains(u'\n'))
        m_prefilter = TextPattern::substring(m_search.text.toUtf8(), m_search.matchCase, m_budget);
    if (m_search.text.isEmpty() || (!m_search.isRegex && !m_search.wholeWord))
        return;

    const QRegularExpression given(m_search.isRegex ? m_search.text
                                                    : QRegularExpression::escape(m_search.text));
    const QString boundary = m_search.wholeWord ? uR"((?!(?<=\w)\w))"_s : QString();
    // The group's suffix closes any \Q or comment that the user's regex leaves open.
    const QRegularExpression whole(boundary + "(?:"_L1 + withLastLineStart(given.pattern()) +
                                   "\\E(?x)\n)"_L1 + boundary);
    if (!given.isValid() || !whole.isValid()) {
        // Older versions of PCRE2 point at the mistake, and newer ones just after it.
        const qsizetype offset = given.patternErrorOffset() - QRegularExpression(u")"_s).patternErrorOffset();
        m_mistake = {.offset = std::clamp<qsizetype>(offset, 0, given.pattern().size() - 1),
                     .detail = (given.isValid() ? whole : given).errorString()};
        m_search.text.clear();
        return;
    }
    m_pattern = TextPattern::lineExpression(whole.pattern(), m_search.matchCase, m_budget);
    m_nonEmpty =
        TextPattern::lineExpression("(*NOTEMPTY_ATSTART)"_L1 + whole.pattern(), m_search.matchCase, m_budget);
    if (m_search.isRegex)
        parseReplacement(given.namedCaptureGroups());
}

void TextReplacer::parseReplacement(const QStringList &groupNames)
{
    static const QRegularExpression tokens(uR"((?|[$\\](\d\d?)|\$\{(\w+)\}|\\g<(\w+)>)|\$[$&]|\\[\\nt])"_s);
    const QString &replacement = m_search.replacement;
    m_parts = {Part()};
    qsizetype from = 0;
    for (const QRegularExpressionMatch &token : tokens.globalMatch(replacement)) {
        m_parts.back().text += replacement.sliced(from, token.capturedStart() - from);
        from = token.capturedEnd();
        const QChar second = token.capturedView().at(1);
        const QString name = second == u'&' ? u"0"_s : token.captured(1);
        if (name.isEmpty()) {
            m_parts.back().text += second == u'n' ? QChar(u'\n') : second == u't' ? QChar(u'\t') : second;
            continue;
        }
        bool isNumber = false;
        int group = name.toInt(&isNumber);
        if (!isNumber) {
            group = int(groupNames.indexOf(name));
        } else if (second.isDigit() && group >= 10 && group >= groupNames.size()) {
            group /= 10; // with fewer than ten groups, $10 is $1 and a zero
            --from;
        }
        if (group < 0 || group >= groupNames.size()) {
            m_mistake = {
                .isInReplacement = true, .offset = token.capturedStart(), .detail = token.captured()};
            return;
        }
        m_parts.back().group = group;
        m_parts.emplace_back();
    }
    m_parts.back().text += replacement.sliced(from);
}

QString TextReplacer::expandReplacement(const QRegularExpressionMatch &match) const
{
    QString text;
    for (const Part &part : m_parts) {
        text += part.text;
        if (part.group >= 0 && text.size() <= maxInserted)
            text += match.capturedView(part.group);
    }
    return text;
}

TextReplacer::Matches TextReplacer::findLiteral(const QString &text) const
{
    Matches matches;
    const Qt::CaseSensitivity sensitivity = m_search.matchCase ? Qt::CaseSensitive : Qt::CaseInsensitive;
    for (const qsizetype at : occurrencesOf(m_search.text, text, sensitivity, maxMatches))
        matches.items.push_back({at, at + m_search.text.size(), m_search.replacement});
    const qsizetype count = std::ssize(matches.items);
    if (count == maxMatches || count * m_search.replacement.size() > maxInserted)
        matches.status = Status::TooLarge;
    return matches;
}

TextReplacer::Matches TextReplacer::find(const QString &text)
{
    const QByteArray bytes = text.contains(u'\\') ? text.toUtf8() : QByteArray();
    if (!isEscapedJson(bytes))
        return findAsWritten(text);
    Matches matches = findInJson(bytes);
    qsizetype offset = 0;
    qsizetype position = 0;
    const auto advanceTo = [&](qsizetype next) {
        position += wholeText(QByteArrayView(bytes).sliced(offset, next - offset)).size();
        offset = next;
        return position;
    };
    for (TextReplacement &match : matches.items) {
        match.from = advanceTo(match.from);
        match.to = advanceTo(match.to);
    }
    return matches;
}

TextReplacer::Matches TextReplacer::findInBytes(QByteArrayView bytes)
{
    return isEscapedJson(bytes) ? findInJson(bytes.toByteArray()) : findInBytesAsWritten(bytes);
}

TextReplacer::Matches TextReplacer::findInJson(const QByteArray &json)
{
    if (spellsOutEscape(m_search)) {
        if (Matches asStored = findInBytesAsWritten(json);
            !asStored.items.empty() || asStored.status != Status::Complete)
            return asStored;
    }
    const UnescapedJson unescaped(json);
    const QByteArray blanked = withBlankEscapes(unescaped.text());
    // Search `blanked`, with escapes filled in, if possible: there, the t of \t is not part of the next word.
    const bool needsEscapes = m_search.isRegex || m_search.text.contains(u'\\');
    Matches matches = findInBytesAsWritten(needsEscapes ? unescaped.text() : blanked);
    const auto splitsEscape = [&blanked](qsizetype at) {
        return at < blanked.size() && blanked[at] == insideEscape;
    };
    std::erase_if(matches.items, [&](const TextReplacement &match) {
        return splitsEscape(match.from) || splitsEscape(match.to);
    });
    const EscapeStyle style(matches.items.empty() ? QByteArray() : json);
    qsizetype counted = 0;
    qsizetype quotes = 0;
    for (TextReplacement &match : matches.items) {
        quotes += QByteArrayView(blanked).sliced(counted, match.from - counted).count('"');
        counted = match.from;
        match.from = unescaped.toStored(match.from);
        match.to = unescaped.toStored(match.to);
        const QByteArrayView stored = QByteArrayView(json).sliced(match.from, match.to - match.from);
        if (matches.status == Status::Complete)
            match.text = wholeText(style.withStoredEscapeStyle(stored, match.text.toUtf8(), quotes % 2 == 1));
    }
    return matches;
}

TextReplacer::Matches TextReplacer::findAsWritten(const QString &text)
{
    if (!m_pattern || !m_nonEmpty)
        return findLiteral(text);
    const QList<uint> repaired = text.isValidUtf16() ? QList<uint>() : text.toUcs4();
    const QString subject =
        repaired.isEmpty() ? text : QString::fromStdU32String({repaired.begin(), repaired.end()});
    const auto splitsPair = [&subject](qsizetype at) {
        return at < subject.size() && subject[at].isLowSurrogate();
    };
    m_budget.restart();
    m_pattern->setSubject(subject);
    m_nonEmpty->setSubject(subject);
    Matches matches;
    qsizetype inserted = 0;
    // Building replacements does not count against the time budget. Their size is limited instead. They are
    // built in batches, because each exemption from the budget costs system calls.
    constexpr size_t batchSize = 256;
    std::vector<QRegularExpressionMatch> batch;
    const auto addBatchToMatches = [&] {
        for (const QRegularExpressionMatch &match : std::exchange(batch, {})) {
            matches.items.push_back({match.capturedStart(), match.capturedEnd(), expandReplacement(match)});
            inserted += matches.items.back().text.size();
            if (std::ssize(matches.items) == maxMatches || inserted > maxInserted)
                return Status::TooLarge;
        }
        return Status::Complete;
    };
    bool wasEmpty = false;
    bool isTooSlow = false;
    for (qsizetype from = 0; from <= subject.size() && matches.status == Status::Complete;) {
        const TextPattern::Found found = wasEmpty ? m_nonEmpty->matchAt(from) : m_pattern->search(from);
        isTooSlow = found.verdict == QueryVerdict::TooCostly;
        if (isTooSlow || (!found.groups && !wasEmpty))
            break;
        // Skip an unusable match: \C can match half a character, and \K can move the start anywhere.
        const bool isForwardMatch = found.groups && found.begin >= from && found.end >= found.begin;
        if (!isForwardMatch || splitsPair(found.begin) || splitsPair(found.end)) {
            from += splitsPair(from + 1) ? 2 : 1;
            wasEmpty = false;
            continue;
        }
        batch.push_back(*found.groups);
        if (batch.size() == batchSize)
            matches.status = m_budget.exempt(addBatchToMatches);
        from = found.end;
        wasEmpty = found.begin == found.end;
    }
    if (!batch.empty())
        matches.status = addBatchToMatches();
    if (isTooSlow && matches.status == Status::Complete)
        return {.status = Status::TooSlow};
    return matches;
}

TextReplacer::Matches TextReplacer::findInBytesAsWritten(QByteArrayView bytes)
{
    if (m_prefilter && m_prefilter->find(asStdView(bytes)) == QueryVerdict::No)
        return {};
    QString text;
    decodeKey(bytes, &text);
    normalizeLineBreaks(text);
    Matches matches = findAsWritten(text);
    BytePositions positions(bytes);
    for (TextReplacement &match : matches.items) {
        match.from = positions.advanceTo(match.from);
        if (matches.status == Status::Complete && match.text.contains(u'\n'))
            match.text.replace(u'\n', positions.lineEnding());
        match.to = positions.advanceTo(match.to);
    }
    return matches;
}

QByteArray replacedBytes(QByteArrayView bytes, const std::vector<TextReplacement> &replacements)
{
    QByteArray result;
    qsizetype from = 0;
    for (const TextReplacement &replacement : replacements) {
        result.append(bytes.sliced(from, replacement.from - from)).append(replacement.text.toUtf8());
        from = replacement.to;
    }
    return result.append(bytes.sliced(from));
}

} // namespace etcdscope
