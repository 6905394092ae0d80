// SPDX-License-Identifier: Apache-2.0
#include "core/base/printable.h"
#include "core/text/textinput.h"
#include "core/transfer/import/csvlayout.h"
#include "core/transfer/import/csvrows.h"
#include "core/transfer/import/textreaders.h"
#include "core/transfer/readableexport.h"

#include <QStringList>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

QByteArray unescapedCell(QByteArrayView text)
{
    constexpr QByteArrayView escapes = "nrt\\";
    QByteArray bytes;
    for (qsizetype at = 0; at < text.size(); ++at) {
        const bool isEscape = text[at] == '\\' && at + 1 < text.size() && escapes.contains(text[at + 1]);
        bytes += isEscape ? "\n\r\t\\"[escapes.indexOf(text[++at])] : text[at];
    }
    return bytes;
}

class CsvReader final : public KeyReader
{
public:
    using KeyReader::KeyReader;

    std::optional<ImportedKey> next() override
    {
        if (m_fault || (!m_input && !openAndReadHeader()))
            return std::nullopt;
        while (std::exchange(m_isRowUnread, false) || readRow()) {
            if (!isRepeatedHeader() && !isMarkdownRule())
                return keyOfRow();
        }
        return std::nullopt;
    }

private:
    using Cause = ImportFault::Cause;

    bool refuse(ImportFault fault)
    {
        m_fault = std::move(fault);
        return false;
    }

    /// Reads up to the header, or up to the first row of data.
    bool openAndReadHeader()
    {
        ImportChoice &used = m_facts.used;
        m_input = openImportedText(m_path, used, {.keepsLineEnds = true, .stop = m_stop});
        const CsvLayout layout = csvLayoutOf(m_input->peek(64 * 1024), used.separator, unpackedName(m_path));
        m_facts.text = m_input->facts();
        used.charset = m_facts.text.charset;
        if (!layout.rivals.isEmpty())
            return refuse({.cause = Cause::UnclearSeparator, .detail = QString::fromLatin1(layout.rivals)});
        used.separator = layout.separator;
        m_rows.emplace([this] { return m_input->read(); }, used.separator);
        if (layout.hasSeparatorLine && !readRow())
            return false;

        // If the user has chosen "no header" (headerRow 0), no row is skipped as a title.
        const qint64 firstLine = used.headerRow < 0 ? layout.firstLine : used.headerRow;
        for (; readRow() && m_row.line < firstLine; ++m_facts.titleRows) {
            if (m_row.flaw == CsvRow::Flaw::OpenQuote)
                return checkRow();
        }
        if (m_fault || m_row.count == 0 || !checkRow())
            return false;
        m_facts.columns = columnNames(m_row);
        if (used.headerRow < 0 && !layout.hasNames && !layout.hasPaths && layout.firstLine > 0)
            return refuse({.cause = Cause::UnclearHeader, .line = m_row.line});
        const bool hasHeader = used.headerRow < 0 ? layout.hasNames : used.headerRow > 0;
        used.headerRow = hasHeader ? m_row.line : 0;
        if (m_row.count < 2 && layout.firstLine > 0)
            return refuse({.cause = Cause::TooFewCells, .line = m_row.line, .size = 1, .limit = 2});
        m_isRowUnread = !hasHeader;
        m_isPadded = hasHeader ? isPaddedRow(m_row) : layout.isPadded;
        m_count = m_row.count;
        if (hasHeader)
            m_header = m_facts.columns;
        while (m_facts.columns.size() < 2 && m_facts.columns.size() < m_count)
            m_facts.columns += QString(); // in a data row such as `key,` the blank cell is the value
        return chooseColumns();
    }

    bool chooseColumns()
    {
        int &key = m_facts.used.keyColumn;
        int &value = m_facts.used.valueColumn;
        const int namedKey = keyColumnOf(m_header);
        const int namedValue = valueColumnOf(m_header);
        // Two columns are taken as key and value only if neither has a known name. So in "key, description",
        // the description is not imported as the value.
        const bool isBarePair = m_facts.columns.size() == 2 && namedKey < 0 && namedValue < 0;
        if (key < 0)
            key = !isBarePair ? namedKey : value == 0 ? 1 : 0;
        if (value < 0)
            value = !isBarePair ? namedValue : key == 1 ? 0 : 1;
        if (key < 0 || value < 0 || key == value)
            return refuse({.cause = Cause::UnclearColumns, .line = m_row.line});
        m_needed = std::max(key, value) + 1;
        m_width = std::max(m_facts.columns.size(), m_needed);

        const auto named = [this](const char *name) {
            const auto found = std::ranges::find_if(m_header, [name](const QString &one) {
                return one.compare(QLatin1String(name), Qt::CaseInsensitive) == 0;
            });
            return found == m_header.end() ? -1 : found - m_header.begin();
        };
        m_isExport = key == named("key") && named("format") >= 0 && named("revision") >= 0;
        m_facts.used.removesGuards = m_facts.used.removesGuards.value_or(m_isExport);
        m_formatColumn = value == named("value") ? named("format") : -1;
        const qsizetype ttl = named("ttl");
        m_facts.hasTtlColumn = !m_isExport && ttl >= 0 && ttl != key && ttl != value;
        m_ttlColumn = m_isExport || (m_facts.hasTtlColumn && m_facts.used.takesTtl) ? ttl : -1;
        m_usedColumns = {key, value, m_ttlColumn};
        if (m_isExport) {
            m_usedColumns += {named("format"), named("revision")};
            m_needed = std::max(m_needed, m_formatColumn + 1);
        }
        return true;
    }

