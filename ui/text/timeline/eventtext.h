// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/severity.h"
#include "core/timeline/timeline.h"
#include "core/timeline/timelineevent.h"

#include <QCoreApplication>
#include <QString>

namespace etcdscope {

/// The words for an event, in the window and in a report. All are plain text. They say what came after what,
/// and why only where a log says so.
struct EventText
{
    Q_DECLARE_TR_FUNCTIONS(etcdscope::EventText)

public:
    /// Names the event's key as it is. A report cuts the key first; an empty one is left out.
    [[nodiscard]] static EventText of(const TimelineEvent &event);

    /// Says how many lines of the log `name` a terminal has cut off or wrapped; empty if none.
    [[nodiscard]] static QString damagedLinesOf(const QString &name, qint64 cut, qint64 wrapped);

    [[nodiscard]] static QString titleOf(TimelineChart::Kind kind);
    /// With its unit.
    [[nodiscard]] static QString figureOf(TimelineChart::Kind kind, double value);

    QString title = {};    ///< "Leader changed"
    QString detail = {};   ///< "from etcd-2 to etcd-1, term 15"
    QString sentence = {}; ///< more, for the page of the event; may be empty
    QString source = {};   ///< "Cluster", "You", or the name of the log
    Severity severity = Severity::Note;
};

} // namespace etcdscope
