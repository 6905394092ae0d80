// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/history/revisions/historyspan.h"

#include <QObject>
#include <QString>

namespace etcdscope {

class KeySpace;
class Timeline;

/// Tracks the oldest revision that is not compacted, to tell whether the keys of a past time can be shown.
class PastKeys final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(PastKeys)

public:
    /// `keys` and `timeline` are borrowed. Both are null without a cluster.
    PastKeys(KeySpace *keys, const Timeline *timeline, QObject *parent);

    /// Requests the oldest available revision, which takes two small reads if it has not changed. Does so at
    /// most every 30 s, unless the timeline has a new compaction or restore.
    void refreshOldestRevision();
    /// Says why the keys at `revision` cannot be shown; empty if they can. `revision` is the cluster's
    /// revision at `time`, or 0 if that is not known.
    [[nodiscard]] QString unavailableReason(qint64 revision, qint64 time) const;

signals:
    void oldestRevisionChanged();

private:
    KeySpace *m_keys;
    const Timeline *m_timeline;
    qint64 m_oldest = 1;
    qint64 m_restoredAt = 0;
    qint64 m_compactedTo = 0;
    qint64 m_askedAt = 0;
    Call<HistorySpan> m_asking;
};

} // namespace etcdscope
