// SPDX-License-Identifier: Apache-2.0
#include "ui/keylist/results/resultdelegate.h"

#include "core/models/searchresults.h"
#include "ui/keylist/results/resultmodel.h"
#include "ui/keylist/search/matchdelegate.h"
#include "ui/widgets/palette.h"

#include <QPainter>
#include <QStyle>

#include <utility>

namespace etcdscope {

namespace {

/// Each cell paints its part of the whole row, because spans make a table of many rows slow.
void paintGroupHead(QPainter &painter, const QStyleOptionViewItem &cell, const QModelIndex &head,
                    bool isFolded)
{
    const QPalette &palette = cell.palette;
    const QRect row(0, cell.rect.top(), cell.widget->width(), cell.rect.height());
    const bool isSelected = cell.state.testFlag(QStyle::State_Selected);
    painter.save();
    painter.setClipRect(cell.rect, Qt::IntersectClip);
    painter.fillRect(row, palette.color(isSelected ? QPalette::Highlight : QPalette::AlternateBase));
    painter.fillRect(QRect(0, row.bottom(), row.width(), 1), palette.color(QPalette::Midlight));
    const QColor muted =
        toneText(palette, Tone::Muted, isSelected ? QPalette::Highlight : QPalette::AlternateBase);
    const auto draw = [&](int left, int width, const QString &text) {
        painter.drawText(QStyle::visualRect(cell.direction, row, {left, row.top(), width, row.height()}),
                         Qt::AlignVCenter | Qt::AlignLeft | Qt::TextSingleLine, text);
    };
    painter.setFont(cell.font);
    painter.setPen(muted);
    draw(14, ResultDelegate::indent, isFolded ? QStringLiteral("▸") : QStringLiteral("▾"));

    QFont bold = cell.font;
    bold.setBold(true);
    const QFontMetrics metrics(bold);
    const QString name = metrics.elidedText(head.data(ResultModel::GroupNameRole).toString(), Qt::ElideRight,
                                            row.width() * 2 / 3);
    const int left = ResultDelegate::indent + 8;
    const int width = metrics.horizontalAdvance(name) + 10;
    draw(left + width, row.width() - left - width, head.data(ResultModel::GroupFactsRole).toString());
    painter.setFont(bold);
    painter.setPen(palette.color(QPalette::Text));
    draw(left, width, name);
    painter.restore();
}

} // namespace

ResultDelegate::ResultDelegate(QObject *parent)
    : QStyledItemDelegate(parent)
{
}

void ResultDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                           const QModelIndex &index) const
{
    const auto &model = static_cast<const ResultModel &>(*index.model());
    QStyleOptionViewItem item = option;
    if (!item.state.testFlag(QStyle::State_Enabled)) // grey on grey cannot be read
        item.state.setFlag(QStyle::State_Selected, false);
    if (model.isHead(index.row()))
        return paintGroupHead(*painter, item, index.siblingAtColumn(0), model.isFolded(index.row()));
    const auto marks = index.data(SearchResults::MarksRole).value<QList<TextRange>>();
    if (index.column() > 0 && marks.isEmpty())
        return QStyledItemDelegate::paint(painter, item, index);
    initStyleOption(&item, index);
    if (index.column() == 0) {
        item.textElideMode = Qt::ElideMiddle;
        item.features |= QStyleOptionViewItem::HasDecoration; // an empty one, as the indent
        item.decorationSize = {indent - 8, 1};
    }
    paintMarked(painter, item, marks, index.data(ResultModel::MutedLengthRole).toInt());
}

} // namespace etcdscope
