// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/writeobserver.h"

#include "core/analysis/timeline/compactionlog.h"
#include "core/analysis/timeline/keysobserver.h"
#include "core/analysis/timeline/timeline.h"
#include "core/analysis/usage/sessionusage.h"
#include "core/base/async/job.h"
#include "core/client/net/networkaccess.h"
#include "core/client/net/operation.h"
#include "core/connections/session/link.h"
#include "core/connections/session/session.h"

#include <QDateTime>
#include <QList>
#include <QPointer>
#include <QString>
#include <QTimer>

#include <algorithm>
#include <map>
#include <optional>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

/// The API, v2 or v3, whose keys the request may change. Empty if it changes no keys.
std::optional<Api> apiWrittenBy(const Operation &operation)
{
    const QByteArray &method = operation.method;
    if (!operation.mutates)
        return std::nullopt;
    if (method.endsWith(" /v2/keys"))
        return Api::V2;
    if (method.endsWith("KV/Txn") || method.endsWith("KV/Put") || method.endsWith("KV/DeleteRange") ||
        method.endsWith("/LeaseRevoke"))
        return Api::V3;
    return std::nullopt;
}

bool isCompactionCall(const Operation &operation)
{
    return operation.method.endsWith("KV/Compact");
}

class WriteObserver final : public QObject
{
public:
    WriteObserver(Session &ofSession, Timeline &toTimeline, SessionUsage *ofUsage)
        : session(ofSession)
        , timeline(toTimeline)
        , usage(ofUsage)
        , compactions(toTimeline)
    {
        for (Link *const link : session.links())
            addKeysObserver(link);
        connect(&session, &Session::linkAdded, this, [this](Link *link) { addKeysObserver(link); });
        connect(&session.network(), &NetworkAccess::operationStarted, this,
                [this](const Operation &operation) {
                    if (apiWrittenBy(operation))
                        writesUnderWay[operation.id] = operation.started.toMSecsSinceEpoch();
                    else if (isCompactionCall(operation))
                        ++compactionsUnderWay;
                });
        connect(&session.network(), &NetworkAccess::operationFinished, this,
                [this](const Operation &operation) { recordFinishedOperation(operation); });
        connect(&session.jobs(), &JobList::changed, this, [this] { recordFinishedSnapshots(); });
        if (usage)
            connectCompactions();
        connect(&timer, &QTimer::timeout, this, [this] { tick(); });
        timer.start(1'000);
    }

    void addKeysObserver(Link *link)
    {
        observers[link->api()] =
            std::make_unique<KeysObserver>(link->keys(), timeline, link == session.firstLink());
    }

    void connectCompactions()
    {
        usage->startPollingCompactions();
        const LiveFeed &feed = session.firstLink()->keys().feed();
        connect(&feed, &LiveFeed::historyReplaced, this, [this] { compactions.clear(); });
        connect(
            usage, &SessionUsage::historySpanRead, this,
            [this](qint64 oldest, qint64 newest, qint64 askedAt) {
                // Ignore the oldest revision while this tab compacts, or another client would get the credit.
                if (compactionsUnderWay == 0)
                    compactions.addReading({oldest, newest, askedAt, QDateTime::currentMSecsSinceEpoch()});
            });
    }

    void tick()
    {
        constexpr qint64 minWait = 500;
        constexpr qint64 maxWait = 5'000;
        const qint64 now = QDateTime::currentMSecsSinceEpoch();
        qint64 undecidedSince = now - minWait;
        if (!writesUnderWay.empty())
            undecidedSince = std::clamp(writesUnderWay.begin()->second, now - maxWait, undecidedSince);
        for (const auto &[api, observer] : observers)
            observer->tick(now, undecidedSince);
    }

    void recordFinishedOperation(const Operation &operation)
    {
        const qint64 now = QDateTime::currentMSecsSinceEpoch();
        writesUnderWay.erase(operation.id);
        if (isCompactionCall(operation))
            compactionsUnderWay = std::max(compactionsUnderWay - 1, 0);
        if (!operation.mutates || operation.error || operation.cancelled)
            return;
        if (const std::optional<Api> api = apiWrittenBy(operation)) {
            const auto found = observers.find(*api);
            if (found != observers.end() && !(operation.txn && operation.txn->compareFailed))
                found->second->addOwnRevision(operation.revision);
        } else if (isCompactionCall(operation) && usage) {
            compactions.markOwnCompaction(now);
            usage->checkCompaction();
        } else if (operation.method.startsWith("etcdserverpb.Auth/") ||
                   operation.method.contains(" /v2/auth/")) {
            recordAccessChange(now);
        }
    }

    /// Merges user and role changes less than 30 s apart into one event: one action can take several calls.
    void recordAccessChange(qint64 now)
    {
        constexpr qint64 maxPause = 30'000;
        if (access.id != 0 && now >= access.latest && now - std::max(access.latest, access.end) < maxPause) {
            access.end = now;
            timeline.update(access);
            return;
        }
        access = ownAction(u"access"_s, now);
        access.id = timeline.add(access);
    }

    void recordFinishedSnapshots()
    {
        for (Job *const job : session.jobs().all()) {
            if (job->type() != Job::Type::Snapshot || job->state() != Job::State::Finished ||
                toldSnapshots.contains(job))
                continue;
            toldSnapshots.removeAll(nullptr);
            toldSnapshots.append(job);
            TimelineEvent event = ownAction(u"snapshot"_s, QDateTime::currentMSecsSinceEpoch());
            event.bytes = job->progress();
            timeline.add(event);
        }
    }

    [[nodiscard]] static TimelineEvent ownAction(const QString &words, qint64 now)
    {
        return {.kind = TimelineEvent::Kind::OwnAction,
                .source = TimelineEvent::Source::You,
                .earliest = now,
                .latest = now,
                .words = words};
    }

    Session &session;
    Timeline &timeline;
    std::map<Api, std::unique_ptr<KeysObserver>> observers;
    std::map<quint64, qint64> writesUnderWay; // the start time of each write, by operation id
    SessionUsage *const usage;                // null for v2, which keeps no history
    CompactionLog compactions;
    int compactionsUnderWay = 0;
    TimelineEvent access;
    QList<QPointer<Job>> toldSnapshots;
    QTimer timer;
};

} // namespace

std::unique_ptr<QObject> observeWrites(Session &session, Timeline &timeline, SessionUsage *usage)
{
    return std::make_unique<WriteObserver>(session, timeline, usage);
}

} // namespace etcdscope
