// SPDX-License-Identifier: Apache-2.0
#include "core/connections/session/signedout.h"

#include "core/connections/session/session.h"
#include "core/connections/session/v3link.h"

#include <QObject>

namespace etcdscope {

bool isSignedOut(const Session &session)
{
    auto *const link = qobject_cast<V3Link *>(session.firstLink());
    const bool isRefused = link && session.state() == Session::State::Open && link->isLoginRefused();
    return isRefused &&
           (!session.settings().login.token.isEmpty() || link->keys().feed().position().isValid());
}

} // namespace etcdscope
