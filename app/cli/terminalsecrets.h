// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/client/tunnel/sshanswerer.h"
#include "core/connections/keychain/keychainsecretstore.h"
#include "core/connections/profiles/memorysecretstore.h"
#include "core/connections/profiles/profile.h"
#include "core/connections/profiles/secretkeeper.h"
#include "core/connections/profiles/sshanswerstore.h"

#include <QObject>
#include <QSet>
#include <QString>

namespace etcdscope {

class Console;

/// Gets a connection's secrets for a subcommand from the keychain, or else from the terminal. It saves none.
class TerminalSecrets final : public QObject, public SshAnswerer
{
    Q_DISABLE_COPY_MOVE(TerminalSecrets)

public:
    TerminalSecrets(Profile profile, Console &console);

    /// The detail of an error is a sentence for the user.
    [[nodiscard]] Call<QString> find(SecretKind kind);

    [[nodiscard]] Call<QString> answer(const SshQuestion &question, bool mayAskUser) override;
    void endLoginAttempt(bool) override {}

private:
    [[nodiscard]] Call<QString> promptUser(const QString &prompt, bool isSecret);
    [[nodiscard]] Call<QString> promptForSsh(const SshQuestion &question, bool mayAskUser);
    [[nodiscard]] QString nameOf(SecretKind kind) const;

    const Profile m_profile;
    Console &m_console;
    KeychainSecretStore m_keychain;
    MemorySecretStore m_thisRun;
    SecretKeeper m_keeper{m_keychain, m_thisRun};
    SshAnswerStore m_sshAnswers{m_keychain, m_profile.id};
    QSet<QString> m_sentAnswers; // each SshQuestion::id for which the keychain was tried already
};

} // namespace etcdscope
