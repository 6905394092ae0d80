// SPDX-License-Identifier: Apache-2.0
#pragma once

// The names of colours and icons that go with a text. ui/widgets paints them.

#include "core/base/severity.h"

namespace etcdscope {

/// The meaning of a colour. A symbol, word or shape always accompanies it, so colour is never the only cue.
enum class Tone {
    Added,
    Removed,
    Changed,
    Information,
    Warning,
    Error,
    Good,   ///< live or healthy
    Recent, ///< changed a moment ago
    Muted,  ///< less important, such as line numbers and placeholders
};

/// The program's own icons: line drawings on a 16 x 16 grid.
enum class Glyph {
    Keys,
    Log,
    Add,
    Close,
    Playground,
    Folder,
    File,
    Braces,
    Lines,
    Plug,
    Refresh,
    Locked,
    Unlocked,
    Clock,
    Flag,
    Cluster,
    Usage,
    Check,
    Download,
    Compact,
    Defragment,
    Bell,
    Shield,
    User,
    Watch,
    History,
    Changes,
    Transfer,
    Undo,
    Remove,
    Edit,
    Search,
    GoTo,
    ArrowLeft,
    ArrowRight,
    Copy,
    Star,
    Columns,
    Hourglass,
    Rising,
    More, ///< three dots: opens a menu
    Information,
    Warning,
    Error,
};

[[nodiscard]] constexpr Tone severityTone(Severity severity)
{
    return severity == Severity::Critical  ? Tone::Error
           : severity == Severity::Warning ? Tone::Warning
                                           : Tone::Information;
}

/// The symbol that accompanies the tone of a status.
[[nodiscard]] constexpr Glyph statusGlyph(Tone tone)
{
    return tone == Tone::Good      ? Glyph::Check
           : tone == Tone::Warning ? Glyph::Warning
           : tone == Tone::Error   ? Glyph::Error
                                   : Glyph::Information;
}

} // namespace etcdscope
