// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

#include <optional>

namespace etcdscope {

/// Parses a typed integer such as "1234", "1,234", "1.234", "1 234" or "-5". A separator counts only between
/// groups of three digits, so "1,5" is refused.
[[nodiscard]] std::optional<qint64> readWholeNumber(const QString &text);

/// Parses a lease ID, with an optional minus sign. Up to 16 digits are hexadecimal, as etcdctl prints them,
/// with or without "0x". 17 to 20 digits are decimal, as in JSON.
[[nodiscard]] std::optional<qint64> readLeaseId(const QString &text);

} // namespace etcdscope
