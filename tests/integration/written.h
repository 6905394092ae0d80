// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/keywriter.h"

namespace etcdscope {

/// Starts a write and waits for its outcome.
[[nodiscard]] inline Call<WriteOutcome> written(KeyWriter &writer, const Write &write)
{
    return writer.outcomeOf(writer.start(write));
}

} // namespace etcdscope
