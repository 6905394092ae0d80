// SPDX-License-Identifier: Apache-2.0
#include "app/cli/keyverbs.h"

#include "app/cli/terminaltext.h"
#include "core/apps/definitions/apprules.h"
#include "core/apps/definitions/definitionfiles.h"
#include "core/base/printable.h"
#include "ui/text/apptexts.h"

#include <QStandardPaths>

namespace etcdscope {

using namespace Qt::StringLiterals;

void printThen(Console &console, const QByteArray &bytes, ExitStatus ifClosed,
               const std::function<void()> &proceed)
{
    console.write(console.isTerminal() ? withEscapedControls(bytes) : bytes,
                  [=, &console, isEmpty = bytes.isEmpty()](Console::Reader reader) {
                      reader == Console::Reader::Gone && !isEmpty ? console.finish(ifClosed) : proceed();
                  });
}

QByteArray safeLines(const Console &console, const QByteArray &text)
{
    if (!console.isTerminal())
        return text;
    QByteArray safe;
    for (qsizetype begin = 0, end = 0; end <= text.size(); ++end) {
        if (end == text.size() || QByteArrayView(" \t\n").contains(text[end])) {
            safe += printable(text.sliced(begin, end - begin)).toUtf8() + text.mid(end, 1);
            begin = end + 1;
        }
    }
    return safe;
}

bool addUserDefinitions(FormatRules &rules, Console &console, bool needsAll)
{
    const DefinitionFiles files =
        readDefinitionFiles(QStandardPaths::writableLocation(QStandardPaths::AppConfigLocation) + u"/apps"_s);
    for (const DefinitionError &error : files.errors)
        console.markIncomplete(skippedDefinitionText(error));
    rules.setApps(files.definitions);
    if (!needsAll || files.errors.isEmpty())
        return true;
    console.fail(QCoreApplication::translate(
        "KeyInput", "Fix or remove the app definition. Without it, its checks and masks would be missing."));
    return false;
}

FormatRules withSecrets(FormatRules rules, SecretPatterns patterns, bool reveals)
{
    for (const SharedDefinition &definition : rules.apps()) {
        const AppSecrets secrets = secretsOfApp(*definition, {"*/"});
        for (const auto &[key, fields] : secrets.asKeyValueRange())
            patterns.apps[key] += fields;
    }
    rules.setSecrets(std::make_shared<const SecretRules>(patterns, reveals));
    return rules;
}

} // namespace etcdscope
