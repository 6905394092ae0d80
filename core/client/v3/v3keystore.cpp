// SPDX-License-Identifier: Apache-2.0
#include "core/client/v3/v3keystore.h"

#include "core/base/async/chained.h"
#include "core/client/rpc/channel.h"
#include "core/client/v3/kv.h"
#include "core/client/v3/olderservers.h"
#include "core/client/v3/v3messages.h"
#include "core/client/v3/v3streams.h"

#include <QVersionNumber>

namespace etcdscope {

namespace {

void markUnknownLeases(const std::vector<Step> &steps, std::vector<StepResult> &results)
{
    for (size_t i = 0; i < steps.size(); ++i) {
        StepResult &result = results[i];
        if (const auto *const nested = std::get_if<NestedStep>(&steps[i]))
            markUnknownLeases(result.succeeded ? nested->transaction->success : nested->transaction->failure,
                              result.steps);
        const auto *const read = std::get_if<ReadStep>(&steps[i]);
        for (Entry &entry : result.entries) {
            if (read && read->keysOnly && entry.lease == 0)
                entry.lease = KeyLease::unknown();
        }
    }
}

} // namespace

V3KeyStore::V3KeyStore(std::shared_ptr<Channel> channel, QObject *parent)
    : KeyStore(parent)
    , m_channel(std::move(channel))
    , m_operationLimit(std::bind_front(&V3KeyStore::send, this))
{
}

V3KeyStore::~V3KeyStore() = default;

StoreFeatures V3KeyStore::features() const
{
    return {.rangeConditions = m_oldestVersion.isNull() || m_oldestVersion >= QVersionNumber(3, 3),
            .leasesWithoutValues = m_leasesWithoutValues.value_or(false),
            .streams = m_streams.value_or(false) && m_channel->isIncremental(),
            .transactionLimit = m_operationLimit.value(),
            .watchesMayBeHeldBack = !m_channel->isIncremental()};
}

void V3KeyStore::noteVersion(const QByteArray &version)
{
    const auto number = QVersionNumber::fromString(QString::fromLatin1(version));
    if (!number.isNull() &&
        (std::exchange(m_isVersionHidden, false) || m_oldestVersion.isNull() || number < m_oldestVersion))
        m_oldestVersion = number;
    // etcd 3.7 answers keys-only ranges from an index that has no leases (etcd issue 22209).
    m_leasesWithoutValues =
        m_leasesWithoutValues.value_or(true) && !number.isNull() && number < QVersionNumber(3, 7);
    m_streams = m_streams.value_or(true) && number >= QVersionNumber(3, 7);
    // A progress request crashes the grpc-proxy of etcd 3.3. That of 3.4.23 is the oldest that was seen to
    // survive one.
    if (!number.isNull() && number < QVersionNumber(3, 4, 23))
        m_takesProgress = false;
}

Call<ReadResult> V3KeyStore::get(const QByteArray &key, const ReadOptions &options)
{
    const ListQuery query{.range = KeyRange::single(key),
                          .at = options.at,
                          .serializable = isSerializable(options),
                          .countOnly = options.positionOnly,
                          .deadline = options.deadline};
    return v3::Kv(*m_channel)
        .range(query, options.isAutomatic)
        .transform([isPinned = options.at.isValid() && !isSerializable(options)](
                       Result<etcdserverpb::RangeResponse> response) -> Result<ReadResult> {
            if (!response)
                return isPinned ? v3messages::errorOfPinnedRead(response.error()) : response.error();
            if (!response->has_header()) // an empty message would mean that there is no such key
                return v3messages::incomplete(RequestFate::Answered);
            ReadResult result;
            result.position = {response->header().revision()};
            result.term = response->header().raft_term();
            if (response->kvs_size() > 0)
                result.entry = v3messages::entry(response->kvs(0));
            return result;
        });
}

std::unique_ptr<Listing> V3KeyStore::list(const ListQuery &query)
{
    auto listing = std::make_unique<V3Listing>(*m_channel, withConsistency(query),
                                               query.keysOnly && !features().leasesWithoutValues);
    if (query.isStreamed) { // `etcd grpc-proxy` names the version of its cluster, but has no RangeStream
        connect(listing.get(), &Listing::finished, this, [this](const std::optional<Error> &error) {
            if (error && error->kind == ErrorKind::Unsupported)
                m_streams = false;
        });
    }
    return listing;
}

std::unique_ptr<ChangeStream> V3KeyStore::watch(const WatchQuery &query)
{
    return std::make_unique<V3ChangeStream>(*m_channel, query, [this] { return m_takesProgress; });
}

Call<TransactionResult> V3KeyStore::commit(const Transaction &transaction)
{
    const QVersionNumber minimum = v3::minimumVersion(transaction);
    if (m_oldestVersion >= minimum)
        return m_operationLimit.commit(transaction);
    if (!m_oldestVersion.isNull())
        return v3::commitOnOlderServer(transaction, m_oldestVersion,
                                       std::bind_front(&OperationLimit::commit, &m_operationLimit), this);
    if (!m_isVersionHidden)
        return m_operationLimit.commit(transaction);
    return chained<TransactionResult>(v3::probeVersion(*m_channel), this,
                                      [this, transaction](const Result<QVersionNumber> &version) {
                                          if (!version)
                                              return answered<TransactionResult>(version.error());
                                          if (m_oldestVersion.isNull())
                                              m_oldestVersion = *version;
                                          return commit(transaction);
                                      });
}

Call<TransactionResult> V3KeyStore::send(const Transaction &transaction)
{
    auto call = v3::Kv(*m_channel)
                    .commit(transaction)
                    .transform([transaction, hasLeases = features().leasesWithoutValues](
                                   const Result<v3::TxnAnswer> &response) -> Result<TransactionResult> {
                        if (!response)
                            return response.error();
                        Result<TransactionResult> result = v3messages::result(**response, transaction);
                        if (result && !hasLeases)
                            markUnknownLeases(result->succeeded ? transaction.success : transaction.failure,
                                              result->steps);
                        return result;
                    });
    if (transaction.mutates())
        return call;
    // Early versions of etcd 3.5 panic when a transaction that only reads is cancelled (etcd issue 14110).
    const Promise<TransactionResult> promise;
    letFinish(std::move(call), this,
              [promise](const Result<TransactionResult> &result) { promise.finish(result); });
    return promise.call();
}

LinkSpeed V3KeyStore::linkSpeed() const
{
    return m_channel->linkSpeed();
}

int V3KeyStore::pageLimit() const
{
    return m_channel->pageLimit();
}

} // namespace etcdscope
