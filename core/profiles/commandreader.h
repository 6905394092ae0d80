// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace etcdscope {

class GivenOptions;

/// Tells `given` the options of etcdctl and of servers in a pasted text, and all words that are none. Those
/// of curl count only if there are no others. It looks inside quoted commands, aliases and functions. It runs
/// nothing. `text` has LF for every line end.
void readCommands(const QString &text, GivenOptions &given);

} // namespace etcdscope
