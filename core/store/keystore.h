// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/base/linkspeed.h"
#include "core/store/api.h"
#include "core/store/change.h"
#include "core/store/completeness.h"
#include "core/store/entry.h"
#include "core/store/keyrange.h"

#include <QObject>
#include <QUrl>

#include <limits>
#include <memory>
#include <optional>

namespace etcdscope {

/// What a store can do. The window offers its functions by these features, never by the name of the API.
struct StoreFeatures
{
    bool binaryKeysAndValues = true;
    bool transactions = true;    ///< several steps at one revision
    bool rangeConditions = true; ///< a condition can be about all keys of a range
    bool history = true;         ///< reads at an older position
    bool changes = true;  ///< its keys can change; false for a snapshot, where nothing is worth editing
    bool writes = true;   ///< false = other clients change its keys, but this program must not (kine)
    bool versions = true; ///< false = it has history, but Entry::version may be 0 (kine)
    bool raft = true; ///< false = it has no members, no leader and no bbolt file, but another database (kine)
    bool leases = true;
    /// Reads of keys alone have the lease of each key. Otherwise it is KeyLease::unknown() in them
    /// (etcd 3.7).
    bool leasesWithoutValues = true;
    bool timeToLive = false; ///< each key can have one, without a lease
    bool explicitDirectories = false;
    bool pages = true;               ///< a listing can have a limit; otherwise it is always complete
    bool streams = false;            ///< see ListQuery::isStreamed
    bool inOrderKeys = false;        ///< see KeyStore::createInOrder()
    bool quietRefresh = false;       ///< a time to live can be renewed without notifying watchers
    bool hiddenKeys = false;         ///< listings leave out names that begin with '_'
    int transactionLimit = 128;      ///< most steps in one transaction; the server's default
    qint64 requestLimit = 1'572'864; ///< most bytes in one write; the server's default
    /// Over HTTP/1.1 a proxy may hold back all messages of a watch until the watch ends.
    bool watchesMayBeHeldBack = false;
    Completeness completeness = Completeness::Complete; ///< a salvaged database lacks keys
};

struct ReadOptions
{
    Position at = {};          ///< invalid = newest
    bool serializable = false; ///< one member answers alone, and its data may be old
    int deadline = 10'000;     ///< milliseconds without progress
    bool isAutomatic = false;  ///< as CallInfo::isAutomatic
    bool needsQuorum = false;  ///< old data would mislead, so KeyStore::readsLocally() does not apply
    bool positionOnly = false; ///< the store may leave out ReadResult::entry
};

struct ReadResult
{
    std::optional<Entry> entry; ///< empty = there was no such key at `position`
    Position position;
    quint64 term = 0; ///< raft term of the cluster, which only grows within one history; 0 = unknown
};

struct ListQuery
{
    KeyRange range = KeyRange::all();
    qint64 limit = 0;         ///< number of entries; 0 = no limit
    Position at = {};         ///< invalid = newest
    bool newestFirst = false; ///< by modRevision; false = ascending by key, the only order that is cheap
    bool serializable = false;
    bool keysOnly = false; ///< see StoreFeatures::leasesWithoutValues
    bool countOnly = false;
    /// Lists only the contents of the directory that contains the range: its keys and the names of its
    /// subdirectories. Then total() counts only these too. Requires features().explicitDirectories.
    bool oneLevel = false;
    /// The server builds and sends its answer in small parts, and counts nothing beforehand. So any range can
    /// be listed without a limit. Requires features().streams and `at`, and not `newestFirst`. position()
    /// is only known at the end. After ErrorKind::Unsupported, the store no longer has that feature.
    bool isStreamed = false;
    int deadline = 60'000; ///< milliseconds without progress
    /// Only the member at this address is asked; empty = the endpoint in use, with failover. The login goes
    /// there as for Maintenance::probe(). Only for the v3 API, and not with `isStreamed`.
    QUrl member = {};
};

/// A range that is being read. The caller owns the listing, and destroying it cancels the request. Entries
/// collect in pending() until the owner takes them.
class Listing : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Listing)

public:
    explicit Listing(QObject *parent = nullptr)
        : QObject(parent)
    {
    }

    /// The entries that have arrived and were not taken yet, in the requested order. The owner takes them
    /// with clear() or swap().
    [[nodiscard]] EntryBatch &pending() { return m_pending; }
    [[nodiscard]] virtual Position position() const = 0; ///< the store's position when it answered
    [[nodiscard]] virtual qint64 total() const = 0; ///< in the whole range, whatever the limit; at the end
    [[nodiscard]] virtual bool more() const = 0;    ///< whether the limit left out entries; valid at the end
    /// The id of the cluster that answers; 0 = unknown so far.
    [[nodiscard]] virtual quint64 clusterId() const { return 0; }
    /// The id of the member that answers; 0 = unknown so far.
    [[nodiscard]] virtual quint64 memberId() const { return 0; }
    /// While paused, nothing is added to pending(), and the server is held back.
    virtual void setPaused(bool paused) = 0;

