// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/exportpreview.h"

#include "core/edit/keyspace.h"
#include "core/keys/keyindex.h"
#include "core/keys/livefeed.h"
#include "core/store/keyrange.h"
#include "core/store/keystore.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

ExportPreview::ExportPreview(QObject *parent)
    : QObject(parent)
{
    m_pause.setSingleShot(true);
    m_pause.setInterval(300);
    m_follow.setSingleShot(true);
    m_follow.setInterval(1'000);
    connect(&m_pause, &QTimer::timeout, this, &ExportPreview::askServer);
    connect(&m_walk, &Slicer::finished, this, &ExportPreview::finish);
    connect(&m_follow, &QTimer::timeout, this, [this] {
        if (isIndexCurrent() && m_keySet != m_keys->index().keySet())
            count();
        else
            m_follow.start();
    });
}

ExportPreview::~ExportPreview() = default;

void ExportPreview::start(KeySpace &keys, const Query &query)
{
    cancel();
    m_keys = &keys;
    m_query = query;
    m_matcher = KeyMatcher(query.search);
    m_outcome.reset();
    connect(&keys, &KeySpace::closing, this, &ExportPreview::cancel);
    count();
}

void ExportPreview::cancel()
{
    if (m_keys)
        m_keys->disconnect(this);
    m_keys = nullptr;
    m_pause.stop();
    m_follow.stop();
    m_walk.cancel();
    m_listing.reset();
}

bool ExportPreview::isIndexCurrent() const
{
    const LiveFeed &feed = m_keys->feed();
    return !m_query.choice.at.isValid() && feed.isComplete() &&
           (feed.state() == LiveFeed::State::Live || !m_keys->store().features().changes);
}

void ExportPreview::count()
{
    const StoreFeatures features = m_keys->store().features();
    const KeyIndex &index = m_keys->index();
    m_ranges = m_query.choice.ranges.within(m_keys->feed().ranges());
    m_range = 0;
    m_nextKey.clear();
    m_total.reset();
    m_seen = 0;
    m_found = {.certainty = Certainty::Exact};
    m_keySet = isIndexCurrent() ? std::optional(index.keySet()) : std::nullopt;
    if (!m_keySet && features.pages) {
        m_total = 0;
        m_pause.start();
        return;
    }
    // No listing has the hidden keys of v2, so the index lacks them.
    const auto isHidden = [](const KeyRange &range) { return range.begin.contains("/_"); };
    if (!m_keySet || !m_query.choice.hidden.isEmpty() ||
        (features.hiddenKeys && std::ranges::any_of(m_ranges, isHidden)))
        m_found.certainty = Certainty::Unknown;
    if (m_matcher.isEmpty() && !m_ranges.isEmpty()) {
        const QByteArray &prefix = m_ranges.front().begin;
        const std::optional<DirectoryId> directory = index.findDirectory(prefix);
        if (directory && m_ranges == KeyRanges(KeyRange::prefix(prefix)))
            m_total = index.keyCount(*directory);
    }
    m_walk.start([this] { return walkSome(); });
}

bool ExportPreview::walkSome()
{
    if (m_range == m_ranges.size() || (m_total && m_found.names.size() == maxNames))
        return false;
    const KeyRange &range = m_ranges[m_range];
    int left = m_matcher.isEmpty() ? 1'000 : 20; // an expression may take a millisecond for one key
    const QByteArray from = std::max(range.begin, std::exchange(m_nextKey, {}));
    m_keys->index().visit(from, [&](QByteArrayView key, const KeyIndex::Row &) {
        if (!range.contains(key))
            return false;
        take(key);
        if (--left == 0)
            m_nextKey = successorOf(key.toByteArray());
        return left > 0;
    });
    if (left > 0)
        ++m_range;
    return true;
}

void ExportPreview::askServer()
{
    constexpr qsizetype searchedNames = 1'000;
    constexpr std::size_t maxRequests = 20; // a selection can have thousands of ranges
    if (m_range < m_ranges.size() && m_range == maxRequests)
        m_found.certainty = Certainty::Unknown;
    if (m_range == std::min(m_ranges.size(), maxRequests)) {
        finish();
        return;
    }
    m_listing = m_keys->store().list({.range = m_ranges[m_range++],
                                      .limit = m_matcher.isEmpty() ? maxNames : searchedNames,
                                      .at = m_query.choice.at,
                                      .keysOnly = true});
    connect(m_listing.get(), &Listing::finished, this, &ExportPreview::takeAnswer);
}

void ExportPreview::takeAnswer(const std::optional<Error> &error)
{
    Listing *const listing = m_listing.release();
    listing->setParent(&m_keys->store()); // it is still emitting, and must not outlive the store
    listing->deleteLater();
    if (error) {
        m_found = {.error = error};
        finish();
        return;
    }
    m_total = m_total.value_or(0) + listing->total();
    for (qsizetype i = 0; i < listing->pending().size(); ++i)
        take(listing->pending().key(i));
    askServer();
}

void ExportPreview::take(QByteArrayView key)
{
    ++m_seen;
    if (!m_matcher.isEmpty() && m_matcher.match(key) == KeyMatcher::Answer::No)
        return;
    ++m_found.keys;
    if (m_found.names.size() < maxNames)
        m_found.names += key.toByteArray();
}

void ExportPreview::finish()
{
    const qint64 total = m_total.value_or(m_seen);
    // A search can still match the keys whose names were not seen, and those whose values it reads.
    const qint64 undecided = total - (m_query.searchesValues ? m_found.keys : m_seen);
    m_found.keys = m_matcher.isEmpty() ? total : m_found.keys + undecided;
    if (!m_matcher.isEmpty() && undecided > 0 && m_found.certainty == Certainty::Exact)
        m_found.certainty = Certainty::AtMost;
    m_outcome = std::exchange(m_found, {});
    if (!m_query.choice.at.isValid())
        m_follow.start();
    emit changed();
}

} // namespace etcdscope
