// SPDX-License-Identifier: Apache-2.0
#include "core/client/v3/v3messages.h"

#include <algorithm>
#include <limits>

namespace etcdscope::v3messages {

namespace {

void fillOperation(etcdserverpb::RequestOp &operation, const Step &step)
{
    if (const auto *const put = std::get_if<PutStep>(&step)) {
        fill(*operation.mutable_request_put(), *put);
    } else if (const auto *const removal = std::get_if<RemoveStep>(&step)) {
        setRange(*operation.mutable_request_delete_range(), removal->range);
        operation.mutable_request_delete_range()->set_prev_kv(removal->wantPrevious);
    } else if (const auto *const read = std::get_if<ReadStep>(&step)) {
        fill(*operation.mutable_request_range(),
             {.range = read->range, .limit = read->limit, .at = read->at, .keysOnly = read->keysOnly});
    } else {
        fill(*operation.mutable_request_txn(), *std::get<NestedStep>(step).transaction);
    }
}

/// Returns false if the response does not answer each step of the branch that ran.
bool readResponses(const etcdserverpb::TxnResponse &response, const Transaction &transaction,
                   std::vector<StepResult> &results)
{
    const std::vector<Step> &steps = response.succeeded() ? transaction.success : transaction.failure;
    if (size_t(response.responses_size()) != steps.size())
        return false;
    results.reserve(steps.size());
    for (const etcdserverpb::ResponseOp &op : response.responses()) {
        const Step &asked = steps[results.size()];
        StepResult &step = results.emplace_back();
        if (op.has_response_range() && std::holds_alternative<ReadStep>(asked)) {
            step.count = op.response_range().count();
            for (const auto &keyValue : op.response_range().kvs())
                step.entries.push_back(entry(keyValue));
        } else if (op.has_response_put() && std::holds_alternative<PutStep>(asked)) {
            if (op.response_put().has_prev_kv())
                step.entries.push_back(entry(op.response_put().prev_kv()));
        } else if (op.has_response_delete_range() && std::holds_alternative<RemoveStep>(asked)) {
            step.removed = op.response_delete_range().deleted();
            for (const auto &keyValue : op.response_delete_range().prev_kvs())
                step.entries.push_back(entry(keyValue));
        } else if (op.has_response_txn() && std::holds_alternative<NestedStep>(asked)) {
            step.succeeded = op.response_txn().succeeded();
            if (!readResponses(op.response_txn(), *std::get<NestedStep>(asked).transaction, step.steps))
                return false;
        } else {
            return false;
        }
    }
    return true;
}

} // namespace

Range range(const KeyRange &range)
{
    if (range.extent == KeyRange::Extent::Single)
        return {range.begin, {}};
    // etcd has no empty key: the least one is a zero byte.
    const QByteArray zero(1, '\0');
    const QByteArray begin = range.begin.isEmpty() ? zero : range.begin;
    if (range.extent == KeyRange::Extent::OpenEnd)
        return {begin, zero};
    // As an end, etcd reads no bytes as "this one key" and a zero byte as "no end": an empty range must
    // not become either of them.
    if (begin >= range.end)
        return {QByteArray(1, '\1'), QByteArray(1, '\1')};
    return {begin, range.end};
}

void fill(etcdserverpb::RangeRequest &request, const ListQuery &query)
{
    using etcdserverpb::RangeRequest;
    setRange(request, query.range);
    request.set_limit(query.limit);
    request.set_revision(query.at.value);
    if (query.newestFirst) {
        request.set_sort_order(RangeRequest::DESCEND);
        request.set_sort_target(RangeRequest::MOD);
    }
    request.set_serializable(query.serializable);
    request.set_keys_only(query.keysOnly);
    request.set_count_only(query.countOnly);
}

void fill(etcdserverpb::PutRequest &request, const PutStep &step)
{
    request.set_key(step.key.toStdString());
    if (step.keepValue)
        request.set_ignore_value(true);
    else
        request.set_value(step.value.toStdString());
    if (step.lease.kind == LeaseChoice::Kind::Attach)
        request.set_lease(step.lease.id);
    // etcd refuses to keep the lease of a key that does not exist.
    request.set_ignore_lease(step.lease.kind == LeaseChoice::Kind::Keep && !step.isNew);
    request.set_prev_kv(step.wantPrevious);
}

etcdserverpb::Compare comparison(const Condition &condition)
{
    using etcdserverpb::Compare;
    Compare result;
    result.set_key(condition.key.toStdString());
    result.set_range_end(condition.rangeEnd.toStdString());
    switch (condition.relation) {
    case Condition::Relation::Equal:
        result.set_result(Compare::EQUAL);
        break;
    case Condition::Relation::NotEqual:
        result.set_result(Compare::NOT_EQUAL);
        break;
    case Condition::Relation::Less:
        result.set_result(Compare::LESS);
        break;
    case Condition::Relation::Greater:
        result.set_result(Compare::GREATER);
        break;
    }
    switch (condition.target) {
    case Condition::Target::ModRevision:
        result.set_target(Compare::MOD);
        result.set_mod_revision(condition.number);
        break;
    case Condition::Target::CreateRevision:
        result.set_target(Compare::CREATE);
        result.set_create_revision(condition.number);
        break;
    case Condition::Target::Version:
        result.set_target(Compare::VERSION);
        result.set_version(condition.number);
        break;
    case Condition::Target::Value:
        result.set_target(Compare::VALUE);
        result.set_value(condition.value.toStdString());
        break;
    case Condition::Target::Lease:
        result.set_target(Compare::LEASE);
        result.set_lease(condition.number);
        break;
    case Condition::Target::Existence: {
        // A key that does not exist has create revision 0; comparing its value would be false either way.
        const bool wanted = (condition.number != 0) == (condition.relation == Condition::Relation::Equal);
        result.set_target(Compare::CREATE);
        result.set_result(wanted ? Compare::GREATER : Compare::EQUAL);
        result.set_create_revision(0);
        break;
    }
    }
    return result;
}

void fill(etcdserverpb::TxnRequest &request, const Transaction &transaction)
{
    for (const Condition &condition : transaction.conditions)
        *request.add_compare() = comparison(condition);
    for (const Step &step : transaction.success)
        fillOperation(*request.add_success(), step);
    for (const Step &step : transaction.failure)
        fillOperation(*request.add_failure(), step);
}

Entry entry(const mvccpb::KeyValue &keyValue)
{
    return {.key = QByteArray::fromStdString(keyValue.key()),
            .value = QByteArray::fromStdString(keyValue.value()),
            .createRevision = keyValue.create_revision(),
            .modRevision = keyValue.mod_revision(),
            .version = keyValue.version(),
            .lease = keyValue.lease(),
            .timeToLive = std::nullopt};
}

Error errorOfPinnedRead(Error error)
{
    if (error.serverMessage.contains(QLatin1String("is a future revision")))
        error.kind = ErrorKind::Compacted;
    return error;
}

Error incomplete(RequestFate fate)
{
    return {.kind = ErrorKind::Protocol,
            .fate = fate,
            .detail =
                QStringLiteral("the answer is not complete; something on the way may have cut it short")};
}

Result<TransactionResult> result(const etcdserverpb::TxnResponse &response, const Transaction &transaction)
{
    TransactionResult result{
        .succeeded = response.succeeded(), .position = {response.header().revision()}, .steps = {}};
    if (!response.has_header() || !readResponses(response, transaction, result.steps))
        return incomplete(transaction.mutates() ? RequestFate::MaybeSent : RequestFate::Answered);
    return result;
}

} // namespace etcdscope::v3messages
