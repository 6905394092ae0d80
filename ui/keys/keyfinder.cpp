// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/keyfinder.h"

#include "core/base/printable.h"
#include "core/edit/keyspace.h"
#include "core/store/keystore.h"
#include "ui/query/keptqueries.h"
#include "ui/workspace/workspace.h"

#include <algorithm>
#include <memory>
#include <tuple>
#include <utility>
#include <vector>

namespace etcdscope {

KeyFinder::KeyFinder(KeySpace &keys, std::function<void(const QByteArray &key)> open, QWidget *parent)
    : Finder(parent)
    , m_keys(keys)
    , m_search(keys.index())
    , m_separator(keys.index().separator())
    , m_open(std::move(open))
{
    connect(&m_search, &KeySearch::progressed, this, &Finder::progressed);
}

QString KeyFinder::title() const
{
    return tr("Keys");
}

void KeyFinder::search(const QString &text)
{
    m_search.start(text.isEmpty() ? KeyMatcher() : KeyMatcher({.text = text}));
}

QList<Finder::Found> KeyFinder::foundQueries(const QString &typed) const
{
    QList<Found> queries;
    for (const KeptQuery &kept : keptQueries(m_keys.preferences())) {
        const int rank = matchRank(kept.name, typed);
        if (typed.isEmpty() || rank > 3)
            continue;
        const Destination destination{.workspace = "keys",
                                      .item = {},
                                      .api = m_keys.store().api(),
                                      .query = std::make_shared<QueryText>(kept.text)};
        queries.append(
            {.name = kept.name, .place = tr("Kept query"), .rank = rank, .open = [this, destination] {
                 Workspace::lead(static_cast<QWidget *>(parent()), destination);
             }});
    }
    return queries;
}

/// The last part of a key says most: "limits" means /config/limits more than /limits/eu/1.
QList<Finder::Found> KeyFinder::found() const
{
    const QString typed = m_search.matcher().pattern().text;
    std::vector<std::pair<int, const QByteArray *>> ranked;
    ranked.reserve(m_search.hits().size());
    for (const KeyHit &hit : m_search.hits()) {
        const qsizetype name = hit.key.lastIndexOf(m_separator) + 1;
        const int rank = std::min(matchRank(QString::fromUtf8(hit.key.sliced(name)), typed),
                                  matchRank(QString::fromUtf8(hit.key), typed));
        ranked.emplace_back(std::min(rank, 3), &hit.key);
    }
    const auto shown = std::min<qsizetype>(most, qsizetype(ranked.size()));
    std::ranges::partial_sort(ranked, ranked.begin() + shown, [](const auto &one, const auto &other) {
        return std::tuple(one.first, one.second->size(), *one.second) <
               std::tuple(other.first, other.second->size(), *other.second);
    });
    QList<Found> best = foundQueries(typed);
    for (qsizetype i = 0; i < shown; ++i) {
        const QByteArray key = *ranked[size_t(i)].second;
        best.append(
            {.name = printable(key), .place = {}, .rank = ranked[size_t(i)].first, .open = [this, key] {
                 m_open(key);
             }});
    }
    std::ranges::stable_sort(best, {}, &Found::rank);
    return best.mid(0, most);
}

} // namespace etcdscope
