// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/import/csvrows.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

QByteArrayView CsvRow::cell(qsizetype column) const
{
    if (column >= std::ssize(cells))
        return {};
    const size_t begin = column == 0 ? 0 : cells[size_t(column) - 1].end;
    return {bytes.data() + begin, qsizetype(cells[size_t(column)].end - begin)};
}

qsizetype CsvRow::width() const
{
    qsizetype width = std::ssize(cells);
    while (width > 0 && cell(width - 1).trimmed().isEmpty())
        --width;
    return width;
}

CsvRows::CsvRows(std::function<QByteArray()> read, char separator)
    : m_read(std::move(read))
    , m_separator(separator)
{
}

bool CsvRows::next(CsvRow &row)
{
    row.bytes.clear();
    row.cells.clear();
    row.count = 0;
    row.flaw = CsvRow::Flaw::None;
    row.line = m_line;
    if (!refillBuffer(row))
        return false;
    do
        readCell(row);
    while (skip(row, m_separator));
    (void)skip(row, '\r');
    (void)skip(row, '\n');
    ++m_line;
    if (std::ssize(row.bytes) + row.count > maxRowBytes)
        row.flaw = CsvRow::Flaw::TooLong;
    return true;
}

bool CsvRows::refillBuffer(CsvRow &row)
{
    if (m_at != m_end || m_atEnd)
        return !m_atEnd;
    m_piece = std::ssize(row.bytes) + row.count > maxRowBytes ? QByteArray() : m_read();
    m_at = m_piece.constData();
    m_end = m_at + m_piece.size();
    m_atEnd = m_piece.isEmpty();
    return !m_atEnd;
}

bool CsvRows::skip(CsvRow &row, char c)
{
    const bool isNext = refillBuffer(row) && *m_at == c;
    if (isNext)
        ++m_at;
    return isNext;
}

void CsvRows::readCell(CsvRow &row)
{
    const size_t begin = row.bytes.size();
    const qint64 line = m_line;
    while (skip(row, ' '))
        row.bytes += ' ';
    const bool isQuoted = skip(row, '"');
    if (isQuoted) {
        row.bytes.resize(begin);
        readQuoted(row);
        while (skip(row, ' ')) {
        }
    }
    const size_t closed = row.bytes.size();
    while (refillBuffer(row)) {
        const char *const stop =
            std::find_if(m_at, m_end, [this](char c) { return c == m_separator || c == '\n' || c == '\r'; });
        row.bytes.append(m_at, size_t(stop - m_at));
        m_at = stop;
        if (stop != m_end)
            break;
    }
    if (isQuoted && row.bytes.size() > closed && row.flaw == CsvRow::Flaw::None) {
        // Text follows the closing quote. If the cell spans lines, the likely cause is a quote that was never
        // closed, so that the opening quote of a later row was read as its end.
        row.flaw = line == m_line ? CsvRow::Flaw::TextAfterQuote : CsvRow::Flaw::OpenQuote;
        row.flawLine = line;
    }
    if (++row.count <= CsvRow::maxCells)
        row.cells.push_back({row.bytes.size(), isQuoted});
}

void CsvRows::readQuoted(CsvRow &row)
{
    const qint64 line = m_line;
    for (char last = '"'; refillBuffer(row);) {
        const char *const begin = m_at;
        for (; m_at != m_end && *m_at != '"'; last = *m_at++)
            m_line += *m_at == '\r' || (*m_at == '\n' && last != '\r') ? 1 : 0;
        row.bytes.append(begin, size_t(m_at - begin));
        if (m_at == m_end)
            continue;
        last = *m_at++;
        if (!skip(row, '"'))
            return;
        row.bytes += '"';
    }
    row.flaw = CsvRow::Flaw::OpenQuote;
    row.flawLine = line;
}

} // namespace etcdscope
