// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/slicer.h"
#include "core/edit/writes/stage/stage.h"
#include "core/store/keystore.h"

#include <QDeadlineTimer>
#include <QObject>
#include <QSet>
#include <QTimer>

#include <optional>
#include <vector>

namespace etcdscope {

class KeySpace;

/// Finds the staged changes whose keys others have changed, and the leases that have ended. It follows the
/// live keys by itself. A newer revision with the same value is no conflict: the change then expects that
/// revision. It also reads the keys of changes with an unknown outcome, until that is known.
class StageCheck final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(StageCheck)

public:
    /// Which keys are read. Each depth includes the ones before it.
    enum class Depth {
        Changed,   ///< those whose revision differs in the index
        Unindexed, ///< those that the index does not follow; also asks for the leases
        Existing,  ///< all but the new keys that the index does not have
        All,
    };

    /// Both are borrowed.
    StageCheck(KeySpace &keys, Stage &stage);

    /// Checks now, in place of a check that is under way. finished() follows.
    void start(Depth depth);
    /// Ends the check that is under way. While paused, only start() begins one.
    void setPaused(bool isPaused);
    /// Whether a change has an unknown outcome that reading can still settle.
    [[nodiscard]] bool awaitsOutcome() const;
    /// How many keys the check under way has read.
    [[nodiscard]] qint64 keysRead() const { return m_keysRead; }

signals:
    void finished(const std::optional<etcdscope::Error> &error);
    /// Changes whose outcome was unknown turned out to be written, and have left the stage.
    void provedWritten(qint64 changes);
    /// Changes whose outcome was unknown turned out not to be written, and can no longer arrive.
    void provedUnwritten();
    /// Deletions have left the stage, because their keys no longer exist.
    void foundDeleted(qint64 changes);

private:
    void schedule(Depth depth);
    [[nodiscard]] bool isInDoubt(const StagedChange &change) const;
    void readKeys();
    [[nodiscard]] Call<void> readBatch(const StagedChanges &batch);
    void judge(const SharedChange &change, const std::optional<Entry> &now);
    [[nodiscard]] Call<void> readLeases();
    void end(const Result<void> &result);
    void awaitLateWrites(bool wasRead);

    KeySpace &m_keys;
    Stage &m_stage;
    QTimer m_pause;
    QTimer m_nextRead; // of the changes with an unknown outcome
    /// From then on, a write without an answer can no longer arrive. Forever until its key was read once.
    QDeadlineTimer m_lateWrites{QDeadlineTimer::Forever};
    Slicer m_slicer;
    Call<void> m_reading;
    std::optional<Depth> m_next;
    bool m_isPaused = false;

    // Of the check that is under way.
    Depth m_depth = Depth::Changed;
    bool m_isAfterLateWrites = false;
    bool m_hasHiddenKeys = false;
    int m_batchSize = 0;
    StagedChanges m_doubted;
    QSet<qint64> m_leases; // at the end: those that have ended
    std::vector<Stage::Replacement> m_found;
    QSet<QByteArray> m_written; // keys of unsure changes and of deletions that are as wanted
    qint64 m_keysRead = 0;
};

} // namespace etcdscope
