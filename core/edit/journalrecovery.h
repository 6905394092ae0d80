// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/backoff.h"
#include "core/base/call.h"
#include "core/edit/journal.h"

#include <QHash>
#include <QObject>
#include <QTimer>

#include <vector>

namespace etcdscope {

class KeySpace;

/// Settles the unfinished entries of a journal by reading their keys. It begins by itself when runs are
/// restored, and tries again while the cluster does not answer.
///
/// - A key that is as the write wanted it: the entry is Done. Its draft or staged change is removed.
/// - A key that certainly was not written, or is as it was before: the entry is removed.
/// - Any other key: the entry is Unknown, and keeps its former value.
class JournalRecovery final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(JournalRecovery)

public:
    /// `keys` owns this object.
    explicit JournalRecovery(KeySpace &keys);

private:
    void beginRun();
    void readSome();
    void take(qsizetype end, const Result<std::vector<Entry>> &read);
    void keep(JournalEntry entry, JournalEntry::Outcome outcome);
    void endRun();
    void removeWrittenWork();

    KeySpace &m_keys;
    QTimer m_pause;
    Backoff m_backoff{500, 5'000};
    Call<std::vector<Entry>> m_reading;

    // Of the run in hand.
    JournalRun m_run;
    qsizetype m_next = 0; // in m_run
    JournalRun m_settled;
    QHash<QByteArray, qsizetype> m_done; // places in m_settled
    /// A key can have several unfinished entries, such as one for each branch of a transaction. So these wait
    /// until it is known that none of them is Done.
    std::vector<JournalEntry> m_unknown;
};

} // namespace etcdscope
