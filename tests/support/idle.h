// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace etcdscope {

/// Runs the event loop until the windows of this process have no work in flight: no request except polls and
/// streams, no worker, and no short timer. After five seconds it gives up, and logs what is still going on.
///
/// Returns at once inside another wait, and in a test without widgets.
void waitUntilIdle();

} // namespace etcdscope
