// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/playground/sampledata.h"

namespace etcdscope {

/// Returns the files below resources/playground. The key of each is "/" and the file's path there.
[[nodiscard]] std::vector<SampleKey> sampleFiles();
/// Returns the contents of a file in resources/playground-cluster.
[[nodiscard]] QByteArray sampleClusterFile(const char *name);

} // namespace etcdscope
