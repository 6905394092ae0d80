// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/revisions/changereplay.h"
#include "core/history/revisions/keytimeline.h"
#include "core/store/keyranges.h"

#include <QObject>
#include <QTimer>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class KeySpace;

/// Each change of the keys in a folder, without values; PastValues reads those. The changes come from what
/// the tab has seen, from a replay of the latest revisions, and live from the feed. Without
/// StoreFeatures::history there is no replay.
class FolderHistory final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(FolderHistory)

public:
    /// A little beyond this number, the oldest changes are dropped.
    static constexpr size_t maxChanges = 100'000;

    /// Starts at once. An empty `folder` means all keys. `databaseBytes` is for harmlessReplayLength().
    FolderHistory(KeySpace &keys, const QByteArray &folder, qint64 databaseBytes);
    ~FolderHistory() override;

    /// Oldest first. Those of one revision are in descending order of their keys.
    [[nodiscard]] const std::vector<KeyVersion> &changes() const { return m_changes; }
    [[nodiscard]] HistorySpan span() const { return m_span; }
    /// The replays have covered all revisions after this one. Older changes are only those the tab has seen.
    [[nodiscard]] qint64 replayedAfter() const { return m_replayedAfter; }
    /// Changes up to this revision were dropped to save memory; 0 = none.
    [[nodiscard]] qint64 droppedUpTo() const { return m_droppedUpTo; }
    [[nodiscard]] bool isReading() const;
    /// Whether a replay has fallen silent without a sign that it is over.
    [[nodiscard]] bool isEndInDoubt() const;
    /// Whether the feed has listed the keys again since the start, so that live changes may be missing.
    [[nodiscard]] bool hasGap() const { return m_hasGap; }
    [[nodiscard]] const std::optional<Error> &error() const { return m_error; }

    /// Also replays the revisions after `revision`. That may delay other clients, so the user has to ask for
    /// it.
    void readBackTo(qint64 revision);
    void stopReading();

signals:
    /// The last `count` of changes() are new. Comes at most ten times a second.
    void changesAppended(size_t count);
    /// Changes were inserted before the end, or dropped.
    void changesReplaced();
    void stateChanged();

private:
    void readSpan(qint64 databaseBytes);
    void replay(qint64 after, bool watchesAllKeys);
    void updateAfterReplay(qint64 after);
    void collect(const WatchedChanges &changes);
    void publish();

    KeySpace &m_keys;
    const KeyRanges m_ranges;
    std::vector<KeyVersion> m_changes;
    std::vector<KeyVersion> m_incoming;
    HistorySpan m_span;
    qint64 m_replayedAfter = 0;
    qint64 m_droppedUpTo = 0;
    bool m_hasGap = false;
    bool m_wasEndInDoubt = false; // of an earlier replay
    std::optional<Error> m_error;
    std::vector<std::unique_ptr<ChangeReplay>> m_replays;
    Call<HistorySpan> m_spanning;
    QTimer m_publishing;
};

} // namespace etcdscope
