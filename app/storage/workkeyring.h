// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/workkeysource.h"

#include <functional>
#include <map>
#include <memory>
#include <vector>

namespace etcdscope {

class FileClaim;
class SecretStore;

/// Keeps the keys of work files in the keychain, which it does not touch until it is asked for a key. With
/// the first key, it encrypts the older work files that no tab has open.
///
/// Each key has its own entry, and no entry is ever replaced: a locked keychain can answer "not found". The
/// file `work-key-id` names the key for new files. Its lock lets one program at a time create a key.
class WorkKeyring final : public WorkKeySource
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(WorkKeyring)

public:
    /// `keychain` is borrowed. `stateFolder` is that of the Application.
    WorkKeyring(SecretStore &keychain, const QString &stateFolder);

    [[nodiscard]] Call<void> load(const QUuid &id) override;
    [[nodiscard]] Call<void> provideKey() override;

private:
    /// Starts `begin`, unless the same request is under way. The null id stands for provideKey().
    [[nodiscard]] Call<void> request(const QUuid &id, const std::function<void()> &begin);
    void finish(const QUuid &id, const Result<void> &result);
    /// The error is NotFound if the keychain has answered without that key.
    [[nodiscard]] Call<WorkKey> read(const QUuid &id);
    void findCurrent();
    void claimAndCreate(const QUuid &formerId);
    void create(const std::shared_ptr<FileClaim> &claim);
    void encryptOlderFiles(const QString &folder);

    SecretStore &m_keychain;
    const QString m_idPath;
    std::map<QUuid, std::vector<Promise<void>>> m_requests;
};

} // namespace etcdscope
