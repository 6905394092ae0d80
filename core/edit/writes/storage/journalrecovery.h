// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/backoff.h"
#include "core/base/async/call.h"
#include "core/edit/writes/journal.h"

#include <QHash>
#include <QObject>
#include <QSet>
#include <QTimer>

#include <vector>

namespace etcdscope {

class KeySpace;

/// After a crash, finds the outcome of each unfinished journal entry by reading its key. It starts by itself
/// when runs are restored, and retries while the cluster does not answer. It does the same for writes whose
/// answer was lost with the connection, once the feed is live again.
///
/// - The key is in the intended state: the entry is Done. Its draft or staged change is removed.
/// - The key certainly was not written, or is as it was before: the entry is removed.
/// - Otherwise the entry is Unknown, and keeps its previous value.
class JournalRecovery final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(JournalRecovery)

public:
    explicit JournalRecovery(KeySpace &keys);

private:
    void recoverNextUnfinishedRun();
    [[nodiscard]] bool needsReading(const JournalEntry &entry) const;
    void readNextKeys();
    void resolveEntries(qsizetype end, const Result<std::vector<Entry>> &read);
    void recordOutcome(JournalEntry entry, JournalEntry::Outcome outcome);
    void finishRecoveryOfRun();
    void removeWrittenWork();

    KeySpace &m_keys;
    QTimer m_pause;
    Backoff m_backoff{500, 5'000};
    Call<std::vector<Entry>> m_reading;
    QSet<quint64> m_unanswered; // runs with unknown outcomes, until the feed becomes live
    QSet<quint64> m_toSettle;   // those runs after that

    // The state of the run that is being recovered.
    JournalRun m_run;
    qsizetype m_next = 0;
    JournalRun m_settled;
    QHash<QByteArray, qsizetype> m_done; // indexes into m_settled, by key
    /// Entries with an unknown outcome. They are added last, and only if no entry of the same key is Done. A
    /// key can have several entries, such as one for each branch of a transaction.
    std::vector<JournalEntry> m_unknown;
};

} // namespace etcdscope
