// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/connections/profiles/secretstore.h"

#include <QMap>
#include <QObject>
#include <QString>
#include <QUuid>

#include <optional>
#include <variant>

namespace etcdscope {

/// The saved answers to ssh's prompts for one profile, keyed by SshQuestion::id. They are stored together as
/// one secret of that profile. Nothing is cached. `store` must outlive this object.
class SshAnswerStore final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SshAnswerStore)

public:
    using Changes = QMap<QString, std::optional<QString>>; ///< std::nullopt removes the answer

    SshAnswerStore(SecretStore &store, const QUuid &profile, QObject *parent = nullptr);

    [[nodiscard]] Call<std::optional<QString>> find(const QString &id, Prompting prompting);
    /// May make the keychain prompt, because the user has just asked to save the answers.
    [[nodiscard]] Call<std::monostate> saveAnswerChanges(const Changes &changes);

private:
    SecretStore &m_store;
    const SecretId m_id;
};

} // namespace etcdscope
