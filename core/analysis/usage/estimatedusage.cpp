// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/usage/estimatedusage.h"

#include "core/analysis/usage/deletedsearch.h"
#include "core/analysis/usage/historyestimate.h"
#include "core/analysis/usage/pastversions.h"
#include "core/analysis/usage/proxynamespace.h"
#include "core/base/async/call.h"
#include "core/base/async/foreachcall.h"
#include "core/base/async/onworker.h"
#include "core/base/error.h"
#include "core/edit/writes/keyspace.h"
#include "core/history/revisions/historyspan.h"
#include "core/keys/feed/rangescan.h"
#include "core/store/leases.h"

#include <QObject>
#include <QString>

#include <algorithm>
#include <cstddef>
#include <deque>
#include <utility>

namespace etcdscope {

namespace {

constexpr qsizetype maxUncountedBytes = 16 * 1024 * 1024; // the scan pauses while more await counting
// After this many restarts due to compactions, the estimate avoids another by reading no past revision.
constexpr int maxFreshStarts = 3;

class EstimatedUsage final : public UsageSurvey
{
public:
    EstimatedUsage(KeySpace &keys, EstimateChoice choice)
        : UsageSurvey(Step::Estimating)
        , m_keys(keys)
        , m_choice(std::move(choice))
        , m_span{m_choice.assumedOldest, 0}
    {
        startAttempt();
    }
    Q_DISABLE_COPY_MOVE(EstimatedUsage)

    void stop() override
    {
        if (!isActive())
            return;
        cancelWork();
        setState(State::Stopped);
    }

    [[nodiscard]] qint64 progress() const override { return m_keysRead; }
    [[nodiscard]] qint64 total() const override { return m_keysExpected; }

private:
    using Batch = std::shared_ptr<VersionedBatch>;

    [[nodiscard]] bool mayReadOldRevisions() const { return m_freshStarts < maxFreshStarts; }

    void cancelWork()
    {
        m_stopSource.stop();
        m_stepCall.cancel();
        m_counting.cancel();
        if (m_scan)
            m_scan->stop();
        m_unversioned.clear();
        m_uncounted.clear();
        m_estimate.reset();
    }

    /// Calls `next` when `call` succeeds. If `call` fails, the attempt is restarted or fails.
    template<class Next> void runStep(Call<void> call, Next next)
    {
        m_stepCall = std::move(call).then(this, [this, next](const Result<void> &done) {
            done ? next() : retryOrFail(done.error(), m_choice.ranges.hull().begin);
        });
    }

    void startAttempt()
    {
        m_keysRead = 0;
        if (m_choice.ranges.isEmpty()) {
            runStep(answered<void>(Error{.kind = ErrorKind::PermissionDenied,
                                         .detail = QStringLiteral("the user may read no key")}),
                    [] {});
            return;
        }
        runStep(withoutValue(readHistorySpan(m_keys.store(), m_choice.ranges.front(), m_span.oldest),
                             [this](const HistorySpan &span) { m_span = span; }),
                [this] { requestMemberStatus(); });
    }

    void requestMemberStatus()
    {
        if (!m_choice.askMember) {
            startScan();
            return;
        }
        runStep(m_choice.askMember().transform([this](const Result<MemberStatus> &status) {
            if (status)
                m_choice.member = *status;
            return Result<void>();
        }),
                [this] { startScan(); });
    }

    void startScan()
    {
        if (m_span.oldest > std::max<qint64>(m_choice.assumedOldest, 1))
            m_choice.deleted.clear();
        m_stopSource.restart();
        m_estimate = std::make_shared<HistoryEstimate>(m_choice, m_span, m_keys.index().separator(),
                                                       m_stopSource.token());
        m_keysExpected = m_keys.feed().totalKeys();
        m_heldBytes = 0;
        m_isScanned = false;
        using enum RangeScan::Consistency;
        m_scan = std::make_unique<RangeScan>(m_keys.store(), m_keys.index(),
                                             mayReadOldRevisions() ? OnePosition : Newest);
        m_scan->setGentle(true);
        connect(m_scan.get(), &RangeScan::received, this, &EstimatedUsage::enqueueBatch);
        connect(m_scan.get(), &RangeScan::finished, this, [this](const std::optional<Error> &error) {
            m_isScanned = !error;
            error ? retryOrFail(*error, m_scan->failedAt()) : processBatches();
        });
        m_scan->start(m_choice.ranges, {mayReadOldRevisions() ? m_span.newest : 0});
    }

    void enqueueBatch(EntryBatch &entries)
    {
        const Batch batch = std::make_shared<VersionedBatch>();
        batch->entries.swap(entries);
        m_keysRead += batch->entries.size();
        m_heldBytes += batch->entries.memorySize();
        if (mayReadOldRevisions())
            m_unversioned.push_back(batch);
        else
            m_uncounted.push_back(batch);
        if (m_heldBytes > maxUncountedBytes)
            m_scan->setPaused(true);
        processBatches();
    }

    /// For each queued batch, reads its keys' versions at the oldest revision, then counts it on a worker.
    void processBatches()
    {
        if (!m_stepCall.isActive() && !m_unversioned.empty()) {
            runStep(readOldestVersions(m_keys.store(), m_unversioned.front(), m_span.oldest, this), [this] {
                m_uncounted.push_back(m_unversioned.front());
                m_unversioned.pop_front();
                processBatches();
            });
        }
        if (!m_counting.isActive() && !m_uncounted.empty())
            countBatchesOnWorker();
        if (m_heldBytes == 0 && std::exchange(m_isScanned, false))
            sampleHotKeys();
    }

