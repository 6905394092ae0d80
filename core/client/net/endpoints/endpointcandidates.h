// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>
#include <QStringList>
#include <QUrl>

namespace etcdscope {

/// Returns further endpoints to try for the v2 API: the hosts typed without a port, with port 4001, where
/// etcd listened before 2.0. Empty when EndpointSet::parse() refuses `texts`.
[[nodiscard]] QList<QUrl> olderEndpoints(const QStringList &texts);

} // namespace etcdscope
