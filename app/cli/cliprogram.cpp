// SPDX-License-Identifier: Apache-2.0
#include "app/cli/cliprogram.h"

#include "app/cli/language.h"
#include "app/cli/processstart.h"
#include "app/cli/verbs.h"

#include <QCoreApplication>

namespace etcdscope {

namespace {

int runCliAsAsked(int argc, char **argv)
{
    if (const std::optional<int> status = prepareProcess("etcdscope-cli", argc, argv))
        return *status;
    const QStringList arguments = processArguments(argc, argv);
    const QCoreApplication application(argc, argv);
    const Language language(savedLanguage());
    return runVerbOrHelp(arguments, QStringLiteral(ETCDSCOPE_VERSION));
}

} // namespace

int runCli(int argc, char **argv)
{
    const int status = runCliAsAsked(argc, argv);
    endWithoutUnloading(status);
    return status;
}

} // namespace etcdscope
