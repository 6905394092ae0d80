// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/import/recognition.h"

#include "core/text/textinput.h"
#include "core/transfer/import/folderreader.h"
#include "core/transfer/import/jsonreaders.h"
#include "core/transfer/import/textreaders.h"

#include <QByteArrayView>
#include <QFileInfo>

#include <utility>

namespace etcdscope {

namespace {

class RefusedFile final : public KeyReader
{
public:
    RefusedFile(const ImportChoice &choice, const TextFacts &text, ImportFault fault)
        : KeyReader({}, choice)
    {
        m_facts.text = text;
        fail(std::move(fault));
    }

    std::optional<ImportedKey> next() override { return std::nullopt; }
};

std::unique_ptr<KeyReader> readerOfFile(const QString &path, ImportChoice choice, const StopToken &stop)
{
    using enum ImportFault::Cause;
    const std::unique_ptr<TextInput> input = openImportedText(path, choice, {.stop = stop});
    QByteArray start;
    bool hasEnded = false;
    while (!hasEnded && start.size() < 64 * 1024) {
        const QByteArray piece = input->read();
        hasEnded = piece.isEmpty();
        if (!start.isEmpty() || !QByteArrayView(piece).trimmed().isEmpty())
            start += piece;
    }
    const std::optional<ImportFormat> format =
        choice.format || start.isEmpty() ? choice.format : recogniseFormat(start, path);
    const bool isChosen = std::exchange(choice.format, format).has_value();
    const auto refuse = [&](ImportFault fault) {
        return std::make_unique<RefusedFile>(choice, input->facts(), std::move(fault));
    };
    if (hasEnded && input->fault() && (format || !start.contains('\0')))
        return refuse(importFaultOf(*input->fault()));
    if (start.isEmpty() || !format)
        return refuse({start.isEmpty() ? Empty : UnknownFormat});
    switch (*format) {
    case ImportFormat::EtcdctlPlain:
        return refuse({PlainOutput});
    case ImportFormat::Workbench:
        return workbenchReader(path, choice);
    case ImportFormat::Yaml:
        return yamlReader(path, choice);
    case ImportFormat::Csv:
        return csvReader(path, choice);
    case ImportFormat::Env:
    case ImportFormat::Properties:
        return settingsReader(path, choice, isChosen);
    case ImportFormat::Toml:
    case ImportFormat::Ini:
        return sectionsReader(path, choice);
    case ImportFormat::EtcdctlPuts:
        return putCommandReader(path, choice);
    default:
        return jsonReader(path, choice);
    }
}

} // namespace

std::optional<ImportFormat> recogniseFormat(const QByteArray &start, const QString &path)
{
    const QString name = unpackedName(path);
    const std::optional<JsonRecognition> json = recogniseJson(start);
    // A shell prompt like `[user@host ~]$` begins like JSON, so look for commands unless the JSON is valid.
    if (!(json && json->isWellFormed) && hasEtcdctlCommands(start, name))
        return ImportFormat::EtcdctlPuts;
    if (!json)
        return recogniseTextFormat(start, name);
    // Invalid JSON still goes to a JSON reader, which reports the exact error. The exception is a file with
    // the extension of another format, because YAML, a setting or a CSV cell may also begin with a bracket.
    return json->isWellFormed || !formatNamedBy(name) ? json->format : recogniseTextFormat(start, name);
}

std::optional<ImportFormat> formatOfPastedKeys(const QByteArray &text)
{
    using enum ImportFormat;
    const std::optional<ImportFormat> format = recogniseFormat(TextInput(text).peek(64 * 1024), {});
    return format == EtcdctlPuts || format == Env || format == Properties ? format : std::nullopt;
}

std::unique_ptr<KeyReader> openKeyReader(const QString &path, ImportChoice choice, const StopToken &stop)
{
    const bool isFolder = choice.pasted.isEmpty() && QFileInfo(path).isDir();
    if (isFolder || choice.format == ImportFormat::Folder)
        choice.format = isFolder ? std::optional(ImportFormat::Folder) : std::nullopt;
    std::unique_ptr<KeyReader> reader =
        isFolder ? folderReader(path, choice) : readerOfFile(path, choice, stop);
    reader->cancelBy(stop);
    return reader;
}

} // namespace etcdscope
