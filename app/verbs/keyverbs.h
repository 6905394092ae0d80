// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/verbs/console.h"
#include "app/verbs/verbs.h"
#include "app/verbs/verbsource.h"
#include "core/transfer/keysource.h"
#include "core/values/secretrules.h"

#include <QCoreApplication>

namespace etcdscope {

// The subcommands get, diff and check, and what they share. docs/command-line/ describes them.
[[nodiscard]] Verb getVerb();
[[nodiscard]] Verb diffVerb();
[[nodiscard]] Verb checkVerb();

/// Writes UTF-8, or any bytes unless the output is a terminal, and then calls `proceed`. If the reader has
/// closed the pipe, the subcommand ends quietly with `ifClosed`.
[[nodiscard]] Call<Console::Reader> printThen(Console &console, const QByteArray &bytes, ExitStatus ifClosed,
                                              const std::function<void()> &proceed);
/// For a terminal, makes the text printable() but keeps spaces, tabs and line feeds.
[[nodiscard]] QByteArray safeLines(const Console &console, const QByteArray &text);
/// Adds the user's app definitions, and says which files are skipped. If there are some and `needsAll` is
/// set, it ends the subcommand and returns false.
bool addUserDefinitions(FormatRules &rules, Console &console, bool needsAll);
/// Adds the secrets of `patterns`, and those of the rules' apps. A subcommand recognizes no app, so any
/// folder may be an app's.
[[nodiscard]] FormatRules withSecrets(FormatRules rules, SecretPatterns patterns, bool reveals = false);

} // namespace etcdscope
