// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>

class QObject;

namespace etcdscope {

/// Queues `step` to run in its own iteration of the event loop. Use it for steps that cannot be split, and
/// that together would stall the UI. Steps run in the order of the calls, and a step is dropped if `context`
/// is gone by then. Main thread only.
void inOwnTurn(QObject *context, std::function<void()> step);

} // namespace etcdscope
