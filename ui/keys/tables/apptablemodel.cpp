// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/tables/apptablemodel.h"

#include "core/base/printable.h"
#include "ui/text/problemtext.h"
#include "ui/widgets/lists/listhabits.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"

namespace etcdscope {

AppTableModel::AppTableModel(KeySpace &keys, bool isEditable, QObject *parent)
    : RowModel(keys, parent)
    , m_isEditable(isEditable)
{
    QPixmap blank(1, 1);
    blank.fill(Qt::transparent);
    m_blank = blank;
}

void AppTableModel::setTable(const SharedAppTable &table)
{
    const auto take = [&] { m_table = table; };
    const std::vector<AppRow> &former = m_table->rows;
    if (table->source.type != m_table->source.type || m_table->objects == 0)
        return resetRows(int(table->rows.size()), take);
    const bool keepsPlaces =
        table->rows.size() >= former.size() && std::equal(former.begin(), former.end(), table->rows.begin(),
                                                          [](const AppRow &one, const AppRow &other) {
                                                              return one.object->path == other.object->path;
                                                          });
    updateRows(int(table->rows.size()), keepsPlaces, take);
}

QByteArray AppTableModel::keyAt(int row) const
{
    return size_t(row) < m_table->rows.size() ? m_table->rows[row].object->path : QByteArray();
}

const Entry *AppTableModel::entryAt(int row) const
{
    return size_t(row) < m_table->rows.size()
               ? &m_table->source.analysis->keys.entries[m_table->rows[row].object->entries.front()]
               : nullptr;
}

const AppCell *AppTableModel::cellAt(const QModelIndex &index) const
{
    return entryAt(index.row()) ? &m_table->rows[index.row()].cells[index.column()] : nullptr;
}

std::span<const CellSpan> AppTableModel::linkAndProblemSpansAt(const QModelIndex &index) const
{
    return cellAt(index) ? cellAt(index)->spans : std::span<const CellSpan>();
}

QVariant AppTableModel::data(const QModelIndex &index, int role) const
{
    const AppCell *const cell = cellAt(index);
    if (!cell)
        return {};
    const AppRow &row = m_table->rows[index.row()];
    switch (role) {
    case Qt::DisplayRole:
    case Qt::AccessibleTextRole:
        return headerData(index.column(), Qt::Horizontal, countdownRole).toBool()
                   ? timeLeft(*entryAt(index.row()))
                   : cell->shown;
    case Qt::AccessibleDescriptionRole: {
        QStringList lines;
        if (row.problem && (index.column() == 0 || std::ranges::any_of(cell->spans, &CellSpan::isFault)))
            lines += ProblemText::sentence(*row.problem);
        for (const CellSpan &span : cell->spans) {
            if (!span.isFault())
                lines += tr("Link to %1").arg(printable(span.target));
        }
        if (cell->isStaged)
            lines += tr("staged");
        return lines.join(u'\n');
    }
    case Qt::ToolTipRole:
        return plainToolTip(
            QString(index.data().toString() + u'\n' + index.data(Qt::AccessibleDescriptionRole).toString())
                .trimmed());
    case Qt::EditRole: // drop line breaks, such as a stray final one, which a line edit cannot hold
        return QString::fromUtf8(cell->text).remove(u'\n').remove(u'\r');
    case Qt::TextAlignmentRole:
        return headerData(index.column(), Qt::Horizontal, role);
    case Qt::DecorationRole:
        if (index.column() > 0)
            return {};
        return row.problem ? glyphIcon(Glyph::Warning) : row.isStaged ? glyphIcon(Glyph::Edit) : m_blank;
    case Qt::FontRole: {
        QFont font = index.column() == 0 ? monospaceFont() : valueCellFont();
        font.setBold(cell->isStaged);
        return font;
    }
    default:
        return {};
    }
}

QVariant AppTableModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || section < 0 || section >= columnCount())
        return {};
    const AppTable::Source &source = m_table->source;
    const AppColumn &column = source.type->columns[section];
    switch (role) {
    case Qt::DisplayRole:
        return ProblemText::appText(column.title);
    case Qt::TextAlignmentRole:
        return m_table->isNumeric[section] ? numberAlignment : int(Qt::AlignLeft | Qt::AlignVCenter);
    case descendingRole:
        return section == source.sortedColumn ? source.isDescending : QVariant();
    case growsRole:
        return !m_table->isNumeric[section];
    case countdownRole:
        return column.value.kind == AppExpression::Kind::Ttl;
    default:
        return {};
    }
}

Qt::ItemFlags AppTableModel::flags(const QModelIndex &index) const
{
    return RowModel::flags(index).setFlag(Qt::ItemIsEditable, m_isEditable && cellAt(index) &&
                                                                  !cellAt(index)->spot.key.isEmpty());
}

} // namespace etcdscope
