// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/timeline/timeline.h"
#include "core/timeline/timelineevent.h"
#include "ui/text/timeline/eventtext.h"
#include "ui/widgets/glyphs.h"
#include "ui/widgets/palette.h"

#include <optional>

namespace etcdscope {

// What the charts, the list and the page of an event have in common.

constexpr qint64 exactEventSpan = 2'000; ///< a begin that is known this well is shown as exact

[[nodiscard]] Glyph eventGlyph(const TimelineEvent &event, Severity severity);
/// Empty for a usual event.
[[nodiscard]] std::optional<Tone> eventTone(Severity severity);

/// From its earliest begin to its end.
[[nodiscard]] TimeSpan extentOf(const TimelineEvent &event);
/// When it began, with all that is uncertain: "between 12:10:00 and 13:05:00", "before 08:52:10".
[[nodiscard]] QString eventBeginText(const TimelineEvent &event);
/// For a column: "14:08:41", "≈ 14:08:41" unless it is exact to 2 s, or "before 13:05:00".
[[nodiscard]] QString shortEventBeginText(const TimelineEvent &event);
/// The end of a span, for after its beginning. It has a date if that is another day.
[[nodiscard]] QString spanEndText(TimeSpan span);

} // namespace etcdscope
