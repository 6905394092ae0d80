// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/background.h"
#include "core/base/async/chained.h"
#include "core/edit/writes/storage/workkey.h"

#include <QObject>
#include <QPointer>

#include <utility>

namespace etcdscope {

/// Provides the encryption keys of work files, on the GUI thread. Only unlockKeychain() may prompt for a
/// password.
class WorkKeySource : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(WorkKeySource)

public:
    WorkKeySource() = default;

    [[nodiscard]] const WorkKeys &loadedKeys() const { return m_known; }
    /// Adds the key with this id to loadedKeys(). Fails if the keychain is locked or absent, or lacks the
    /// key.
    [[nodiscard]] virtual Call<void> loadKeyFromKeychain(const QUuid &id) = 0;
    /// Makes sure that loadedKeys() has a key, and creates one if needed.
    [[nodiscard]] virtual Call<void> loadOrCreateEncryptionKey() = 0;
    /// Whether the last call has failed only because the keychain would have had to prompt the user.
    [[nodiscard]] virtual bool isKeychainLocked() const = 0;
    /// As loadOrCreateEncryptionKey(), but the desktop may ask for the keychain's password, and the call
    /// waits for that. It fails if the user cancels. Call it only when the user has chosen to unlock.
    [[nodiscard]] virtual Call<void> unlockKeychain() = 0;

signals:
    /// loadedKeys() has a new key. Emitted before the call that loaded the key finishes.
    void keyAdded();
    /// The calls that have failed with isKeychainLocked() are worth another try.
    void keychainUnlocked();

protected:
    /// `key` must have been read from the keychain.
    void add(const WorkKey &key)
    {
        if (m_known.contains(key.id()))
            return;
        m_known.add(key);
        emit keyAdded();
        emit keychainUnlocked();
    }

private:
    WorkKeys m_known;
};

/// Runs `work(WorkKeys &)` in the background to read work files. If `work` lacks a key, loads the key from
/// `source`, which may be null, and runs `work` again. Finally calls `done(result, isKeyMissing)`.
template<class Work, class Done>
void withWorkKeys(WorkKeySource *source, QObject *context, const Work &work, const Done &done)
{
    inBackground(
        context,
        [work, keys = source ? source->loadedKeys() : WorkKeys()]() mutable {
            auto result = work(keys);
            return std::pair(std::move(result), keys.missing());
        },
        [source = QPointer(source), context, work, done](const auto &outcome) {
            if (outcome.second.isNull() || !source)
                return done(outcome.first, !outcome.second.isNull());
            letFinish(source->loadKeyFromKeychain(outcome.second), context,
                      [source, context, work, done, result = outcome.first](const Result<void> &loaded) {
                          if (loaded)
                              withWorkKeys(source.data(), context, work, done);
                          else
                              done(result, true);
                      });
        });
}

} // namespace etcdscope
