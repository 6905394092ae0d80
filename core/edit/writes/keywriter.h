// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/edit/writes/guard/writereview.h"
#include "core/edit/writes/journal.h"
#include "core/edit/writes/write.h"
#include "core/edit/writes/writeoutcome.h"
#include "core/store/keystore.h"
#include "core/store/leases.h"

#include <QObject>

#include <memory>
#include <vector>

namespace etcdscope {

/// Writes single keys for the panels of a window. Each write has a WriteRun of its own, which belongs to this
/// object. So closing a panel never cancels a write. For several keys, see ChangeSet.
class KeyWriter final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyWriter)

public:
    KeyWriter(KeyStore &store, Journal &journal, WriteGuard &guard, QObject *parent = nullptr);
    ~KeyWriter() override;

    /// Gives writes a time to live in a store that has leases instead: TimeToLive::of() first grants a lease
    /// for the run, and TimeToLive::none() detaches the key. `leases` is borrowed.
    void useLeases(Leases *leases) { m_leases = leases; }

    /// Sends a write, and never sends it a second time. Returns the id of its run.
    quint64 start(const Write &write, const Consent &consent = {});
    /// The same for the write that takes back the run `undone`.
    quint64 startUndo(const Write &write, quint64 undone, const Consent &consent = {});
    /// Creates a key in `directory`. The server chooses the name, and WriteOutcome::key tells it. Returns the
    /// id of the run. Nothing can be compared here, so a second call creates a second key.
    ///
    /// If no answer came, the outcome is Unknown and its key is the directory. If the directory has a new key
    /// with this value, that key is `theirs`. It may be the key that this call created.
    quint64 createInOrder(const QByteArray &directory, const QByteArray &value,
                          TimeToLive timeToLive = TimeToLive::none(), const Consent &consent = {});
    /// Waits for the end of a run. Call it at most once for each run, right after the run was started.
    /// Cancelling the call does not cancel the write.
    [[nodiscard]] Call<WriteOutcome> outcomeOf(quint64 run) const;

    /// Whether a write to this key has started and not ended yet.
    [[nodiscard]] bool isWriting(const QByteArray &key) const;
    [[nodiscard]] int writesUnderWay() const { return int(m_runs.size()); }

signals:
    void started(const QByteArray &key);
    /// Emitted for every write, also if nobody waits for it.
    void finished(const etcdscope::WriteOutcome &outcome);

private:
    struct Run
    {
        quint64 id = 0;
        QByteArray key;
        std::unique_ptr<QObject> work;
        Promise<WriteOutcome> promise;
        Call<LeaseState> granting = {};
        Call<void> reviewing = {}; // of a key whose name the server chooses
    };

    quint64 begin(const RunTag &tag, const Write &write, const Consent &consent);
    void commit(WriteReview review, const QByteArray &key, qint64 newLease);
    void end(quint64 run, WriteOutcome outcome);

    KeyStore &m_store;
    Journal &m_journal;
    WriteGuard &m_guard;
    Leases *m_leases = nullptr;
    std::vector<Run> m_runs;
};

} // namespace etcdscope
