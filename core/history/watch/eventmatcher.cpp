// SPDX-License-Identifier: Apache-2.0
#include "core/history/watch/eventmatcher.h"

#include "core/base/printable.h"
#include "core/keys/query/language/querysyntax.h"
#include "core/keys/query/language/querytext.h"
#include "core/keys/query/language/querytree.h"
#include "core/keys/query/querymatcher.h"
#include "core/keys/query/verdictlogic.h"
#include "core/store/entry.h"
#include "core/values/content/coding.h"
#include "core/values/content/compare/changeline.h"
#include "core/values/content/valuedecoder.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QChar>
#include <QString>

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

QueriedKey keyOfEvent(const WatchEvent &event, const WatchEvent::KeyFacts &facts)
{
    const auto known = [](qint64 number) { return number > 0 ? std::optional(number) : std::nullopt; };
    QueriedKey key{.key = event.key,
                   .version = known(facts.version),
                   .created = known(facts.created),
                   .modified = known(facts.modified),
                   .lease = facts.lease};
    if (facts.lease == 0 && !event.isOfV2)
        key.secondsLeft = QueriedKey::never;
    return key;
}

QueriedKey keyAfterEvent(const WatchEvent &event)
{
    // Take the revision and lease from the event itself, because recorded events lack them in event.after.
    QueriedKey key =
        keyOfEvent(event, {event.after.version, event.after.created, event.revision, event.lease});
    key.value = QByteArrayView(event.value);
    if (event.isOfV2)
        key.secondsLeft = event.timeToLive > 0 ? event.timeToLive : QueriedKey::never;
    return key;
}

QueriedKey keyBeforeEvent(const WatchEvent &event)
{
    WatchEvent::KeyFacts facts = event.before;
    if (event.isDeletion() && event.previous)
        facts.lease = event.lease;
    QueriedKey key = keyOfEvent(event, facts);
    if (event.previous)
        key.value = QByteArrayView(*event.previous);
    key.isValueLost = !event.previous;
    return key;
}

QueriedKey keyAtDeletion(const WatchEvent &event)
{
    QueriedKey key = keyBeforeEvent(event);
    key.modified = event.revision;
    return key;
}

bool mayHoldInDirectory(const QueryNode &node, const QString &directory, qint64 revision)
{
    using enum QueryNode::Kind;
    const auto mayHold = [&](const QueryNode &child) {
        return mayHoldInDirectory(child, directory, revision);
    };
    if (node.kind == And)
        return std::ranges::all_of(node.children, mayHold);
    if (node.kind == Or)
        return std::ranges::any_of(node.children, mayHold);
    if (node.subject.kind == QuerySubject::Kind::Key && node.kind == Equal)
        return QString::fromUtf8(fromPrintable(node.literal)).startsWith(directory, Qt::CaseInsensitive);
    if (node.subject.kind != QuerySubject::Kind::Modified)
        return true;
    const qint64 bound = QByteArray::fromStdString(node.number).toLongLong();
    return node.kind == Greater ? revision > bound
                                : (node.kind != Equal && node.kind != GreaterOrEqual) || revision >= bound;
}

/// Whether the query has the form `"text" and @key != a and @key != b`.
bool isTextWithHiddenKeys(const Query &query)
{
    using enum QueryNode::Kind;
    if (query.kind() != Query::Kind::Condition || query.root().kind != And)
        return false;
    const std::vector<QueryNode> &parts = query.root().children;
    return parts.front().kind == Text &&
           std::all_of(parts.begin() + 1, parts.end(), [](const QueryNode &part) {
               return part.kind == NotEqual && part.subject.kind == QuerySubject::Kind::Key;
           });
}

} // namespace

EventMatcher::EventMatcher(const Query &query, const EventRules &rules, const StopToken &stop,
                           RowTexts rowTexts)
    : m_query(query)
    , m_rules(rules)
    , m_rowTexts(std::move(rowTexts))
    , m_ofV3(query, rules.ofV3, stop)
    , m_ofV2(query, rules.ofV2, stop)
{
    QueryText text = asPlainText(query.text());
    text.inValues = false;
    // Hiding a key turns plain text into a condition. The text must still find rows, as "deleted" does.
    if (isTextWithHiddenKeys(query)) {
        QueryText keys = query.text();
        keys.pattern.text.remove(0, query.root().children[1].span.begin);
        m_unhidden.emplace(Query(keys), FormatRules(), stop);
        text.pattern.text = query.root().children[0].literal;
    }
    // Formatting every row is slow. So search the rows only for plain text, or for a condition that could
    // also be a row's "field: value" text, such as "args: env=prod".
    const bool isText = query.kind() == Query::Kind::Plain || m_unhidden;
    if (m_rowTexts && (isText || (query.couldBeText() && text.pattern.text.contains(u": "))))
        m_inRow.emplace(Query(text), FormatRules(), stop);
    m_isOneWord = std::ranges::all_of(text.pattern.text, [](QChar c) { return c.isLetterOrNumber(); });
}

