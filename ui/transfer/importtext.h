// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/import/importchoice.h"

#include <QCoreApplication>
#include <QString>
#include <QStringList>

namespace etcdscope {

/// The messages about how a file was read. For errors, see importFaultText().
struct ImportText
{
    Q_DECLARE_TR_FUNCTIONS(ImportText)

public:
    [[nodiscard]] static QString formatName(ImportFormat format);
    /// Returns a label such as "B: price". The spreadsheet letter also identifies a column without a name.
    [[nodiscard]] static QString columnName(qsizetype column, const QString &name);
    /// Returns a text such as "Read as CSV (gzip, Windows-1252).", followed by harmless omissions such as
    /// title rows and duplicates. Empty for a folder or a key space.
    [[nodiscard]] static QString readingSummary(const ImportFacts &facts);
    [[nodiscard]] static QStringList warnings(const ImportFacts &facts);
};

} // namespace etcdscope
