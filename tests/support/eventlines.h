// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/timeline/timeline.h"

#include <QStringList>

namespace etcdscope {

/// The events of the cluster itself, such as "stopped m2…, leader m3 (you)". The dots mark one that goes on.
inline QString clusterEventsOf(const Timeline &timeline)
{
    const QStringList names =
        QStringLiteral(
            "leader leaderless stopped returned restarted joined promoted removed version lost alarm "
            "cleared quota - defragmented restored")
            .split(u' ');
    QStringList lines;
    for (const TimelineEvent &event : timeline.events()) {
        if (event.kind > TimelineEvent::Kind::Restored || event.kind == TimelineEvent::Kind::Compacted)
            continue;
        lines += (names[int(event.kind)] + u' ' + event.member).trimmed() +
                 (event.isOngoing ? QStringLiteral("…") : QString()) +
                 (event.source == TimelineEvent::Source::You ? QStringLiteral(" (you)") : QString());
    }
    return lines.join(QStringLiteral(", "));
}

} // namespace etcdscope
