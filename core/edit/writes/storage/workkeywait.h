// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/edit/writes/storage/workkey.h"

#include <QObject>
#include <QPointer>
#include <QTimer>
#include <QUuid>

namespace etcdscope {

class WorkKeySource;

/// Waits for the keychain on behalf of the WorkKeeper that owns it. There are two waits, which never overlap:
///
/// - loadKey() is for reading an encrypted file. Nothing can be read without the key, so the wait goes on
///   after the timeout.
/// - requestKey() is for encrypting. The wait ends at the timeout, because work can be saved without a key.
class WorkKeyWait final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(WorkKeyWait)

public:
    WorkKeyWait();

    /// `source` is borrowed. It may be null, and may be destroyed at any time.
    void setSource(WorkKeySource *source);
    void setTimeout(int milliseconds) { m_timeout.setInterval(milliseconds); }
    /// Empty without a source.
    [[nodiscard]] WorkKeys loadedKeys() const;

    /// Loads the key with this id. Ends with readyToRead() or keyMissing(), from the event loop.
    void loadKey(const QUuid &id);
    /// After keyMissing(), emits readyToRead() once. Otherwise does nothing.
    void retry();

    /// Whether there is a source, and requestKey() has not been called.
    [[nodiscard]] bool mayRequestKey() const { return m_source && m_request == Request::NotMade; }
    /// Asks for a key to encrypt with; see mayRequestKey(). The key comes with keyAdded(), also if it is
    /// late. The wait ends with waitEnded() when the keychain has answered or the time is over.
    void requestKey();
    /// True from requestKey() until waitEnded() or cancel().
    [[nodiscard]] bool isWaitingToEncrypt() const { return m_request == Request::Waiting; }
    /// Ends that wait now. Emits waitEnded(), also if there was no wait.
    void endWait();

    /// Gives up both waits and forgets a missing key, without a signal.
    void cancel();

signals:
    /// The file is worth reading again: its key has been loaded, or retry() was called.
    void readyToRead();
    /// loadKey() has had no answer within the timeout.
    void loadingIsSlow();
    /// loadKey() has failed. If the source gets the key later, readyToRead() follows.
    void keyMissing();
    /// loadedKeys() has a new key, whoever asked for it. Not emitted for the key that was missing.
    void keyAdded();
    /// requestKey() has failed because the keychain is locked.
    void keychainLocked();
    void waitEnded();

private:
    enum class Request { NotMade, Waiting, Over };

    void stopWaiting();

    QPointer<WorkKeySource> m_source;
    QTimer m_timeout;
    Call<void> m_call;
    QUuid m_missingKey;
    Request m_request = Request::NotMade;
};

} // namespace etcdscope
