// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/profiles/profile.h"

namespace etcdscope {

/// Marks the connection as Production and applies that environment's default storage: only the change history
/// is stored, and only encrypted. A connection that stored nothing still stores nothing.
inline void makeProduction(Profile &profile)
{
    profile.environment.kind = Environment::Kind::Production;
    profile.keepHistory = profile.keepHistory || profile.keepWork;
    profile.keepWork = false;
}

} // namespace etcdscope
