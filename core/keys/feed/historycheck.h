// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/index/keycount.h"
#include "core/keys/index/keysample.h"
#include "core/store/keystore.h"

#include <QElapsedTimer>
#include <QObject>

#include <optional>

namespace etcdscope {

class RangeWatches;

/// Checks whether a store still has the history from which an index was read. Another cluster does not, and
/// neither does a cluster that was restored from a backup. Owned by the LiveFeed of the index. Unless the
/// feed is live, it applies no changes during the check. Destroying the object cancels the check.
class HistoryCheck final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(HistoryCheck)

public:
    enum class Extent {
        Now,         ///< reads the last changed key as it is now: enough while the watches are open
        Then,        ///< reads that key as it was at its known revision
        ThenAndKeys, ///< also compares the number of keys at that revision; the index must be complete
    };

    HistoryCheck(KeyStore &store, const KeyIndex &index, const RangeWatches &watches,
                 QObject *parent = nullptr);
    ~HistoryCheck() override;

    /// Starts a check. `readable` is a key that this user may read; it need not exist. It is read when no
    /// change is known yet.
    /// The store also has to confirm the keys of `sample`, as they were at the positions of the watches.
    void start(const QByteArray &readable, Extent extent, const KeySample &sample = {});
    /// Cancels the check. finished() is not emitted.
    void cancel();
    [[nodiscard]] bool isActive() const
    {
        return m_read.isActive() || m_unconfirmed > 0 || m_count.isActive();
    }
    /// Time since the last question was sent.
    [[nodiscard]] const QElapsedTimer &asked() const { return m_asked; }
    /// The position of the store when it last answered.
    [[nodiscard]] Position answeredAt() const { return m_answeredAt; }

signals:
    /// Emitted instead of finished() when a store without history cannot tell, because the newest known key
    /// has changed since. Only a new listing shows the truth then.
    void undecided();
    /// Emitted once after each start(). If there is an error, `isSame` means nothing.
    void finished(const std::optional<etcdscope::Error> &error, bool isSame);

private:
    void checkNewest(const QByteArray &readable, Extent extent);
    [[nodiscard]] bool startCount(const KeyIndex::NewestChange &known);

    KeyStore &m_store;
    const KeyIndex &m_index;
    const RangeWatches &m_watches;
    Call<ReadResult> m_read;
    std::vector<Call<ReadResult>> m_sampleReads;
    size_t m_unconfirmed = 0; // keys of the sample
    Call<qint64> m_count;
    QElapsedTimer m_asked;
    Position m_answeredAt;
};

} // namespace etcdscope
