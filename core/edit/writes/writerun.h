// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/backoff.h"
#include "core/base/async/job.h"
#include "core/edit/writes/guard/writereview.h"
#include "core/edit/writes/journal.h"
#include "core/edit/writes/write.h"
#include "core/edit/writes/writeoutcome.h"
#include "core/store/keystore.h"

#include <QTimer>

#include <array>
#include <deque>
#include <list>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class LiveFeed;
class UploadWindow;
struct WriteBatch;

/// Commits any number of writes. All of them go in one transaction if it has room for them, otherwise in
/// several transactions. A store without transactions gets one write at a time. On a remote link, an
/// UploadWindow limits the size of these several transactions and the bytes in flight.
///
/// Every write compares the key with what the person saw, so that a change by somebody else is never
/// overwritten. If the answer to a transaction is lost, the run reads the keys to find out what happened. The
/// run adds to the journal what it has written. Where the journal is kept on disk, nothing is sent before the
/// former values are there.
///
/// After a lost connection, the address may lead to a restored backup. So the run sends nothing until the
/// feed has confirmed the history; only a single save does not wait for that. A run that has given up reads
/// its keys with an unknown outcome by itself once the feed is live, and writes nothing then.
///
/// With AllOrNothing, the run is also Stopped when a key was not as expected or was denied, and Failed if the
/// server finds the transaction too large. resume() then writes the other groups, or writes in several
/// transactions. The run is Finished when every group has its outcome. KeyWriter, BulkRunner and larger jobs
/// own the runs; only a BulkRun is in the JobList.
class WriteRun : public Job
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(WriteRun)

public:
    /// What the run does when a write fails.
    enum class Persistence {
        /// It reports the failure and does not send the write again, because a person can decide what to do.
        Once,
        /// For writes that fit into one transaction. It sends them again after a fault that may pass, and
        /// writes none of them after a conflict.
        AllOrNothing,
        /// It sends the write again after a fault that may pass, and skips groups with a conflict.
        UntilDone,
    };

    using Outcome = KeyOutcome;
    static constexpr int outcomeCount = 7;

    /// A group that was not done.
    struct Exception
    {
        QByteArray key; ///< the first of the group
        Outcome outcome;
        std::optional<Error> error;  ///< for Refused and Unknown
        std::optional<Entry> theirs; ///< the key as it was read afterwards; only with Persistence::Once
        bool isLeaseDenied = false;  ///< for Refused: see Denial::Lease
    };
    static constexpr size_t mostExceptions = 1'000; ///< in exceptions(); count() has no such limit

    /// `journal` is borrowed.
    WriteRun(WriteReview review, Journal &journal, Persistence persistence, QObject *parent = nullptr);
    ~WriteRun() override;

    /// Sends a transaction only after the one before has ended. Call it before start().
    void keepOrder() { m_mostFlights = 1; }
    /// Sends each group in a transaction of its own. Call it before start().
    void keepGroupsApart() { m_largestBatch = 1; }
    /// Makes the run one part of a larger job, whose parts share `window`. Even writes that fit into one
    /// transaction may then take several. Call it before start().
    void shareWindow(std::shared_ptr<UploadWindow> window);
    /// Sends the first writes before it returns, unless the journal is kept on disk or the review takes
    /// longer. If the user declines its question, the run fails; resume() asks again.
    void start();
    /// Sends nothing more. The run comes to rest when all open transactions have ended, or after a second.
    /// On a slow link it also waits for the bytes in flight.
    void stop() final;
    void resume() final;
    /// True in the states Stopped and Failed, except with Persistence::Once or after forgetHistory().
    [[nodiscard]] bool canResume() const override;
    /// Adds the groups with an unknown outcome to the journal. Call it once, for a run that will not be
    /// resumed.
    void journalUnknown();
    /// Stops the run for good. To be called when a backup was restored: the revisions in the writes then
    /// belong to another history.
    void forgetHistory();
    [[nodiscard]] bool isOfAnotherHistory() const { return m_isOfAnotherHistory; }

    /// Unique among all runs with the same journal.
    [[nodiscard]] quint64 id() const { return m_tag.id; }
    [[nodiscard]] const std::optional<Error> &error() const { return m_error; }
    /// The number of groups. All counts below are groups, not writes.
    [[nodiscard]] qint64 total() const final { return qint64(m_outcomes.size()); }
    [[nodiscard]] qint64 count(Outcome outcome) const { return m_counts[size_t(outcome)]; }
    [[nodiscard]] Outcome outcomeOf(quint32 group) const { return Outcome(m_outcomes[group]); }
    /// Groups whose outcome is known.
    [[nodiscard]] qint64 progress() const final
    {
        return total() - count(Outcome::Pending) - count(Outcome::Unknown);
    }
    [[nodiscard]] const std::vector<Exception> &exceptions() const { return m_exceptions; }
    /// Groups that are Done although no answer came: the run has read their keys.
    [[nodiscard]] qint64 settledByReading() const { return m_settledByReading; }
    /// The store's position at the last answer.
    [[nodiscard]] Position position() const { return m_position; }

