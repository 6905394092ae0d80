// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace etcdscope {

class MainWindow;

/// Adds Copy Diff to the command palette. Every diff has its own Copy Diff action, which the palette does not
/// list. This command triggers the action of the focused diff, or of the only visible diff.
void addCopyDiffCommand(MainWindow &window);

} // namespace etcdscope
