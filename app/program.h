// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace etcdscope {

/// Does everything that main() must do.
[[nodiscard]] int runProgram(int argc, char **argv);

} // namespace etcdscope
