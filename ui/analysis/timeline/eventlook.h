// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/timeline/timeline.h"
#include "core/analysis/timeline/timelineevent.h"
#include "ui/text/timeline/eventtext.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"

#include <optional>

namespace etcdscope {

// Icons, colours and time texts of events, shared by the charts, the event list and the details pane.

constexpr qint64 exactEventSpan = 2'000; ///< ms; a start time with at most this uncertainty counts as exact

[[nodiscard]] Glyph eventGlyph(const TimelineEvent &event, Severity severity);
/// Empty for Severity::Note, which has no colour of its own.
[[nodiscard]] std::optional<Tone> eventTone(Severity severity);

/// The span from the event's earliest possible start to its end.
[[nodiscard]] TimeSpan extentOf(const TimelineEvent &event);
/// The event's start time with its full uncertainty: "between 12:10:00 and 13:05:00", "before 08:52:10".
[[nodiscard]] QString eventBeginText(const TimelineEvent &event);
/// The start time for a column: "14:08:41" if exact to 2 s, otherwise "≈ 14:08:41" or "before 13:05:00".
[[nodiscard]] QString shortEventBeginText(const TimelineEvent &event);
/// Formats the end of a span. It includes the date only if the span began on another day.
[[nodiscard]] QString spanEndText(TimeSpan span);

} // namespace etcdscope
