// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/import/recognition.h"

#include <QByteArrayList>
#include <QFile>
#include <QTemporaryDir>

#include <optional>
#include <vector>

namespace etcdscope {

/// All that an import finds in a file with these bytes and this name.
struct TextImport
{
    TextImport(const QByteArray &bytes, const char *name, const ImportChoice &choice = {})
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(QString::fromUtf8(name));
        if (QFile file(path); file.open(QIODevice::WriteOnly))
            file.write(bytes);
        const std::unique_ptr<KeyReader> reader = openKeyReader(path, choice);
        while (const std::optional<ImportedKey> key = reader->next())
            keys.push_back(*key);
        facts = reader->facts();
        fault = reader->fault();
    }

    /// "a=1|b=2", or the fault.
    [[nodiscard]] QByteArray text() const
    {
        QByteArrayList pairs;
        for (const ImportedKey &key : keys)
            pairs += key.key + '=' + key.value;
        return fault ? refusal(fault->cause, fault->line) : pairs.join('|');
    }

    [[nodiscard]] static QByteArray refusal(ImportFault::Cause cause, qint64 line = 0)
    {
        return "cause " + QByteArray::number(int(cause)) + " in line " + QByteArray::number(line);
    }

    std::vector<ImportedKey> keys;
    ImportFacts facts;
    std::optional<ImportFault> fault;
};

} // namespace etcdscope
