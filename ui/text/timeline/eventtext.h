// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/timeline/timeline.h"
#include "core/analysis/timeline/timelineevent.h"
#include "core/base/severity.h"

#include <QCoreApplication>
#include <QString>

namespace etcdscope {

/// The plain-text description of a timeline event, for the window and for reports. It never guesses at a
/// cause: it names one only if a log states it.
struct EventText
{
    Q_DECLARE_TR_FUNCTIONS(etcdscope::EventText)

public:
    /// The texts contain the event's full key, if it has one. A report must shorten the key before this call.
    [[nodiscard]] static EventText of(const TimelineEvent &event);

    /// Says how many lines of the log `name` a terminal has cut off or wrapped; empty if none.
    [[nodiscard]] static QString damagedLinesOf(const QString &name, qint64 cut, qint64 wrapped);
    /// For a log that has only the lines of a container's start script.
    [[nodiscard]] static QString failedStartScript(const QString &name);

    [[nodiscard]] static QString titleOf(TimelineChart::Kind kind);
    /// Formats a value of this kind of chart with its unit, such as "46 MiB".
    [[nodiscard]] static QString chartValueText(TimelineChart::Kind kind, double value);

    QString title = {};    ///< "Leader changed"
    QString detail = {};   ///< "from etcd-2 to etcd-1, term 15"
    QString sentence = {}; ///< a longer explanation for the details pane; may be empty
    QString source = {};   ///< "Cluster", "You", or the name of the log
    Severity severity = Severity::Note;
};

} // namespace etcdscope