signals:
    void received();
    /// Emitted once, as the last signal. Compacted: the store no longer has the requested position; ask
    /// without one.
    void finished(const std::optional<etcdscope::Error> &error);

protected:
    EntryBatch m_pending;
};

struct WatchQuery
{
    KeyRange range = KeyRange::all();
    Position since = {};       ///< report changes after this position; invalid = from now on
    bool wantPrevious = false; ///< where the store has the key as it was, that item comes before the change
    /// Longer values are cut to this size as they arrive. See EntryBatch::Item::cutBytes.
    qsizetype valueBytes = std::numeric_limits<qsizetype>::max();
    bool puts = true;
    bool deletes = true;
    int openDeadline = 10'000; ///< milliseconds until the server must have confirmed the watch
};

/// The positions of the oldest and the newest of some changes. Both are invalid if there are none.
struct ChangeSpan
{
    Position first = {};
    Position last = {};
};

/// Reports all changes of a range after a position, in order and without gaps. A batch always ends with a
/// complete revision. The caller owns the stream, and destroying it ends the watch. The stream does not
/// reconnect: its owner makes a new one that starts after resumePosition().
class ChangeStream : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ChangeStream)

public:
    explicit ChangeStream(QObject *parent = nullptr)
        : QObject(parent)
    {
    }

    [[nodiscard]] EntryBatch &pending() { return m_pending; }
    /// The position after all changes that were added to pending() so far. A new watch with this position as
    /// `since` misses nothing.
    [[nodiscard]] virtual Position resumePosition() const = 0;
    /// The changes that have arrived but are not in pending() yet, for instance because the rest of their
    /// response is still on its way.
    [[nodiscard]] virtual ChangeSpan arriving() const { return {}; }
    /// The id of the cluster that answers; 0 = unknown so far.
    [[nodiscard]] virtual quint64 clusterId() const { return 0; }
    /// The highest raft term that the store reported, see ReadResult::term.
    [[nodiscard]] virtual quint64 term() const { return 0; }
    virtual void setPaused(bool paused) = 0;
    /// Asks the store for its current position; progressed() is the answer. Does nothing if the store cannot
    /// be asked.
    virtual void requestProgress() = 0;

signals:
    void opened(etcdscope::Position now); ///< the watch has begun; `now` is the store's position
    void received();
    void progressed(etcdscope::Position now); ///< all changes up to `now` were reported
    /// Emitted once. Compacted: the store no longer has the requested position; list the keys again.
    void finished(const std::optional<etcdscope::Error> &error);

protected:
    EntryBatch m_pending;
};

/// The keys of one cluster, whichever API serves them. Callers may repeat reads. A write is sent only once.
/// If it ends with RequestFate::MaybeSent, nobody knows whether it happened.
class KeyStore : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyStore)

public:
    explicit KeyStore(QObject *parent = nullptr)
        : QObject(parent)
    {
    }

    [[nodiscard]] virtual Api api() const = 0;
    [[nodiscard]] virtual StoreFeatures features() const = 0;

    [[nodiscard]] virtual Call<ReadResult> get(const QByteArray &key, const ReadOptions &options = {}) = 0;
    [[nodiscard]] virtual std::unique_ptr<Listing> list(const ListQuery &query) = 0;
    [[nodiscard]] virtual std::unique_ptr<ChangeStream> watch(const WatchQuery &query) = 0;
    [[nodiscard]] virtual Call<TransactionResult> commit(const Transaction &transaction) = 0;
    /// Creates a key in `directory` and returns it. The server chooses the name; later names are greater than
    /// earlier ones. Requires features().inOrderKeys.
    [[nodiscard]] virtual Call<Entry> createInOrder(const QByteArray &directory, const QByteArray &value,
                                                    const TimeToLive &timeToLive);
    /// The largest useful number of entries in one listing.
    [[nodiscard]] virtual int pageLimit() const = 0;
    /// The path to the endpoint in use, as measured so far.
    [[nodiscard]] virtual LinkSpeed linkSpeed() const { return {}; }

    /// While this is on, get() and list() are serializable: the member in use answers alone, also without a
    /// leader.
    void setReadsLocally(bool locally) { m_readsLocally = locally; }
    [[nodiscard]] bool readsLocally() const { return m_readsLocally; }

protected:
    [[nodiscard]] bool isSerializable(const ReadOptions &options) const
    {
        return options.serializable || (m_readsLocally && !options.needsQuorum);
    }
    [[nodiscard]] ListQuery withConsistency(ListQuery query) const
    {
        query.serializable |= m_readsLocally;
        return query;
    }

private:
    bool m_readsLocally = false;
};

inline Call<Entry> KeyStore::createInOrder(const QByteArray &, const QByteArray &, const TimeToLive &)
{
    return answered<Entry>(
        Error{.kind = ErrorKind::Unsupported, .detail = QStringLiteral("this store has no keys in order")});
}

} // namespace etcdscope
