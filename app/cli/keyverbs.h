// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/console.h"
#include "app/cli/verbs.h"
#include "app/cli/verbsource.h"
#include "core/transfer/keysource.h"
#include "core/values/content/secrets/secretrules.h"

#include <QCoreApplication>

namespace etcdscope {

// What the subcommands get, diff and check share.

/// Writes `bytes` to stdout, and then calls `proceed`. For a terminal, they must be UTF-8. If the reader has
/// closed the pipe, the subcommand ends quietly with the status `ifClosed`.
void printThen(Console &console, const QByteArray &bytes, ExitStatus ifClosed,
               const std::function<void()> &proceed);
/// If stdout is a terminal, escapes control characters and invalid UTF-8, but not tabs and line feeds.
[[nodiscard]] QByteArray safeLines(const Console &console, const QByteArray &text);
/// Adds the user's app definitions to `rules`, and warns about each broken file. If a file is broken and
/// `needsAll` is set, it ends the subcommand and returns false.
bool addUserDefinitions(FormatRules &rules, Console &console, bool needsAll);
/// Returns `rules` set to mask the secrets that `patterns` and the app definitions name. Subcommands do not
/// detect which folder belongs to which app, so each app's secrets are masked in every folder.
[[nodiscard]] FormatRules withSecrets(FormatRules rules, SecretPatterns patterns, bool reveals = false);

} // namespace etcdscope
