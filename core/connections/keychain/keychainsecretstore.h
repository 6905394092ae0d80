// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/profiles/secretstore.h"

#include <memory>

namespace etcdscope {

class KeychainProbe;

/// Stores secrets in the desktop's keychain: Secret Service or KWallet, the keychain of macOS, or the
/// Credential Manager of Windows. Without a keychain every call ends with Unsupported; secrets are never
/// written to a file instead. A call that would make the desktop prompt fails with needsUnlock(). Through
/// with(Prompting::Allowed) it prompts, and takes as long as the user does. Calls reach the keychain in their
/// order, even if they were cancelled.
class KeychainSecretStore final : public SecretStore
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeychainSecretStore)

public:
    /// `service` is the name under which the keychain lists the secrets.
    explicit KeychainSecretStore(const QString &service = QStringLiteral("etcdscope"),
                                 QObject *parent = nullptr);

    [[nodiscard]] Call<std::optional<QString>> read(const SecretId &id) override;
    [[nodiscard]] Call<std::monostate> write(const SecretId &id, const QString &secret) override;
    [[nodiscard]] Call<std::monostate> remove(const SecretId &id) override;

protected:
    [[nodiscard]] SecretStore &promptingStore() override;

private:
    /// Calls `start(isLocked)`, unless the keychain is absent, or locked for a store that must not prompt.
    template<class T, class Start> Call<T> afterProbe(const SecretId &id, bool isWrite, Start start);
    /// Starts `job` and returns the result of `take`.
    template<class T, class Job, class Take> Call<T> run(const SecretId &id, Job *job, Take take);

    QString m_service;
    Prompting m_prompting = Prompting::Never;
    std::shared_ptr<KeychainProbe> m_probe; // shared with m_promptingStore, to keep the order of calls
    KeychainSecretStore *m_promptingStore = nullptr;
};

} // namespace etcdscope
