// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/import/csvlayout.h"

#include <QRegularExpression>

#include <algorithm>
#include <tuple>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

using namespace Qt::StringLiterals;

struct ColumnWords
{
    QStringList certain;
    QStringList likely; ///< weaker evidence: these words also name other columns, or occur as data
};

const ColumnWords &keyWords()
{
    static const ColumnWords words{{u"key"_s, u"keys"_s, u"keyname"_s, u"etcdkey"_s, u"configkey"_s,
                                    u"schlüssel"_s, u"schluessel"_s, u"键"_s, u"键名"_s, u"鍵"_s},
                                   {u"name"_s, u"path"_s, u"setting"_s, u"parameter"_s, u"property"_s,
                                    u"variable"_s, u"pfad"_s, u"einstellung"_s, u"名称"_s, u"路径"_s,
                                    u"配置项"_s, u"参数"_s}};
    return words;
}

const ColumnWords &valueWords()
{
    static const ColumnWords words{
        {u"value"_s, u"values"_s, u"etcdvalue"_s, u"configvalue"_s, u"wert"_s, u"werte"_s, u"值"_s},
        {u"val"_s, u"content"_s, u"data"_s, u"inhalt"_s, u"键值"_s, u"内容"_s, u"配置值"_s, u"参数值"_s}};
    return words;
}

QList<int> columnsCalled(const QStringList &names, const QStringList &words)
{
    QList<int> columns;
    for (int i = 0; i < names.size(); ++i) {
        if (names[i].size() > 20)
            continue;
        QString name = names[i].normalized(QString::NormalizationForm_KC).toLower();
        if (words.contains(name.remove(u' ').remove(u'_').remove(u'-')))
            columns += i;
    }
    return columns;
}

int columnCalled(const QStringList &names, const ColumnWords &words)
{
    QList<int> columns = columnsCalled(names, words.certain);
    if (columns.isEmpty())
        columns = columnsCalled(names, words.likely);
    return columns.size() == 1 ? columns.first() : -1;
}

QByteArrayView firstText(const CsvRow &row)
{
    qsizetype column = 0;
    while (column + 1 < std::ssize(row.cells) && row.cell(column).trimmed().isEmpty())
        ++column;
    return row.cell(column).trimmed();
}

/// Whether the first non-blank cell looks like a key (`/a`, `a/b`), not "Report 1/2", a date or a URL.
bool beginsWithPath(const CsvRow &row)
{
    const QByteArrayView text = firstText(row);
    const qsizetype slash = text.indexOf('/');
    if (slash <= 0)
        return slash == 0;
    const bool beginsWithDigit = text[0] >= '0' && text[0] <= '9';
    return !beginsWithDigit && !text.first(slash).contains(' ') && text[slash - 1] != ':';
}

std::vector<CsvRow> sampleRows(QByteArray start, char separator)
{
    constexpr size_t maxRows = 50;
    CsvRows rows([&start] { return std::exchange(start, {}); }, separator);
    std::vector<CsvRow> sample;
    for (CsvRow row; sample.size() < maxRows && rows.next(row);) {
        if (row.width() > 0)
            sample.push_back(row);
    }
    return sample;
}

/// Returns the index of the first row below any title: the header that names the key and value columns, or
/// else the first row that has several cells or begins with a path. Sets `hasNames` if it is a header.
size_t firstTableRow(const std::vector<CsvRow> &rows, bool &hasNames)
{
    const size_t firstWide =
        size_t(std::ranges::find_if(rows,
                                    [](const CsvRow &row) {
                                        return (row.width() > 1 || beginsWithPath(row)) &&
                                               !row.cell(0).startsWith("# ");
                                    }) -
               rows.begin());
    for (size_t i = 0; i < rows.size() && !firstText(rows[i]).startsWith('/'); ++i) {
        const QStringList names = columnNames(rows[i]);
        const bool isCertain = !columnsCalled(names, keyWords().certain).isEmpty();
        hasNames = (isCertain || i == firstWide) && keyColumnOf(names) >= 0 && valueColumnOf(names) >= 0;
        if (hasNames)
            return i;
    }
    hasNames = firstWide < rows.size() &&
               !columnsCalled(columnNames(rows[firstWide]), keyWords().certain).isEmpty() &&
               !beginsWithPath(rows[firstWide]);
    return firstWide;
}

