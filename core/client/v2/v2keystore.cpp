// SPDX-License-Identifier: Apache-2.0
#include "core/client/v2/v2keystore.h"

#include "core/base/steadytime.h"
#include "core/client/v2/v2changestream.h"
#include "core/client/v2/v2commit.h"
#include "core/client/v2/v2entries.h"
#include "core/client/v2/v2listing.h"
#include "core/client/v2/v2ttlcache.h"
#include "core/client/v2/v2ttlsearch.h"

#include <algorithm>
#include <limits>

namespace etcdscope {

namespace {

constexpr qint64 largestForm = 10 * 1024 * 1024; // etcd reads no more; a form takes up to three bytes a byte

/// Returns null unless the transaction writes a key.
const PutStep *putOf(const Transaction &transaction)
{
    return transaction.success.empty() ? nullptr : std::get_if<PutStep>(&transaction.success.front());
}

/// `before` is the key's record from before the write, whose event a watch may have reported meanwhile.
void recordTtl(V2TtlCache &cache, const Transaction &transaction, const V2TtlCache::Record &before,
               qint64 index)
{
    const PutStep &put = *putOf(transaction);
    const qint64 seconds = put.timeToLive.seconds;
    if (put.timeToLive.kind == TimeToLive::Kind::Seconds) {
        cache.insert(put.key, {seconds, index, steadyNow() + seconds * 1'000});
    } else if (put.timeToLive.kind == TimeToLive::Kind::None || put.isNew) {
        cache.remove(put.key);
    } else if (!put.isDirectory) {
        const auto &conditions = transaction.conditions;
        const auto compared =
            std::ranges::find(conditions, Condition::Target::ModRevision, &Condition::target);
        cache.insert(put.key, before.afterSave(compared == conditions.end() ? -1 : compared->number, index));
    }
}

} // namespace

V2KeyStore::V2KeyStore(std::shared_ptr<v2::Client> client, QObject *parent)
    : KeyStore(parent)
    , m_keys(std::move(client))
    , m_polls(std::make_shared<int>(0))
    , m_unsettled(std::make_shared<QSet<QByteArray>>())
    , m_ttls(std::make_shared<V2TtlCache>())
{
}

V2KeyStore::~V2KeyStore() = default;

StoreFeatures V2KeyStore::features() const
{
    return {.binaryKeysAndValues = false,
            .transactions = false,
            .history = false,
            .leases = false,
            .timeToLive = true,
            .explicitDirectories = true,
            .pages = false,
            .inOrderKeys = true,
            .quietRefresh = true,
            .hiddenKeys = true,
            .transactionLimit = 1,
            .requestLimit = largestForm,
            .watchesMayBeHeldBack = true};
}

Call<ReadResult> V2KeyStore::get(const QByteArray &key, const ReadOptions &options)
{
    if (options.at.isValid())
        return answered<ReadResult>(
            Error{.kind = ErrorKind::Unsupported,
                  .detail = QStringLiteral("the v2 API cannot read at an older index")});
    const bool isDirectory = v2entries::isDirectoryKey(key);
    const bool settles = !isSerializable(options) && !options.isAutomatic && m_unsettled->contains(key);
    v2::GetOptions read =
        settles ? v2::quorumRead(CallOrigin::FollowUp) : v2::GetOptions{.wantAbsence = true};
    if (isSerializable(options))
        read.consistency = v2::Consistency::Local;
    read.deadline = options.deadline;
    read.isAutomatic = options.isAutomatic;
    return m_keys.get(key, read).transform([isDirectory, settles, key, unsettled = m_unsettled](
                                               const Result<v2::KeysAnswer> &answer) -> Result<ReadResult> {
        if (settles && (answer || !answer.error().mayPass()))
            unsettled->remove(key);
        if (!answer)
            return answer.error();
        ReadResult result;
        result.position = {answer->headers.etcdIndex};
        result.term = quint64(answer->headers.raftTerm);
        if (!answer->isAbsent && answer->node.isDirectory == isDirectory)
            result.entry = v2entries::entry(answer->node);
        return result;
    });
}

std::unique_ptr<Listing> V2KeyStore::list(const ListQuery &query)
{
    return std::make_unique<V2Listing>(m_keys, withConsistency(query));
}

std::unique_ptr<ChangeStream> V2KeyStore::watch(const WatchQuery &query)
{
    return std::make_unique<V2ChangeStream>(m_keys, query, m_polls, m_ttls);
}

Call<TransactionResult> V2KeyStore::commit(const Transaction &transaction)
{
    const auto before = putOf(transaction) ? m_ttls->find(putOf(transaction)->key) : V2TtlCache::Record();
    return V2Commit::run(m_keys, transaction, this)
        .transform(
            [transaction, before, ttls = m_ttls, unsettled = m_unsettled](Result<TransactionResult> result) {
                if (result && result->succeeded && putOf(transaction))
                    recordTtl(*ttls, transaction, before, result->position.value);
                if (!result && result.error().mayHaveHappened()) {
                    const Step &step = transaction.success.front();
                    const auto *const put = std::get_if<PutStep>(&step);
                    unsettled->insert(put ? put->key : std::get<RemoveStep>(step).range.begin);
                }
                return result;
            });
}

Call<Entry> V2KeyStore::createInOrder(const QByteArray &directory, const QByteArray &value,
                                      const TimeToLive &timeToLive)
{
    std::optional<qint64> seconds;
    if (timeToLive.kind == TimeToLive::Kind::Seconds)
        seconds = timeToLive.seconds;
    return m_keys.createInOrder(directory, value, seconds)
        .transform([](const Result<v2::KeysAnswer> &answer) -> Result<Entry> {
            if (!answer)
                return answer.error();
            return v2entries::entry(answer->node);
        });
}

Call<std::optional<qint64>> V2KeyStore::findWholeTtl(const QByteArray &key)
{
    return V2TtlSearch::run(m_keys, m_ttls, key, this);
}

void V2KeyStore::markAsTimeLeft(const QByteArray &key, Position position)
{
    m_ttls->insert(key, {.timeLeftIndex = position.value});
}

int V2KeyStore::pageLimit() const
{
    return std::numeric_limits<int>::max(); // there are no pages
}

} // namespace etcdscope
