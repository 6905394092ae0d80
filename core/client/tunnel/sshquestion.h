// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>
#include <QStringList>

namespace etcdscope {

/// A prompt that ssh shows through SSH_ASKPASS. It is parsed by the wording of OpenSSH 8.7 and later, which
/// is never translated. ssh prefixes a server's prompts with "(user@host) ", so a server cannot pose as ssh.
struct SshQuestion
{
    enum class Kind {
        Password,
        Passphrase,   ///< of a key file
        OfServer,     ///< keyboard-interactive: a password, a one-time code, a choice
        NewHostKey,   ///< "yes" accepts the key, and ssh adds it to known_hosts
        OtherHostKey, ///< another key is known for the host or its address; never asked of the user
        KeyUpdate,    ///< UpdateHostKeys; never asked of the user
        Notice,       ///< takes no answer: "Confirm user presence for key …"
        Other,        ///< such as the PIN of a security key
    };

    Kind kind = Kind::Other;
    QString text = {};        ///< printable characters and line feeds; for OfServer, the server's words alone
    QString subject = {};     ///< "user@host", the key file, or the host whose key is new
    QString fingerprint = {}; ///< of a new host key: "ED25519 SHA256:…"
    /// The key under which the answer is saved: a hash of the prompt and the ssh arguments. Empty if the
    /// answer must not be saved, because it may be a one-time code.
    QString id = {};
    QString preface = {};    ///< for OfServer: what the server and ssh have printed since the last question
    bool isRepeated = false; ///< this ssh has had an answer to it, and asks again

    /// `hop` has the arguments of the ssh that asks. They go into `id`, because the prompt is the same for
    /// two ports of one host, or for "localhost" behind two different jump hosts.
    [[nodiscard]] static SshQuestion of(const QString &prompt, const QStringList &hop);
};

[[nodiscard]] QString visibleText(QString text);

} // namespace etcdscope
