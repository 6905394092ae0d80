// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/tunnel/tunnelsettings.h"
#include "core/connections/profiles/pastedscript.h"

#include <QList>
#include <QStringList>

#include <optional>

namespace etcdscope {

/// Where a command of a pasted text runs. The default is this computer.
struct SshRoute
{
    TunnelSettings tunnel = {};
    bool isUnknown = false; ///< the host is reached by an ssh that cannot become a tunnel; `tunnel` is unset
    bool usesSudo = false;  ///< the text runs sudo there

    [[nodiscard]] bool isRemote() const { return isUnknown || tunnel.isSet(); }
};

/// An ssh command in pasted text. Only the user, host, port, jump hosts and key file are taken from it.
struct SshCommand
{
    SshRoute route = {};
    qsizetype end = 0;        ///< the index of the first word of the remote command
    bool opensShell = true;   ///< false for options such as -N or -L; the next lines then stay local
    QStringList ignored = {}; ///< the flags that were ignored, without their values

    [[nodiscard]] static bool isProgram(const QString &word);
    /// Parses `words`, which begin with "ssh" and run on the host `from`. Empty if they name no host.
    [[nodiscard]] static std::optional<SshCommand> read(const QList<ShellWord> &words, const SshRoute &from);
};

} // namespace etcdscope
