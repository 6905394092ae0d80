// SPDX-License-Identifier: Apache-2.0
#include "core/models/searchresults.h"

#include "core/edit/writes/keyspace.h"
#include "core/keys/feed/rowdetails.h"
#include "core/keys/search/wildcardpattern.h"
#include "core/values/preferences/preferences.h"

#include <QSet>

#include <algorithm>
#include <iterator>
#include <utility>
#include <vector>

namespace etcdscope {

SearchResults::SearchResults(KeySpace &keys, QObject *parent)
    : QObject(parent)
    , m_space(keys)
    , m_search(keys.index(), this)
    , m_server(keys.store(), this)
    , m_full(keys.store(), keys.index(), keys.feed(), keys.leases(), this)
    , m_rules(keys.preferences().rules())
    , m_hasAllKeys(keys.feed().isComplete())
    , m_values({keys.store(), keys.index(), keys.feed(), m_noDeadlines})
{
    connect(&m_search, &KeySearch::progressed, this, &SearchResults::listFoundNames);
    connect(&m_server, &PrefixSearch::progressed, this, &SearchResults::listFoundNames);
    connect(&m_server, &PrefixSearch::finished, this, &SearchResults::listFoundNames);
    connect(&keys.feed(), &LiveFeed::applied, this, &SearchResults::followKeys);
    connect(&keys.feed(), &LiveFeed::progressed, this, &SearchResults::followKeys);
    connect(&keys.feed(), &LiveFeed::stateChanged, this, &SearchResults::followKeys);
    connect(&m_full, &QuerySearch::aboutToChangeRows, this, [this] {
        m_hasNewFullRows = true;
        if (m_listsAll)
            emit aboutToChangeRows();
    });
    connect(&m_full, &QuerySearch::resultsOrStateChanged, this, &SearchResults::publishRows);
    connect(&keys.preferences(), &Preferences::changed, this, &SearchResults::reloadFormatRules);
    connect(&m_values, &RowCells::visibleCellsChanged, this, &SearchResults::rowsChanged);
    m_rest.setSingleShot(true);
    m_rest.setInterval(RowDetails::restTime);
    connect(&m_rest, &QTimer::timeout, this, &SearchResults::readShownValues);
    connect(&keys.feed(), &QObject::destroyed, this, [this] { // stop reading: the store is going too
        m_rest.stop();
        m_values.reset({}, {});
    });
    resetValues();
}

std::optional<KeyMatcher::Fault> SearchResults::start(const KeyPattern &names, QueryText values)
{
    KeyMatcher matcher(names);
    if (matcher.fault())
        return matcher.fault();
    values.inValues = true;
    values.isLiteral = true;
    if (values.pattern.kind == KeyPattern::Kind::Fuzzy)
        values.pattern.kind = KeyPattern::Kind::Substring; // a fuzzy search matches most long values
    if (values.isEmpty())
        values = {};
    const bool hasOtherNames = names != m_search.matcher().pattern();
    const bool hasOtherValues = std::exchange(m_valueText, values).pattern != values.pattern;
    if (hasOtherValues)
        resetValues();
    if (hasOtherNames)
        m_search.start(std::move(matcher));
    if (hasOtherNames || hasOtherValues)
        restart(hasOtherNames ? Source::Loaded : m_source);
    return std::nullopt;
}

void SearchResults::searchServer(const QByteArray &prefix)
{
    m_server.start(prefix);
    restart(Source::Server);
}

void SearchResults::showMatchesInLoadedKeys()
{
    if (m_source != Source::Loaded)
        restart(Source::Loaded);
}

void SearchResults::cancelServerSearch()
{
    m_server.cancel();
    emit searchProgressed();
}

bool SearchResults::isSearching() const
{
    if (m_source == Source::Server)
        return m_isOutdated || m_server.isActive();
    return m_isOutdated || m_search.isFirstPass() || m_search.isCatchingUp();
}

/// Once all keys are loaded, the results are presented as complete, so they must not be those of a part.
void SearchResults::followKeys()
{
    const bool hadAllKeys = std::exchange(m_hasAllKeys, m_space.feed().isComplete());
    if (m_hasAllKeys && !hadAllKeys)
        m_search.catchUp();
    else
        m_search.keysChanged();
}

void SearchResults::restart(Source source)
{
    m_source = source;
    if (source == Source::Loaded)
        m_server.cancel();
    if (std::exchange(m_listsAll, false))
        m_rows = firstRowsOfFullSearch();
    m_rowNumbers.clear();
    m_order.reset();
    m_isOutdated = true;
    emit searchRestarted();
    startFullSearch();
    if (source == Source::Server || !m_search.isFirstPass())
        listFoundNames();
}

void SearchResults::startFullSearch()
{
    QueryNames names;
    if (searchesValues() || (m_order && m_source == Source::Loaded)) {
        names.pattern = m_search.matcher().pattern();
    } else if (m_order) {
        names.pattern = {WildcardPattern::escaped(m_server.prefix()) + u'*', KeyPattern::Kind::Wildcard,
                         true};
        names.prefix = m_server.prefix();
    } else if (m_full.state() == QuerySearch::State::Idle) {
        return;
    }
    m_full.start(Query(m_valueText), m_rules, m_order.value_or(QueryLayout()), names);
}

void SearchResults::sortBy(QuerySubject::Kind subject, bool isDescending)
{
    m_order = QueryLayout{.sortedBy = {subject}, .isDescending = isDescending, .isNatural = true};
    if (m_full.state() == QuerySearch::State::Idle) {
        startFullSearch();
        return;
    }
    m_full.setLayout(*m_order);
    m_full.resume();
    publishRows();
}

void SearchResults::reloadFormatRules()
{
    const FormatRules former = std::exchange(m_rules, m_space.preferences().rules());
    if (former == m_rules)
        return;
    resetValues();
    m_rest.start();
    emit rowsChanged(); // a secret that has become masked must leave the screen at once
    if (former.encryptionKeys() != m_rules.encryptionKeys() || former.secrets() != m_rules.secrets())
        startFullSearch();
}

void SearchResults::listFoundNames()
{
    m_isOutdated = false;
    if (!m_listsAll)
        listFirstMatches();
    publishRows();
}

void SearchResults::publishRows()
{
    if (!m_listsAll && !m_isOutdated) {
        if (isFullSearchListable()) {
            emit aboutToChangeRows();
            m_listsAll = true;
        } else if (m_hasNewFullRows && searchesValues()) {
            listFirstMatches();
        }
    }
    emit rowsChanged();
    emit searchProgressed();
}

/// Whether the full search's rows can replace the quick search's. Without sorting, they cannot replace ranked
/// matches, whose order they lack, or a prefix's keys from the server, which need not match.
bool SearchResults::isFullSearchListable() const
{
    return m_full.state() == QuerySearch::State::Complete &&
           (m_order || (m_source == Source::Loaded && !m_search.matcher().isRanked()));
}

QByteArrayList SearchResults::firstRowsOfFullSearch() const
{
    QByteArrayList keys;
    for (qint64 row = 0; row < std::min<qint64>(m_full.rowCount(), KeySearch::mostHits); ++row)
        keys.append(m_full.row(row).key);
    return keys;
}

void SearchResults::listFirstMatches()
{
    QByteArrayList rows;
    if (m_source == Source::Server) {
        for (qsizetype i = 0; i < m_server.entries().size(); ++i)
            rows.append(m_server.entries().key(i).toByteArray());
    } else {
        std::ranges::transform(m_search.hits(), std::back_inserter(rows), &KeyHit::key);
    }
    if (searchesValues()) {
        const qsizetype nameCount = rows.size();
        const QSet<QByteArray> names(rows.cbegin(), rows.cend());
        const QByteArrayList others = firstRowsOfFullSearch();
        std::ranges::copy_if(others, std::back_inserter(rows),
                             [&names](const QByteArray &key) { return !names.contains(key); });
        if (!m_search.matcher().isRanked() && !m_order)
            std::inplace_merge(rows.begin(), rows.begin() + nameCount, rows.end());
    }
    m_hasNewFullRows = false;
    emit aboutToChangeRows();
    m_rows = std::move(rows);
    m_rowNumbers.clear();
}

int SearchResults::rowCount() const
{
    return int(m_listsAll ? m_full.rowCount() : m_rows.size());
}

QByteArray SearchResults::keyAt(int row) const
{
    return m_listsAll ? m_full.row(row).key : m_rows.value(row);
}

int SearchResults::rowOf(const QByteArray &key) const
{
    if (key.isEmpty())
        return -1;
    if (m_listsAll)
        return int(m_full.rowOf(key));
    if (m_rowNumbers.isEmpty()) {
        for (int row = 0; row < m_rows.size(); ++row)
            m_rowNumbers.insert(m_rows[row], row);
    }
    return m_rowNumbers.value(key, -1);
}

MarkedText SearchResults::markedName(const QByteArray &key) const
{
    if (m_source == Source::Server && key.startsWith(m_server.prefix()))
        return markedKey(key, {{0, m_server.prefix().size()}});
    const KeyMatcher &matcher = m_search.matcher();
    return markedKey(key, matcher.match(key) == KeyMatcher::Answer::Yes ? matcher.marks(key)
                                                                        : std::vector<ByteRange>());
}

bool SearchResults::matchesByValue(const QByteArray &key) const
{
    if (m_full.rowOf(key) < 0 || !searchesValues())
        return false;
    return m_search.matcher().match(key) != KeyMatcher::Answer::Yes || !valueOf(key).excerpt.text.isEmpty();
}

void SearchResults::setShowsPreviews(bool showsPreviews)
{
    m_showsPreviews = showsPreviews;
    resetValues();
    m_rest.start();
    emit rowsChanged();
}

void SearchResults::resetValues()
{
    m_values.reset({.query = Query(m_valueText), .rules = m_rules}, {}, m_showsPreviews);
}

void SearchResults::setVisibleRows(int first, int last)
{
    m_shownKeys.clear();
    for (int row = first; row <= std::min(last, rowCount() - 1); ++row)
        m_shownKeys.append(keyAt(row));
    if (!m_rest.isActive())
        m_rest.start();
}

void SearchResults::readShownValues()
{
    std::vector<QueryRow> rows;
    for (const QByteArray &key : std::as_const(m_shownKeys)) {
        if (!showsValues() || rowOf(key) < 0)
            continue;
        const std::optional<EntryBatch::Item> item = indexedItem(m_space.index(), key);
        rows.push_back({.key = key,
                        .modRevision = item ? item->modRevision : m_full.row(m_full.rowOf(key)).modRevision});
    }
    m_values.setVisibleRows(rows);
}

QueryRow SearchResults::valueOf(const QByteArray &key) const
{
    QueryRow row{.key = key};
    m_values.fillRow(row);
    return row;
}

} // namespace etcdscope