    void countBatchesOnWorker()
    {
        m_counting = onWorker(
            this,
            [estimate = m_estimate, batches = std::exchange(m_uncounted, {})]() mutable {
                qsizetype bytes = 0;
                for (const Batch &batch : std::exchange(batches, {})) {
                    estimate->add(*batch);
                    bytes += batch->entries.memorySize();
                }
                return bytes;
            },
            [this](qsizetype bytes) {
                m_heldBytes -= bytes;
                processBatches();
                if (m_heldBytes < maxUncountedBytes / 2)
                    m_scan->setPaused(false);
            });
    }

    void sampleHotKeys()
    {
        const auto sample = [this, estimate = m_estimate](size_t i) {
            return withoutValue(
                samplePastVersions(m_keys.store(), estimate->hotKeys()[i].entry, m_span.oldest, this),
                [estimate, i](const std::vector<PastVersion> &past) {
                    if (!past.empty())
                        estimate->hotKeys()[i].past = past;
                });
        };
        runStep(forEachCall(mayReadOldRevisions() ? m_estimate->hotKeys().size() : 0, 2, this, sample),
                [this] {
                    runStep(onWorker<void>(this,
                                           [estimate = m_estimate] {
                                               estimate->addHotKeys();
                                               return Result<void>();
                                           }),
                            [this] { countLeases(); });
                });
    }

    /// Counts the leases by listing their IDs, which transfers a sixth of their size. Ignores an error.
    void countLeases()
    {
        if (!m_choice.leases) {
            checkNamespace();
            return;
        }
        runStep(m_choice.leases->list().transform([this](const Result<std::vector<qint64>> &ids) {
            if (ids)
                m_estimate->addLeases(std::ssize(*ids));
            return Result<void>();
        }),
                [this] { checkNamespace(); });
    }

    /// Checks for a namespacing gRPC proxy. Keys of other namespaces would be mistaken for deleted keys.
    void checkNamespace()
    {
        if (!m_choice.members) {
            findDeleted();
            return;
        }
        runStep(withoutValue(mayBeNamespaced(m_keys.store(), *m_choice.members),
                             [this](bool isNamespaced) {
                                 if (isNamespaced)
                                     m_estimate->markNamespaced();
                             }),
                [this] { findDeleted(); });
    }

    void findDeleted()
    {
        m_deleted.clear();
        if (!mayReadOldRevisions() || !m_estimate->hasMuchUnexplainedSpace()) {
            checkForCompaction();
            return;
        }
        runStep(withoutValue(findDeletedKeys(m_keys.store(), m_estimate->survivingKeyCounts(),
                                             m_keys.index().separator(), this),
                             [this](const std::vector<DeletedFolder> &found) { m_deleted = found; }),
                [this] { checkForCompaction(); });
    }

    /// Reads at the oldest revision again, to detect a compaction that has removed history already counted.
    void checkForCompaction()
    {
        if (!mayReadOldRevisions()) {
            finish();
            return;
        }
        runStep(withoutValue(m_keys.store().get(probeKey(m_keys.store(), m_choice.ranges.front()),
                                                {.at = {m_span.oldest}, .isAutomatic = true})),
                [this] { finish(); });
    }

    void finish()
    {
        m_counting = onWorker(
            this,
            [estimate = std::exchange(m_estimate, {}), deleted = m_deleted]() mutable {
                return std::make_shared<const UsageReport>(std::exchange(estimate, {})->finish(deleted));
            },
            [this](const std::shared_ptr<const UsageReport> &report) {
                m_report = report;
                setState(State::Finished);
            });
    }

    /// `key` identifies the range whose read failed. If permission was denied, the next attempt skips it.
    void retryOrFail(const Error &error, const QByteArray &key)
    {
        const KeyRange *const range = m_choice.ranges.find(key);
        cancelWork();
        if (error.kind == ErrorKind::Compacted && m_freshStarts++ <= maxFreshStarts) {
            startAttempt();
        } else if (error.kind == ErrorKind::PermissionDenied && range && m_choice.ranges.size() > 1) {
            m_choice.ranges = m_choice.ranges.without(*range);
            startAttempt();
        } else {
            m_error = error;
            setState(State::Failed);
        }
    }

    KeySpace &m_keys;
    EstimateChoice m_choice;
    HistorySpan m_span;
    StopSource m_stopSource; // of m_estimate, which many worker calls use
    std::shared_ptr<HistoryEstimate> m_estimate;
    std::unique_ptr<RangeScan> m_scan;
    std::deque<Batch> m_unversioned;
    std::vector<Batch> m_uncounted;
    std::vector<DeletedFolder> m_deleted;
    Call<void> m_stepCall;
    Call<void> m_counting;
    qsizetype m_heldBytes = 0; // the memory of the batches that are not counted yet
    qint64 m_keysRead = 0;
    qint64 m_keysExpected = 0;
    int m_freshStarts = 0;
    bool m_isScanned = false;
};

} // namespace

std::unique_ptr<UsageSurvey> estimateUsage(KeySpace &keys, EstimateChoice choice)
{
    return std::make_unique<EstimatedUsage>(keys, std::move(choice));
}

} // namespace etcdscope
