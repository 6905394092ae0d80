// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/import/csvrows.h"

#include <QByteArray>
#include <QString>
#include <QStringList>

namespace etcdscope {

/// What the first rows of a table show.
struct CsvLayout
{
    char separator = ',';
    QByteArray rivals = {};        ///< several separators that fit equally well; else empty
    bool hasSeparatorLine = false; ///< Excel's `sep=;` is the first line with text
    /// The line of the first row that is no title: the header, or else the first row of data. 0 = none.
    qint64 firstLine = 0;
    bool hasTitle = false;  ///< some row above it has text
    bool hasNames = false;  ///< that row has the usual name of a key or value column
    bool hasPaths = false;  ///< that row and all below begin with something like a key
    bool isRegular = false; ///< most rows from there on have several cells
    bool isPadded = false;  ///< spaces follow each separator, and so are no part of the cells
};

/// `start` is the beginning of the text. `separator` 0 = find it.
[[nodiscard]] CsvLayout csvLayoutOf(const QByteArray &start, char separator, const QString &fileName);

/// The cells up to the last with text, without blanks around them.
[[nodiscard]] QStringList columnNames(const CsvRow &row);
/// Both go by the usual names in English, German and Chinese. -1 = no column has one, or several do.
[[nodiscard]] int keyColumnOf(const QStringList &names);
[[nodiscard]] int valueColumnOf(const QStringList &names);
/// Whether a space follows each separator that an unquoted cell with text follows, and there is such a cell.
[[nodiscard]] bool isPaddedRow(const CsvRow &row);

} // namespace etcdscope
