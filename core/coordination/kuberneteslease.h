// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>

#include <optional>

namespace etcdscope {

/// The LeaseSpec of a coordination.k8s.io Lease. What the object does not say is empty or 0.
struct KubernetesLease
{
    QByteArray holder;
    qint64 seconds = 0;
    qint64 acquireTime = 0; ///< milliseconds since 1970
    qint64 renewTime = 0;
};

/// Decodes a value as Kubernetes stores it, in JSON or in protobuf. Returns std::nullopt for anything else,
/// such as another kind or an encrypted object.
[[nodiscard]] std::optional<KubernetesLease> decodeKubernetesLease(const QByteArray &value);

} // namespace etcdscope