    bool readRow()
    {
        bool isRead = m_rows->next(m_row);
        while (isRead && m_row.flaw == CsvRow::Flaw::None && m_row.width() == 0)
            isRead = m_rows->next(m_row);
        if (m_row.flaw == CsvRow::Flaw::TooLong)
            return refuse({.cause = Cause::LongRow, .line = m_row.line, .limit = CsvRows::maxRowBytes});
        if (m_rows->atEnd() && m_input->fault())
            return refuse(importFaultOf(*m_input->fault()));
        return isRead;
    }

    bool checkRow()
    {
        if (m_row.flaw != CsvRow::Flaw::None)
            return refuse({m_row.flaw == CsvRow::Flaw::OpenQuote ? Cause::OpenQuote : Cause::TextAfterQuote,
                           m_row.flawLine});
        return m_row.count <= CsvRow::maxCells || refuse({.cause = Cause::TooManyCells,
                                                          .line = m_row.line,
                                                          .size = m_row.count,
                                                          .limit = CsvRow::maxCells});
    }

    /// Whether this row repeats the header, as happens when CSV files are concatenated.
    [[nodiscard]] bool isRepeatedHeader() const
    {
        return !m_header.isEmpty() && !m_row.cell(m_facts.used.keyColumn).startsWith('/') &&
               m_row.width() == m_header.size() && columnNames(m_row) == m_header;
    }

    [[nodiscard]] bool isMarkdownRule() const
    {
        return m_facts.used.separator == '|' && m_row.line == m_facts.used.headerRow + 1 &&
               m_row.bytes.find_first_not_of("-: ") == std::string::npos;
    }

    QByteArray textOf(qsizetype column)
    {
        QByteArrayView text = m_row.cell(column);
        if (!m_row.cells[size_t(column)].isQuoted && m_isPadded)
            text = text.trimmed();
        if (isGuardedCell(text)) {
            ++m_facts.guardedCells;
            text = text.sliced(m_facts.used.removesGuards == true ? 1 : 0);
        }
        if (m_facts.used.separator != '\t' || m_isExport || m_row.cells[size_t(column)].isQuoted ||
            !text.contains('\\'))
            return text.toByteArray();
        QByteArray unescaped = unescapedCell(text);
        if (m_facts.doubtfulLine == 0 && unescaped.size() != text.size())
            m_facts.doubtfulLine = m_row.line;
        return m_facts.used.unescapes ? unescaped : text.toByteArray();
    }

    std::optional<ImportedKey> keyOfRow()
    {
        const qint64 line = m_row.line;
        if (!checkRow())
            return std::nullopt;
        // Text beyond the named columns is an error only if the row also has more cells than the first row. A
        // spreadsheet writes the same number of cells in each row, even for a column without a name.
        if (m_row.count > m_count && m_row.width() > m_width)
            return fail(
                {.cause = Cause::TooManyCells, .line = line, .size = m_row.width(), .limit = m_width});
        if (m_row.count < m_needed)
            return fail({.cause = Cause::TooFewCells, .line = line, .size = m_row.count, .limit = m_needed});
        ImportedKey key{
            .key = textOf(m_facts.used.keyColumn), .value = textOf(m_facts.used.valueColumn), .line = line};
        if (key.key.isEmpty())
            return fail({Cause::RowWithoutKey, line});
        if (m_isExport && key.key.contains('\\'))
            key.key = fromPrintable(QString::fromUtf8(key.key));
        if (m_formatColumn >= 0) {
            const QByteArrayView format = m_row.cell(m_formatColumn).trimmed();
            if (!restoreExported(key, format) && (m_isExport || isDecodedFormat(format)))
                return fail({Cause::DecodedValue, line, QString::fromUtf8(format).left(80)});
        }
        // In our own export, a TTL of 0 is an expired lease. In other files, 0 means that there is no TTL.
        const QByteArrayView ttl = m_ttlColumn < 0 ? QByteArrayView() : m_row.cell(m_ttlColumn).trimmed();
        const bool hasTtl = !ttl.isEmpty() && (m_isExport || ttl != QByteArrayView("0"));
        if (hasTtl && (!restoreTtl(key, ttl, m_facts.unknownTtls) || (!m_isExport && key.seconds < 0)))
            return fail({causeOfBadTtl(ttl.toByteArray(), Cause::BadTtl), line, m_header[m_ttlColumn]});
        recordUnusedColumns();
        return key;
    }

    void recordUnusedColumns()
    {
        QList<int> &unused = m_facts.unusedColumns;
        for (int column = 0; column < std::ssize(m_row.cells) && unused.size() < 10; ++column) {
            if (!m_usedColumns.contains(column) && !unused.contains(column) &&
                !m_row.cell(column).trimmed().isEmpty())
                unused.insert(std::ranges::lower_bound(std::as_const(unused), column), column);
        }
    }

    std::unique_ptr<TextInput> m_input;
    std::optional<CsvRows> m_rows;
    CsvRow m_row;
    bool m_isRowUnread = false;
    QStringList m_header;
    bool m_isPadded = false;
    qsizetype m_count = 0;  // the number of cells in the header or first row
    qsizetype m_width = 0;  // the number of columns that are named or imported
    qsizetype m_needed = 0; // a row must have at least this many cells
    bool m_isExport = false;
    qsizetype m_formatColumn = -1;
    qsizetype m_ttlColumn = -1;
    QList<qsizetype> m_usedColumns;
};

} // namespace

std::unique_ptr<KeyReader> csvReader(const QString &path, const ImportChoice &choice)
{
    return std::make_unique<CsvReader>(path, choice);
}

} // namespace etcdscope
