// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/page/keyfinder.h"

#include "core/base/printable.h"
#include "core/connections/profiles/pastedkey.h"
#include "core/edit/writes/keyspace.h"
#include "core/store/keystore.h"
#include "ui/text/query/keptqueries.h"
#include "ui/workspace/workspace.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

KeyFinder::KeyFinder(KeySpace &keys, std::function<void(const QByteArray &key)> open, QWidget *parent)
    : Finder(parent)
    , m_page(parent)
    , m_keys(keys)
    , m_search(keys.index(), most)
    , m_separator(keys.index().separator())
    , m_open(std::move(open))
{
    connect(&m_search, &WordSearch::progressed, this, [this] {
        if (!m_search.isActive() && m_search.hits().empty() && !m_readings.empty())
            searchNextReading();
        emit progressed();
    });
}

QString KeyFinder::title() const
{
    return tr("Keys");
}

void KeyFinder::search(const QString &text)
{
    m_typed = text;
    m_readings = readingsOf({.text = text}, readPastedKey(text));
    // A WordSearch finds the words of the exact text anyway.
    std::erase_if(m_readings,
                  [](const SearchReading &one) { return one.kind == SearchReading::Kind::Words; });
    searchNextReading();
}

void KeyFinder::searchNextReading()
{
    m_search.start(m_readings.front().pattern);
    m_readings.erase(m_readings.begin());
}

QList<Finder::Found> KeyFinder::foundQueries(const QString &typed) const
{
    QList<Found> queries;
    for (const KeptQuery &kept : keptQueries(m_keys.preferences())) {
        const int rank = matchRank(kept.name, typed);
        if (typed.isEmpty() || rank > 3)
            continue;
        const Destination destination = ToResults{kept.text, m_keys.store().api()};
        queries.append(
            {.name = kept.name, .place = tr("Saved query"), .rank = rank, .open = [this, destination] {
                 Workspace::lead(m_page, destination);
             }});
    }
    return queries;
}

/// The last part of a key says most: "limits" means /config/limits more than /limits/eu/1.
QList<Finder::Found> KeyFinder::found() const
{
    const QString &typed = m_typed;
    QList<Found> best = foundQueries(typed);
    for (const KeyHit &hit : m_search.hits()) {
        const QString key = printable(hit.key);
        const QString name = printable(hit.key.sliced(hit.key.lastIndexOf(m_separator) + 1));
        best.append({.name = key,
                     .place = {},
                     .rank = std::min(matchRank(name, typed), matchRank(key, typed)),
                     .open = [this, bytes = hit.key] { m_open(bytes); }});
    }
    std::ranges::stable_sort(best, {}, &Found::rank);
    return best.mid(0, most);
}

} // namespace etcdscope
