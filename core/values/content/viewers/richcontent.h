// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArrayView>
#include <QString>

namespace etcdscope {

/// Values whose bytes say little to a reader, and which have a read-only viewer of their own.
enum class RichContent { None, Image, Certificate, Token };

/// Detects an image, a certificate or a JWT from the first 64 KiB. A damaged image still counts as an image.
[[nodiscard]] RichContent richContentOf(QByteArrayView bytes);

/// The name of the format, which is not translated: "PNG", "X.509", "JWT". Empty for other values.
[[nodiscard]] QString richFormatName(QByteArrayView bytes);

/// Describes an image, a certificate, a private key or a JWT in one line for a list: "PNG 64 × 64", "X.509
/// etcd.example, 2026-01-01 – 2027-01-01", "PEM PRIVATE KEY", "JWT alice". Empty for other values. A
/// truncated value gets a shorter description. Takes up to a millisecond, on any thread.
[[nodiscard]] QString richSummary(QByteArrayView bytes);

} // namespace etcdscope
