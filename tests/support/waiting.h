// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QTest>

#include <utility>

namespace QTest {

/// Waits as qWaitFor() does, and writes a line to the test's log if the time runs out.
/// tests/verdict/failures.py reads that line, because only a test that failed in this way may be tried again.
template<class Predicate, class... Timeout>
[[nodiscard]] bool waitAndLogTimeout(Predicate predicate, Timeout... timeout)
{
    if (qWaitFor(std::move(predicate), timeout...))
        return true;
    qInfo("a wait ran out");
    return false;
}

} // namespace QTest

// Most waits are inside helpers, so the line of a failed check does not show them. This catches every one.
#define qWaitFor waitAndLogTimeout // NOLINT(readability-identifier-naming): it replaces a name of Qt
