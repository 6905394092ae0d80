// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/import/csvrows.h"

#include <QByteArray>
#include <QString>
#include <QStringList>

namespace etcdscope {

struct CsvLayout
{
    char separator = ',';
    QByteArray rivals = {};        ///< the separators that fit equally well, if there are several
    bool hasSeparatorLine = false; ///< Excel's `sep=;` is the first line with text
    /// The line of the first row below any title: the header, or else the first row of data. 0 = none.
    qint64 firstLine = 0;
    bool hasTitle = false;  ///< a row above `firstLine` has text
    bool hasNames = false;  ///< the row at `firstLine` is a header with the usual column names
    bool hasPaths = false;  ///< all rows from `firstLine` on begin with something like a key
    bool isRegular = false; ///< most rows from `firstLine` on have several cells
    bool isPadded = false;  ///< a space follows each separator, and is not part of the cell
};

/// `start` is the beginning of the file's text. If `separator` is 0, it is detected.
[[nodiscard]] CsvLayout csvLayoutOf(const QByteArray &start, char separator, const QString &fileName);

/// Returns the trimmed cells of the row, without the blank ones at its end.
[[nodiscard]] QStringList columnNames(const CsvRow &row);
/// Finds the key or value column by its usual English, German or Chinese names. -1 = none, or several.
[[nodiscard]] int keyColumnOf(const QStringList &names);
[[nodiscard]] int valueColumnOf(const QStringList &names);
/// Whether the row is written like `a, b, c`, with a space after each separator. Only unquoted, non-blank
/// cells after the first are tested, and there must be at least one.
[[nodiscard]] bool isPaddedRow(const CsvRow &row);

} // namespace etcdscope
