// SPDX-License-Identifier: Apache-2.0
#pragma once

class QSettings;
class QWidget;

namespace etcdscope {

/// Saves the positions of all splitters and column headers below `root` in the current group of `settings`.
/// The key is the objectName of the splitter, or of the header, or else of the header's view. Widgets without
/// a name are ignored. Of several widgets with one name the visible one counts. Also saves the state of
/// checkable tool buttons, and of actions of an ActionRegistry, with the property "remembered".
void saveLayout(const QWidget &root, QSettings &settings);

/// Restores what saveLayout() saved. Everything else stays as it is.
void restoreLayout(QWidget &root, const QSettings &settings);

} // namespace etcdscope
