// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/tunnel/tunnelsettings.h"

#include <QString>
#include <QStringList>

class QProcessEnvironment;

namespace etcdscope {

/// The full path of the installed ssh or kubectl; empty if there is none. On Windows it is the first of
/// windowsPathsOf() that exists.
[[nodiscard]] QString findTunnelProgram(TunnelSettings::Kind kind);

/// Where the program may be on Windows: in the folders of PATH, and ssh also where Windows and Git install
/// theirs. An entry of PATH that depends on the current folder is left out. Only an .exe counts, because
/// cmd.exe would read the arguments of a .bat or .cmd as commands.
[[nodiscard]] QStringList windowsPathsOf(TunnelSettings::Kind kind, const QProcessEnvironment &variables);

} // namespace etcdscope
