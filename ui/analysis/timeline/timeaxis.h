// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/timeline/timeline.h"

#include <QString>

#include <vector>

namespace etcdscope {

/// Maps a time span linearly to the pixels from `left` to `right`.
struct TimeAxis
{
    struct Tick
    {
        qint64 time = 0;
        QString label = {};
    };

    TimeSpan span = {};
    double left = 0;
    double right = 1;

    /// Both conversions clamp their result to the axis.
    [[nodiscard]] double xOf(qint64 time) const;
    [[nodiscard]] qint64 timeAt(double x) const;
    /// Ticks at round local times, about `distance` or more pixels apart. Midnight is labelled with its date.
    [[nodiscard]] std::vector<Tick> ticks(double distance) const;
};

} // namespace etcdscope
