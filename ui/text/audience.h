// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace etcdscope {

/// Whether this process writes its texts for the GUI or for a terminal. Scripts may parse terminal output, so
/// its format is stable: "r 51" for a revision, and the raw error in brackets.
enum class Audience { Window, Terminal };

/// The default is Window. Call this before any thread starts.
void setAudience(Audience audience);
[[nodiscard]] Audience audience();

} // namespace etcdscope
