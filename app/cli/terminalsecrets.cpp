// SPDX-License-Identifier: Apache-2.0
#include "app/cli/terminalsecrets.h"

#include "app/cli/console.h"
#include "app/cli/terminal.h"
#include "core/base/async/chained.h"
#include "core/base/error.h"
#include "core/base/result.h"
#include "core/client/tunnel/sshquestion.h"
#include "core/connections/profiles/secretstore.h"

#include <QCoreApplication>

#include <optional>
#include <utility>

namespace etcdscope {

namespace {

struct SecretText
{
    Q_DECLARE_TR_FUNCTIONS(TerminalSecrets)
};

} // namespace

TerminalSecrets::TerminalSecrets(Profile profile, Console &console)
    : m_profile(std::move(profile))
    , m_console(console)
{
}

QString TerminalSecrets::nameOf(SecretKind kind) const
{
    if (kind == SecretKind::KeyPassphrase)
        return SecretText::tr("Passphrase of the client key");
    if (kind == SecretKind::ProxyPassword)
        return SecretText::tr("Proxy password of %1").arg(m_profile.proxy.user);
    return kind == SecretKind::Token ? SecretText::tr("Token")
                                     : SecretText::tr("Password of %1").arg(m_profile.user);
}

Call<QString> TerminalSecrets::find(SecretKind kind)
{
    return chained<QString>(
        m_keeper.find(m_profile, kind, Prompting::Allowed), this,
        [this, kind](const Result<SecretKeeper::Found> &found) {
            if (found && found->place != SecretKeeper::Place::Nowhere)
                return answered(Result<QString>(found->secret));
            QString missing = SecretText::tr("%1: it is not known, and there is no terminal to ask on.",
                                             "the name of a secret")
                                  .arg(nameOf(kind));
            if (found && found->error)
                missing += u' ' + (hasCredentialManager
                                       ? SecretText::tr("The Credential Manager cannot be read: %1.")
                                       : SecretText::tr("The keychain cannot be read: %1."))
                                      .arg(found->error->detail);
            if (kind == SecretKind::Password && !m_profile.isFromOthers)
                missing += u' ' + SecretText::tr("Set ETCDCTL_USER and ETCDCTL_PASSWORD.");
            return promptUser(nameOf(kind) + u':', true).transform([missing](Result<QString> typed) {
                if (!typed)
                    return Result<QString>(Error::local(typed.error().kind == ErrorKind::Unauthenticated
                                                            ? missing
                                                            : SecretText::tr("Nothing was entered.")));
                return typed;
            });
        });
}

Call<QString> TerminalSecrets::answer(const SshQuestion &question, bool mayAskUser)
{
    if (m_profile.secretKeeping != Profile::SecretKeeping::Keychain || question.id.isEmpty() ||
        m_sentAnswers.contains(question.id))
        return promptForSsh(question, mayAskUser);
    m_sentAnswers.insert(question.id);
    const Prompting prompting = mayAskUser ? Prompting::Allowed : Prompting::Never;
    return chained<QString>(m_sshAnswers.find(question.id, prompting), this,
                            [this, question, mayAskUser](const Result<std::optional<QString>> &saved) {
                                return saved && *saved ? answered(Result<QString>(**saved))
                                                       : promptForSsh(question, mayAskUser);
                            });
}

Call<QString> TerminalSecrets::promptForSsh(const SshQuestion &question, bool mayAskUser)
{
    if (question.kind == SshQuestion::Kind::Notice) {
        m_console.printNote(question.text);
        // A notice takes no answer, and answering would end it. So this call never finishes; ssh cancels it.
        return Promise<QString>().call();
    }
    if (!mayAskUser)
        return answered(Result<QString>(Error{.kind = ErrorKind::Unauthenticated}));
    // Prefix a server's prompt with "(user@host)" as ssh does, so that it cannot pose as this program.
    const QString prompt =
        question.kind == SshQuestion::Kind::OfServer
            ? QStringLiteral("%1\n(%2) %3").arg(question.preface, question.subject, question.text)
            : question.text;
    return promptUser(prompt, question.kind != SshQuestion::Kind::NewHostKey);
}

Call<QString> TerminalSecrets::promptUser(const QString &prompt, bool isSecret)
{
    m_console.showProgress({});
    return askOnTerminal(prompt, isSecret ? Echo::Off : Echo::On, this);
}

} // namespace etcdscope
