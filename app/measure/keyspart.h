// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/keys/keyspaceview.h"
#include "ui/keys/keysworkspace.h"
#include "ui/window/sessionview.h"

namespace etcdscope {

/// Finds a child widget in the current view of the Keys page. Null until the session has opened.
template<class Part> [[nodiscard]] Part *keysPart(const SessionView &view, const QString &name = {})
{
    const auto *const keys = qobject_cast<KeysWorkspace *>(view.workspace("keys"));
    return keys ? keys->openView().findChild<Part *>(name) : nullptr;
}

} // namespace etcdscope
