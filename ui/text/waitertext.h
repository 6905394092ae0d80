// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QString>

namespace etcdscope {

/// Says why a key that findWaitingKey() has returned is not deleted, and what to do instead.
[[nodiscard]] QString waiterText(const QByteArray &key);

} // namespace etcdscope
