// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/timeline/timelineevent.h"

#include <vector>

namespace etcdscope {

struct TimelineSources;

/// Completes the merged list of recorded and logged events. Sets each event's `likely` time and sorts by it,
/// gives outages their end times from logs, and looks up revisions.
void assignEventTimes(std::vector<TimelineEvent> &events, const TimelineSources &sources);

} // namespace etcdscope
