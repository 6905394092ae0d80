// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>
#include <QStringList>

namespace etcdscope {

/// Whether ssh can listen on a socket that only this user can reach. Microsoft's ssh.exe cannot.
#ifdef Q_OS_WIN
constexpr bool sshCanUseSockets = false;
#else
constexpr bool sshCanUseSockets = true;
#endif

/// How a cluster is reached that this computer cannot connect to. The settings may come from an imported
/// file. So they hold names alone: no program, no option and no kubeconfig, which can all run commands.
struct TunnelSettings
{
    enum class Kind { None, Ssh, Kubectl };
    enum class Field { None, Host, JumpHosts, IdentityFile, Context, Namespace, Target };

    Kind kind = Kind::None;

    // ssh
    QString host = {};          ///< "[user@]host[:port]"; the host may be a name in ~/.ssh/config
    QStringList jumpHosts = {}; ///< in the same form, the nearest first
    QString identityFile = {};  ///< a full path, or one below "~/"; empty = as ssh is configured
    /// Counts only without sshCanUseSockets. Then one ssh listens on a port, which other users of the
    /// computer can reach too. Otherwise each connection gets an ssh of its own, with a login of its own.
    bool logsInOnce = false;

    // kubectl. Nothing is left to kubectl's defaults, which may change between two starts of a tunnel.
    QString context = {};
    QString nameSpace = {};
    QString target = {}; ///< "pod/etcd-0" or "service/etcd"

    bool operator==(const TunnelSettings &) const = default;

    [[nodiscard]] bool isSet() const { return kind != Kind::None; }
    /// The first field that is missing, or that a program or a shell could take for more than a name.
    [[nodiscard]] Field wrongField() const;
    /// Where the tunnel ends: "ops@bastion", or "prod/kube-system/pod/etcd-0". Empty without a tunnel.
    [[nodiscard]] QString farEnd() const;
};

} // namespace etcdscope
