// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace etcdscope {

/// Who reads the texts of this process. Scripts may parse what a subcommand prints, so that keeps its form:
/// "r 51" for a revision, and the raw error in brackets.
enum class Audience { Window, Terminal };

/// It is Window unless this is called. Call it before any thread starts.
void setAudience(Audience audience);
[[nodiscard]] Audience audience();

} // namespace etcdscope
