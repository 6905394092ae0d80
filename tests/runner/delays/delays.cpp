// SPDX-License-Identifier: Apache-2.0
//
// A library that `./dev test --delayed` preloads. In every Qt program, it holds back data that arrives over
// TCP, and the tasks of thread pools, for random times. A test or a feature then fails if it relies on an
// answer being quick, or on one answer coming before another.
#include "tests/support/seeds.h"

#include <QCoreApplication>
#include <QThreadPool>

#include <algorithm>
#include <chrono>
#include <map>
#include <mutex>
#include <thread>
#include <vector>

#include <dlfcn.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>

namespace {

using namespace std::chrono_literals;
using Clock = std::chrono::steady_clock;
using Time = Clock::time_point;

/// Draws delays from ETCDSCOPE_SEED. Over time they add up to at most half of the time that passes, so that
/// thousands of requests in a row still end within a test's patience.
class Delays final
{
public:
    Clock::duration next()
    {
        const std::scoped_lock lock(m_mutex);
        const Time now = Clock::now();
        m_budget = std::min<Clock::duration>(m_budget + (now - std::exchange(m_drawnAt, now)) / 2, maxBudget);
        const int chance = m_random.bounded(20);
        const int longest = chance == 0 ? 200 : chance < 12 ? 40 : 0;
        const auto delay = std::min<Clock::duration>(1ms * m_random.bounded(longest + 1), m_budget);
        m_budget -= delay;
        return delay < 1ms ? 0ms : delay;
    }

private:
    static constexpr auto maxBudget = 600ms;
    std::mutex m_mutex;
    QRandomGenerator m_random{etcdscope::testSeed(1)};
    Clock::duration m_budget = maxBudget;
    Time m_drawnAt = Clock::now();
};

bool isTcp(int descriptor)
{
    int protocol = 0;
    socklen_t size = sizeof protocol;
    return getsockopt(descriptor, SOL_SOCKET, SO_PROTOCOL, &protocol, &size) == 0 && protocol == IPPROTO_TCP;
}

/// As ppoll(), but a TCP socket counts as readable only some time after its data has come.
int pollWithDelays(pollfd *wanted, nfds_t count, Time deadline, const sigset_t *mask)
{
    static const auto realPoll = reinterpret_cast<decltype(&ppoll)>(dlsym(RTLD_NEXT, "ppoll"));
    static Delays delays;
    // Never deleted, because a thread may still poll while its other variables are destroyed.
    thread_local auto &heldUntil = *new std::map<int, Time>;
    for (;;) {
        const Time now = Clock::now();
        Time wakeUp = deadline;
        std::vector<pollfd> asked(wanted, wanted + count);
        for (pollfd &one : asked) {
            if (const auto held = heldUntil.find(one.fd); held != heldUntil.end() && held->second > now) {
                one.events &= ~POLLIN;
                wakeUp = std::min(wakeUp, held->second);
            }
        }
        const qint64 left = std::chrono::nanoseconds(std::max(wakeUp, now) - now).count();
        const timespec timeout{left / 1'000'000'000, left % 1'000'000'000};
        if (realPoll(asked.data(), count, wakeUp == Time::max() ? nullptr : &timeout, mask) < 0)
            return -1;
        int ready = 0;
        for (nfds_t i = 0; i < count; ++i) {
            pollfd &one = asked[i];
            if (one.revents == POLLIN && QCoreApplication::instance() && isTcp(one.fd) &&
                heldUntil.erase(one.fd) == 0) {
                if (const Clock::duration delay = delays.next(); delay > 0ms) {
                    heldUntil[one.fd] = Clock::now() + delay;
                    one.revents = 0;
                }
            }
            wanted[i].revents = one.revents;
            ready += one.revents != 0;
        }
        if (ready > 0 || Clock::now() >= deadline)
            return ready;
    }
}

void startWithDelay(QThreadPool *pool, std::function<void()> task, int priority)
{
    using Start = void (*)(QThreadPool *, QRunnable *, int);
    static const auto realStart =
        reinterpret_cast<Start>(dlsym(RTLD_NEXT, "_ZN11QThreadPool5startEP9QRunnablei"));
    static Delays delays;
    auto delayed = [delay = delays.next(), task = std::move(task)] {
        std::this_thread::sleep_for(delay);
        task();
    };
    realStart(pool, QRunnable::create(std::move(delayed)), priority);
}

} // namespace

// NOLINTBEGIN(readability-inconsistent-declaration-parameter-name): the C library has reserved names
extern "C" int ppoll(pollfd *wanted, nfds_t count, const timespec *timeout, const sigset_t *mask)
{
    const Time deadline =
        timeout ? Clock::now() + 1s * timeout->tv_sec + 1ns * timeout->tv_nsec : Time::max();
    return pollWithDelays(wanted, count, deadline, mask);
}

extern "C" int poll(pollfd *wanted, nfds_t count, int timeout)
{
    return pollWithDelays(wanted, count, timeout < 0 ? Time::max() : Clock::now() + 1ms * timeout, nullptr);
}
// NOLINTEND(readability-inconsistent-declaration-parameter-name)

void QThreadPool::start(QRunnable *runnable, int priority)
{
    const auto task = [runnable] {
        const bool isOwned = runnable->autoDelete();
        runnable->run();
        if (isOwned)
            delete runnable;
    };
    startWithDelay(this, task, priority);
}

#if QT_VERSION < QT_VERSION_CHECK(6, 6, 0) // since then, a template that calls the function above
void QThreadPool::start(std::function<void()> functionToRun, int priority)
{
    startWithDelay(this, std::move(functionToRun), priority);
}
#endif
