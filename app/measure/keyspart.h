// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/keys/page/keyspaceview.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/window/frame/sessionview.h"

namespace etcdscope {

/// Finds a child widget in the current view of the Keys page. Null until the session has opened.
template<class Part> [[nodiscard]] Part *keysPart(const SessionView &view, const QString &name = {})
{
    const auto *const keys = qobject_cast<KeysWorkspace *>(view.workspace("keys"));
    return keys ? keys->openView().findChild<Part *>(name) : nullptr;
}

} // namespace etcdscope
