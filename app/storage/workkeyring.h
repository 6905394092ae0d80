// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/profiles/secretstore.h"
#include "core/edit/writes/storage/workkeysource.h"

#include <functional>
#include <map>
#include <memory>
#include <vector>

namespace etcdscope {

class FileClaim;

/// Stores the encryption keys of work files in the keychain, which is not touched until a key is needed. As
/// soon as the first key is known, the unencrypted work files that no tab has open are encrypted.
///
/// Each key has its own entry. No entry is ever replaced, because a locked keychain can answer "not found".
/// The file `work-key-id` names the key for new files. Its lock lets one program at a time create a key.
class WorkKeyring final : public WorkKeySource
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(WorkKeyring)

public:
    WorkKeyring(SecretStore &keychain, const QString &stateFolder);

    [[nodiscard]] Call<void> loadKeyFromKeychain(const QUuid &id) override;
    [[nodiscard]] Call<void> loadOrCreateEncryptionKey() override;
    [[nodiscard]] bool isKeychainLocked() const override { return m_isLocked; }
    [[nodiscard]] Call<void> unlockKeychain() override;

private:
    [[nodiscard]] Call<void> loadKeyFromKeychain(const QUuid &id, Prompting prompting);
    [[nodiscard]] Call<void> loadOrCreateEncryptionKey(Prompting prompting);
    /// Calls `begin`, or joins the running request with the same `id`. loadOrCreateEncryptionKey() uses the
    /// null id.
    [[nodiscard]] Call<void> startOrJoinKeyRequest(const QUuid &id, const std::function<void()> &begin);
    void finishKeyRequest(const QUuid &id, const Result<void> &result);
    /// Fails with NotFound if the keychain answers but does not have this key.
    [[nodiscard]] Call<WorkKey> read(const QUuid &id, Prompting prompting);
    void loadOrCreateCurrentKey(Prompting prompting);
    void lockAndCreateKey(const QUuid &formerId, Prompting prompting);
    void createKey(const std::shared_ptr<FileClaim> &claim, Prompting prompting);
    void encryptOlderFiles(const QString &folder);

    SecretStore &m_keychain;
    const QString m_idPath;
    std::map<QUuid, std::vector<Promise<void>>> m_requests;
    bool m_isLocked = false;
    QUuid m_lockedKey; // the id of the last key that could not be read without a prompt
};

} // namespace etcdscope
