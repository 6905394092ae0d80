// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/change.h"
#include "core/store/keystore.h"

#include "rpc.pb.h"

/// Converts between the neutral types of core/store and etcd's v3 messages. Only for the classes V3... that
/// implement core/store.
namespace etcdscope::v3messages {

/// A range as etcd's requests name it.
struct Range
{
    QByteArray key;
    QByteArray end; ///< empty = only `key`; one zero byte = no end

    friend bool operator==(const Range &, const Range &) = default;
};

[[nodiscard]] Range range(const KeyRange &range);

template<class Request> void setRange(Request &request, const KeyRange &keys)
{
    const Range named = range(keys);
    request.set_key(named.key.toStdString());
    request.set_range_end(named.end.toStdString());
}

// These fill an empty request in place, because it may be part of a larger one.
void fill(etcdserverpb::RangeRequest &request, const ListQuery &query);
void fill(etcdserverpb::PutRequest &request, const PutStep &step);
void fill(etcdserverpb::TxnRequest &request, const Transaction &transaction);

/// For a key that does not exist, version, revisions and lease are 0, and a comparison of the value is false.
/// With a range, the comparison must hold for every key in it; it is true for a range without keys.
[[nodiscard]] etcdserverpb::Compare comparison(const Condition &condition);
[[nodiscard]] Entry entry(const mvccpb::KeyValue &keyValue);
/// Returns the error to report when a linearizable read at a given revision failed. Such a read never lags
/// behind. If the server does not know the revision yet, the cluster has another history (a backup was
/// restored), so the revision is as lost as a compacted one: the error becomes Compacted.
[[nodiscard]] Error errorOfPinnedRead(Error error);
/// Converts the server's answer to `transaction`. An error of kind Protocol when a part is missing: a proxy
/// may have cut the answer off, and nobody knows whether the transaction happened.
[[nodiscard]] Result<TransactionResult> result(const etcdserverpb::TxnResponse &response,
                                               const Transaction &transaction);
/// Returns the error for an answer without a part that etcd always sends.
[[nodiscard]] Error incomplete(RequestFate fate);

} // namespace etcdscope::v3messages
