// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/history/historyspan.h"

#include <QObject>
#include <QString>

namespace etcdscope {

class KeySpace;
class Timeline;

/// Knows whether the keys of a past moment can still be read.
class PastKeys final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(PastKeys)

public:
    /// Both are borrowed, and null without a cluster.
    PastKeys(KeySpace *keys, const Timeline *timeline, QObject *parent);

    /// Asks where the history begins, which takes two small reads while that stays the same. Does nothing if
    /// it has asked lately, unless the timeline has a new compaction or restore.
    void check();
    /// Why the keys at `revision` cannot be shown; empty if they can. `revision` is that of `time`, or 0 if
    /// it is not known.
    [[nodiscard]] QString whyNot(qint64 revision, qint64 time) const;

signals:
    void changed();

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
