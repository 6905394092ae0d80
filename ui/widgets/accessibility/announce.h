// SPDX-License-Identifier: Apache-2.0
#pragma once

class QString;
class QWidget;

namespace etcdscope {

/// Lets a screen reader speak `text` without moving the focus. This is for what changes by itself. `source`
/// is the widget that shows the change.
///
/// The text is spoken a moment later, and only if `source` is visible then. A newer text of the same source
/// replaces one that still waits, and an empty text withdraws it. A source that keeps announcing waits longer
/// each time, up to half a minute. For example, a key that changes ten times a second is spoken of at once,
/// then after 1, 2, 4 seconds and so on.
///
/// The last spoken text is the accessible name of the window's hidden child "announcer".
void announce(QWidget &source, const QString &text);

} // namespace etcdscope
