// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>

#include <optional>
#include <string_view>

namespace etcdscope {

// The single values that the Kubernetes API writes as texts.

/// Whether an API server reads this quantity. It also reads a few without a digit, such as "Gi", as zero.
[[nodiscard]] bool isKubernetesQuantity(std::string_view text);

struct KubernetesTime
{
    qint64 seconds = 0; ///< since 1970
    qint64 nanoseconds = 0;
    qsizetype digits = 0; ///< of the fraction, in the text that it was read from
};

/// Reads RFC 3339, with any offset from UTC.
[[nodiscard]] std::optional<KubernetesTime> parseKubernetesTime(std::string_view text);
/// In UTC, in whole seconds or with six digits. Empty outside of the years 1 to 9999.
[[nodiscard]] QByteArray kubernetesTimeText(const KubernetesTime &time, bool hasMicroseconds);

/// Reads Base64 as an API server does: with its padding, and passing over line ends.
[[nodiscard]] std::optional<QByteArray> parseKubernetesBytes(QByteArray text);

} // namespace etcdscope
