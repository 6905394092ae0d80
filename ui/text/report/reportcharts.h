// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/text/report/reportdocument.h"

#include <QString>

namespace etcdscope {

struct ReportFacts;
struct TimelineEvent;

[[nodiscard]] ReportDocument::Ink inkOf(const TimelineEvent &event);

/// Draws the timeline's charts on one time axis, with unobserved periods hatched. Below them, each event has
/// a mark with its number in the event list. The timeline's span must not be empty.
[[nodiscard]] ReportDocument::Drawing chartsOf(const ReportFacts &facts);

} // namespace etcdscope
