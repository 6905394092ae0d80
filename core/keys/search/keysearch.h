// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/slicer.h"
#include "core/keys/search/keyhits.h"
#include "core/keys/search/keymatcher.h"

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

#include <vector>

namespace etcdscope {

class KeyIndex;

/// Searches all keys of a KeyIndex for a pattern, in slices. The first hits are reported within milliseconds,
/// the others as they are found. When keys were added or removed, it searches again. Such later passes take
/// at most a fifth of the time, and their results are reported only at their end.
class KeySearch final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeySearch)

public:
    static constexpr qsizetype mostHits = 10'000;

    /// The index is borrowed.
    explicit KeySearch(KeyIndex &index, QObject *parent = nullptr);

    /// Starts a new search and forgets the old results. An empty matcher finds nothing.
    void start(KeyMatcher matcher);
    /// Call this when keys may have been added or removed. Costs little if none were.
    void keysChanged();
    /// Searches the index as it is now, without the usual pause before a later pass. Does nothing if the
    /// results already cover its keys.
    void catchUp();

    [[nodiscard]] const KeyMatcher &matcher() const { return m_matcher; }
    /// Whether a pass is running, the first or a later one.
    [[nodiscard]] bool isActive() const { return m_slicer.isActive(); }
    /// Whether the first pass is still running, so that hits() and the counts cover only part of the index.
    [[nodiscard]] bool isFirstPass() const { return m_firstPass; }
    /// Whether the pass that catchUp() has asked for has not ended yet.
    [[nodiscard]] bool isCatchingUp() const { return m_isCatchingUp; }
    /// The best hits if they are ranked, otherwise the first in byte order.
    [[nodiscard]] const std::vector<KeyHit> &hits() const { return m_hits; }
    [[nodiscard]] qint64 matches() const { return m_counts.matches; } ///< all, also those not in hits()
    [[nodiscard]] qint64 searched() const { return m_counts.searched; }
    /// The number of keys for which the expression took too long.
    [[nodiscard]] qint64 undecided() const { return m_counts.undecided; }
    /// Whether the pass was stopped because too many keys were undecided.
    [[nodiscard]] bool gaveUp() const { return m_counts.gaveUp; }

signals:
    /// hits() or the counts have changed, or a pass has ended. Emitted from the event loop, at most about 40
    /// times a second.
    void progressed();

private:
    struct Counts
    {
        qint64 matches = 0;
        qint64 searched = 0;
        qint64 undecided = 0;
        bool gaveUp = false;
    };

    /// The keys at the start of the index that are known not to match.
    struct Misses
    {
        QByteArray end = {};
        qint64 count = 0;
    };

    void startPass();
    [[nodiscard]] bool step();
    void finishPass();
    void publish();

    KeyIndex &m_index;
    KeyMatcher m_matcher;
    Slicer m_slicer;
    QTimer m_again;
    QElapsedTimer m_sincePublished;
    std::vector<KeyHit> m_hits;
    Counts m_counts;
    bool m_firstPass = false;
    bool m_isCatchingUp = false;
    quint64 m_wantedKeySet = 0; // KeyIndex::keySet() when catchUp() was called

    // These belong to the running pass, or to the last one.
    KeyHits m_found;
    Counts m_counting;
    QByteArray m_next;
    Misses m_misses;
    KeyMatcher m_missed;  // the last substring, which m_misses is about
    quint64 m_keySet = 0; // KeyIndex::keySet() at the start of the pass
    qint64 m_cost = 0;    // in nanoseconds
};

} // namespace etcdscope
