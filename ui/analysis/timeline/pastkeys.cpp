// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/timeline/pastkeys.h"

#include "core/analysis/timeline/timeline.h"
#include "core/edit/writes/keyspace.h"
#include "ui/text/revisiontext.h"

#include <QDateTime>

#include <cstdlib>
#include <utility>

namespace etcdscope {

PastKeys::PastKeys(KeySpace *keys, const Timeline *timeline, QObject *parent)
    : QObject(parent)
    , m_keys(keys)
    , m_timeline(timeline)
{
}

void PastKeys::refreshOldestRevision()
{
    constexpr qint64 interval = 30'000;
    if (!m_keys || !m_keys->store().features().history || m_keys->feed().ranges().isEmpty())
        return;
    qint64 restoredAt = 0;
    qint64 compactedTo = 0;
    for (const TimelineEvent &event : m_timeline->events()) {
        if (event.kind == TimelineEvent::Kind::Restored)
            restoredAt = event.latest;
        else if (event.kind == TimelineEvent::Kind::Compacted)
            compactedTo = event.count;
    }
    const bool isRestored = std::exchange(m_restoredAt, restoredAt) != restoredAt;
    const bool isCompacted = std::exchange(m_compactedTo, compactedTo) != compactedTo;
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    if (!isRestored && !isCompacted && std::abs(now - m_askedAt) < interval)
        return;
    if (isRestored)
        m_oldest = 1;
    m_askedAt = now;
    m_asking = readHistorySpan(m_keys->store(), m_keys->feed().ranges().front(), m_oldest);
    m_asking.then(this, [this](const Result<HistorySpan> &span) {
        // Ignore a failed request: the revision links stay enabled, and the Time Travel page reports errors.
        if (span && std::exchange(m_oldest, span->oldest) != span->oldest)
            emit oldestRevisionChanged();
    });
}

QString PastKeys::unavailableReason(qint64 revision, qint64 time) const
{
    if (!m_keys)
        return tr("A log has no keys. Add it to the tab of its cluster.");
    if (!m_keys->store().features().history)
        return tr("The v2 API cannot do this.");
    if (revision == 0)
        return time != 0 && time < m_restoredAt
                   ? tr("The cluster was restored since, so the keys of that time are gone.")
                   : tr("The revision of that time is not known.");
    if (revision < m_oldest)
        return tr("The keys of that time were compacted. History now starts at %1.")
            .arg(revisionText(m_oldest));
    return {};
}

} // namespace etcdscope
