// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace etcdscope {

class GivenOptions;

/// Parses pasted text, and reports to `given` the options of etcdctl and of servers, and all unused words.
/// Options of curl count only if there are no others. Looks inside quoted commands, aliases and functions,
/// but runs nothing. Lines of `text` must end with LF.
void readCommands(const QString &text, GivenOptions &given);

} // namespace etcdscope
