// SPDX-License-Identifier: Apache-2.0
#include "core/client/v3/kineservices.h"

#include "core/base/async/chained.h"
#include "core/base/async/foreachcall.h"
#include "core/client/rpc/channel.h"
#include "core/client/rpc/methods.h"
#include "core/client/v3/v3keystore.h"
#include "core/client/v3/watch.h"
#include "core/store/keyranges.h"
#include "core/store/listedpage.h"

#include <QPointer>
#include <QTimer>
#include <QVersionNumber>

#include <algorithm>
#include <limits>
#include <utility>

namespace etcdscope {

namespace {

/// A key that kine always has. It is read to get the current revision: a missing key may report an old one.
constexpr char kineHealthKey[] = "/registry/health";

/// Returns the part of `range` that has the prefix "/". kine cannot list other keys.
KeyRange kineRange(const KeyRange &range)
{
    if (range.extent == KeyRange::Extent::Single && range.begin.startsWith('/'))
        return range;
    const KeyRanges part = KeyRanges(range).within(KeyRange::prefix("/"));
    return part.isEmpty() ? KeyRange::span({}, {}) : part.front();
}

/// Widens a kineRange() to the enclosing folder, because kine before 0.16.3 lists and watches only whole
/// folders. kine uses the name as an SQL pattern, so a folder with special characters yields to its parent.
KeyRange kineRequestRange(const KeyRange &range)
{
    if (range.isEmpty())
        return KeyRange::single(kineHealthKey);
    if (range.extent == KeyRange::Extent::Single)
        return range;
    KeyRange folder = KeyRange::prefix("/");
    for (qsizetype i = 1; i < range.begin.size(); ++i) {
        const auto byte = uchar(range.begin[i]);
        if (byte < ' ' || byte > '~' || QByteArrayView("_%^\\").contains(char(byte)))
            break;
        if (byte == '/' && prefixSuccessor(range.begin.first(i + 1)) >= range.end)
            folder = KeyRange::prefix(range.begin.first(i + 1));
    }
    return folder;
}

/// Returns a key that sorts just before `key`, because kine before 0.14.4 omits the first key of a range.
/// Adds no zero byte and no invalid UTF-8, which PostgreSQL refuses.
QByteArray kineStartBefore(const QByteArray &key)
{
    const int last = uchar(key.back());
    return last <= 1 ? key.chopped(1) : QByteArray(key.chopped(1) + char(std::min(last - 1, 0x7f)) + '\x7f');
}

/// A read-only KeyStore for kine. It reports no leases, because kine's lease IDs are just TTLs.
class KineStore final : public KeyStore
{
public:
    explicit KineStore(std::shared_ptr<Channel> channel)
        : m_channel(std::move(channel))
        , m_plain(m_channel)
    {
    }

    [[nodiscard]] Api api() const override { return Api::V3; }
    [[nodiscard]] StoreFeatures features() const override
    {
        return {.rangeConditions = false, .writes = false, .versions = false, .raft = false, .leases = false};
    }
    [[nodiscard]] Call<ReadResult> get(const QByteArray &key, const ReadOptions &options) override;
    [[nodiscard]] std::unique_ptr<Listing> list(const ListQuery &query) override;
    [[nodiscard]] std::unique_ptr<ChangeStream> watch(const WatchQuery &query) override;
    [[nodiscard]] Call<TransactionResult> commit(const Transaction &transaction) override;
    [[nodiscard]] int pageLimit() const override { return m_plain.pageLimit(); }
    [[nodiscard]] LinkSpeed linkSpeed() const override { return m_plain.linkSpeed(); }

