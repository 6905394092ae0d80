// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/slicer.h"
#include "core/history/restoring.h"
#include "core/store/keyranges.h"

#include <QObject>
#include <QTimer>

#include <memory>
#include <set>

namespace etcdscope {

class KeyIndex;
class KeySpace;

/// Finds what restoring an earlier revision would change.
///
/// First it needs the keys that may differ. If the revision is near, a watch names them. Otherwise the keys
/// of that time are compared with the present ones by their revisions. Then it reads both values of these
/// keys.
class PastComparison final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(PastComparison)

public:
    /// For a watch from this far back, the server holds up other clients' writes for some milliseconds.
    static constexpr qint64 mostWatched = 2'000;

    /// Starts at once. `past` is on a PastStore at `then`, and loads `ranges` when pastNeeded() asks for it.
    /// Both key spaces are borrowed.
    PastComparison(KeySpace &present, KeySpace &past, KeyRanges ranges, Position then, Position now);
    ~PastComparison() override;

signals:
    /// Emitted once, from the event loop: the past may be loaded now. A watch is over sooner than the
    /// server's first answer to that.
    void pastNeeded();
    /// Emitted once. TooLarge: more than mostRestored keys differ, or their values have more than 64 MiB.
    void finished(const etcdscope::Result<etcdscope::StagedChanges> &changes);

private:
    void watch();
    void takeChanges();
    void stopWatching();
    void useIndexes();
    void compareWhenLoaded();
    [[nodiscard]] bool compareSome(const KeyIndex &present);
    void readValues();
    void end(const Result<StagedChanges> &changes);

    KeySpace &m_present;
    KeySpace &m_past;
    const KeyRanges m_ranges;
    const Position m_then;
    const Position m_now;
    std::unique_ptr<ChangeStream> m_stream;
    std::unique_ptr<KeySpace> m_listed; // the present, where the session has not loaded all of it
    QTimer m_patience;
    Slicer m_slicer;
    std::set<QByteArray> m_keys;
    QByteArray m_next;
    bool m_isInPast = false; // the comparison goes through the present keys first
    bool m_usesIndexes = false;
    bool m_isComparing = false;
    Call<StagedChanges> m_reading;
};

} // namespace etcdscope
