// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/revisions/historyspan.h"

#include <QObject>
#include <QTimer>

#include <memory>

namespace etcdscope {

struct WatchedChanges;

/// Returns how many revisions can be replayed without a noticeable delay for other clients. To replay, etcd
/// loads all that was written since, in the whole store, and holds up writes meanwhile. `databaseBytes` is 0
/// if it is not known.
[[nodiscard]] qint64 harmlessReplayLength(qint64 databaseBytes, qint64 keyCount, HistorySpan span);

/// Has the store send the changes of a range between two revisions again, without their values.
///
/// etcd does not mark the end of a replay. The end is certain once a change at or after the last revision has
/// come, or a response that was not full. Otherwise the replay is taken to be over after a silence.
class ChangeReplay final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ChangeReplay)

public:
    enum class State {
        Reading,
        Complete,
        Silent, ///< probably complete; it goes on if changes come after all
        Failed,
    };

    /// Starts at once, for the changes after span.oldest and up to span.newest.
    ChangeReplay(KeyStore &store, const KeyRange &range, HistorySpan span);

    [[nodiscard]] State state() const { return m_state; }
    [[nodiscard]] const std::optional<Error> &error() const { return m_error; }

signals:
    void changesRead(const etcdscope::WatchedChanges &changes);
    void stateChanged();

private:
    void takeChanges();
    void endAfterSilence();
    void end(State state);

    const qint64 m_last;
    std::unique_ptr<ChangeStream> m_stream;
    State m_state = State::Reading;
    std::optional<Error> m_error;
    qint64 m_revisions = 0; // with a change, so far
    QTimer m_silence;
};

} // namespace etcdscope
