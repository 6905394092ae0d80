// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>

#include <optional>
#include <string_view>

namespace etcdscope {

// The scalar types that the Kubernetes API writes as strings: quantities, times and bytes.

/// Whether an API server reads this quantity. It also reads a few without a digit, such as "Gi", as zero.
[[nodiscard]] bool isKubernetesQuantity(std::string_view text);

struct KubernetesTime
{
    qint64 seconds = 0; ///< since 1970
    qint64 nanoseconds = 0;
    qsizetype digits = 0; ///< how many digits the fraction of a second had in the parsed text
};

[[nodiscard]] std::optional<KubernetesTime> parseKubernetesTime(std::string_view text);
/// Formats RFC 3339 in UTC, with whole seconds or six decimals. Empty outside of the years 1 to 9999.
[[nodiscard]] QByteArray kubernetesTimeText(const KubernetesTime &time, bool hasMicroseconds);

/// Decodes Base64 as an API server does: padding is required, and line breaks are ignored.
[[nodiscard]] std::optional<QByteArray> parseKubernetesBytes(QByteArray text);

} // namespace etcdscope
