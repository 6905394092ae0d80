// SPDX-License-Identifier: Apache-2.0
#include "core/kubernetes/apiserverprefixes.h"

#include "core/base/result.h"
#include "core/edit/writes/keyspace.h"
#include "core/keys/feed/livefeed.h"
#include "core/keys/feed/watchedchanges.h"
#include "core/keys/index/keyindex.h"
#include "core/kubernetes/prefixscan.h"
#include "core/values/kubernetes/knownkeys.h"
#include "core/values/kubernetes/resourcepath.h"
#include "core/values/kubernetes/valuemarks.h"

#include <QByteArray>
#include <QByteArrayView>

#include <deque>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

constexpr int lookingPause = 500; // milliseconds between two scans
constexpr int pauseAfterError = 5'000;

/// The ranges to scan when the index is incomplete: the standard API server prefixes that it has, and the
/// folders named "namespaces/" or "events/" among its first 10,000 rows.
KeyRanges foldersNamedLikeApiServers(const KeyIndex &index)
{
    std::vector<KeyRange> ranges;
    for (const QByteArray &usual : usualApiServerPrefixes()) {
        if (index.findDirectory(usual))
            ranges.push_back(KeyRange::prefix(usual));
    }
    int rowsLeft = 10'000;
    for (std::deque<DirectoryId> folders{rootDirectory}; !folders.empty(); folders.pop_front()) {
        const DirectoryId folder = folders.front();
        for (int i = 0; i < index.rowCount(folder) && rowsLeft-- > 0; ++i) {
            const KeyIndex::Row row = index.row(folder, i);
            if (!row.isDirectory())
                continue;
            if (isFolderOfEveryApiServer(row.label))
                ranges.push_back(KeyRange::prefix(index.prefix(row.directory)));
            else
                folders.push_back(row.directory);
        }
    }
    return KeyRanges(std::move(ranges));
}

} // namespace

Call<QByteArrayList> findApiServerPrefixes(KeyStore &store, const KeyRanges &readable)
{
    return scanForPrefixes(store, nullptr, readable);
}

ApiServerPrefixes::ApiServerPrefixes(KeySpace &keys)
    : m_keys(keys)
{
    m_pause.setSingleShot(true);
    connect(&m_pause, &QTimer::timeout, this, &ApiServerPrefixes::startScan);
    const LiveFeed *const feed = &keys.feed();
    const auto noteLoading = [this] {
        if (m_keySet != m_keys.index().keySet() || !m_isKnown)
            scheduleScan();
    };
    connect(feed, &LiveFeed::stateChanged, this, noteLoading);
    connect(feed, &LiveFeed::firstRows, this, noteLoading);
    connect(feed, &LiveFeed::progressed, this, [feed, noteLoading] {
        if (feed->mode() == LoadMode::OnDemand)
            noteLoading();
    });
    connect(feed, &LiveFeed::changesTaken, this, &ApiServerPrefixes::scanIfObjectsAppear);
    scheduleScan();
}

void ApiServerPrefixes::scanIfObjectsAppear(const WatchedChanges &changes)
{
    for (qsizetype i = changes.begin; i < changes.end && !m_isWanted; ++i) {
        const QByteArrayView key = changes.batch->key(i);
        const QByteArrayView start = changes.batch->value(i); // only the first bytes of the value
        if ((hasObjectMagic(start) || beginsWithObjectType(start)) &&
            !ResourcePath::belowAny(m_prefixes, key) && ResourcePath::guessed(key))
            scheduleScan();
    }
}

void ApiServerPrefixes::scheduleScan()
{
    m_isWanted = true;
    if (!m_pause.isActive() && !m_looking.isActive())
        m_pause.start(0);
}

void ApiServerPrefixes::startScan()
{
    const LiveFeed &feed = m_keys.feed();
    const KeyIndex &index = m_keys.index();
    const bool isLoaded = feed.isComplete() || feed.state() == LiveFeed::State::Live;
    if (!std::exchange(m_isWanted, false) || (!isLoaded && index.rowCount(rootDirectory) == 0))
        return;
    m_keySet = index.keySet();
    const bool isWhole = feed.isComplete();
    const bool isFinal = isLoaded || feed.state() != LiveFeed::State::Loading;
    m_looking = isWhole ? scanForPrefixes(m_keys.store(), &index, feed.ranges())
                        : scanForPrefixes(m_keys.store(), nullptr,
                                          feed.ranges().within(foldersNamedLikeApiServers(index)));
    m_looking.then(this,
                   [this, isFinal](const Result<QByteArrayList> &found) { applyScanResult(found, isFinal); });
}

void ApiServerPrefixes::applyScanResult(const Result<QByteArrayList> &found, bool isFinal)
{
    if (!found) {
        m_error = found.error();
        m_keySet.reset();
        m_isWanted = m_isWanted || m_error->mayPass();
        m_pause.start(pauseAfterError);
        emit scanResultChanged();
        return;
    }
    // A scan made while keys were loading may have missed prefixes. Ignore its result, unless it has found
    // some and no earlier scan has succeeded.
    if (!isFinal && (m_isKnown || found->isEmpty())) {
        m_keySet.reset();
        m_pause.start(0);
        return;
    }
    m_pause.start(lookingPause);
    const bool isNews = !m_isKnown || m_error || m_prefixes != *found;
    m_prefixes = *found;
    m_isKnown = true;
    m_error.reset();
    if (!isFinal)
        m_keySet.reset();
    m_keys.guard().setFoundPrefixes(m_prefixes);
    if (isNews)
        emit scanResultChanged();
}

} // namespace etcdscope
