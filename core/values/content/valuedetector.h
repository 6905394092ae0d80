// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QString>
#include <QtGlobal>

namespace etcdscope {

/// The view that suits a value best.
enum class ValueFormat {
    Empty,
    Text,
    Json,   ///< an object or array; a single scalar counts as Text
    Binary, ///< shown as hex
};

struct Detection
{
    ValueFormat format = ValueFormat::Empty;
    /// What the first bytes indicate, such as "gzip" or "PNG"; empty if they are not known. The content is
    /// neither checked nor decoded, and its name is not translated.
    QLatin1String content = {};
};

inline constexpr QLatin1String kubernetesEncryptedName("Kubernetes encrypted");

/// How many bytes detectValue() reads by default.
inline constexpr qsizetype detectionLimit = 256 * 1024;

/// Guesses the format of a value; the user can choose another one. Reads at most `limit` bytes (about 1 ms).
/// A larger value counts as JSON or text if its first part does.
[[nodiscard]] Detection detectValue(const QByteArray &bytes, qsizetype limit = detectionLimit);

} // namespace etcdscope
