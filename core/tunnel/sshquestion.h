// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>
#include <QStringList>

namespace etcdscope {

/// What ssh asks through SSH_ASKPASS. The wording is that of OpenSSH 8.7 and later, which is English in every
/// locale. ssh begins a server's own words with "(user@host) ", so a server cannot pose as ssh.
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
    /// The same only for the same words of an ssh that goes the same way. Empty if the answer must not be
    /// kept, because it may be a one-time code.
    QString id = {};
    QString preface = {};    ///< for OfServer: what the server and ssh have printed since the last question
    bool isRepeated = false; ///< this ssh has had an answer to it, and asks again

    /// `hop` are the arguments of the ssh that asks. The prompt alone does not tell two ports of a host
    /// apart, nor the "localhost" behind two jump hosts.
    [[nodiscard]] static SshQuestion of(const QString &prompt, const QStringList &hop);
};

/// Returns the text without characters that could hide or reorder its words.
[[nodiscard]] QString visibleText(QString text);

} // namespace etcdscope
