// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/edit/write.h"
#include "core/validation/validator.h"

// Runs the validator for writes to a key space. The calls never fail, and are not answered after the key
// space has ended.

namespace etcdscope {

class KeySpace;

/// Reads the keys next to `key` in its folder, as far as the tree has them. Answers with no siblings if they
/// cannot be read within three seconds.
[[nodiscard]] Call<Siblings> readSiblings(KeySpace &keys, const QByteArray &key);

/// Validates the writes that give a key another value, on a worker, which cancelling stops. Renames and
/// unchanged values are left out. The siblings are read for the first 16 folders.
[[nodiscard]] Call<ProblemReport> validateWrites(KeySpace &keys, std::vector<Write> writes);

} // namespace etcdscope
