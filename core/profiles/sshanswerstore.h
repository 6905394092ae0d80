// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/profiles/secretstore.h"

#include <QMap>
#include <QObject>
#include <QString>
#include <QUuid>

#include <optional>
#include <variant>

namespace etcdscope {

/// The answers for ssh that the user wants saved with one profile, by SshQuestion::id. They are one secret in
/// the store, so that they go with the profile. Nothing is cached. `store` must outlive this object.
class SshAnswerStore final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SshAnswerStore)

public:
    using Changes = QMap<QString, std::optional<QString>>; ///< std::nullopt removes the answer

    SshAnswerStore(SecretStore &store, const QUuid &profile, QObject *parent = nullptr);

    /// The errors of both are those of SecretStore.
    [[nodiscard]] Call<std::optional<QString>> find(const QString &id, Prompting prompting);
    /// The user has asked to save the answers, so the keychain may prompt.
    [[nodiscard]] Call<std::monostate> change(const Changes &changes);

private:
    SecretStore &m_store;
    const SecretId m_id;
};

} // namespace etcdscope
