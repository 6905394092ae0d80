// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/import/importchoice.h"

#include <QCoreApplication>
#include <QString>
#include <QStringList>

namespace etcdscope {

/// The sentences about how a file was read. importFaultText() says why it was not.
struct ImportText
{
    Q_DECLARE_TR_FUNCTIONS(ImportText)

public:
    [[nodiscard]] static QString formatName(ImportFormat format);
    /// "B: price". The letter is that of a spreadsheet, and tells apart columns without a name.
    [[nodiscard]] static QString columnName(qsizetype column, const QString &name);
    /// "Read as CSV (gzip, Windows-1252)." and what was rightly left out. Empty for a folder or a key space.
    [[nodiscard]] static QString reading(const ImportFacts &facts);
    /// What a person should know before importing.
    [[nodiscard]] static QStringList warnings(const ImportFacts &facts);
};

} // namespace etcdscope
