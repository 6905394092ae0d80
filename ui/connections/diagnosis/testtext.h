// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/diagnosis/connectiontest.h"

namespace etcdscope {

/// "TCP connection".
[[nodiscard]] QString stageName(ConnectionTest::Stage stage);

/// "passed", "failed": the state in one word.
[[nodiscard]] QString stateText(ConnectionTest::State state);

/// Returns what a successful stage found out, such as addresses, protocol or version; may be empty.
[[nodiscard]] QString findingText(const ConnectionTest::EndpointResult &result, ConnectionTest::Stage stage);

/// Returns one sentence that says what is wrong; empty when nothing is.
[[nodiscard]] QString causeText(const ConnectionTest::StageResult &stage);

/// Returns one sentence that says what the user can do; may be empty.
[[nodiscard]] QString remedyText(ConnectionTest::Cause cause);
[[nodiscard]] QString remedyText(const ConnectionTest::StageResult &stage);

/// Whether it would help to accept exactly the certificate that the server showed.
[[nodiscard]] bool canAccept(TlsCause cause);

} // namespace etcdscope
