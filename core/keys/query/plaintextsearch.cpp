// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/plaintextsearch.h"

#include "core/base/printable.h"
#include "core/base/utf8.h"
#include "core/keys/query/fields/fieldtree.h"
#include "core/keys/query/language/textescapes.h"
#include "core/keys/query/queriedvalue.h"
#include "core/keys/query/verdictlogic.h"
#include "core/keys/search/searchreading.h"
#include "core/text/charset.h"
#include "core/values/content/json/jsonescapes.h"
#include "core/values/content/json/jsonrewriter.h"
#include "core/values/content/notation.h"
#include "core/values/content/valuedecoder.h"
#include "core/values/content/valuetext.h"

#include <QByteArray>
#include <QChar>

#include <algorithm>

namespace etcdscope {

PlainTextSearch::PlainTextSearch(const KeyPattern &pattern, MatchBudget &budget)
    : PlainTextSearch(pattern, patternInValue(pattern), budget)
{
    for (const QString &word : pattern.kind == KeyPattern::Kind::Words ? pattern.words() : QStringList())
        m_parts.emplace_back(KeyPattern{.text = word, .matchCase = pattern.matchCase}, budget);
}

PlainTextSearch::PlainTextSearch(const KeyPattern &inNames, const KeyPattern &pattern, MatchBudget &budget)
    : m_budget(&budget)
    , m_names(inNames)
    , m_typed(pattern.kind == KeyPattern::Kind::RegularExpression
                  ? TextPattern::expression(pattern.text, pattern.matchCase, budget)
                  : TextPattern::substring(pattern.text.toUtf8(), pattern.matchCase, budget))
    , m_hasBackslash(pattern.text.contains(u'\\'))
    , m_dependsOnCharset(pattern.kind == KeyPattern::Kind::RegularExpression ||
                         !isAsciiText(pattern.text.toUtf8()))
{
    constexpr size_t maxWords = 8;
    if (pattern.kind == KeyPattern::Kind::RegularExpression)
        return;
    const QByteArray typed = pattern.text.toUtf8();
    m_maySpanTokens = typed.contains('"') || m_hasBackslash;
    if (const QByteArray bytes = fromPrintable(pattern.text); bytes != typed)
        m_unescaped = TextPattern::substring(bytes, pattern.matchCase, budget);
    // Leave m_words empty, so that mayMatchOnceIndented() rules nothing out: formatting a value can create
    // new words after `\` and `|` (YAML's `|2`).
    if (typed.contains('\\') || typed.contains('|'))
        return;
    const auto isInWord = [](uchar c) { return c >= 0x80 || QChar::isLetterOrNumber(c); };
    m_isOneWord = std::ranges::all_of(typed, isInWord);
    for (auto at = typed.begin(); at != typed.end() && m_words.size() < maxWords;) {
        const auto end = std::find_if_not(at, typed.end(), isInWord);
        if (end != at)
            m_words.push_back(TextPattern::substring(QByteArray(at, end - at), pattern.matchCase, budget));
        at = std::find_if(end, typed.end(), isInWord);
    }
}

QueryVerdict PlainTextSearch::inName(const QueriedKey &key)
{
    const QByteArray shown = key.shownName.isNull() ? QByteArray() : key.shownName.toUtf8();
    const KeyMatcher::Answer answer = m_names.match(key.shownName.isNull() ? key.key : QByteArrayView(shown));
    if (answer == KeyMatcher::Answer::No && m_unescaped && !key.shownName.isNull())
        return m_typed.find(asStdView(shown));
    return answer == KeyMatcher::Answer::Undecided ? QueryVerdict::TooCostly
                                                   : verdictIf(answer == KeyMatcher::Answer::Yes);
}

QueryVerdict PlainTextSearch::inValue(QueriedValue &value)
{
    if (!value.isKnown())
        return QueryVerdict::LacksFact;
    if (m_names.pattern().kind == KeyPattern::Kind::Words) {
        QueryVerdict all = verdictIf(!m_parts.empty());
        for (auto part = m_parts.begin(); part != m_parts.end() && all != QueryVerdict::No; ++part)
            all = bothVerdicts(all, part->inValue(value));
        return all;
    }
    const std::string_view bytes = asStdView(value.bytes());
    const QueryVerdict stored = inText(bytes);
    if (stored == QueryVerdict::Yes)
        return stored;
    // A shortcut for a JSON object without escapes: it is not compressed or encoded, so decoding adds no
    // words. If the stored bytes lack a searched word, every other form of the value lacks it too.
    const bool isSimpleJson = bytes.starts_with("{\"") && bytes.find('\\') == std::string_view::npos &&
                              value.chosenFormat().isAutomatic();
    if (isSimpleJson && !mayMatchOnceIndented(bytes) && (!m_dependsOnCharset || value.bytes().isValidUtf8()))
        return stored;
    // A value that is one JSON string is detected as text, so its escapes are resolved here.
    if (bytes.starts_with('"') && inUnescaped(bytes) == QueryVerdict::Yes)
        return QueryVerdict::Yes;
    if (value.form() == QueriedValue::Form::Line)
        return eitherVerdict(stored, inResolvedEscapes(bytes));
    const bool isJson = value.form() == QueriedValue::Form::Json && value.encoding().isBare("json");
    return eitherVerdict(stored, isJson ? inJson(value) : inDecoded(value));
}

QueryVerdict PlainTextSearch::inText(std::string_view text)
{
    const QueryVerdict typed = m_typed.find(text);
    return typed == QueryVerdict::No && m_unescaped ? m_unescaped->find(text) : typed;
}

QueryVerdict PlainTextSearch::inResolvedEscapes(std::string_view text)
{
    const std::optional<QByteArray> resolved = resolveEscapes(text);
    return resolved ? inText(asStdView(*resolved)) : QueryVerdict::No;
}

std::vector<ByteRange> PlainTextSearch::marks(std::string_view text)
{
    const std::vector<ByteRange> typed = m_typed.marks(text);
    return typed.empty() && m_unescaped ? m_unescaped->marks(text) : typed;
}

QueryVerdict PlainTextSearch::inUnescaped(std::string_view json)
{
    if (!hasOptionalEscapes(json))
        return QueryVerdict::No;
    return inText(asStdView(readableJson(QByteArrayView(json).toByteArray())));
}

QueryVerdict PlainTextSearch::inScalars(QueriedValue &value)
{
    const FieldTree &tree = value.tree();
    QueryVerdict found = QueryVerdict::No;
    for (quint32 at = 0; at < tree.size() && found != QueryVerdict::Yes; ++at) {
        if (tree[at].hasItems())
            continue;
        const std::string_view text = tree[at].text;
        found = eitherVerdict(found, inText(text));
        if (text.starts_with('{') || text.starts_with('['))
            found = eitherVerdict(found, inUnescaped(text));
    }
    return found;
}

QueryVerdict PlainTextSearch::inJson(QueriedValue &value)
{
    const QueryVerdict found = inScalars(value);
    return found == QueryVerdict::Yes ? found : eitherVerdict(found, inFormattedJson(value.bytes()));
}

QueryVerdict PlainTextSearch::inFormattedJson(QByteArrayView json)
{
    if (!m_maySpanTokens || !hasOptionalEscapes(json))
        return inIndentedJson(json);
    const QueryVerdict found = m_hasBackslash ? inIndentedJson(json) : QueryVerdict::No;
    const UnescapedJson unescaped(json.toByteArray());
    return eitherVerdict(
        found, eitherVerdict(inText(asStdView(unescaped.text())), inIndentedJson(unescaped.text())));
}

QueryVerdict PlainTextSearch::inIndentedJson(QByteArrayView json)
{
    if (!mayMatchOnceIndented(asStdView(json)))
        return QueryVerdict::No;
    return inText(asStdView(rewriteJson(json.toByteArray(), JsonLayout::Indented).bytes));
}

QueryVerdict PlainTextSearch::inDecoded(QueriedValue &value)
{
    const DecodedValue &decoded = *m_budget->exempt([&value] { return &value.decoded(); });
    const ValueDecoder &decoder = decoderOf(decoded.encoding.format);
    QueryVerdict found = QueryVerdict::No;
    const auto has = [&found](QueryVerdict verdict) {
        found = eitherVerdict(found, verdict);
        return found == QueryVerdict::Yes;
    };
    if (decoded.layers.isEmpty() ||
        (decoded.layers.size() > 1 && has(inText(asStdView(decoded.layers.last())))))
        return found;
    if (value.needsCharset()) {
        if (has(inResolvedEscapes(asStdView(decoded.layers.last()))))
            return found;
        // The bytes have no match, which only rules out ASCII in a character set that stores it as it is.
        if (m_dependsOnCharset || hasZerosOfUtf16(decoded.layers.last()))
            found = eitherVerdict(found, QueryVerdict::Undecodable);
    }
    const bool isValidJson = decoder.syntax == TextSyntax::Json && !decoded.error;
    if (decoder.isText && !isValidJson && has(inResolvedEscapes(asStdView(decoded.layers.last()))))
        return found;
    if (const std::optional<QueryVerdict> obstacle = value.whyUnreadable()) {
        const bool isAllText =
            obstacle == QueryVerdict::Undecodable && decoder.isText && decoded.isUnwrapped();
        return isAllText ? found : eitherVerdict(found, *obstacle);
    }
    // Search a binary value's hex form only if the caller has decoded it, as a table that shows hex does.
    // Otherwise short hex strings would match most binary values by chance.
    if (decoded.encoding.format == "binary")
        return value.key().decoded != nullptr ? eitherVerdict(found, inScalars(value)) : found;
    if (decoder.syntax == TextSyntax::Plain || has(inScalars(value)))
        return found;
    if (decoder.isText)
        return decoder.syntax == TextSyntax::Json
                   ? eitherVerdict(found, inFormattedJson(decoded.layers.last()))
                   : found;
    const QByteArray line = m_budget->exempt([&decoded] { return notationLine(decoded.datum, longestText); });
    if (has(inText(asStdView(line))))
        return found;
    return mayMatchOnceIndented(asStdView(line))
               ? eitherVerdict(found, inText(asStdView(
                                          m_budget->exempt([&value] { return value.displayText(); }).text)))
               : found;
}

bool PlainTextSearch::mayMatchOnceIndented(std::string_view text)
{
    return !m_isOneWord && std::ranges::all_of(m_words, [text](TextPattern &word) {
        return word.find(text) == QueryVerdict::Yes;
    });
}

} // namespace etcdscope
