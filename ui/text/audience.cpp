// SPDX-License-Identifier: Apache-2.0
#include "ui/text/audience.h"

namespace etcdscope {

namespace {

Audience currentAudience = Audience::Window;

} // namespace

void setAudience(Audience audience)
{
    currentAudience = audience;
}

Audience audience()
{
    return currentAudience;
}

} // namespace etcdscope
