// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/verbs.h"
#include "core/keys/query/language/querytext.h"

namespace etcdscope {

/// The options that say how a query is read, for all subcommands that take one.
[[nodiscard]] QList<QCommandLineOption> queryOptions();
/// Says which of the queryOptions() cannot be used together; empty if there are none.
[[nodiscard]] QString queryOptionsProblem(const QCommandLineParser &parser);
[[nodiscard]] QueryText queryTextIn(const QCommandLineParser &parser, const QString &text);

} // namespace etcdscope
