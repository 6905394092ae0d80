// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>

namespace etcdscope {

/// The environment variable that has the path of an SshConversation's socket, or of its pipe on Windows.
constexpr const char *askpassVariable = "ETCDSCOPE_ASKPASS";

/// ssh runs this program as SSH_ASKPASS for each prompt. In such a run, this function sends the prompt to the
/// process that owns the tunnel, prints the answer, and returns the exit status. In a normal run it returns
/// nothing. It needs no application object and no display.
///
/// The request is 'q' for a question or 'n' for a notice, the prompt, and a NUL. The reply is one line.
[[nodiscard]] std::optional<int> runAsAskpass(int argc, char **argv);

} // namespace etcdscope
