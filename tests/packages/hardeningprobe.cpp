// SPDX-License-Identifier: Apache-2.0
// A program with something for each kind of hardening to check: a buffer on the stack, a copy, an index.
#include <array>
#include <cstdio>
#include <cstring>

int main(int argc, char **argv)
{
    std::array<char, 4096> name{};
    std::memcpy(name.data(), argv[0], static_cast<size_t>(argc));
    name[static_cast<size_t>(argc)] = '.';
    return std::puts(name.data()) < 0 ? 1 : 0;
}
