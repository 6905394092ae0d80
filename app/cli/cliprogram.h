// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace etcdscope {

/// Does everything that the main() of etcdscope-cli must do. On Windows it also ends the process.
[[nodiscard]] int runCli(int argc, char **argv);

} // namespace etcdscope
