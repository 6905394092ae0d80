// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/support/mutatedbytes.h"
#include "tests/support/seeds.h"

#include <QByteArrayList>
#include <QTest>

#include <algorithm>
#include <functional>

namespace etcdscope {

/// Lets libFuzzer go on from the seed for $ETCDSCOPE_FUZZ_SECONDS, or 10. False after a finding, whose input
/// is left in the working folder. Exists only in the preset `fuzz`.
[[nodiscard]] bool survivesLibFuzzer(const QByteArray &seed,
                                     const std::function<bool(const QByteArray &)> &parse);

/// Gives `parse` the seed, and then 1,000 mutations of it, or as many as $ETCDSCOPE_FUZZ_RUNS says. They are
/// the same for the same ETCDSCOPE_SEED. `parse` returns whether it has accepted the bytes; accepted ones are
/// mutated further. The test fails unless the seed and some mutations are accepted, and some are refused:
/// otherwise the mutations do not reach the parser.
inline void parseMutations(const QByteArray &seed, const std::function<bool(const QByteArray &)> &parse)
{
    QVERIFY2(parse(seed), "the seed was refused");
    QRandomGenerator random(testSeed(1));
    QByteArrayList parents(64, seed);
    const int runs = std::max(1'000, qEnvironmentVariableIntValue("ETCDSCOPE_FUZZ_RUNS"));
    const int leastAccepted = runs / 200 + 1;
    int accepted = 0;
    int run = 0;
    // Compressed data survives few mutations, so some seeds need more runs to get that many accepted.
    for (; run < runs || (accepted < leastAccepted && run < 4 * runs); ++run) {
        const QByteArray bytes =
            mutatedBytes(random.bounded(2) == 0 ? seed : parents[random.bounded(64)], random);
        const bool isAccepted = parse(bytes);
        if (QTest::currentTestFailed()) {
            qWarning("the input was %s", bytes.toHex().constData());
            return;
        }
        accepted += isAccepted ? 1 : 0;
        if (isAccepted && bytes.size() < 2 * seed.size())
            parents[random.bounded(64)] = bytes;
    }
    qInfo("%d of %d mutations were accepted", accepted, run);
    QVERIFY(accepted >= leastAccepted && accepted < run);
#ifdef ETCDSCOPE_HAS_LIBFUZZER
    QVERIFY(survivesLibFuzzer(seed, parse));
#endif
}

} // namespace etcdscope
