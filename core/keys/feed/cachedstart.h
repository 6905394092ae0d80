// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/slicer.h"
#include "core/keys/feed/indexcache.h"
#include "core/keys/index/keysample.h"

#include <QObject>
#include <QTimer>

#include <optional>

namespace etcdscope {

class KeyIndex;

/// Tracks how far a LiveFeed has come in starting from the keys of an earlier session. A feed owns one from
/// LiveFeed::useCache() on. The feed talks to the store, and reports each step here:
///
/// 1. takeImage() gets the keys. If the file is still being read, cacheRead() says when to try again.
/// 2. markShown(): the keys are in the index, and the feed checks sample() against the store.
/// 3. markChecked(): the store has the same history, and the feed watches until isCaughtUp().
/// 4. markReplaced(): the keys are up to date, or gone. This may also follow step 2.
class CachedStart final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(CachedStart)

public:
    /// Both are borrowed.
    CachedStart(IndexCache &cache, KeyIndex &index);

    [[nodiscard]] IndexCache &cache() const { return m_cache; }

    /// Whether the index is empty, and the cache may still have keys for it.
    [[nodiscard]] bool mayRestore() const;
    /// Nothing if the cache has no keys of these ranges, or has none yet; see isAwaitingCache().
    [[nodiscard]] std::optional<IndexImage> takeImage(const KeyRanges &ranges);
    [[nodiscard]] bool isAwaitingCache() const { return m_stage == Stage::AwaitingCache; }

    void markShown(KeySample sample);
    /// True from markShown() until markReplaced().
    [[nodiscard]] bool isShown() const { return m_stage == Stage::Shown; }
    /// Some of the cached keys. Empty after markChecked().
    [[nodiscard]] const KeySample &sample() const { return m_sample; }
    /// Tells the listeners of the index of the cached keys, in slices; see KeyIndex::tellSome(). Do not call
    /// it during the check. That would delay the watch, and the server lets a new watch wait anyway.
    void tellListeners();

    /// `storePosition` is where the store was when it answered the check.
    void markChecked(Position storePosition);
    /// Whether listing the keys is better than watching from `position` up to that of the check.
    [[nodiscard]] bool isTooFarBehind(Position position) const;
    /// Call it before the watches of `ranges` open. It chooses the quiet time: a watch may never reach the
    /// position of the check, so it also counts as caught up after that time without a change.
    void prepareToWatch(const KeyRanges &ranges);
    /// Call it when the watches have opened, and after each batch of changes.
    void restartQuietTime() { m_quiet.start(); }
    /// Whether the listeners have been told, and the watches, now at `position`, have no more to deliver.
    [[nodiscard]] bool isCaughtUp(Position position, bool hasPendingChanges) const;

    void markReplaced();
    /// Call it when the feed ends what is under way. The cache is no longer awaited. Keys that are shown
    /// stay, so the listeners are told of them.
    void interrupt();

signals:
    /// The cache has read its file while isAwaitingCache().
    void cacheRead();
    /// The listeners have been told, or the quiet time is over. Ask isCaughtUp().
    void mayHaveCaughtUp();

private:
    enum class Stage { Inactive, AwaitingCache, Shown };

    IndexCache &m_cache;
    KeyIndex &m_index;
    Stage m_stage = Stage::Inactive;
    KeySample m_sample;
    Slicer m_telling;
    QTimer m_quiet;
    Position m_checkedAt;
};

} // namespace etcdscope
