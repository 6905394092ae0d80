// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/change.h"

#include <QString>

namespace etcdscope {

/// Returns the text from which parseTxn() makes the same transaction.
[[nodiscard]] QString txnText(const Transaction &transaction);
/// Whether `etcdctl txn` takes that text. It knows neither nested transactions nor comparisons of ranges, and
/// up to 3.5 it crashes on the comparison of a lease.
[[nodiscard]] bool fitsEtcdctl(const Transaction &transaction);
/// Returns a statement for the package clientv3. It uses the variables `cli` and `ctx`.
[[nodiscard]] QString goSource(const Transaction &transaction);
/// Returns a statement for python-etcd3. It uses the variable `etcd`. Empty if the library has no words for a
/// part: the comparison of a lease, a put that keeps value or lease, or a get with options.
[[nodiscard]] QString pythonSource(const Transaction &transaction);

} // namespace etcdscope
