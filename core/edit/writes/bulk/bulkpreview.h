// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/base/error.h"
#include "core/edit/writes/bulk/bulkplan.h"
#include "core/keys/search/rowfilter.h"

#include <QObject>

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class KeyStore;
class RangeScan;

/// The kinds of bulk operations.
enum class BulkKind { Delete, Duplicate, Rename };

/// Reads the keys of a bulk operation from the cluster, all at one revision. It also reads the values, unless
/// they are too large for the journal; the journal needs them to undo the operation. The caller owns the
/// preview, and destroying it cancels the reading.
class BulkPreview final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(BulkPreview)

public:
    enum class State { Reading, Ready, Failed, Cancelled };
    /// Answers for each key of the batch, which has its value, whether it belongs to the operation.
    using Filter = std::function<Call<std::vector<bool>>(std::shared_ptr<const EntryBatch> batch)>;

    /// `journalLimit` is Journal::byteLimit().
    BulkPreview(KeyStore &store, BulkScope scope, BulkKind kind, qsizetype journalLimit,
                QObject *parent = nullptr);
    ~BulkPreview() override;

    /// Only for BulkKind::Delete. Call it before start().
    void setFilter(Filter filter) { m_filter = std::move(filter); }
    /// Call it before start(). The plan counts as filtered only if `rows` leaves a key out.
    void setRowFilter(RowFilter rows) { m_rows = std::move(rows); }
    /// Starts reading. Called again, it starts over at a newer revision.
    void start();
    /// Stops reading. finished() is not emitted.
    void cancel();

    [[nodiscard]] State state() const { return m_state; }
    [[nodiscard]] const std::optional<Error> &error() const { return m_error; }
    /// With those that the filter has left out.
    [[nodiscard]] qint64 keysRead() const { return m_plan->size() + m_leftOut; }
    /// The number of keys in those parts of the scope that were begun so far; 0 = unknown.
    [[nodiscard]] qint64 keysExpected() const;
    /// The keys that were read so far, in order. The plan is complete in the state Ready.
    [[nodiscard]] std::shared_ptr<const BulkPlan> plan() const { return m_plan; }
    /// Whether the journal has room for all keys of the operation, so that it can be undone.
    [[nodiscard]] bool fitsJournal() const { return m_plan->hasValues(); }
    /// What the operation takes of the journal; 0 if it does not fit.
    [[nodiscard]] qsizetype bytesInJournal() const { return fitsJournal() ? m_journalBytes : 0; }

signals:
    /// The reading begins, also when it starts over by itself.
    void started();
    void progressed();
    /// Emitted once after each start(), with the state Ready or Failed.
    void finished();

private:
    void receive(const EntryBatch &batch);
    void filterNext();
    void take(const EntryBatch &batch, const std::vector<bool> &taken = {});
    void ended(const std::optional<Error> &error);

    KeyStore &m_store;
    const BulkScope m_scope;
    const BulkKind m_kind;
    const qsizetype m_journalLimit;
    std::shared_ptr<BulkPlan> m_plan;
    std::unique_ptr<RangeScan> m_reader;
    State m_state = State::Cancelled;
    std::optional<Error> m_error;
    qsizetype m_journalBytes = 0;
    int m_restarts = 0;
    Filter m_filter;
    std::deque<std::shared_ptr<const EntryBatch>> m_unfiltered;
    quint32 m_part = 0; // of the scope, in which the last key was
    Call<std::vector<bool>> m_filtering;
    qint64 m_leftOut = 0;
    RowFilter m_rows;
};

} // namespace etcdscope
