// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/opentabs.h"

#include <utility>

namespace etcdscope {

void OpenTabs::setSessions(const QList<Session *> &sessions)
{
    if (std::exchange(m_sessions, sessions) != sessions)
        emit changed();
}

} // namespace etcdscope
