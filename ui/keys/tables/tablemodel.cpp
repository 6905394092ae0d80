// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/tables/tablemodel.h"

#include "core/base/printable.h"
#include "core/edit/writes/keyspace.h"
#include "core/keys/query/fields/kubectlcolumns.h"
#include "core/values/content/valueline.h"
#include "core/values/kubernetes/objectkey.h"
#include "ui/text/decodingtext.h"
#include "ui/text/format.h"
#include "ui/text/formatname.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"
#include "ui/text/timetext.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/clocktext.h"

#include <QDateTime>
#include <QFont>
#include <QStringList>

namespace etcdscope {

TableModel::TableModel(KeySpace &keys, QObject *parent)
    : RowModel(keys, parent)
{
}

void TableModel::setContents(const SharedContents &contents)
{
    if (contents == m_contents)
        return;
    const int count = int(contents->shown.size());
    const auto take = [&] {
        m_contents = contents;
        m_columns = contents->layout.columns();
    };
    if (contents->layout.columns() != m_columns || contents->layout.scope != m_contents->layout.scope ||
        contents->layout.keyType != m_contents->layout.keyType || m_contents->rows.empty())
        resetRows(count, take);
    else
        updateRows(count, contents->keepsPlaces, take);
}

const TableRow *TableModel::rowAt(const QModelIndex &index) const
{
    return size_t(index.row()) < m_contents->shown.size()
               ? m_contents->rows[m_contents->shown[index.row()]].get()
               : nullptr;
}

const TableCell *TableModel::cellAt(const QModelIndex &index) const
{
    const TableRow *const row = rowAt(index);
    return row && size_t(index.column() - 1) < row->cells.size() ? &row->cells[index.column() - 1] : nullptr;
}

const Entry *TableModel::entryAt(int row) const
{
    const TableRow *const found = rowAt(index(row, 0));
    return found ? &found->entry : nullptr;
}

QString TableModel::remark(const TableRow &row) const
{
    if (row.isFolder()) {
        const auto folder = m_keys.index().findDirectory(row.entry.key);
        return folder && m_keys.index().unreadCount() == 0 ? keysText(m_keys.index().keyCount(*folder))
                                                           : QString();
    }
    if (row.problem == DecodingProblem::NoSchema)
        return tr("invalid schema");
    if (row.problem == DecodingProblem::TooLarge || row.problem == DecodingProblem::TooDeep)
        return tr("too large for a table");
    if (const auto object =
            row.problem == DecodingProblem::Encrypted ? objectNamedBy(row.entry.key) : std::nullopt;
        object && !object->kind.isEmpty())
        return QStringLiteral("%1 · %2").arg(
            printable(object->kind),
            DecodingText::problem({.problem = *row.problem, .detail = row.problemDetail}));
    if (row.problem == DecodingProblem::Encrypted || row.problem == DecodingProblem::Repetitive)
        return DecodingText::problem({.problem = *row.problem, .detail = row.problemDetail});
    return tr("not %1, %2").arg(formatName(row.problemDetail), formatExactSize(row.value().size()));
}

QString TableModel::text(const TableRow &row, const QModelIndex &index) const
{
    using enum TableColumn::Kind;
    switch (m_columns[index.column()].kind) {
    case Key:
        return row.entry.key == m_contents->layout.scope.prefix
                   ? tr("(no name)")
                   : m_contents->layout.nameOf(
                         row.entry.key.left(m_contents->layout.scope.prefix.size() + 400));
    case Field:
        if (const TableCell *const cell = cellAt(index)) {
            const FieldPath &path = m_columns[index.column()].path;
            if (kubectlHeading(path).isEmpty()) {
                const QString shown = shownCellText(*cell, row.entry.key, path, m_contents->layout.rules);
                const QString date = unixTimeText(shown);
                return date.isEmpty() ? shown : QStringLiteral("%1 · %2").arg(shown, date);
            }
            const QString meaning = cell->isWhole ? cellMeaning(*cell) : cellMeaning(*cell).simplified();
            return printable(kubectlText(path, meaning.toUtf8(), QDateTime::currentSecsSinceEpoch()));
        }
        return index.column() == 1 ? remark(row) : QString();
    case Size:
        return row.isFolder() ? QString() : formatSize(row.value().size());
    case Revision:
        if (row.staged)
            return row.staged->isOvertaken      ? tr("conflict")
                   : row.isDeleted()            ? tr("to delete")
                   : row.entry.modRevision == 0 ? tr("new")
                                                : tr("staged");
        return row.isFolder() ? QString() : formatNumber(row.entry.modRevision);
    case Expiry:
        return timeLeft(row.entry);
    }
    return {};
}

QVariant TableModel::data(const QModelIndex &index, int role) const
{
    const TableRow *const row = rowAt(index);
    if (!row)
        return {};
    const TableCell *const cell = cellAt(index);
    switch (role) {
    case Qt::DisplayRole:
    case Qt::AccessibleTextRole:
        return text(*row, index);
    case Qt::AccessibleDescriptionRole:
        return row->hasSyntaxError ? tr("has a syntax error") : QVariant();
    case Qt::ToolTipRole:
        if (index.column() == 0 && row->hasSyntaxError)
            return plainToolTip(text(*row, index) + u'\n' + tr("has a syntax error"));
        if (const auto object =
                index.column() == 0 ? identifiedObject(row->entry.key, row->value()) : std::nullopt;
            object && !object->kind.isEmpty())
            return plainToolTip(textLine(object->kindAndName()));
        if (m_columns[index.column()].kind == TableColumn::Kind::Revision && !row->staged)
            return plainToolTip(
                withRevisionTime(text(*row, index), &m_keys.feed().clock(), row->entry.modRevision));
        return plainToolTip(text(*row, index));
    case Qt::EditRole:
        return cell ? QString::fromStdString(cell->text) : QString();
    case Qt::TextAlignmentRole:
        return int(alignmentOf(index.column()));
    case remarkRole:
        return index.column() > 0 && !cell;
    case Qt::DecorationRole:
        if (index.column() == 0 && row->hasSyntaxError && !row->isDeleted())
            return glyphIcon(Glyph::Warning, Tone::Error);
        if (index.column() == 0 && (row->staged || row->isFolder()))
            return glyphIcon(row->isFolder()               ? Glyph::Folder
                             : row->isDeleted()            ? Glyph::Remove
                             : row->entry.modRevision == 0 ? Glyph::Add
                                                           : Glyph::Edit);
        if (index.column() == 0)
            return glyphIcon(row->value().startsWith('{') || row->value().startsWith('[') ? Glyph::Braces
                                                                                          : Glyph::Lines,
                             Tone::Muted);
        return {};
    case Qt::FontRole: {
        QFont font = index.column() == 0 ? monospaceFont() : valueCellFont();
        font.setStrikeOut(row->isDeleted() && (cell || index.column() == 0));
        font.setBold(cell && cell->isStaged);
        return font;
    }
    default:
        return {};
    }
}

std::optional<Datum::Kind> TableModel::kindOf(int column) const
{
    for (size_t i = 0; i < std::min<size_t>(m_contents->rows.size(), 50); ++i) {
        if (const auto &cells = m_contents->rows[i]->cells; size_t(column - 1) < cells.size() &&
                                                            !m_columns[column].path.isEmpty() &&
                                                            cells[column - 1].kind > Datum::Kind::Null)
            return cells[column - 1].kind;
    }
    return std::nullopt;
}

Qt::Alignment TableModel::alignmentOf(int column) const
{
    const bool isNumber = m_columns[column].kind > TableColumn::Kind::Field ||
                          kindOf(column) == Datum::Kind::Integer || kindOf(column) == Datum::Kind::Float;
    return Qt::AlignVCenter | (isNumber ? Qt::AlignRight : Qt::AlignLeft);
}

QVariant TableModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || section < 0 || section >= m_columns.size())
        return {};
    const TableColumn &column = m_columns[section];
    if (role == Qt::TextAlignmentRole)
        return int(alignmentOf(section));
    if (role == Qt::DisplayRole)
        return QStringList{tr("Key"),
                           column.path.isEmpty() ? tr("Value") : printable(columnName(column.path)),
                           tr("Size"), m_keys.store().features().history ? tr("Revision") : tr("Index"),
                           tr("Expires")}[int(column.kind)];
    if (role == descendingRole && column == m_contents->query.sorted)
        return m_contents->query.isDescending;
    if (role == countdownRole)
        return column.kind == TableColumn::Kind::Expiry;
    if (role == growsRole) // the preview takes the spare width; without one, the key and the fields share it
        return m_contents->layout.fields.contains(FieldPath())
                   ? column == TableColumn{TableColumn::Kind::Field}
                   : column.kind <= TableColumn::Kind::Field;
    if (role == Qt::ToolTipRole && section == 0)
        return formatName(m_contents->layout.keyType.name());
    if (role == Qt::ToolTipRole && kubectlHeading(column.path).isEmpty())
        return QStringList{QString(),   tr("boolean"), tr("number"), tr("number"), tr("string"),
                           tr("bytes"), tr("list"),    tr("map"),    tr("tagged")}[int(
            kindOf(section).value_or(Datum::Kind::Null))];
    return {};
}

Qt::ItemFlags TableModel::flags(const QModelIndex &index) const
{
    const TableCell *const cell = cellAt(index);
    return QAbstractTableModel::flags(index).setFlag(
        Qt::ItemIsEditable, cell && cell->isWhole && !rowAt(index)->isDeleted() &&
                                !rowAt(index)->isFolder() && m_keys.store().features().changes);
}

} // namespace etcdscope
