// SPDX-License-Identifier: Apache-2.0
#include "tests/support/idle.h"

#include "core/client/net/callpolicy.h"
#include "tests/support/waiting.h"

#include <QCoreApplication>
#include <QDeadlineTimer>
#include <QNetworkReply>
#include <QSet>
#include <QThread>
#include <QThreadPool>
#include <QTimer>

#include <mutex>

// Qt's hooks for debugging tools. Most timers have no parent, so there is no other way to find them.
QT_BEGIN_NAMESPACE
extern Q_CORE_EXPORT quintptr qtHookData[]; // NOLINT(modernize-avoid-c-arrays): as Qt defines it
QT_END_NAMESPACE

namespace etcdscope {

namespace {

struct LiveObjects
{
    std::mutex mutex;
    QSet<QObject *> all;
};
LiveObjects *liveObjects = nullptr; // never deleted, because objects end until the process does

void trackObjectsOfWindowTest()
{
    // Benchmarks use this library too, and must not pay for it.
    if (!QCoreApplication::instance()->inherits("QApplication") ||
        !QCoreApplication::applicationName().startsWith(QLatin1String("tst_")))
        return;
    constexpr int objectAdded = 3;
    constexpr int objectRemoved = 4;
    liveObjects = new LiveObjects;
    qtHookData[objectAdded] = reinterpret_cast<quintptr>(+[](QObject *object) {
        const std::scoped_lock lock(liveObjects->mutex);
        liveObjects->all.insert(object);
    });
    qtHookData[objectRemoved] = reinterpret_cast<quintptr>(+[](QObject *object) {
        const std::scoped_lock lock(liveObjects->mutex);
        liveObjects->all.remove(object);
    });
}

/// Names one piece of work in flight. Empty if there is none.
QByteArray workInFlight()
{
    constexpr int longestPause = 300; // milliseconds that the window waits for more typing or more changes
    if (QThreadPool::globalInstance()->activeThreadCount() > 0)
        return "a worker";
    const QThread *const thread = QThread::currentThread();
    const std::scoped_lock lock(liveObjects->mutex);
    // A window has thousands of other objects, which need to be looked at only once.
    liveObjects->all.removeIf([thread](const QObject *object) {
        return object->thread() == thread && !qobject_cast<const QTimer *>(object) &&
               !qobject_cast<const QNetworkReply *>(object);
    });
    for (const QObject *const object : std::as_const(liveObjects->all)) {
        if (object->thread() != thread)
            continue;
        if (const auto *const timer = qobject_cast<const QTimer *>(object)) {
            if (timer->isActive() && timer->interval() <= (timer->isSingleShot() ? longestPause : 0))
                return "a timer of " + QByteArray::number(timer->interval()) + " ms";
        } else if (const auto *const reply = qobject_cast<const QNetworkReply *>(object)) {
            const CallInfo call = CallInfo::of(reply->request());
            if (reply->isRunning() && call.deadline > 0 && !call.isAutomatic)
                return "a request for " + call.method;
        }
    }
    return {};
}

} // namespace

Q_COREAPP_STARTUP_FUNCTION(trackObjectsOfWindowTest)

void waitUntilIdle()
{
    if (!liveObjects || detail::isWaiting || QThread::currentThread() != qApp->thread())
        return;
    const QScopedValueRollback waiting(detail::isWaiting, true);
    const QDeadlineTimer deadline(5'000);
    // Calm twice in a row, because the result of finished work may still be in the queue of events.
    for (int calm = 0; calm < 2;) {
        QCoreApplication::processEvents();
        const QByteArray work = workInFlight();
        calm = work.isEmpty() ? calm + 1 : 0;
        if (!work.isEmpty() && deadline.hasExpired()) {
            qInfo("the window is still busy with %s", work.constData());
            return;
        }
        if (!work.isEmpty())
            QTest::qWait(5);
    }
}

} // namespace etcdscope
