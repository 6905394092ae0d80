// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/profiles/profile.h"

namespace etcdscope {

/// Makes a connection Production, with the storage that it then has by default: of its local data only the
/// change history stays, and only encrypted. A connection that stored nothing still stores nothing.
inline void makeProduction(Profile &profile)
{
    profile.environment.kind = Environment::Kind::Production;
    profile.keepHistory = profile.keepHistory || profile.keepWork;
    profile.keepWork = false;
}

} // namespace etcdscope
