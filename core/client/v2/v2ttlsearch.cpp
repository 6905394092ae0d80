// SPDX-License-Identifier: Apache-2.0
#include "core/client/v2/v2ttlsearch.h"

#include "core/base/steadytime.h"
#include "core/client/v2/answers.h"
#include "core/client/v2/v2entries.h"

#include <QJsonObject>
#include <QPointer>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr int maxReplays = 20;
constexpr int replayOpenDeadline = 10'000; // milliseconds
// A replayed event follows the headers at once. A refresh has no event, so its poll would wait for ever.
constexpr int replayEventDeadline = 1'500;

/// A member that starts applies its WAL again, and those events get the time that is left at that moment.
/// Returns whether an event that seems to date from `setAt` may be one of them: the member was starting then,
/// and had no leader yet. `statistics` is the answer of /stats/self.
bool mayDateFromRestart(const QDateTime &setAt, const QJsonObject &statistics)
{
    constexpr qint64 longestStart = 60; // seconds; the present leader may have been elected much later
    const auto startOf = [](const QJsonObject &object) {
        return QDateTime::fromString(object.value(QLatin1String("startTime")).toString(), Qt::ISODateWithMs);
    };
    const QDateTime started = startOf(statistics);
    const QDateTime elected = startOf(statistics.value(QLatin1String("leaderInfo")).toObject());
    return started.isValid() && setAt >= started.addSecs(-1) &&
           setAt < std::min(elected, started.addSecs(longestStart));
}

} // namespace

Call<std::optional<qint64>> V2TtlSearch::run(const v2::KeysApi &keys,
                                             const std::shared_ptr<V2TtlCache> &cache, const QByteArray &key,
                                             QObject *parent)
{
    auto *const search = new V2TtlSearch(keys, cache, key, parent);
    search->m_promise.onCancel([search = QPointer<V2TtlSearch>(search)] {
        if (search)
            search->deleteLater();
    });
    return search->m_promise.call();
}

V2TtlSearch::V2TtlSearch(v2::KeysApi keys, std::shared_ptr<V2TtlCache> cache, QByteArray key, QObject *parent)
    : QObject(parent)
    , m_keys(std::move(keys))
    , m_cache(std::move(cache))
    , m_key(std::move(key))
    , m_reading(m_keys.get(m_key, {.isAutomatic = true}))
{
    m_deadline.setSingleShot(true);
    connect(&m_deadline, &QTimer::timeout, this, &V2TtlSearch::finishWithoutEvent);
    m_reading.then(this, [this](const Result<v2::KeysAnswer> &answer) { onKeyRead(answer); });
}

void V2TtlSearch::onKeyRead(const Result<v2::KeysAnswer> &answer)
{
    if (!answer || !answer->node.expiration.isValid()) {
        finish(std::nullopt);
        return;
    }
    m_node = answer->node;
    replayEventOf(m_node);
}

void V2TtlSearch::replayEventOf(const v2::Node &version)
{
    if (const V2TtlCache::Record known = m_cache->find(m_key); known.describes(version)) {
        finish(known.seconds);
        return;
    }
    if (++m_replays > maxReplays) {
        finishWithoutEvent();
        return;
    }
    m_deadline.start(replayOpenDeadline);
    m_poll = m_keys.poll(m_key, {.waitIndex = version.modifiedIndex});
    connect(m_poll.get(), &v2::Poll::opened, this, [this] { m_deadline.start(replayEventDeadline); });
    connect(m_poll.get(), &v2::Poll::finished, this, [this, version](const Result<v2::Response> &response) {
        m_deadline.stop();
        // The next step destroys the poll, so it cannot run inside this signal.
        QMetaObject::invokeMethod(
            this, [this, version, response] { onEventReplayed(version, response); }, Qt::QueuedConnection);
    });
}

void V2TtlSearch::onEventReplayed(const v2::Node &version, const Result<v2::Response> &response)
{
    const Result<v2::KeysAnswer> event = response ? v2::KeysApi::parse(*response) : response.error();
    if (!event || event->node.modifiedIndex != version.modifiedIndex ||
        event->node.expiration != version.expiration) {
        finishWithoutEvent();
        return;
    }
    const qint64 seconds = event->node.timeToLive.value_or(0);
    if (event->previous && V2TtlCache::keepsExpiry(*event))
        replayEventOf(*event->previous);
    else if (seconds <= 0 || m_cache->find(m_key).timeLeftIndex == version.modifiedIndex)
        finishWithoutEvent();
    else
        acceptUnlessRestarted(response->endpoint, version.expiration.addSecs(-seconds), seconds);
}

void V2TtlSearch::acceptUnlessRestarted(const QUrl &endpoint, const QDateTime &setAt, qint64 seconds)
{
    m_statistics = m_keys.client().send({.path = "/stats/self", .endpoint = endpoint, .isAutomatic = true});
    m_statistics.then(this, [this, setAt, seconds](const Result<v2::Response> &response) {
        const Result<QJsonObject> statistics = v2::objectOf(response);
        if (!statistics || mayDateFromRestart(setAt, *statistics)) {
            finishWithoutEvent();
            return;
        }
        m_cache->insert(m_key, {seconds, m_node.modifiedIndex, v2entries::item(m_node, steadyNow()).expires});
        finish(seconds);
    });
}

void V2TtlSearch::finishWithoutEvent()
{
    const V2TtlCache::Record known = m_cache->find(m_key);
    finish(known.fitsRefreshOf(m_node) ? std::optional(known.seconds) : std::nullopt);
}

void V2TtlSearch::finish(std::optional<qint64> seconds)
{
    deleteLater();
    const auto promise = m_promise;
    promise.finish(seconds);
}

} // namespace etcdscope
