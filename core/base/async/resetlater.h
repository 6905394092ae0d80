// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>

#include <memory>

namespace etcdscope {

/// Like `sender.reset()`, but safe inside one of the sender's signals. `owner` gets no further signals from
/// it, and becomes its parent, so it does not outlive `owner` or what `owner` borrows. `sender` may be null.
template<class T> void resetLater(std::unique_ptr<T> &sender, QObject *owner)
{
    if (T *const released = sender.release()) {
        released->disconnect(owner);
        released->setParent(owner);
        released->deleteLater();
    }
}

} // namespace etcdscope
