// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/profiles/shellwords.h"
#include "core/tunnel/tunnelsettings.h"

#include <QList>
#include <QStringList>

#include <optional>

namespace etcdscope {

/// Where a command of a pasted text runs. The default is this computer.
struct SshRoute
{
    TunnelSettings tunnel = {};
    bool isUnknown = false; ///< ssh leads there in a way that a tunnel cannot take; `tunnel` is not set
    bool usesSudo = false;  ///< the text runs sudo there

    [[nodiscard]] bool isRemote() const { return isUnknown || tunnel.isSet(); }
};

/// A call of ssh in a pasted text. Only names are taken from it, as TunnelSettings requires.
struct SshCommand
{
    SshRoute route = {};
    qsizetype end = 0;        ///< the first word of the remote command
    bool opensShell = true;   ///< without a remote command, the next lines run on the host
    QStringList ignored = {}; ///< flags that were not taken, without their values

    [[nodiscard]] static bool isProgram(const QString &word);
    /// `words` begin with ssh, which runs at `from`. Nothing if they name no host.
    [[nodiscard]] static std::optional<SshCommand> read(const QList<ShellWord> &words, const SshRoute &from);
};

} // namespace etcdscope
