// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/exportpreview.h"

#include "core/edit/writes/keyspace.h"
#include "core/keys/feed/livefeed.h"
#include "core/keys/index/keyindex.h"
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
    connect(&m_pause, &QTimer::timeout, this,
            [this] { m_choice.isFiltered() ? readMatches() : requestNextRange(); });
    connect(&m_walk, &Slicer::finished, this, &ExportPreview::finish);
    connect(&m_follow, &QTimer::timeout, this, [this] {
        if (isIndexCurrent() && m_keySet != m_keys->index().keySet())
            startCountingKeys();
        else
            m_follow.start();
    });
}

ExportPreview::~ExportPreview() = default;

void ExportPreview::start(KeySpace &keys, const SourceChoice &choice)
{
    cancel();
    m_keys = &keys;
    m_choice = choice;
    m_choice.namesOnly = true;
    m_outcome.reset();
    connect(&keys, &KeySpace::closing, this, &ExportPreview::cancel);
    startCountingKeys();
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
    m_reading.cancel();
    m_matches.reset();
}

bool ExportPreview::isIndexCurrent() const
{
    const LiveFeed &feed = m_keys->feed();
    return !m_choice.at.isValid() && feed.isComplete() &&
           (feed.state() == LiveFeed::State::Live || !m_keys->store().features().changes);
}

void ExportPreview::startCountingKeys()
{
    const StoreFeatures features = m_keys->store().features();
    const KeyIndex &index = m_keys->index();
    m_ranges = m_choice.ranges.within(m_keys->feed().ranges());
    m_range = 0;
    m_nextKey.clear();
    m_total.reset();
    m_found = {.isExact = true};
    if (m_choice.isFiltered()) {
        m_pause.start();
        return;
    }
    m_keySet = isIndexCurrent() ? std::optional(index.keySet()) : std::nullopt;
    if (!m_keySet && features.pages) {
        m_total = 0;
        m_pause.start();
        return;
    }
    // The v2 API never lists hidden keys (names that begin with '_'), so the index cannot count them.
    const auto isHidden = [](const KeyRange &range) { return range.begin.contains("/_"); };
    if (!m_keySet || !m_choice.hidden.isEmpty() ||
        (features.hiddenKeys && std::ranges::any_of(m_ranges, isHidden)))
        m_found.isExact = false;
    if (!m_ranges.isEmpty()) {
        const QByteArray &prefix = m_ranges.front().begin;
        const std::optional<DirectoryId> directory = index.findDirectory(prefix);
        if (directory && m_ranges == KeyRanges(KeyRange::prefix(prefix)))
            m_total = index.keyCount(*directory);
    }
    m_walk.start([this] { return countNextKeysInIndex(); });
}

bool ExportPreview::countNextKeysInIndex()
{
    if (m_range == m_ranges.size() || (m_total && m_found.names.size() == maxNames))
        return false;
    const KeyRange &range = m_ranges[m_range];
    int left = 1'000;
    const QByteArray from = std::max(range.begin, std::exchange(m_nextKey, {}));
    m_keys->index().visit(from, [&](QByteArrayView key, const KeyIndex::Row &) {
        if (!range.contains(key))
            return false;
        countKey(key);
        if (--left == 0)
            m_nextKey = successorOf(key.toByteArray());
        return left > 0;
    });
    if (left > 0)
        ++m_range;
    return true;
}

void ExportPreview::requestNextRange()
{
    constexpr std::size_t maxRequests = 20; // one for each range; with more, the count is unknown
    if (m_range < m_ranges.size() && m_range == maxRequests)
        m_found.isExact = false;
    if (m_range == std::min(m_ranges.size(), maxRequests)) {
        finish();
        return;
    }
    m_listing = m_keys->store().list(
        {.range = m_ranges[m_range++], .limit = maxNames, .at = m_choice.at, .keysOnly = true});
    connect(m_listing.get(), &Listing::finished, this, &ExportPreview::countListedKeys);
}

void ExportPreview::countListedKeys(const std::optional<Error> &error)
{
    Listing *const listing = m_listing.release();
    // The listing is emitting its signal, so delete it later. Its new parent ensures that it is deleted
    // before the store is gone.
    listing->setParent(&m_keys->store());
    listing->deleteLater();
    if (error) {
        m_found = {.error = error};
        finish();
        return;
    }
    m_total = m_total.value_or(0) + listing->total();
    for (qsizetype i = 0; i < listing->pending().size(); ++i)
        countKey(listing->pending().key(i));
    requestNextRange();
}

void ExportPreview::readMatches()
{
    if (!m_matches)
        m_matches = KeySource::open(m_choice, m_keys);
    m_reading = m_matches->next();
    m_reading.then(this, [this](const Result<SharedPart> &part) {
        if (part && *part) {
            for (qsizetype i = 0; i < (*part)->keys.size(); ++i)
                countKey((*part)->keys.key(i));
            return readMatches();
        }
        if (part)
            m_found.tally = m_matches->facts().tally;
        else
            m_found = {.error = part.error()};
        finish();
    });
}

void ExportPreview::countKey(QByteArrayView key)
{
    ++m_found.keys;
    if (m_found.names.size() < maxNames)
        m_found.names += key.toByteArray();
}

void ExportPreview::finish()
{
    m_found.keys = m_total.value_or(m_found.keys);
    m_outcome = std::exchange(m_found, {});
    if (!m_choice.at.isValid() && !m_choice.isFiltered())
        m_follow.start();
    emit keyCountUpdated();
}

} // namespace etcdscope