    [[nodiscard]] Call<ReadResult> readPosition(int deadline = 10'000)
    {
        return get(kineHealthKey, {.deadline = deadline, .isAutomatic = true});
    }
    /// Sends one list request. If kine refuses keysOnly, as it does before 0.14, repeats it with values.
    [[nodiscard]] Call<ListedPage> readPage(ListQuery query);
    [[nodiscard]] bool supportsKeysOnly() const { return m_hasKeysOnly; }
    [[nodiscard]] Channel &channel() const { return *m_channel; }

private:
    const std::shared_ptr<Channel> m_channel;
    V3KeyStore m_plain;
    bool m_hasKeysOnly = true;
};

/// Lists a range by reading pages of its enclosing folder and dropping the other keys. kine's count runs to
/// the end of the folder, so the keys after the range are counted separately and subtracted.
class KineListing final : public Listing
{
public:
    KineListing(KineStore &store, const ListQuery &query)
        : m_store(store)
        , m_query(query)
        , m_range(kineRange(query.range))
        , m_request(kineRequestRange(m_range))
        , m_wanted(query.countOnly   ? 0
                   : query.limit > 0 ? query.limit
                                     : std::numeric_limits<int>::max())
    {
        seek(m_range.begin);
        const bool isPlain = !query.newestFirst;
        if (isPlain && (query.at.isValid() || m_request.extent == KeyRange::Extent::Single)) {
            requestPage();
            return;
        }
        const Error unsupported{.kind = ErrorKind::Unsupported,
                                .detail = QStringLiteral("kine neither sorts nor filters")};
        // Read the current revision, and list at it. Otherwise kine can return a page older than it claims.
        m_pinning = isPlain ? store.readPosition(query.deadline) : answered<ReadResult>(unsupported);
        m_pinning.then(this, [this](const Result<ReadResult> &now) {
            if (!now)
                return emit finished(now.error());
            m_position = m_query.at = now->position;
            requestPage();
        });
    }

    [[nodiscard]] Position position() const override { return m_position; }
    [[nodiscard]] qint64 total() const override { return m_total; }
    [[nodiscard]] bool more() const override { return m_hasMore && !m_query.countOnly; }
    void setPaused(bool paused) override
    {
        m_isPaused = paused;
        if (!paused && std::exchange(m_owesPage, false))
            requestPage();
    }

private:
    void seek(const QByteArray &key)
    {
        m_from = key;
        if (m_request.extent != KeyRange::Extent::Single && key > m_request.begin)
            m_request.begin = std::max(m_request.begin, kineStartBefore(key));
    }

