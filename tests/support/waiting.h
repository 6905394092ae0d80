// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QDeadlineTimer>
#include <QElapsedTimer>
#include <QScopedValueRollback>
#include <QTest>

#include <algorithm>
#include <functional>

namespace etcdscope::detail {

/// Whether this thread is inside qWaitFor(). Helpers that would wait by themselves then only look once.
inline thread_local bool isWaiting = false;
/// Where a condition can leave a description of what it saw, for the current wait. Null outside a wait.
/// It is a pointer because MinGW cannot link an inline thread_local variable that has a destructor.
inline thread_local std::function<QByteArray()> *describeLastLook = nullptr;

} // namespace etcdscope::detail

namespace QTest {

/// Waits as qWaitFor() does, and writes a line to the test's log if the time runs out.
/// tests/runner/verdict/failures.py reads that line, because only a test that failed in this way may be tried
/// again. A slow condition is tested less often, or it would starve the event loop that it waits for.
template<class Predicate, class... Timeout>
[[nodiscard]] bool waitAndLogTimeout(Predicate predicate, Timeout... timeout)
{
    const QScopedValueRollback waiting(etcdscope::detail::isWaiting, true);
    std::function<QByteArray()> describe;
    const QScopedValueRollback lastLook(etcdscope::detail::describeLastLook, &describe);
    QDeadlineTimer pause;
    const auto lookUnlessPausing = [&predicate, &pause] {
        if (!pause.hasExpired())
            return false;
        QElapsedTimer look;
        look.start();
        if (predicate())
            return true;
        pause.setRemainingTime(std::min<qint64>(4 * look.elapsed(), 300));
        return false;
    };
    if (qWaitFor(lookUnlessPausing, timeout...) || predicate())
        return true;
    if (describe)
        qInfo("%s", describe().constData());
    qInfo("a wait ran out");
    return false;
}

} // namespace QTest

// Most waits are inside helpers, so the line of a failed check does not show them. This catches every one.
#define qWaitFor waitAndLogTimeout // NOLINT(readability-identifier-naming): it replaces a name of Qt

namespace etcdscope {

/// Waits for a condition for as long as a busy machine may need. Returns whether it came true.
[[nodiscard]] inline bool soon(const std::function<bool()> &condition)
{
    return QTest::qWaitFor(condition, 30'000);
}

} // namespace etcdscope

/// Verifies that all of a condition is soon true at the same time.
#define ETCDSCOPE_SOON(...) QVERIFY2(etcdscope::soon([&] { return bool(__VA_ARGS__); }), #__VA_ARGS__)
