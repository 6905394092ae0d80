// SPDX-License-Identifier: Apache-2.0
#include "core/client/rpc/connectioncheck.h"

#include "core/base/async/chained.h"
#include "core/client/rpc/methods.h"

namespace etcdscope {

namespace {

template<class Response> Result<quint64> clusterIdOf(const Result<Response> &response)
{
    if (response)
        return quint64(response->header().cluster_id());
    // Another cluster does not know the token. Signing in again shows its ID.
    if (response.error().isOfEndpoint() || response.error().kind == ErrorKind::Unauthenticated)
        return response.error();
    return quint64(0);
}

void addWrittenKeys(const etcdserverpb::TxnRequest &txn, QByteArrayList &keys)
{
    for (const auto *steps : {&txn.success(), &txn.failure()}) {
        for (const etcdserverpb::RequestOp &step : *steps) {
            if (step.has_request_put())
                keys += QByteArray::fromStdString(step.request_put().key());
            else if (step.has_request_delete_range())
                keys += QByteArray::fromStdString(step.request_delete_range().key());
            else if (step.has_request_txn())
                addWrittenKeys(step.request_txn(), keys);
        }
    }
}

} // namespace

Call<quint64> askClusterId(Channel &channel, const CallOptions &options)
{
    const auto countKey = [&channel, options](const Result<etcdserverpb::StatusResponse> &status) {
        const Result<quint64> id = clusterIdOf(status);
        if (!id || *id != 0 || options.key.isEmpty())
            return answered<quint64>(id);
        etcdserverpb::RangeRequest range;
        range.set_key(options.key.toStdString());
        range.set_count_only(true);
        range.set_serializable(true);
        return channel.call<etcdserverpb::RangeResponse>(methods::range, range, options)
            .transform(clusterIdOf<etcdserverpb::RangeResponse>);
    };
    return chained<quint64>(
        channel.call<etcdserverpb::StatusResponse>(methods::status, etcdserverpb::StatusRequest(), options),
        &channel, countKey);
}

QByteArrayList writtenKeys(const Method &method, const std::string &request)
{
    QByteArrayList keys;
    // The store writes every key by a Txn.
    if (etcdserverpb::TxnRequest txn; &method == &methods::txn && txn.ParseFromString(request))
        addWrittenKeys(txn, keys);
    return keys;
}

} // namespace etcdscope