    void requestPage()
    {
        m_owesPage = m_isPaused;
        if (m_isPaused)
            return;
        const bool keysOnly = m_query.keysOnly || m_wanted == 0;
        qint64 limit = std::min<qint64>(m_wanted + 2, keysOnly && m_store.supportsKeysOnly() ? 5'000 : 500);
        if (m_range.end != m_request.end) { // a page may overshoot the range, so start with small ones
            limit = std::min(limit, m_pageSize);
            m_pageSize = 4 * limit;
        }
        m_page = m_store.readPage({.range = m_request,
                                   .limit = m_request.extent == KeyRange::Extent::Single ? 0 : limit,
                                   .at = m_query.at,
                                   .keysOnly = keysOnly,
                                   .deadline = m_query.deadline});
        m_page.then(this, [this](const Result<ListedPage> &page) {
            if (!page)
                return emit finished(page.error());
            if (!isInOrder(*page))
                return emit finished(Error{.kind = ErrorKind::Protocol,
                                           .fate = RequestFate::Answered,
                                           .detail = QStringLiteral("kine listed keys out of byte order")});
            if (!m_position.isValid())
                m_position = page->position;
            const bool isDone = addPage(*page);
            const QPointer<KineListing> alive(this);
            if (!m_pending.isEmpty())
                emit received();
            if (alive && isDone)
                emit finished(std::nullopt);
            else if (alive)
                requestPage();
        });
    }

    /// Whether the page is in byte order. kine's SQL sort order could truncate or loop the listing.
    [[nodiscard]] bool isInOrder(const ListedPage &page) const
    {
        const EntryBatch &entries = page.entries;
        for (qsizetype i = 1; i < entries.size(); ++i) {
            if (entries.key(i) <= entries.key(i - 1))
                return false;
        }
        return !page.more ||
               (!entries.isEmpty() && entries.key(entries.size() - 1) > QByteArrayView(m_request.begin));
    }

    /// Adds the page's wanted keys to m_pending and counts them. Returns whether the listing is complete.
    bool addPage(const ListedPage &page)
    {
        const EntryBatch &entries = page.entries;
        for (qsizetype i = 0; i < entries.size(); ++i) {
            if (entries.key(i) < QByteArrayView(m_from))
                continue;
            if (!m_range.contains(entries.key(i))) {
                m_total -= m_hasCountedFolder ? page.total - i : 0;
                return true;
            }
            ++m_total;
            m_hasMore = m_wanted == 0;
            if (m_hasMore)
                continue;
            --m_wanted;
            EntryBatch::Item item = entries.at(i);
            item.lease = 0;
            m_pending.append(entries.key(i), m_query.keysOnly ? QByteArrayView() : entries.value(i), item);
        }
        if (!page.more)
            return true;
        m_request.begin = entries.key(entries.size() - 1).toByteArray();
        m_from = std::max(m_from, successorOf(m_request.begin));
        if (!m_hasMore || std::exchange(m_hasCountedFolder, true))
            return false;
        m_total += page.total - entries.size();
        seek(m_range.end);
        return m_range.end == m_request.end;
    }

    KineStore &m_store;
    ListQuery m_query;
    const KeyRange m_range;
    KeyRange m_request; // the range of the next page
    QByteArray m_from;  // keys before this one are already delivered, or not wanted
    qint64 m_wanted;
    qint64 m_pageSize = 16;
    qint64 m_total = 0;
    Position m_position;
    Call<ReadResult> m_pinning;
    Call<ListedPage> m_page;
    bool m_hasMore = false;
    bool m_hasCountedFolder = false; // m_total still includes the folder's keys after m_range
    bool m_isPaused = false;
    bool m_owesPage = false;
};

/// A watch on kine. It reads the revision first, because kine reports none when it accepts a watch, and would
/// replay the whole history without one. kine ignores filters, and has one event per revision.
class KineChanges final : public ChangeStream, private v3::WatchSink
{
public:
    KineChanges(KineStore &store, const WatchQuery &query)
        : m_query(query)
        , m_resume(query.since)
    {
        m_query.range = kineRange(query.range);
        m_recheck.setSingleShot(true);
        connect(&m_recheck, &QTimer::timeout, this, &KineChanges::updateBackPressure);
        m_opening = store.readPosition(query.openDeadline);
        m_opening.then(this, [this, &store](const Result<ReadResult> &now) {
            now ? open(store.channel(), now->position) : emit finished(now.error());
        });
    }

    [[nodiscard]] Position resumePosition() const override { return m_resume; }
    void setPaused(bool paused) override
    {
        m_isPaused = paused;
        updateBackPressure();
    }
    void requestProgress() override
    {
        if (m_watch)
            m_watch->requestProgress();
    }

private:
    void open(Channel &channel, Position now)
    {
        if (!m_resume.isValid())
            m_resume = now;
        const WatchQuery request{.range = kineRequestRange(m_query.range),
                                 .since = m_resume,
                                 .openDeadline = m_query.openDeadline};
        m_watch = std::make_unique<v3::Watch>(channel, request, static_cast<v3::WatchSink &>(*this),
                                              v3::Watch::Start::Exactly);
        connect(m_watch.get(), &v3::Watch::created, this, [this, now] { emit opened(now); });
        connect(m_watch.get(), &v3::Watch::received, this, &KineChanges::deliverChanges);
        connect(m_watch.get(), &v3::Watch::finished, this, &ChangeStream::finished);
        updateBackPressure();
    }

