// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/verbs.h"

namespace etcdscope {

[[nodiscard]] QCommandLineOption saveSnapshotOption();
/// Starts `report --save-snapshot`, as described for Verb::start.
[[nodiscard]] StartedVerb startSavingSnapshot(const QCommandLineParser &parser, Console &console);

} // namespace etcdscope
