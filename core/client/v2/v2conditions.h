// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.h"
#include "core/client/v2/keysapi.h"
#include "core/store/change.h"

#include <optional>
#include <vector>

/// Conditions of a transaction that the v2 API can meet.
namespace etcdscope::v2conditions {

/// Conditions that the server itself can check.
struct Compare
{
    std::optional<bool> exists;
    std::optional<qint64> index;
    std::optional<QByteArray> value;
};

/// Returns std::nullopt when the server cannot check all of the conditions, or would ignore some. In that
/// case read the key, check the conditions with hold(), and write under the index that was read.
[[nodiscard]] std::optional<Compare> compare(const std::vector<Condition> &conditions);

/// Whether the conditions hold for a key that was read. `entry` is std::nullopt when the key does not exist.
[[nodiscard]] bool hold(const std::vector<Condition> &conditions, const std::optional<Entry> &entry);

/// Returns why the v2 API cannot carry out this transaction; std::nullopt when it can.
[[nodiscard]] std::optional<Error> problem(const Transaction &transaction);

} // namespace etcdscope::v2conditions
