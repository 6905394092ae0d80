// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>

#include <functional>
#include <string>
#include <vector>

namespace etcdscope {

struct CsvRow
{
    struct Cell
    {
        size_t end = 0; ///< the offset in `bytes` at which the cell ends
        bool isQuoted = false;
    };

    enum class Flaw {
        None,
        OpenQuote,
        TextAfterQuote,
        TooLong, ///< the row exceeds CsvRows::maxRowBytes; it is cut, and reading ends
    };

    static constexpr qsizetype maxCells = 16'384; ///< as in a spreadsheet; further cells are only counted

    std::string bytes = {}; ///< the text of all cells, without their quotes
    std::vector<Cell> cells = {};
    qsizetype count = 0; ///< the number of cells, including those beyond maxCells
    qint64 line = 0;     ///< where the row begins, from 1
    Flaw flaw = Flaw::None;
    qint64 flawLine = 0; ///< the line in which the faulty quote opens

    /// Empty beyond the last cell.
    [[nodiscard]] QByteArrayView cell(qsizetype column) const;
    /// The number of cells up to the last that is not blank.
    [[nodiscard]] qsizetype width() const;
};

/// Splits text into rows and cells by RFC 4180. A line may also end with LF or CR, spaces may stand around a
/// quoted cell, and a quote inside of an unquoted cell is text.
class CsvRows final
{
public:
    static constexpr qsizetype maxRowBytes = 64 * 1024 * 1024;

    /// `read` gives the text piece by piece, and an empty piece at the end.
    CsvRows(std::function<QByteArray()> read, char separator);

    /// False at the end. Pass the same `row` each time, so that its memory is used again.
    [[nodiscard]] bool next(CsvRow &row);
    /// Whether the text has ended. The last row may then have been cut off.
    [[nodiscard]] bool atEnd() const { return m_atEnd; }

private:
    [[nodiscard]] bool refillBuffer(CsvRow &row);
    [[nodiscard]] bool skip(CsvRow &row, char c);
    void readCell(CsvRow &row);
    void readQuoted(CsvRow &row);

    const std::function<QByteArray()> m_read;
    const char m_separator;
    QByteArray m_piece;
    const char *m_at = nullptr; // the read position in m_piece
    const char *m_end = nullptr;
    qint64 m_line = 1;
    bool m_atEnd = false;
};

} // namespace etcdscope
