// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/timeline/logset.h"
#include "core/timeline/timeline.h"
#include "core/timeline/timelineexcerpt.h"

#include <QObject>

#include <memory>

namespace etcdscope {

class Session;
class SessionUsage;
class TimelineStore;

/// Fills the timeline of a session from its cluster monitor, its watch and its own writes, whichever page is
/// shown. With a TimelineStore, it continues the timeline that is saved there.
class TimelineRecorder final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TimelineRecorder)

public:
    /// `session` is open and has a monitor. `usage` is null for v2. `store` is null if the timeline is not
    /// saved. All three outlive this object.
    TimelineRecorder(Session &session, SessionUsage *usage, TimelineStore *store);
    ~TimelineRecorder() override;

    [[nodiscard]] Timeline &timeline();
    /// The logs that the user has added to this tab. They are not saved with the timeline.
    [[nodiscard]] LogSet &logs();
    /// The pointers in the result are valid until control returns to the event loop.
    [[nodiscard]] TimelineSources sources() const;
    /// Whether the timeline is being saved to disk, so that the next session can continue it.
    [[nodiscard]] bool isSavingToDisk() const;
    /// Saves without the usual delay, if there is a store. Call it after adding marks to the RevisionClock.
    void saveSoon();

signals:
    void savingToDiskChanged();
    /// The saved timeline is of another cluster, or from before a restore.
    void clusterRestoredOrReplaced();

private:
    class Private;
    std::unique_ptr<Private> d;
};

} // namespace etcdscope
