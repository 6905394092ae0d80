// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QCoreApplication>
#include <QObject>
#include <QPointer>
#include <QThread>
#include <QThreadPool>

#include <memory>
#include <utility>

namespace etcdscope {

/// Runs `work()` on a thread of the global pool. Then calls `done(result)` on the application's thread,
/// unless `context` is gone by then. `work` must own all data that it uses. Its result must be copyable.
template<class Work, class Done> void inBackground(QObject *context, Work work, Done done)
{
    QThreadPool::globalInstance()->start(
        [context = QPointer<QObject>(context), work = std::move(work), done = std::move(done)]() mutable {
            // The application outlives the pool's threads: its destructor waits for them.
            QMetaObject::invokeMethod(
                QCoreApplication::instance(),
                [context, done = std::move(done), result = work()]() mutable {
                    if (context)
                        done(std::move(result));
                },
                Qt::QueuedConnection);
        });
}

/// Takes `owned`, and returns a shared pointer that does not stall the application's thread to delete it: if
/// that thread drops it last, a worker deletes it. `isLarge` can spare small objects the detour.
template<class T>
std::shared_ptr<T> freedOnWorker(T *owned, std::type_identity_t<bool (*)(const T &)> isLarge = nullptr)
{
    return {owned, [isLarge](T *unused) {
                const QCoreApplication *const application = QCoreApplication::instance();
                if (application && application->thread() == QThread::currentThread() &&
                    !QCoreApplication::closingDown() && (!isLarge || isLarge(*unused)))
                    QThreadPool::globalInstance()->start([unused] { delete unused; });
                else
                    delete unused;
            }};
}

} // namespace etcdscope
