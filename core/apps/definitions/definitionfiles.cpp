// SPDX-License-Identifier: Apache-2.0
#include "core/apps/definitions/definitionfiles.h"

#include "core/text/textinput.h"

#include <QDir>
#include <QFile>

#include <algorithm>

// Q_INIT_RESOURCE makes the linker keep a static library's resources. It must be outside any namespace.
static void initAppResources()
{
    Q_INIT_RESOURCE(apps);
}

namespace etcdscope {

namespace {

QString reasonOfFault(const TextFault &fault)
{
    switch (fault.cause) {
    case TextFault::Cause::TooLarge:
        return QStringLiteral("the file is larger than %1 KiB").arg(DefinitionFiles::maxBytes / 1024);
    case TextFault::Cause::NotInCharset:
        return QStringLiteral("the text is not UTF-8");
    case TextFault::Cause::Unreadable:
        return fault.detail;
    default:
        return QStringLiteral("not a text file");
    }
}

std::variant<SharedDefinition, DefinitionError> readDefinitionFile(const QString &path)
{
    const WholeText text = readWholeText(path, {.limit = DefinitionFiles::maxBytes});
    if (text.fault)
        return DefinitionError{path, text.fault->line, reasonOfFault(*text.fault)};
    return parseDefinition(text.utf8, path);
}

} // namespace

const AppDefinitions &builtInDefinitions()
{
    static const AppDefinitions definitions = [] {
        initAppResources();
        AppDefinitions all;
        for (const QFileInfo &info : QDir(QStringLiteral(":/apps")).entryInfoList(QDir::Files, QDir::Name)) {
            QFile file(info.filePath());
            const auto parsed =
                parseDefinition(file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray());
            if (const auto *const error = std::get_if<DefinitionError>(&parsed))
                qWarning("%s:%lld: %s", qPrintable(info.fileName()), qint64(error->line),
                         qPrintable(error->message));
            else
                all += std::get<SharedDefinition>(parsed);
        }
        return all;
    }();
    return definitions;
}

DefinitionFiles readDefinitionFiles(const QString &folder)
{
    DefinitionFiles files;
    const auto isTaken = [&files](const SharedDefinition &definition) {
        return std::ranges::any_of(std::as_const(files.definitions), [&](const SharedDefinition &one) {
            return one->name == definition->name;
        });
    };
    const QFileInfoList found = QDir(folder).entryInfoList(
        {QStringLiteral("*.yaml"), QStringLiteral("*.yml")}, QDir::Files, QDir::Name);
    if (found.size() > DefinitionFiles::maxFiles)
        files.errors +=
            {folder, 0, QStringLiteral("only the first %1 files are read").arg(DefinitionFiles::maxFiles)};
    for (const QFileInfo &info : found.mid(0, DefinitionFiles::maxFiles)) {
        const auto read = readDefinitionFile(info.filePath());
        if (const auto *const error = std::get_if<DefinitionError>(&read))
            files.errors += *error;
        else if (const auto &definition = std::get<SharedDefinition>(read); isTaken(definition))
            files.errors += {info.filePath(), 0,
                             QStringLiteral("another file has the name \"%1\"").arg(definition->name)};
        else
            files.definitions += definition;
    }
    for (const SharedDefinition &definition : builtInDefinitions()) {
        if (!isTaken(definition))
            files.definitions += definition;
    }
    return files;
}

} // namespace etcdscope
