// SPDX-License-Identifier: Apache-2.0
#include "ui/text/query/searchtext.h"

#include "core/base/printable.h"
#include "core/edit/writes/keyspace.h"
#include "core/models/searchresults.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/query/rightstext.h"
#include "ui/text/storetext.h"

#include <QCoreApplication>

#include <algorithm>

namespace etcdscope {

namespace {

struct SearchWords
{
    Q_DECLARE_TR_FUNCTIONS(SearchWords)
};

QString shortenedSearch(const QString &text)
{
    constexpr qsizetype longest = 40;
    return text.size() <= longest ? text : text.left(24) + QChar(u'…') + text.right(15);
}

QString matchesText(const KeySearch &search, bool listsAll)
{
    const QString matches = formatNumber(search.matches());
    const QString searched = formatNumber(search.searched());
    if (search.isFirstPass())
        return SearchWords::tr("searching… %1 of %2 loaded keys so far").arg(matches, searched);
    if (listsAll || search.matches() <= KeySearch::mostHits) {
        return search.matches() == 1 ? SearchWords::tr("1 of %1 loaded keys matches").arg(searched)
                                     : SearchWords::tr("%1 of %2 loaded keys match").arg(matches, searched);
    }
    const QString shown = formatNumber(KeySearch::mostHits);
    return search.matcher().isRanked()
               ? SearchWords::tr("%1 of %2 loaded keys match, best %3 shown").arg(matches, searched, shown)
               : SearchWords::tr("%1 of %2 loaded keys match, first %3 shown").arg(matches, searched, shown);
}

/// Empty when everything is loaded.
QString partText(KeySpace &keys)
{
    const LiveFeed &feed = keys.feed();
    if (feed.isComplete())
        return {};
    const qint64 loaded = feed.loadedKeys();
    const qint64 total = feed.totalKeys();
    return total > loaded ? SearchWords::tr("Searched %1 of %2 keys. The others are not loaded.")
                                .arg(formatNumber(loaded), formatNumber(total))
                          : SearchWords::tr("Some keys are not loaded.");
}

/// Empty when the session shows all keys.
QString limitText(KeySpace &keys)
{
    const QString scope = scopeNames(keys.feed().ranges());
    return scope.isEmpty() ? QString() : SearchWords::tr("Only %1 was searched.").arg(scope);
}

QString undecidedText(const KeySearch &search)
{
    const QString count = formatNumber(search.undecided());
    if (search.gaveUp())
        return SearchWords::tr("Search stopped: the expression took too long for %1 keys.").arg(count);
    if (search.undecided() == 1)
        return SearchWords::tr("1 key skipped: the expression took too long.");
    return search.undecided() > 0
               ? SearchWords::tr("%1 keys skipped: the expression took too long.").arg(count)
               : QString();
}

/// A key that matches both ways counts as a name.
QString namesAndValuesText(const SearchResults &results, bool hasWords)
{
    const qint64 all = results.fullSearch().rowCount();
    const qint64 names = std::min(results.loadedKeySearch().matches(), all);
    return (hasWords ? SearchWords::tr("%1 and %2 have all words", "2 names, 3 values")
                     : SearchWords::tr("%1 and %2 match", "2 names, 3 values"))
        .arg(SearchWords::tr("%Ln name(s)", nullptr, int(names)),
             SearchWords::tr("%Ln value(s)", nullptr, int(all - names)));
}

QString fullSearchText(KeySpace &keys, const SearchResults &results)
{
    const QuerySearch &search = results.fullSearch();
    const QString read = formatNumber(search.tally().searched);
    const QString all = formatNumber(valuesToSearch(keys, search));
    switch (search.state()) {
    case QuerySearch::State::Idle:
        break;
    case QuerySearch::State::Reading:
        return results.order() ? SearchWords::tr("sorting…")
                               : SearchWords::tr("%1 of %2 values searched").arg(read, all);
    case QuerySearch::State::Stopped:
        if (search.error())
            return errorSentence(*search.error());
        return results.order() ? SearchWords::tr("sorting was stopped")
                               : SearchWords::tr("stopped after %1 of %2 values").arg(read, all);
    case QuerySearch::State::Complete:
        return SearchWords::tr("%Ln result(s), loaded or not", nullptr, int(search.rowCount()));
    }
    return {};
}

QString serverText(const StoreFeatures &features, const PrefixSearch &server)
{
    const QString prefix = shortPrefix(server.prefix());
    const QString read = formatNumber(server.entries().size());
    const QString total = formatNumber(server.total());
    const QString at = positionText(features, server.position().value);
    if (server.error()) {
        const QString why = errorText(*server.error());
        return server.entries().isEmpty()
                   ? SearchWords::tr("The server could not be searched. %1").arg(why)
                   : SearchWords::tr("%1 of %2 keys starting with “%3” loaded at %4. %5")
                         .arg(read, total, prefix, at, why);
    }
    if (server.isActive())
        return server.position().isValid()
                   ? SearchWords::tr("searching the server… %1 of %2 keys starting with “%3”")
                         .arg(read, total, prefix)
                   : SearchWords::tr("searching the server for “%1…”").arg(prefix);
    if (!server.position().isValid())
        return SearchWords::tr("Stopped before the server responded.");
    if (server.entries().size() == server.total())
        return server.total() == 1
                   ? SearchWords::tr("1 key on the server starts with “%1”, at %2").arg(prefix, at)
                   : SearchWords::tr("%1 keys on the server start with “%2”, at %3").arg(total, prefix, at);
    return SearchWords::tr("first %1 of %2 keys on the server that start with “%3”, at %4")
        .arg(read, total, prefix, at);
}

} // namespace

QString shortPrefix(const QByteArray &prefix)
{
    return shortenedSearch(printable(prefix));
}

QString readingText(SearchReading::Kind reading, const KeyPattern &pattern)
{
    if (reading == SearchReading::Kind::Pasted)
        return SearchWords::tr("Looked up “%1” in this connection").arg(shortenedSearch(pattern.text));
    if (pattern.kind == KeyPattern::Kind::Wildcard)
        return SearchWords::tr("Pattern “%1”").arg(shortenedSearch(pattern.text));
    if (pattern.kind == KeyPattern::Kind::Words)
        return SearchWords::tr("All words, in any order");
    return reading == SearchReading::Kind::Trimmed
               ? SearchWords::tr("Read as “%1”").arg(shortenedSearch(pattern.text))
               : QString();
}

QString scopeText(KeySpace &keys, const SearchResults &results, SearchReading::Kind reading,
                  const KeyPattern &pattern)
{
    const QuerySearch &full = results.fullSearch();
    const StoreFeatures features = keys.store().features();
    const bool isComplete = full.state() == QuerySearch::State::Complete;
    const bool hasWords = pattern.kind == KeyPattern::Kind::Words;
    QStringList parts;
    if (results.searchesValues() && isComplete && !full.isLive() && features.changes)
        parts +=
            SearchWords::tr("values as of %1, F5 reloads").arg(positionText(features, full.position().value));
    if (results.source() == SearchResults::Source::Server) {
        parts << serverText(features, results.serverSearch()) << fullSearchText(keys, results);
    } else if (isComplete && !keys.feed().isComplete()) {
        parts << readingText(reading, pattern) << fullSearchText(keys, results) << limitText(keys);
    } else if (isComplete && results.searchesValues() && !results.isSearching()) {
        parts << (hasWords ? QString() : readingText(reading, pattern))
              << namesAndValuesText(results, hasWords);
        if (results.rowCount() < full.rowCount())
            parts += SearchWords::tr("%1 shown").arg(formatNumber(results.rowCount()));
        parts << undecidedText(results.loadedKeySearch()) << limitText(keys);
    } else {
        parts << readingText(reading, pattern)
              << matchesText(results.loadedKeySearch(), results.listsAllMatches())
              << (isComplete ? QString() : fullSearchText(keys, results))
              << undecidedText(results.loadedKeySearch()) << partText(keys) << limitText(keys);
    }
    parts.removeAll(QString());
    return parts.join(QStringLiteral(" · "));
}

qint64 valuesToSearch(KeySpace &keys, const QuerySearch &search)
{
    return std::max({keys.index().keyCount(), keys.feed().totalKeys(), search.tally().searched});
}

QString hiddenKeysText()
{
    return SearchWords::tr("Hidden keys (names starting with “_”) and empty directories were not searched.");
}

QString snapshotTimeText(const Query &query)
{
    if (!query.uses(QuerySubject::Kind::TimeToLive))
        return {};
    return SearchWords::tr("In a snapshot, @ttl is the granted TTL, not the remaining TTL.");
}

QString noResultTitle(KeySpace &keys, const SearchResults &results)
{
    if (results.source() == SearchResults::Source::Loaded)
        return keys.feed().isComplete() ? SearchWords::tr("No matching keys")
                                        : SearchWords::tr("No matching loaded keys");
    const PrefixSearch &server = results.serverSearch();
    if (server.error())
        return SearchWords::tr("The server could not be searched");
    return server.position().isValid() ? SearchWords::tr("No matching keys on the server")
                                       : SearchWords::tr("The search was stopped");
}

QString noResultText(KeySpace &keys, const SearchResults &results)
{
    if (results.source() == SearchResults::Source::Server) {
        const PrefixSearch &server = results.serverSearch();
        if (server.error())
            return errorText(*server.error());
        if (!server.position().isValid())
            return SearchWords::tr("The server had not responded yet.");
        return SearchWords::tr("No key started with “%1” at %2.")
            .arg(shortPrefix(server.prefix()),
                 positionText(keys.store().features(), server.position().value));
    }
    const QString searched = formatNumber(results.loadedKeySearch().searched());
    const QString text = shortenedSearch(results.loadedKeySearch().matcher().pattern().text);
    QStringList sentences{SearchWords::tr("Searched for “%1”. Keys searched: %2.").arg(text, searched)};
    if (const QString undecided = undecidedText(results.loadedKeySearch()); !undecided.isEmpty())
        sentences += undecided;
    if (!keys.feed().isComplete()) {
        sentences += partText(keys);
        sentences += SearchWords::tr("Other keys may match.");
    }
    if (keys.store().features().hiddenKeys)
        sentences += hiddenKeysText();
    return sentences.join(QLatin1Char(' '));
}

} // namespace etcdscope
