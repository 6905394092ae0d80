// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/slicer.h"
#include "core/edit/stage/stage.h"
#include "core/store/keystore.h"

#include <QObject>
#include <QSet>
#include <QTimer>

#include <optional>
#include <vector>

namespace etcdscope {

class KeySpace;

/// Finds the staged changes whose keys others have changed, and the leases that have ended. It follows the
/// live keys by itself. A newer revision with the same value is no conflict: the change then expects that
/// revision.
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

    /// `keys` owns this object.
    explicit StageCheck(KeySpace &keys);

    /// Checks now, in place of a check that is under way. finished() follows.
    void start(Depth depth);
    /// Ends the check that is under way. While paused, only start() begins one.
    void setPaused(bool isPaused);
    /// How many keys the check under way has read.
    [[nodiscard]] qint64 keysRead() const { return m_keysRead; }

    /// The features of the store, with the limits that the server has shown to have. It does not tell them.
    [[nodiscard]] const StoreFeatures &limits() const { return m_limits; }
    /// Lowers a limit after the server refused a transaction of this size. Returns false if `error` is no
    /// such refusal.
    bool learnLimit(const Error &error, qint64 steps, qint64 bytes);

signals:
    void finished(const std::optional<etcdscope::Error> &error);
    /// Changes whose outcome was unknown turned out to be written, and have left the stage.
    void provedWritten(qint64 changes);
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

    KeySpace &m_keys;
    const Stage &m_stage;
    StoreFeatures m_limits;
    QTimer m_pause;
    Slicer m_slicer;
    Call<void> m_reading;
    std::optional<Depth> m_next;
    bool m_isPaused = false;

    // Of the check that is under way.
    Depth m_depth = Depth::Changed;
    StagedChanges m_doubted;
    QSet<qint64> m_leases; // at the end: those that have ended
    std::vector<Stage::Replacement> m_found;
    QSet<QByteArray> m_written; // keys of unsure changes and of deletions that are as wanted
    qint64 m_keysRead = 0;
};

} // namespace etcdscope
