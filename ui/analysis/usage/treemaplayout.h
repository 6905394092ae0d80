// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QRectF>

#include <vector>

namespace etcdscope {

/// Divides `place` into one rectangle for each of `sizes`, in proportion and as square as it can (Bruls,
/// Huizing and van Wijk, "Squarified Treemaps"). The sizes are above 0, and best in falling order.
[[nodiscard]] std::vector<QRectF> squarified(const std::vector<double> &sizes, QRectF place);

} // namespace etcdscope
