// SPDX-License-Identifier: Apache-2.0
#include "core/client/v3/kv.h"

#include "core/client/rpc/methods.h"
#include "core/client/v3/rangestream.h"
#include "core/client/v3/v3messages.h"

namespace etcdscope::v3 {

namespace {

CallOptions optionsFor(const QByteArray &key, int deadline)
{
    CallOptions options;
    options.key = key;
    options.deadline = deadline;
    return options;
}

bool changesNothing(const google::protobuf::RepeatedPtrField<etcdserverpb::RequestOp> &operations)
{
    for (const auto &operation : operations) {
        const bool reads = operation.has_request_txn() ? changesNothing(operation.request_txn().success()) &&
                                                             changesNothing(operation.request_txn().failure())
                                                       : operation.has_request_range();
        if (!reads)
            return false;
    }
    return true;
}

/// Returns the key of the first operation, or else of the first comparison. For the log.
QByteArray firstKey(const etcdserverpb::TxnRequest &request)
{
    for (const auto *operations : {&request.success(), &request.failure()}) {
        for (const auto &operation : *operations) {
            const std::string *key = nullptr;
            switch (operation.request_case()) {
            case etcdserverpb::RequestOp::kRequestPut:
                key = &operation.request_put().key();
                break;
            case etcdserverpb::RequestOp::kRequestDeleteRange:
                key = &operation.request_delete_range().key();
                break;
            case etcdserverpb::RequestOp::kRequestRange:
                key = &operation.request_range().key();
                break;
            default:
                break;
            }
            if (key)
                return QByteArray::fromStdString(*key);
        }
    }
    return request.compare_size() > 0 ? QByteArray::fromStdString(request.compare(0).key()) : QByteArray();
}

} // namespace

Call<etcdserverpb::RangeResponse> Kv::range(const ListQuery &query, bool isAutomatic)
{
    etcdserverpb::RangeRequest request;
    v3messages::fill(request, query);
    CallOptions options = optionsFor(QByteArray::fromStdString(request.key()), query.deadline);
    options.isAutomatic = isAutomatic;
    return m_channel.call<etcdserverpb::RangeResponse>(methods::range, request, options);
}

std::unique_ptr<ServerStream> Kv::openRange(const ListQuery &query, RangeDecoder &decoder)
{
    etcdserverpb::RangeRequest request;
    v3messages::fill(request, query);
    CallOptions options = optionsFor(QByteArray::fromStdString(request.key()), query.deadline);
    options.maxMessageSize = largestPage;
    if (query.isStreamed) {
        options.isBulk = true;
        return std::make_unique<RangeStreamCall>(m_channel, request, decoder, options);
    }
    options.member = query.member;
    options.isBulk = !query.countOnly && (query.limit == 0 || query.limit > (query.keysOnly ? 500 : 50));
    return m_channel.open(methods::range, request, decoder, options);
}

Call<TxnAnswer> Kv::commit(const Transaction &transaction, std::shared_ptr<const CallPermit> permit)
{
    InArena<etcdserverpb::TxnRequest> request;
    v3messages::fill(*request, transaction);
    CallOptions options;
    options.isAutomatic = transaction.isAutomatic;
    options.permit = std::move(permit);
    return txn(*request, options);
}

Call<TxnAnswer> Kv::txn(const etcdserverpb::TxnRequest &request, CallOptions options)
{
    const auto &steps = request.success();
    options.key = firstKey(request);
    options.onlyRemovesKey = steps.size() == 1 && request.failure().empty() &&
                             steps[0].has_request_delete_range() &&
                             steps[0].request_delete_range().range_end().empty();
    options.readOnly = changesNothing(steps) && changesNothing(request.failure());
    const auto note = std::make_shared<TxnNote>();
    if (steps.size() == 1 && changesNothing(request.failure()))
        note->kind = steps[0].has_request_put()            ? TxnNote::Kind::Put
                     : steps[0].has_request_delete_range() ? TxnNote::Kind::Delete
                                                           : TxnNote::Kind::Other;
    options.txn = note;
    return m_channel.call<TxnAnswer>(methods::txn, request, options)
        .transform([note](Result<TxnAnswer> response) {
            note->compareFailed = response && !(*response)->succeeded();
            return response;
        });
}

Call<etcdserverpb::CompactionResponse> Kv::compact(qint64 revision, bool physical, int deadline)
{
    etcdserverpb::CompactionRequest request;
    request.set_revision(revision);
    request.set_physical(physical);
    return m_channel.call<etcdserverpb::CompactionResponse>(methods::compact, request,
                                                            optionsFor({}, deadline));
}

} // namespace etcdscope::v3