signals:
    /// Outcomes have changed, perhaps after finished(). At most about 20 times a second.
    void progressed();

protected:
    // A subclass can do a part of the work in another way. Example: BulkDelete deletes whole ranges first.

    /// Called once, before anything is sent. Calls addWork() for the groups that the run shall write itself;
    /// by default for all of them.
    virtual void prepare() { addWork(0, quint32(total())); }
    /// Starts the next piece of the subclass's own work that comes before the groups. Returns whether some of
    /// that work is still open. The subclass calls pump() when a piece has ended.
    virtual bool runFirst() { return false; }
    /// The same for work that comes after the groups.
    virtual bool runLast() { return false; }
    /// Gives up the calls that runFirst() and runLast() have started. Called when a cancelled run stops
    /// waiting for them.
    virtual void abandon() {}
    /// Whether the subclass knows outcomes that it has not set yet, or is waiting for them.
    [[nodiscard]] virtual bool isSettingOutcomes() const { return false; }

    /// Makes the run wait for a confirmed history, and end if it is replaced. The constructor does this
    /// unless the persistence is Once.
    void requireSameHistory();
    /// The run only settles unknown outcomes, and must not write.
    [[nodiscard]] bool onlyReads() const { return m_onlyReads; }
    /// Starts whatever comes next. To be called whenever a piece of work has ended.
    void pump();
    /// Adds the groups from `first` up to but not including `last`.
    void addWork(quint32 first, quint32 last);
    void setOutcome(quint32 group, Outcome outcome, const std::optional<Error> &error = {},
                    const StepResult *theirs = nullptr);
    /// Sets the outcome Done and adds the group to the journal. An invalid position means that no answer came
    /// and that the keys were read.
    void done(quint32 group, Position position);
    /// Notes that the answer to a call of the subclass was lost. If a key is missing from now on, this run
    /// may have deleted it.
    void setUnsure() { m_isUnsure = true; }
    /// Calls pump() again after a pause, or fail() after too many pauses. For errors that may pass.
    void waitAndRetry(const Error &error);
    void fail(const Error &error);
    void answeredAt(Position position);
    [[nodiscard]] bool isStopping() const { return state() == State::Stopping; }

    KeyStore &m_store;
    Journal &m_journal;

private:
    struct Flight;
    struct Span
    {
        quint32 first;
        quint32 last;
    };

    void checkAndKeep();
    [[nodiscard]] bool waitsForHistory();
    void onFeedStateChanged();
    [[nodiscard]] bool fitsOneTransaction() const;
    [[nodiscard]] StoreFeatures batchLimits() const;
    [[nodiscard]] qint64 bytesInFlight() const;
    [[nodiscard]] std::optional<WriteBatch> nextBatch();
    void launch(WriteBatch batch);
    void answered(Flight *flight, const Result<TransactionResult> &result);
    void refused(Flight *flight, const Error &error);
    void findDeniedGroups(Flight *flight, const Error &error);
    void settle(Flight *flight);
    void settled(Flight *flight, const Result<TransactionResult> &result);
    void conclude(Flight *flight, const TransactionResult &read);
    [[nodiscard]] WriteBatch land(Flight *flight);
    void done(quint32 group, const std::vector<Write> &writes, Position position, bool byReading);
    void abandonFlights();
    void rest(State state);

    LiveFeed *m_feed = nullptr; // null unless the run requires the same history
    const WriteReview m_review;
    const std::shared_ptr<const Writes> m_writes;
    Persistence m_persistence;
    const RunTag m_tag;
    std::vector<quint8> m_outcomes;
    std::array<qint64, outcomeCount> m_counts{};
    std::vector<Exception> m_exceptions;
    qint64 m_settledByReading = 0;
    Position m_position;
    std::optional<Error> m_error;
    std::deque<Span> m_work;
    std::list<WriteBatch> m_again; // to be sent again, or to be read if their answers were lost
    std::vector<std::unique_ptr<Flight>> m_flights;
    std::shared_ptr<UploadWindow> m_window; // null unless the run takes several transactions on a remote link
    Call<void> m_keeping;                   // the review, then the former values
    QTimer m_progress;
    QTimer m_retry;
    QTimer m_patience; // until a cancelled run stops waiting
    size_t m_mostFlights = 8;
    size_t m_largestBatch;
    Backoff m_backoff{1'000, 2'000}; // of m_retry
    int m_refusals = 0;              // while nothing is Done
    bool m_isUnsure = false;
    bool m_onlyReads = false;
    bool m_isOfAnotherHistory = false;
};

} // namespace etcdscope