EventMatcher::~EventMatcher() = default;

FilterVerdict EventMatcher::match(const WatchEvent &event)
{
    FilterVerdict verdict = matchKey(event);
    if (m_unhidden && m_unhidden->matchUncounted({.key = event.key}) != QueryVerdict::Yes)
        return verdict;
    QueryVerdict &ofText =
        m_query.kind() == Query::Kind::Plain || m_unhidden ? verdict.byQuery : verdict.byText;
    if (m_inRow && ofText != QueryVerdict::Yes && rowHasText(event))
        ofText = QueryVerdict::Yes;
    return verdict;
}

bool EventMatcher::rowHasText(const WatchEvent &event)
{
    const std::optional<QByteArray> after = event.isDeletion() ? std::nullopt : std::optional(event.value);
    const Encoding encoding = m_rules.of(event).ruleOf(event.key).encoding;
    // Formatting a JSON change as a row adds no new words, so skip that when searching for a single word.
    const bool skipsLine = m_isOneWord && encoding.isAutomatic() &&
                           after.value_or(event.previous.value_or(QByteArray())).startsWith("{\"");
    const ChangeLine line = skipsLine ? ChangeLine() : changeLine(event.previous, after, encoding);
    return std::ranges::any_of(m_rowTexts(event, line), [this](const QString &text) {
        return !text.isEmpty() && m_inRow &&
               m_inRow->matchUncounted({.shownName = text}) == QueryVerdict::Yes;
    });
}

FilterVerdict EventMatcher::matchKey(const WatchEvent &event)
{
    FilterMatcher &matcher = event.isOfV2 ? m_ofV2 : m_ofV3;
    if (event.isDirectory) {
        FilterVerdict verdict = matcher.matchFolder({.key = event.key, .modified = event.revision});
        if (event.isDeletion() && m_query.kind() == Query::Kind::Condition &&
            mayMatchInDirectory(m_query, event.key, event.revision))
            verdict.byQuery = QueryVerdict::Yes;
        return verdict;
    }
    FilterVerdict after;
    if (!event.isDeletion())
        after = matcher.match(keyAfterEvent(event));
    else if (m_query.uses(QuerySubject::Kind::Modified))
        after = matcher.match(keyAtDeletion(event));
    if (event.kind == WatchEvent::Kind::Created)
        return after;
    const FilterVerdict before = matcher.match(keyBeforeEvent(event));
    return {eitherVerdict(after.byQuery, before.byQuery), eitherVerdict(after.byText, before.byText)};
}

QueryTally EventMatcher::takeTally()
{
    QueryTally all;
    for (const QueryTally &tally : {m_ofV3.takeTally(), m_ofV2.takeTally()}) {
        if (tally.searched > 0)
            all.merge(tally);
    }
    return all;
}

std::optional<QueryText> withoutKey(const Query &filter, const QByteArray &key)
{
    const KeyPattern &pattern = filter.text().pattern;
    QStringList parts;
    if (filter.kind() == Query::Kind::Condition && !filter.mistake()) {
        const QString text = filter.inEnglish().pattern.text;
        parts += filter.root().kind == QueryNode::Kind::Or ? QString(u'(' + text + u')') : text;
    } else if (filter.kind() == Query::Kind::Plain && pattern.kind == KeyPattern::Kind::Substring) {
        parts += querysyntax::inQuotes(pattern.text);
    } else if (filter.kind() != Query::Kind::Empty) {
        return std::nullopt;
    }
    parts += QLatin1String("@key != ") + querysyntax::inQuotes(printable(key));
    const QueryText text{.pattern = {.text = parts.join(u" and "), .matchCase = pattern.matchCase}};
    return Query(text).mistake() ? std::nullopt : std::optional(text);
}

bool mayMatchInDirectory(const Query &query, QByteArrayView directory, qint64 revision)
{
    return query.kind() != Query::Kind::Condition ||
           mayHoldInDirectory(query.root(), QString::fromUtf8(directory), revision);
}

FieldCatalog catalogOfEvents(const std::vector<WatchEvent> &events, const EventRules &rules)
{
    const DecodingLimits limits{.bytes = qsizetype(1024) * 1024, .items = 100'000};
    FieldCatalog catalog;
    for (const WatchEvent &event : events) {
        const QByteArray value = event.isDeletion() ? event.previous.value_or(QByteArray()) : event.value;
        if (!value.isEmpty())
            addMaskedValue(catalog, decodeValue(value, rules.of(event).ruleOf(event.key).encoding, limits));
    }
    return catalog;
}

} // namespace etcdscope
