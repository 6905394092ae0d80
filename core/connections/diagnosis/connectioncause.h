// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/diagnosis/connectiontest.h"

#include <QAbstractSocket>

namespace etcdscope {

/// Return the cause to show to the user, as far as the error alone tells.
[[nodiscard]] ConnectionTest::Cause causeOfError(const Error &error);
[[nodiscard]] ConnectionTest::Cause causeOfTcp(QAbstractSocket::SocketError error);

} // namespace etcdscope
