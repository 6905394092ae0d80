// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/stoptoken.h"

namespace etcdscope {

[[nodiscard]] inline StopToken stoppedToken()
{
    StopSource source;
    source.stop();
    return source.token();
}

} // namespace etcdscope
