// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/revisions/deletionsearch.h"
#include "core/history/revisions/pastentries.h"
#include "core/history/revisions/restoring.h"
#include "core/keys/index/keycount.h"
#include "core/store/keyranges.h"

#include <QObject>
#include <QTimer>

#include <memory>
#include <set>

namespace etcdscope {

class KeyIndex;
class KeySpace;
class LiveFeed;

/// What is known of a revision that has been compacted.
struct CompactedState
{
    Position at = {};                           ///< invalid = nothing is compacted
    std::optional<qint64> keyCount = {};        ///< in the ranges that are compared
    std::shared_ptr<const KeyIndex> names = {}; ///< of `at` or of a later revision; may be null
    bool areNamesOfThen = false;
};

/// Finds the keys that have changed since an earlier revision.
///
/// First it needs the keys that may differ. If the revision is near, a watch names them. Otherwise their
/// revisions in the index do, and the keys of that time are listed only if a count shows that some were
/// deleted. Then it reads both values of these keys.
class PastComparison final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(PastComparison)

public:
    /// For a watch from this far back, the server holds up other clients' writes for some milliseconds.
    static constexpr qint64 mostWatched = 2'000;

    /// Starts at once. `past` is on a PastStore at `then`, and is loaded as far as needed. Both key spaces
    /// are borrowed. With `earlier`, the changes are those since that state, as far as they can be known.
    PastComparison(KeySpace &present, KeySpace &past, KeyRanges ranges, Position then, Position now,
                   CompactedState earlier = {});
    ~PastComparison() override;

    /// How many keys were looked at so far.
    [[nodiscard]] qint64 progress() const;

signals:
    /// Emitted once. TooLarge: more than mostRestored keys differ, or their values have more than 64 MiB.
    void finished(const etcdscope::Result<etcdscope::PastChanges> &changes);

private:
    using Step = void (PastComparison::*)();

    void watch();
    void takeChanges();
    void stopWatching();
    void useIndexes();
    void awaitPresent();
    void listPresent();
    void stopWaiting();
    void whenLoaded(KeySpace &keys, const KeyRanges &ranges, Step next);
    void scanPresent();
    void scanCachedNames();
    void readPast();
    void countPast();
    void findDeletions(qint64 keys);
    void scanPast();
    void readPresent();
    [[nodiscard]] bool add(QByteArrayView key);
    [[nodiscard]] bool isUnchanged(QByteArrayView key) const;
    [[nodiscard]] KeySpace &present() const { return m_listed ? *m_listed : m_present; }
    void follow(Call<void> work, Step next);

    KeySpace &m_present;
    KeySpace &m_past;
    const KeyRanges m_ranges;
    const Position m_now;
    const CompactedState m_earlier;
    std::unique_ptr<ChangeStream> m_stream;
    std::unique_ptr<KeySpace> m_listed; // the present, where the session has not loaded all of it
    const LiveFeed *m_awaited = nullptr;
    QTimer m_patience; // with the watch
    QTimer m_lagging;  // while the session's index is behind
    Call<qint64> m_count;
    DeletionSearch m_deletions;
    std::set<QByteArray> m_keys;
    std::vector<QByteArray> m_unread; // of m_keys, in the past
    const std::shared_ptr<PastEntries> m_entries;
    qint64 m_unchanged = 0;
    qint64 m_lookedAt = 0;
    bool m_hasAllKeys = false;
    Call<KeyRanges> m_finding;
    Call<void> m_work;
};

} // namespace etcdscope
