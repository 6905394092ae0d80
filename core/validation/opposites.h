// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>

namespace etcdscope {

/// Whether two names look alike but mean the opposite, such as "minSize" and "maxSize", or "healthy" and
/// "unhealthy". Neither may be suggested for the other. Case is ignored.
[[nodiscard]] bool areOpposites(const QByteArray &one, const QByteArray &other);

} // namespace etcdscope
