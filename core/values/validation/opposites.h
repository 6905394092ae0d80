// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>

namespace etcdscope {

/// Whether two names look alike but mean the opposite, such as "minSize" and "maxSize", or "healthy" and
/// "unhealthy". Neither may be suggested for the other. Case is ignored.
[[nodiscard]] bool areOpposites(const QByteArray &one, const QByteArray &other);

/// The edit distance, in which swapping two adjacent letters counts as one. The case of ASCII letters is
/// ignored. It gives up above `limit`, and then returns some greater number.
[[nodiscard]] qsizetype typosBetween(QByteArrayView one, QByteArrayView other, qsizetype limit);

} // namespace etcdscope
