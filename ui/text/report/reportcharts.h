// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/text/report/reportdocument.h"

#include <QString>

namespace etcdscope {

struct ReportFacts;
struct TimelineEvent;

[[nodiscard]] ReportDocument::Ink inkOf(const TimelineEvent &event);

/// The charts of the timeline on one time axis, with hatching where nobody looked. Below them each event has
/// a mark, with its number in the list of events. Requires a span that is not empty.
[[nodiscard]] ReportDocument::Drawing chartsOf(const ReportFacts &facts);

} // namespace etcdscope
