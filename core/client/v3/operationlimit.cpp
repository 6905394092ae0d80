// SPDX-License-Identifier: Apache-2.0
#include "core/client/v3/operationlimit.h"

#include <algorithm>
#include <memory>
#include <utility>

namespace etcdscope {

namespace {

bool hasTooManyOperations(const Result<TransactionResult> &result)
{
    return !result && result.error().kind == ErrorKind::TooLarge &&
           result.error().serverMessage.contains(QLatin1String("too many operations"));
}

/// The probes name a key of the refused transaction, because the user is likely to have a right to it.
QByteArray probeKeyOf(const Transaction &transaction)
{
    const auto *const read =
        transaction.success.empty() ? nullptr : std::get_if<ReadStep>(&transaction.success.front());
    if (read && !read->range.begin.isEmpty())
        return read->range.begin;
    return transaction.conditions.empty() ? QByteArray("/") : transaction.conditions.front().key;
}

} // namespace

OperationLimit::OperationLimit(Send send)
    : m_send(std::move(send))
{
}

Call<TransactionResult> OperationLimit::commit(const Transaction &transaction)
{
    const auto operations = int(
        std::max({transaction.conditions.size(), transaction.success.size(), transaction.failure.size()}));
    if (operations <= 1)
        return m_send(transaction);
    const Promise<TransactionResult> promise;
    const auto sent = std::make_shared<Call<TransactionResult>>(m_send(transaction));
    promise.onCancel([sent] { sent->cancel(); });
    sent->then(this, [this, sent, promise, operations,
                      key = probeKeyOf(transaction)](Result<TransactionResult> result) {
        // A known limit is searched again if it proves too high, for example on another member.
        if (!hasTooManyOperations(result) || (m_isKnown && operations > m_value))
            return promise.finish(std::move(result));
        m_waiting.emplace_back(promise, result.error());
        if (m_waiting.size() == 1)
            probe(key, 1, m_value + 1);
    });
    return promise.call();
}

void OperationLimit::probe(const QByteArray &key, int accepted, int refused)
{
    if (accepted + 1 >= refused) {
        m_value = accepted;
        m_isKnown = true;
        return finishSearch();
    }
    const int operations = (accepted + refused) / 2;
    // Without conditions, the failure branch never runs. The server only counts its operations.
    m_probing = m_send({.conditions = {},
                        .success = {},
                        .failure = std::vector<Step>(size_t(operations), ReadStep{KeyRange::single(key)}),
                        .isAutomatic = true});
    m_probing.then(this, [=, this](const Result<TransactionResult> &result) {
        if (hasTooManyOperations(result))
            probe(key, accepted, operations);
        else if (result || result.error().kind == ErrorKind::PermissionDenied) // etcd counts first
            probe(key, operations, refused);
        else
            finishSearch();
    });
}

void OperationLimit::finishSearch()
{
    for (const auto &[promise, error] : std::exchange(m_waiting, {}))
        promise.finish(error);
}

} // namespace etcdscope
