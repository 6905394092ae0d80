// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/revisions/historyspan.h"
#include "core/history/revisions/pastcomparison.h"
#include "core/history/revisions/visit.h"

#include <QObject>
#include <QString>

#include <memory>

namespace etcdscope {

/// Finds the keys that have changed since an earlier revision, even if the server has compacted that
/// revision. It writes nothing. Destroying the object cancels its work.
class RevisionComparison final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RevisionComparison)

public:
    /// Starts at once. `present` needs StoreFeatures::history. An empty `folder` means all keys. `namesFile`
    /// is the file of the session's IndexCache, and may be empty or missing. The later state is that of the
    /// revision `until`; 0 = now.
    RevisionComparison(KeySpace &present, const QByteArray &folder, const Visit &since, QString namesFile,
                       qint64 until = 0);
    ~RevisionComparison() override;

    /// How many keys were looked at so far.
    [[nodiscard]] qint64 progress() const { return m_comparison ? m_comparison->progress() : 0; }

signals:
    /// Emitted once. A NotFound error means that the cluster has not reached a revision yet, and
    /// Compacted that `until` is gone.
    void finished(const etcdscope::Result<etcdscope::PastChanges> &changes);

private:
    void readSpan();
    void readCachedKeyNames(HistorySpan span);
    void compare(HistorySpan span, CompactedState earlier);

    KeySpace &m_present;
    const KeyRanges m_ranges;
    const Visit m_since;
    const QString m_namesFile;
    const qint64 m_until;
    std::unique_ptr<KeySpace> m_past;
    std::unique_ptr<KeySpace> m_later;            // null without m_until
    std::unique_ptr<PastComparison> m_comparison; // borrows both
    bool m_wasOvertaken = false;                  // the past revision was compacted during the comparison
    Call<HistorySpan> m_spanning;
    Call<void> m_reading;
};

} // namespace etcdscope
