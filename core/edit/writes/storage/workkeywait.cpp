// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/storage/workkeywait.h"

#include "core/edit/writes/storage/workkeysource.h"

#include <utility>

namespace etcdscope {

namespace {

constexpr int usualKeyWait = 2'000; // milliseconds

} // namespace

WorkKeyWait::WorkKeyWait()
{
    m_timeout.setSingleShot(true);
    m_timeout.setInterval(usualKeyWait);
    connect(&m_timeout, &QTimer::timeout, this, [this] {
        if (isWaitingToEncrypt())
            endWait();
        else
            emit loadingIsSlow();
    });
}

void WorkKeyWait::setSource(WorkKeySource *source)
{
    m_source = source;
    if (!source)
        return;
    connect(source, &WorkKeySource::keyAdded, this, [this] {
        if (m_source->loadedKeys().contains(m_missingKey))
            retry();
        else
            emit keyAdded();
    });
}

WorkKeys WorkKeyWait::loadedKeys() const
{
    return m_source ? m_source->loadedKeys() : WorkKeys();
}

void WorkKeyWait::loadKey(const QUuid &id)
{
    m_timeout.start();
    m_call =
        m_source ? m_source->loadKeyFromKeychain(id) : answered<void>(Error{.kind = ErrorKind::Unsupported});
    m_call.then(this, [this, id](const Result<void> &loaded) {
        m_timeout.stop();
        if (loaded) {
            emit readyToRead();
            return;
        }
        m_missingKey = id;
        emit keyMissing();
    });
}

void WorkKeyWait::retry()
{
    if (!std::exchange(m_missingKey, {}).isNull())
        emit readyToRead();
}

void WorkKeyWait::requestKey()
{
    Q_ASSERT(mayRequestKey());
    m_request = Request::Waiting;
    m_timeout.start();
    m_call = m_source->loadOrCreateEncryptionKey();
    m_call.then(this, [this](const Result<void> &provided) {
        if (!provided && m_source && m_source->isKeychainLocked())
            emit keychainLocked();
        if (isWaitingToEncrypt()) // otherwise the key has come already, or the time is over
            endWait();
    });
}

void WorkKeyWait::endWait()
{
    stopWaiting();
    emit waitEnded();
}

void WorkKeyWait::cancel()
{
    stopWaiting();
    m_call.cancel();
    m_missingKey = QUuid();
}

void WorkKeyWait::stopWaiting()
{
    m_timeout.stop();
    if (isWaitingToEncrypt())
        m_request = Request::Over;
}

} // namespace etcdscope