struct RatedLayout
{
    CsvLayout layout;
    /// Rates the separator; higher is better: {has a header, rows with several cells, rows as wide as row 1}.
    std::tuple<bool, qsizetype, qsizetype> rating;
};

RatedLayout layoutWith(const QByteArray &start, char separator, bool hasSeparatorLine)
{
    CsvLayout layout{.separator = separator, .hasSeparatorLine = hasSeparatorLine};
    std::vector<CsvRow> rows = sampleRows(start, separator);
    if (hasSeparatorLine && !rows.empty())
        rows.erase(rows.begin());
    const size_t first = firstTableRow(rows, layout.hasNames);
    if (first == rows.size())
        return {layout, {}};
    rows.erase(rows.begin(), rows.begin() + qsizetype(first));
    const qsizetype wide = std::ranges::count_if(
        rows, [](const CsvRow &row) { return row.count > 1 && row.flaw != CsvRow::Flaw::TextAfterQuote; });
    if (wide == 0)
        return {layout, {}};
    const qsizetype alike =
        std::ranges::count_if(rows, [&rows](const CsvRow &row) { return row.count == rows[0].count; });
    layout.firstLine = rows[0].line;
    layout.hasTitle = first > 0;
    layout.hasPaths = std::ranges::all_of(rows, beginsWithPath);
    layout.isRegular = wide * 2 > std::ssize(rows);
    layout.isPadded =
        std::ranges::any_of(rows, isPaddedRow) && std::ranges::all_of(rows, [](const CsvRow &row) {
            return isPaddedRow(row) || row.width() < 2 || row.cells[1].isQuoted;
        });
    return {layout, {layout.hasNames, wide, alike}};
}

} // namespace

CsvLayout csvLayoutOf(const QByteArray &start, char separator, const QString &fileName)
{
    static const QRegularExpression separatorLine(uR"re(\A\s*"?sep=([\t!#-/:-@^|~])"?[,;\t]*[\r\n])re"_s,
                                                  QRegularExpression::CaseInsensitiveOption);
    const QRegularExpressionMatch named = separatorLine.match(QString::fromUtf8(start.left(256)));
    if (separator == 0 && named.hasMatch())
        separator = named.capturedView(1).front().toLatin1();
    if (separator != 0)
        return layoutWith(start, separator, named.hasMatch()).layout;

    RatedLayout best = layoutWith(start, ',', false);
    QByteArray rivals = ",";
    for (const char other : {';', '\t', '|'}) {
        const RatedLayout rated = layoutWith(start, other, false);
        const bool isHinted = other == '\t' && (fileName.endsWith(".tsv"_L1, Qt::CaseInsensitive) ||
                                                fileName.endsWith(".tab"_L1, Qt::CaseInsensitive));
        if (isHinted && rated.layout.isRegular && rated.rating >= best.rating)
            return rated.layout;
        if (rated.rating > best.rating) {
            best = rated;
            rivals.clear();
        }
        if (rated.rating == best.rating)
            rivals += other;
    }
    if (rivals.size() > 1 && best.layout.firstLine > 0)
        best.layout.rivals = rivals;
    return best.layout;
}

QStringList columnNames(const CsvRow &row)
{
    constexpr qsizetype maxBytes = 200; // cut long cells, since `row` may be data and not a header
    QStringList names;
    for (qsizetype column = 0, width = row.width(); column < width; ++column) {
        const QByteArrayView cell = row.cell(column).trimmed();
        names += QString::fromUtf8(cell.first(std::min(cell.size(), maxBytes)))
                     .remove(QChar::ByteOrderMark)
                     .remove(u'"')
                     .trimmed();
    }
    return names;
}

int keyColumnOf(const QStringList &names)
{
    return columnCalled(names, keyWords());
}

int valueColumnOf(const QStringList &names)
{
    return columnCalled(names, valueWords());
}

bool isPaddedRow(const CsvRow &row)
{
    bool isPadded = false;
    for (qsizetype column = 1; column < std::ssize(row.cells); ++column) {
        if (row.cells[size_t(column)].isQuoted || row.cell(column).trimmed().isEmpty())
            continue;
        if (!row.cell(column).startsWith(' '))
            return false;
        isPadded = true;
    }
    return isPadded;
}

} // namespace etcdscope
