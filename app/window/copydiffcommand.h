// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace etcdscope {

class MainWindow;

/// Adds Copy Diff to the command palette. Every diff has such an action of its own, which the palette does
/// not know. This one runs the action of the diff that has the focus, or of the only diff on screen.
void addCopyDiffCommand(MainWindow &window);

} // namespace etcdscope
