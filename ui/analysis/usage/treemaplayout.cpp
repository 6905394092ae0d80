// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/usage/treemaplayout.h"

#include <QRectF>

#include <algorithm>
#include <cstddef>
#include <limits>
#include <numeric>
#include <vector>

namespace etcdscope {

std::vector<QRectF> squarified(const std::vector<double> &sizes, QRectF place)
{
    std::vector<QRectF> tiles;
    double left = std::accumulate(sizes.begin(), sizes.end(), 0.0);
    while (tiles.size() < sizes.size() && !place.isEmpty()) {
        // Add tiles to a strip along the shorter side, as long as its worst aspect ratio does not get worse.
        const bool isColumn = place.width() > place.height();
        const double side = std::min(place.width(), place.height());
        const double depth = std::max(place.width(), place.height());
        const size_t first = tiles.size();
        size_t end = first;
        double sum = 0;
        double smallest = sizes[first];
        double largest = sizes[first];
        for (double worst = std::numeric_limits<double>::infinity(); end < sizes.size(); ++end) {
            const double more = sum + sizes[end];
            smallest = std::min(smallest, sizes[end]);
            largest = std::max(largest, sizes[end]);
            const double thickness = depth * more / left;
            const double ratio =
                std::max(side * largest / more / thickness, thickness / (side * smallest / more));
            if (ratio > worst)
                break;
            worst = ratio;
            sum = more;
        }
        const double thickness = depth * sum / left;
        double at = 0;
        for (size_t i = first; i < end; ++i) {
            const double length = side * sizes[i] / sum;
            tiles.push_back(isColumn ? QRectF(place.left(), place.top() + at, thickness, length)
                                     : QRectF(place.left() + at, place.top(), length, thickness));
            at += length;
        }
        place.adjust(isColumn ? thickness : 0, isColumn ? 0 : thickness, 0, 0);
        left -= sum;
    }
    tiles.resize(sizes.size());
    return tiles;
}

} // namespace etcdscope
