// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

#include <optional>

namespace etcdscope {

/// "1234", "1,234", "1.234", "1 234", "-5". A separator counts only between groups of three digits, so that
/// "1,5" is no number.
[[nodiscard]] std::optional<qint64> readWholeNumber(const QString &text);

/// The id of a lease, with or without a sign: hexadecimal as etcdctl prints it, or with "0x". With more than
/// 16 digits it is decimal, as in JSON. Fewer decimal digits are hexadecimal, as for etcdctl.
[[nodiscard]] std::optional<qint64> readLeaseId(const QString &text);

} // namespace etcdscope