    void keyEvent(bool isDelete, const KeyValueView &keyValue, const KeyValueView *previous) override
    {
        m_resume = {keyValue.modRevision};
        if (!m_query.range.contains(keyValue.key) || !(isDelete ? m_query.deletes : m_query.puts))
            return;
        const auto itemOf = [](const KeyValueView &one) {
            return EntryBatch::Item{
                .createRevision = one.createRevision, .modRevision = one.modRevision, .version = one.version};
        };
        if (previous && m_query.wantPrevious) {
            EntryBatch::Item before = itemOf(*previous);
            before.isPrevious = true;
            m_pending.appendCut({}, previous->value, before, m_query.valueBytes);
        }
        EntryBatch::Item item = itemOf(keyValue);
        item.isDelete = isDelete;
        m_pending.appendCut(keyValue.key, isDelete ? QByteArrayView() : keyValue.value, item,
                            m_query.valueBytes);
    }

    void responseEnded(qint64 revision, qint64 events) override
    {
        if (events == 0)
            m_progress = {revision};
    }

    void deliverChanges()
    {
        const Position progress = std::exchange(m_progress, {});
        const QPointer<KineChanges> alive(this);
        updateBackPressure();
        if (!m_pending.isEmpty())
            emit received();
        if (alive && progress >= m_resume)
            emit progressed(progress);
    }

    /// Pauses the watch while too much is pending. Polls, as the consumer does not signal that it has read.
    void updateBackPressure()
    {
        constexpr qsizetype maxPendingBytes = 8 << 20;
        const bool isFull = m_pending.memorySize() > maxPendingBytes;
        if (isFull)
            m_recheck.start(10);
        if (m_watch && m_isHeldBack != (isFull || m_isPaused)) {
            m_isHeldBack = !m_isHeldBack;
            m_watch->setPaused(m_isHeldBack);
        }
    }

    WatchQuery m_query;
    Position m_resume;
    Position m_progress;
    Call<ReadResult> m_opening;
    std::unique_ptr<v3::Watch> m_watch;
    QTimer m_recheck;
    bool m_isPaused = false;
    bool m_isHeldBack = false;
};

/// Never asks for a serializable read, which kine refuses. Checks the returned key, because for a name that
/// ends with "/", older releases return the first key of that folder.
Call<ReadResult> KineStore::get(const QByteArray &key, const ReadOptions &options)
{
    return m_plain
        .get(key.startsWith('/') && !options.positionOnly ? key : QByteArray(kineHealthKey),
             {.at = options.at, .deadline = options.deadline, .isAutomatic = options.isAutomatic})
        .transform([key](Result<ReadResult> read) {
            if (read && read->entry && read->entry->key != key)
                read->entry.reset();
            if (read && read->entry)
                read->entry->lease = 0;
            return read;
        });
}

Call<ListedPage> KineStore::readPage(ListQuery query)
{
    query.keysOnly = query.keysOnly && m_hasKeysOnly;
    return chained<ListedPage>(listPage(m_plain, query, &m_plain), this,
                               [this, query](Result<ListedPage> page) {
                                   if (page || !query.keysOnly || page.error().kind != ErrorKind::Unsupported)
                                       return answered(std::move(page));
                                   m_hasKeysOnly = false;
                                   ListQuery withValues = query;
                                   withValues.limit = std::min<qint64>(query.limit, 500);
                                   return readPage(withValues);
                               });
}

std::unique_ptr<Listing> KineStore::list(const ListQuery &query)
{
    return std::make_unique<KineListing>(*this, query);
}

std::unique_ptr<ChangeStream> KineStore::watch(const WatchQuery &query)
{
    return std::make_unique<KineChanges>(*this, query);
}

/// Runs only transactions that read. kine refuses them, so each read is sent separately, at one revision.
Call<TransactionResult> KineStore::commit(const Transaction &transaction)
{
    const auto isRead = [](const Step &step) { return std::holds_alternative<ReadStep>(step); };
    if (!transaction.conditions.empty() || !std::ranges::all_of(transaction.success, isRead))
        return answered<TransactionResult>(
            Error{.kind = transaction.mutates() ? ErrorKind::ReadOnly : ErrorKind::Unsupported,
                  .detail = QStringLiteral("kine is only read, and without conditions")});
    const auto result = std::make_shared<TransactionResult>();
    result->succeeded = true;
    result->steps.resize(transaction.success.size());
    const auto pin = [this, result] {
        return withoutValue(readPosition(),
                            [result](const ReadResult &now) { result->position = now.position; });
    };
    const auto readStep = [this, result, steps = transaction.success](size_t i) {
        const auto &step = std::get<ReadStep>(steps[i]);
        const ListQuery query{.range = step.range,
                              .limit = step.limit,
                              .at = step.at.isValid() ? step.at : result->position,
                              .keysOnly = step.keysOnly};
        return withoutValue(listPage(*this, query, this), [result, i](const ListedPage &page) {
            result->steps[i].count = page.total;
            for (qsizetype entry = 0; entry < page.entries.size(); ++entry)
                result->steps[i].entries.push_back(page.entries.entry(entry));
        });
    };
    const auto readAll = [this, result, readStep] {
        return forEachCall(result->steps.size(), linkSpeed().isRemote ? 16 : 4, this, readStep);
    };
    return inSequence(this, {pin, readAll}).transform([result](const Result<void> &read) {
        return read ? Result<TransactionResult>(std::move(*result)) : read.error();
    });
}

/// Gets the status from a read of one key. kine's own Status call has no revision, reports an invented
/// version, and may scan the whole database for its size.
class KineMaintenance final : public Maintenance
{
public:
    explicit KineMaintenance(std::shared_ptr<Channel> channel)
        : m_store(std::move(channel))
    {
    }

