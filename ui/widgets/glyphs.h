// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QIcon>

class QColor;
class QPainter;
class QRectF;

namespace etcdscope {

enum class Tone;

/// The program's own icons: line drawings on a grid of 16.
enum class Glyph {
    Keys,
    Log,
    Add,
    Close,
    Playground,
    Folder,
    File,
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

/// Returns an icon that is drawn when it is painted, so it is sharp at every size. It has the colour of text,
/// which is legible in light and dark. Information, Warning and Error have the colours of their tones.
[[nodiscard]] QIcon glyphIcon(Glyph glyph);
/// The same in the colour of `tone`.
[[nodiscard]] QIcon glyphIcon(Glyph glyph, Tone tone);

/// Paints the glyph in the middle of `place`, as large as fits.
void paintGlyph(QPainter &painter, const QRectF &place, Glyph glyph, const QColor &colour);

} // namespace etcdscope
