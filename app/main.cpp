// SPDX-License-Identifier: Apache-2.0
#include "app/cli/cliprogram.h"
#include "app/program.h"

#ifdef _WIN32
extern "C" {
int _dowildcard = 0; // MSYS2's runtime would expand *, and so visit a share that a link names
}
#endif

int main(int argc, char **argv)
{
#ifdef ETCDSCOPE_CLI
    return etcdscope::runCli(argc, argv);
#else
    return etcdscope::runProgram(argc, argv);
#endif
}
