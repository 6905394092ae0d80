// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>

class QObject;

namespace etcdscope {

/// Runs `step` later, in a turn of the event loop in which no other such step runs, unless `context` is gone
/// by then. It is for steps that cannot be split, and that together would be a UI stall. They run in the
/// order of the calls. Only for the application's thread.
void inOwnTurn(QObject *context, std::function<void()> step);

} // namespace etcdscope
