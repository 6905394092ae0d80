// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/profiles/secretstore.h"

#include <map>
#include <vector>

namespace etcdscope {

/// Keeps secrets in memory until the program ends. The store overwrites its own copies when a secret is
/// removed or replaced, and when the store is destroyed. It cannot overwrite the copies that it has returned.
class MemorySecretStore final : public SecretStore
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(MemorySecretStore)

public:
    explicit MemorySecretStore(QObject *parent = nullptr);
    ~MemorySecretStore() override;

    [[nodiscard]] Call<std::optional<QString>> read(const SecretId &id) override;
    [[nodiscard]] Call<std::monostate> write(const SecretId &id, const QString &secret) override;
    [[nodiscard]] Call<std::monostate> remove(const SecretId &id) override;

private:
    using Key = std::pair<QUuid, SecretKind>;

    void forget(const SecretId &id);

    std::map<Key, std::vector<char16_t>> m_secrets;
};

} // namespace etcdscope
