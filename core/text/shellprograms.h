// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace etcdscope {

/// A regular expression for the name or path of a program that runs a command in a container after the word
/// `exec` or `run`. It passes the command's words on unchanged, which ssh does not.
[[nodiscard]] inline QString containerProgramPattern()
{
    return QStringLiteral(
        R"((?:\./|[\w./-]*bin/)?(?:kubectl|k|oc|docker|docker-compose|podman|nerdctl|crictl|lxc)(?:\.exe)?)");
}

} // namespace etcdscope
