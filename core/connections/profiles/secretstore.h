// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"

#include <QObject>
#include <QString>
#include <QUuid>

#include <optional>
#include <variant>

namespace etcdscope {

/// Windows calls its keychain the Credential Manager, and so do the texts for its users.
#ifdef Q_OS_WIN
inline constexpr bool hasCredentialManager = true;
#else
inline constexpr bool hasCredentialManager = false;
#endif

enum class SecretKind {
    Password,
    KeyPassphrase,
    ProxyPassword,
    Token,
    SshAnswers, ///< all that a profile keeps for ssh, in the keychain alone; see SshAnswerStore
    WorkKey,    ///< encrypts local data; SecretId::profile is the id of the key
};

struct SecretId
{
    QUuid profile;
    SecretKind kind = SecretKind::Password;

    bool operator==(const SecretId &) const = default;
};

/// Whether a call may open a prompt. A prompt takes the keyboard, so only what the user has just asked for
/// may.
enum class Prompting { Never, Allowed };

/// Whether a SecretStore has failed because it is locked, or because the user has not set it up yet.
[[nodiscard]] inline bool needsUnlock(const Error &error)
{
    return error.kind == ErrorKind::Unauthenticated;
}

/// A place for secrets. Secrets are never written to another file, a log or an error text. Errors are
/// Unsupported (there is no such store here, such as no keychain), Local (the store refused), or those of
/// needsUnlock(). A call never prompts the user, unless it goes through with().
class SecretStore : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SecretStore)

public:
    explicit SecretStore(QObject *parent = nullptr)
        : QObject(parent)
    {
    }

    /// Returns std::nullopt when there is no such secret; that is no error.
    [[nodiscard]] virtual Call<std::optional<QString>> read(const SecretId &id) = 0;
    [[nodiscard]] virtual Call<std::monostate> write(const SecretId &id, const QString &secret) = 0;
    /// Also succeeds when there is no such secret.
    [[nodiscard]] virtual Call<std::monostate> remove(const SecretId &id) = 0;

    /// Returns a store with the same secrets, which lives as long as this one.
    [[nodiscard]] SecretStore &with(Prompting prompting)
    {
        return prompting == Prompting::Allowed ? promptingStore() : *this;
    }

protected:
    [[nodiscard]] virtual SecretStore &promptingStore() { return *this; }
};

} // namespace etcdscope
