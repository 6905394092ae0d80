// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/feed/batchpacer.h"
#include "core/keys/feed/keyloader.h"
#include "core/keys/index/keycount.h"
#include "core/store/keystore.h"

#include <deque>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class KeyIndex;
class RowScout;

/// Reads every key of some ranges into a KeyIndex.
///
/// The first page of each range is small, so that there are rows at once. The rest is not paged through,
/// because etcd counts all that is left of a range for every page. Instead the loader splits the rest into
/// bounded ranges and reads a few of them at a time. It cuts at bytes in which the keys differ. For example,
/// after `/users/a17` it may go on with `/users/b`, `/users/c` and so on. The pieces always cover the whole
/// range, so a bad cut costs time but never a key.
///
/// Even the first page costs a count of all keys. In a large store the loader therefore waits until its
/// RowScout knows a key, and steps toward that key in narrow ranges until it meets many keys, see
/// stepToward().
///
/// A store without pages is asked for each range as a whole. So is a store with streams, which then
/// need not count at all. Only a load that takes long asks for the total.
class IndexLoader final : public KeyLoader
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(IndexLoader)

public:
    IndexLoader(KeyStore &store, KeyIndex &index, QObject *parent = nullptr);
    ~IndexLoader() override;

    void start(const KeyRanges &ranges, bool compare, Position notBefore = {}) override;
    void resume() override;
    void cancel() override;
    /// The keys of this directory are asked for before the others that wait.
    void open(const QByteArray &prefix) override;
    /// From now on, a RowScout looks for rows while an empty index waits for its first page. So the index may
    /// have some keys that are newer than position(). `isLarge`: the store may have several 100,000 keys.
    void useScout(bool isLarge);
    /// Says from which cluster the keys in the index are, if this loader has not read them.
    void setClusterId(quint64 clusterId) { m_clusterId = clusterId; }
    /// Counts a range once its first page has come. With streams or steps it is 0 until all ranges are
    /// counted.
    [[nodiscard]] qint64 total() const override { return m_total; }
    [[nodiscard]] const std::optional<KeyRange> &refused() const override { return m_refused; }
    /// How many keys were read since start().
    [[nodiscard]] qint64 loaded() const { return m_loaded; }

private:
    struct Interval
    {
        KeyRange range;
        qint64 limit = 0;      ///< 0 = a stream
        bool isCounted = true; ///< m_total has the keys of this interval
        bool isStep = false;   ///< what follows it is not planned yet
        qint64 before = 0;     ///< keys that an earlier page brought before it failed
    };
    struct Page;
    enum class Probe {
        Next, ///< the next name
        All,
    };

    void pump();
    void addStreams();
    void followScout();
    void addStep(const KeyRange &rest);
    void count();
    void stopScout(Position listed);
    void startPage(const Interval &interval);
    void startProbe(const QByteArray &lastKey, const KeyRange &rest, qint64 count, qsizetype depth,
                    Probe probe);
    void takePending();
    [[nodiscard]] bool takeBatch(Page &page);
    void pageFinished(Page *page, const std::optional<Error> &error);
    [[nodiscard]] bool isSameHistory(const Page &page);
    void settle(Page &page);
    [[nodiscard]] static bool isInOrder(const Page &page, qsizetype until);
    void requeue(Page &page);
    void plan(const QByteArray &lastKey, const KeyRange &rest, qint64 count);
    void split(const KeyRange &rest, qint64 count);
    void add(const KeyRange &range);
    void fail(const Error &error);
    void checkEnd();
    void sweep();

    KeyStore &m_store;
    KeyIndex &m_index;
    BatchPacer m_pacer;
    std::unique_ptr<RowScout> m_scout;
    QTimer m_sweep;
    QTimer m_countLater;
    Call<qint64> m_count;
    std::vector<std::unique_ptr<Page>> m_pages; // in flight
    std::deque<Interval> m_waiting;
    std::optional<KeyRange> m_refused;
    quint64 m_run = 0; // counts start() and cancel(), because a slot may call them
    qint64 m_loaded = 0;
    qint64 m_total = 0;
    bool m_streams = false;
    bool m_isLarge = false;
    bool m_isLed = false; // by the scout, without a first page
};

} // namespace etcdscope