    [[nodiscard]] Call<MemberStatus> status(const QUrl &endpoint) override
    {
        if (!endpoint.isEmpty())
            return probe(endpoint);
        return m_store.readPosition(5'000).transform([](const Result<ReadResult> &read) {
            if (!read)
                return Result<MemberStatus>(read.error());
            MemberStatus status;
            status.position = read->position;
            return Result<MemberStatus>(status);
        });
    }
    [[nodiscard]] Call<MemberStatus> probe(const QUrl &) override
    {
        return answered<MemberStatus>(Error{.kind = ErrorKind::Unsupported});
    }
    [[nodiscard]] Call<Position> compact(Position, bool) override
    {
        return answered<Position>(Error{.kind = ErrorKind::Unsupported});
    }

private:
    KineStore m_store;
};

} // namespace

/// Asks for the member list only if the status looks like kine's: version 3.4 or later, but no size in use.
Call<bool> isKine(Channel &channel)
{
    const auto version = QVersionNumber::fromString(QLatin1String(channel.probedVersion()));
    if (!channel.isIncremental() || channel.probedSize() > 0 || version < QVersionNumber(3, 4))
        return answered<bool>(false);
    CallOptions options;
    options.isAutomatic = true;
    using etcdserverpb::MemberListResponse;
    return channel.call<MemberListResponse>(methods::memberList, etcdserverpb::MemberListRequest(), options)
        .transform([](const Result<MemberListResponse> &list) -> Result<bool> {
            if (!list)
                return list.error().grpcCode < 0 ? Result<bool>(list.error()) : false;
            return list->header().cluster_id() == 0 && list->members_size() == 1 &&
                   list->members(0).name() == "kine";
        });
}

Services kineServices(std::shared_ptr<Channel> channel)
{
    auto keys = std::make_unique<KineStore>(channel);
    return {.keys = std::move(keys), .maintenance = std::make_unique<KineMaintenance>(std::move(channel))};
}

} // namespace etcdscope
