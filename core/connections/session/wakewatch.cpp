// SPDX-License-Identifier: Apache-2.0
#include "core/connections/session/wakewatch.h"

#include <QDateTime>
#include <QElapsedTimer>
#include <QNetworkInformation>

#include <utility>

#ifdef Q_OS_WIN
#include <qt_windows.h>
#endif

namespace etcdscope {

namespace {

constexpr int interval = 1'000;
// In milliseconds. Setting the clock by more looks like sleep too, and only costs a reconnect.
constexpr qint64 shortestSleep = 5'000;

WakeWatch::Clocks systemClocks()
{
#ifdef Q_OS_WIN
    // QElapsedTimer counts sleep there.
    const auto awake = [] {
        ULONGLONG time = 0; // in units of 100 ns
        QueryUnbiasedInterruptTime(&time);
        return qint64(time / 10'000);
    };
    return {.wall = &QDateTime::currentMSecsSinceEpoch, .steady = awake};
#else
    QElapsedTimer steady;
    steady.start();
    return {.wall = &QDateTime::currentMSecsSinceEpoch, .steady = [steady] { return steady.elapsed(); }};
#endif
}

} // namespace

WakeWatch::WakeWatch(QObject *parent)
    : WakeWatch(systemClocks(), parent)
{
    connect(&m_timer, &QTimer::timeout, this, &WakeWatch::check);
    m_timer.start(interval);
    // Asking the system takes a moment. Wait, so that it does not delay a session that is being opened now.
    QTimer::singleShot(3 * interval, this, &WakeWatch::followNetwork);
}

WakeWatch::WakeWatch(Clocks clocks, QObject *parent)
    : QObject(parent)
    , m_clocks(std::move(clocks))
    , m_ahead(m_clocks.wall() - m_clocks.steady())
{
}

void WakeWatch::check()
{
    const qint64 ahead = m_clocks.wall() - m_clocks.steady();
    const qint64 slept = ahead - std::exchange(m_ahead, ahead);
    if (slept > shortestSleep)
        emit woke();
}

void WakeWatch::followNetwork()
{
    // Not every system has a backend. Without one, lost connections must be noticed by themselves.
    if (!QNetworkInformation::loadBackendByFeatures(QNetworkInformation::Feature::Reachability))
        return;
    const auto noteChange = [this](QNetworkInformation::Reachability reachability) {
        if (reachability != QNetworkInformation::Reachability::Disconnected)
            emit woke();
    };
    // GLib's backend begins as disconnected, and corrects that a moment later. That is no change.
    QTimer::singleShot(interval, this, [this, noteChange] {
        connect(QNetworkInformation::instance(), &QNetworkInformation::reachabilityChanged, this, noteChange);
    });
}

} // namespace etcdscope
