// SPDX-License-Identifier: Apache-2.0
#include "ui/text/query/searchtext.h"

#include "core/base/printable.h"
#include "core/edit/keyspace.h"
#include "core/models/searchresults.h"
#include "core/models/valuematches.h"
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

QString matchesText(const KeySearch &search)
{
    const QString matches = formatNumber(search.matches());
    const QString searched = formatNumber(search.searched());
    if (search.isFirstPass())
        return SearchWords::tr("searching… %1 of %2 loaded keys so far").arg(matches, searched);
    if (search.matches() <= KeySearch::mostHits) {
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

QString loadedText(KeySpace &keys, const KeySearch &search)
{
    QStringList lines{matchesText(search)};
    for (const QString &more : {undecidedText(search), partText(keys), limitText(keys)})
        if (!more.isEmpty())
            lines += more;
    return lines.join(QStringLiteral(" · "));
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

QString scopeText(KeySpace &keys, const SearchResults &results)
{
    return results.source() == SearchResults::Source::Server
               ? serverText(keys.store().features(), results.server())
               : loadedText(keys, results.search());
}

qint64 valuesToSearch(KeySpace &keys, const QuerySearch &search)
{
    return std::max({keys.index().keyCount(), keys.feed().totalKeys(), search.tally().searched});
}

QString valuesText(KeySpace &keys, const QuerySearch &search)
{
    const QString read = formatNumber(search.tally().searched);
    const QString all = formatNumber(valuesToSearch(keys, search));
    const QString matches = formatNumber(search.rowCount());
    switch (search.state()) {
    case QuerySearch::State::Idle:
        break;
    case QuerySearch::State::Reading:
        return SearchWords::tr("%1 of %2 values searched, %3 match so far").arg(read, all, matches);
    case QuerySearch::State::Stopped:
        return search.error()
                   ? SearchWords::tr("%1 of %2 values searched, %3 match. %4")
                         .arg(read, all, matches, errorSentence(*search.error()))
                   : SearchWords::tr("stopped after %1 of %2 values, %3 match").arg(read, all, matches);
    case QuerySearch::State::Complete:
        if (search.rowCount() > ValueMatches::maxRows)
            return SearchWords::tr("%1 of %2 values match, first %3 shown")
                .arg(matches, read, formatNumber(ValueMatches::maxRows));
        return SearchWords::tr("%1 of %2 values match").arg(matches, read);
    }
    return {};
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
    const PrefixSearch &server = results.server();
    if (server.error())
        return SearchWords::tr("The server could not be searched");
    return server.position().isValid() ? SearchWords::tr("No matching keys on the server")
                                       : SearchWords::tr("The search was stopped");
}

QString noResultText(KeySpace &keys, const SearchResults &results)
{
    if (results.source() == SearchResults::Source::Server) {
        const PrefixSearch &server = results.server();
        if (server.error())
            return errorText(*server.error());
        if (!server.position().isValid())
            return SearchWords::tr("The server had not responded yet.");
        return SearchWords::tr("No key started with “%1” at %2.")
            .arg(shortPrefix(server.prefix()),
                 positionText(keys.store().features(), server.position().value));
    }
    const QString searched = formatNumber(results.search().searched());
    const QString text = shortenedSearch(results.search().matcher().pattern().text);
    QStringList sentences{SearchWords::tr("Searched for “%1”. Keys searched: %2.").arg(text, searched)};
    if (const QString undecided = undecidedText(results.search()); !undecided.isEmpty())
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
