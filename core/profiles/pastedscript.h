// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/filepaths.h"
#include "core/profiles/shellwords.h"

#include <QList>
#include <QString>

namespace etcdscope {

/// Pasted text, rewritten as commands that ShellText can split. Prompts and command output are removed. YAML,
/// systemd units and other shells' assignments become `name=value` or plain words. Line numbers are kept.
struct PastedScript
{
    QString text;
    ShellDialect dialect = ShellDialect::Posix;
    QList<int> outputLines; ///< the lines removed as output or as etcdctl's input, counted from 1

    /// `text` has LF for every line end.
    [[nodiscard]] static PastedScript from(const QString &text, PathRules rules = systemPathRules);
};

/// Replaces no-break spaces. Removes a terminal's colours, the invisible characters of web pages, and the
/// angle brackets that mail and chat programs put around a URL.
[[nodiscard]] QString withPlainSpaces(QString text);

} // namespace etcdscope
