// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"

#include <QObject>
#include <QString>

#include <deque>

namespace etcdscope {

/// Finds out over D-Bus, without a prompt, whether the Secret Service or KWallet would prompt the user.
/// QtKeychain cannot tell that. On macOS and Windows the answer is always that nothing would prompt.
class KeychainProbe final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeychainProbe)

public:
    struct Query
    {
        QString service;
        QString key;
        bool isWrite = false;
        /// If true, a locked keyring is searched for the key, which makes KeePassXC prompt. If false, every
        /// key counts as locked while the default keyring is locked.
        bool searchesLocked = false;
    };

    KeychainProbe() = default;

    /// Succeeds if the access needs no prompt. If it needs one, fails with an error for which needsUnlock()
    /// is true. Fails with Unsupported if no keychain answers. Checks finish in the order of the calls.
    [[nodiscard]] Call<void> checkAccessNeedsNoPrompt(const Query &query);

private:
    struct Waiting
    {
        Query query;
        Promise<void> promise;
    };

    void checkFirst();

    std::deque<Waiting> m_queue;
    bool m_isConnected = false;
};

} // namespace etcdscope
