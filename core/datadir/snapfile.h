// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <atomic>

namespace etcdscope {

class RawFile;

/// Whether a .snap file of a member fits its checksum. Blocks.
[[nodiscard]] bool snapFileFits(const RawFile &file, const std::atomic<bool> &isCancelled);

} // namespace etcdscope
