// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"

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
        /// Also searches a locked keyring for the key, to which KeePassXC answers with a prompt. Otherwise
        /// every key of a locked keyring counts as locked.
        bool searchesLocked = false;
    };

    KeychainProbe() = default;

    /// Succeeds if the access needs no prompt. Otherwise the error is one of needsUnlock(), or Unsupported if
    /// no keychain answers. Calls are answered in their order.
    [[nodiscard]] Call<void> check(const Query &query);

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
