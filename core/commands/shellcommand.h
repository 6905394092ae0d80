// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/shell.h"
#include "core/client/net/tls/tlssettings.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QString>
#include <QStringList>

#include <optional>

namespace etcdscope {

class Link;
class Session;

/// What etcdctl needs to reach the cluster in the same way as a session. Contains no secrets: a command
/// takes the password from ETCDCTL_PASSWORD, or asks for it. It ignores the shell's other ETCDCTL_ variables
/// that name a cluster or a login.
struct EtcdctlAccess
{
    QString endpoint;  ///< for --endpoints; empty = the variables of the shell decide
    QString user = {}; ///< empty = no login
    TlsSettings tls = {};
    /// The endpoint lies behind a tunnel, and may be another cluster in the user's shell. Commands then take
    /// the address from a variable such as TUNNEL_TO_127_0_0_1_2379, and do not run while it is not set.
    bool isTunnelled = false;
    /// The cluster is older than 3.4. The etcdctl of such a release needs ETCDCTL_API=3, of which 3.6 warns.
    bool needsApiVariable = false;
    /// The login is a given token. Commands take it from ETCD_TOKEN, and do not run while that is not set.
    bool usesToken = false;
    /// etcdctl and curl need PEM. For a file in another form or on the SSH host, commands take a path from
    /// CA_PEM, CLIENT_CERT_PEM or CLIENT_KEY_PEM, and say so instead of running while that is not set.
    TlsFileForms tlsForms = {};
    Shell shell = Shell::Posix;
};

/// Returns the access for this session, with the endpoint in use.
[[nodiscard]] EtcdctlAccess etcdctlAccess(const Session &session, Shell shell = Shell::Posix);

/// Returns a text as one word for that shell, see shellWord() and powerShellWord().
[[nodiscard]] QString commandWord(const QString &text, Shell shell);

/// Return an etcdctl command that does exactly the same as this program, byte for byte, in every POSIX shell
/// (sh, dash, bash, zsh). The command can be pasted into a terminal: it has no control characters, and a long
/// one has several lines. std::nullopt when the key contains a NUL, because an argument cannot.
///
/// For PowerShell there is always a command. What is no argument there goes through `etcdctl txn`.
[[nodiscard]] std::optional<QString> etcdctlGet(QByteArrayView key, const EtcdctlAccess &access);
[[nodiscard]] std::optional<QString> etcdctlRemove(QByteArrayView key, const EtcdctlAccess &access);
/// `lease` 0 = the key has none. A value that does not fit into an argument is passed through standard input.
[[nodiscard]] std::optional<QString> etcdctlPut(QByteArrayView key, QByteArrayView value, qint64 lease,
                                                const EtcdctlAccess &access);

/// Returns an etcdctl command such as "member list". `words` must not need quotes.
[[nodiscard]] QString etcdctlCommand(const char *words, const EtcdctlAccess &access);

/// Returns a command that compacts to `revision`, and waits until the member at the endpoint has removed the
/// history. It also waits, and succeeds, if that compaction was requested before.
[[nodiscard]] QString etcdctlAwaitCompaction(qint64 revision, const EtcdctlAccess &access);

/// Returns a command that fails unless the DB size of the member at the endpoint is below 90 % of `quota`
/// bytes. With 0, it takes the quota from the variable QUOTA_BYTES. Its status is 3 only if the size is too
/// large.
[[nodiscard]] QString etcdctlRequireRoom(qint64 quota, const EtcdctlAccess &access);
/// Returns one command for etcdctlSequence(). It runs `commands` only if one of the `checks`, which come from
/// etcdctlRequireRoom(), finds its member too full.
[[nodiscard]] QString etcdctlIfFull(const QStringList &checks, const QStringList &commands,
                                    const EtcdctlAccess &access);

/// Returns `etcdctl txn` with this input, see txnText().
[[nodiscard]] QString etcdctlTxn(const QString &input, const EtcdctlAccess &access);
/// Joins commands for one paste. With a user, the shell reads all of them and then asks once for the
/// password. Otherwise the second command would be taken for the password of the first.
[[nodiscard]] QString etcdctlCommands(const QStringList &commands, const EtcdctlAccess &access);
/// Joins commands so that each runs only if the one before it has succeeded. Asks once for the password.
[[nodiscard]] QString etcdctlSequence(const QStringList &commands, const EtcdctlAccess &access);
/// Returns lines for a POSIX shell that export ETCDCTL_PASSWORD. If it is empty, they ask for it on the
/// terminal.
[[nodiscard]] QString passwordPrompt();
/// Returns a comparison for `etcdctl txn` that holds as long as the key is the one created at this revision.
[[nodiscard]] QString etcdctlCompare(QByteArrayView key, qint64 createRevision);

/// Returns the URL below which a link's API answers HTTP requests: "https://host:2379/v3".
[[nodiscard]] QString apiUrl(const Session &session, const Link &link);
/// Returns the beginning of a curl command, with the options for user, TLS and a socket.
[[nodiscard]] QString curlStart(const char *method, const EtcdctlAccess &access);
/// Returns `curl`, a command from curlStart(), with the URL and with `body` on standard input. The body is a
/// form or JSON, in one line of ASCII.
[[nodiscard]] QString curlWithBody(const QString &curl, const QString &url, const QString &body, Shell shell);

} // namespace etcdscope
