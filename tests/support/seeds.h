// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QRandomGenerator>

namespace etcdscope {

/// The seed of the whole run: $ETCDSCOPE_SEED, or 0 in the suite. The tests' main() prints it.
[[nodiscard]] inline quint32 runSeed()
{
    return quint32(qEnvironmentVariableIntValue("ETCDSCOPE_SEED"));
}

/// The seed for one random generator of a test. `own` tells the generators of a test apart, and is the result
/// in the suite. Another run seed gives each of them other numbers.
[[nodiscard]] inline quint32 testSeed(qint64 own)
{
    constexpr quint32 stride = 1'000'003; // more than any test has seeds of its own
    return quint32(own) + runSeed() * stride;
}

/// For a test that needs a random number here and there, in place of QRandomGenerator::global(), which cannot
/// be seeded. Only for the main thread.
[[nodiscard]] inline QRandomGenerator &sharedTestRandom()
{
    static QRandomGenerator generator(testSeed(1));
    return generator;
}

} // namespace etcdscope
