// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/timeline/timelineevent.h"

#include <vector>

namespace etcdscope {

struct TimelineSources;

/// The last step for the events of an excerpt, after the tab's events are joined with those of logs. Gives
/// each its likely time and sorts them by it, takes the ends of outages from logs, and sets the revisions of
/// those times.
void settleEventTimes(std::vector<TimelineEvent> &events, const TimelineSources &sources);

} // namespace etcdscope
