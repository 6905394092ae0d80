// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/browser/results/resultdelegate.h"

#include "core/models/keytreemodel.h"
#include "ui/keys/browser/results/resulttable.h"
#include "ui/widgets/editor/maskframe.h"
#include "ui/widgets/lists/namefit.h"
#include "ui/widgets/style/palette.h"

#include <QPainter>
#include <QStyle>
#include <QTextLayout>

#include <algorithm>

namespace etcdscope {

namespace {

/// Paints one cell's part of a header that spans the whole row. QTableView's spans are slow with many rows.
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
    draw(14, ResultDelegate::groupIndent, isFolded ? QStringLiteral("▸") : QStringLiteral("▾"));

    QFont bold = cell.font;
    bold.setBold(true);
    const QFontMetrics metrics(bold);
    const QString name = metrics.elidedText(head.data(ResultModel::GroupNameRole).toString(), Qt::ElideRight,
                                            row.width() * 2 / 3);
    const int left = ResultDelegate::groupIndent + 8;
    const int width = metrics.horizontalAdvance(name) + 10;
    draw(left + width, row.width() - left - width, head.data(ResultModel::GroupFactsRole).toString());
    painter.setFont(bold);
    painter.setPen(palette.color(QPalette::Text));
    draw(left, width, name);
    painter.restore();
}

QTextCharFormat markFormat(const QPalette &palette, QPalette::ColorGroup group)
{
    QTextCharFormat format;
    format.setBackground(toneEmphasis(palette, Tone::Warning));
    format.setForeground(palette.color(group, QPalette::Text));
    format.setFontWeight(QFont::Bold); // so that matches are not shown by colour alone
    return format;
}

/// Drops the beginning of a line if its first highlighted match would lie beyond `characters`.
MarkedText withFirstMarkInView(MarkedText line, qsizetype characters)
{
    if (line.marks.isEmpty() || line.marks.first().end < characters)
        return line;
    qsizetype dropped = std::min(line.marks.first().begin, line.marks.first().end - characters * 2 / 3);
    if (dropped < 2 || dropped >= line.text.size())
        return line;
    dropped -= line.text[dropped].isLowSurrogate() ? 1 : 0;
    line.text.replace(0, dropped, QChar(u'…'));
    for (TextRange &mark : line.marks)
        mark = {mark.begin - dropped + 1, mark.end - dropped + 1};
    return line;
}

/// Paints the text of `cell` with its marks in bold on a background, and its beginning muted. Returns its
/// width.
int paintMarked(QPainter &painter, const QStyleOptionViewItem &item, const QRect &place,
                const QModelIndex &cell)
{
    const QFontMetrics metrics(item.font);
    const int mutedLength = cell.data(ResultModel::MutedLengthRole).toInt();
    MarkedText text{cell.data().toString(), cell.data(ResultModel::MarksRole).value<QList<TextRange>>()};
    const qsizetype characters = place.width() / std::max(1, metrics.averageCharWidth());
    if (cell.column() > 0)
        text = withFirstMarkInView(text, characters);
    const QString cut = cell.column() > 0 ? metrics.elidedText(text.text, Qt::ElideRight, place.width())
                                          : fitName(item, text.text, metrics, place.width(),
                                                    elideModeKeepingMark(text, characters));
    const MarkedText shown = cutInTheMiddle(text.text, cut, text.marks);
    const QPalette::ColorGroup group = !item.state.testFlag(QStyle::State_Enabled) ? QPalette::Disabled
                                       : item.state.testFlag(QStyle::State_Active) ? QPalette::Normal
                                                                                   : QPalette::Inactive;
    QList<QTextLayout::FormatRange> formats;
    if (mutedLength > 0) {
        QTextCharFormat muted;
        muted.setForeground(
            toneText(item.palette, Tone::Muted,
                     item.state & QStyle::State_Selected ? QPalette::Highlight : QPalette::Base));
        formats.append({0, int(cutInTheMiddle(text.text, cut, {{0, mutedLength}}).marks.first().end), muted});
    }
    for (const TextRange &mark : shown.marks)
        formats.append({int(mark.begin), int(mark.end - mark.begin), markFormat(item.palette, group)});
    QTextLayout layout(shown.text, item.font, painter.device());
    QTextOption plain;
    plain.setWrapMode(QTextOption::NoWrap);
    layout.setTextOption(plain);
    layout.setFormats(formats);
    layout.beginLayout();
    const QTextLine line = layout.createLine();
    layout.endLayout();
    painter.setPen(item.palette.color(group, QPalette::Text));
    layout.draw(&painter, QPointF(place.left(), place.top() + (place.height() - line.height()) / 2));
    paintMaskFrames(painter, place, layout.text(), QFontMetricsF(item.font), painter.pen().color());
    return int(line.naturalTextWidth());
}

} // namespace

Qt::TextElideMode elideModeKeepingMark(const MarkedText &name, qsizetype characters)
{
    if (name.marks.isEmpty())
        return Qt::ElideMiddle;
    const qsizetype fromStart = name.marks.first().end;
    const qsizetype fromEnd = name.text.size() - name.marks.first().begin;
    if (std::min(fromStart, fromEnd) < characters / 2)
        return Qt::ElideMiddle;
    if (fromEnd < characters)
        return Qt::ElideLeft;
    return fromStart < characters ? Qt::ElideRight : Qt::ElideMiddle;
}

MarkedText cutInTheMiddle(const QString &text, const QString &cut, const QList<TextRange> &marks)
{
    if (cut == text)
        return {text, marks};
    const auto differ = std::mismatch(cut.begin(), cut.end(), text.begin(), text.end());
    const qsizetype head = differ.first - cut.begin();
    // If there are several gaps, map the marks through the first one, and then through the others.
    if (const QString rest = cut.mid(head + 1); rest.contains(u'…') && !text.endsWith(rest)) {
        if (const qsizetype resume = text.indexOf(rest.section(u'…', 0, 0), head + 2); resume > 0) {
            const QString shorter = cut.first(head + 1) + text.sliced(resume);
            return cutInTheMiddle(shorter, cut, cutInTheMiddle(text, shorter, marks).marks);
        }
    }
    const qsizetype tail = std::max<qsizetype>(0, cut.size() - head - 1); // characters after the ellipsis
    const qsizetype tailBegin = text.size() - tail;
    const auto placeOf = [&](qsizetype at, bool isEnd) {
        if (at <= head)
            return at;
        if (at >= tailBegin && (at > tailBegin || !isEnd))
            return at - tailBegin + head + 1;
        return isEnd ? head + 1 : head;
    };
    MarkedText result{cut, {}};
    for (const TextRange &mark : marks) {
        const TextRange placed{placeOf(mark.begin, false), placeOf(mark.end, true)};
        if (!result.marks.isEmpty() && result.marks.back().end >= placed.end)
            continue; // this mark lies in the elided text, and the ellipsis is marked already
        result.marks.append(placed);
    }
    return result;
}

ResultDelegate::ResultDelegate(int indent, ResultTable &table)
    : QStyledItemDelegate(&table)
    , m_table(table)
    , m_indent(indent)
{
}

void ResultDelegate::initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const
{
    QStyledItemDelegate::initStyleOption(option, index);
    if (index.data(KeyTreeModel::StagedRole).toInt() == KeyTreeModel::StagedDeletion)
        option->font.setStrikeOut(true);
    if (index.data(KeyTreeModel::RecentRole).toBool()) {
        option->font.setBold(true); // so that a recent change is not shown by colour alone
        option->backgroundBrush = toneBackground(option->palette, Tone::Recent);
    }
}

void ResultDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                           const QModelIndex &index) const
{
    constexpr int dotSize = 8;
    const ResultModel &model = m_table.results();
    QStyleOptionViewItem item = option;
    if (!item.state.testFlag(QStyle::State_Enabled)) // a disabled row is unreadable if painted selected
        item.state.setFlag(QStyle::State_Selected, false);
    if (model.isGroupHeader(index.row()))
        return paintGroupHead(*painter, item, index.siblingAtColumn(0), model.isFolded(index.row()));
    const bool isKey = index.column() == 0;
    if (!isKey && index.data(ResultModel::MutedLengthRole).toInt() == 0 &&
        index.data(ResultModel::MarksRole).value<QList<TextRange>>().isEmpty())
        return QStyledItemDelegate::paint(painter, item, index);

    initStyleOption(&item, index);
    item.text = withoutFarMiddle(item.text, item.rect.width());
    const QStyle &style = *item.widget->style();
    const int margin = style.pixelMetric(QStyle::PM_FocusFrameHMargin, &item, item.widget) + 1;
    const bool hasDraft = isKey && index.data(KeyTreeModel::DraftRole).toBool();
    QRect place = style.subElementRect(QStyle::SE_ItemViewItemText, &item, item.widget)
                      .adjusted(margin, 0, -margin - (hasDraft ? 2 * dotSize : 0), 0);
    if (isKey)
        place.setLeft(item.rect.left() + m_indent);
    item.text.clear();
    style.drawControl(QStyle::CE_ItemViewItem, &item, painter, item.widget);
    painter->save();
    painter->setClipRect(item.rect, Qt::IntersectClip);
    if (m_table.hasTwoLines()) {
        constexpr int padding = 4;
        place.setTop(item.rect.top() + padding);
        place.setHeight(item.rect.height() / 2 - padding);
        paintMarked(*painter, item, place.translated(0, place.height()), index.siblingAtColumn(1));
    }
    const int width = paintMarked(*painter, item, place, index);
    if (hasDraft) {
        painter->setRenderHint(QPainter::Antialiasing);
        painter->setPen(Qt::NoPen);
        painter->setBrush(item.palette.color(QPalette::Link));
        painter->drawEllipse(place.left() + width + dotSize, place.top() + (place.height() - dotSize) / 2,
                             dotSize, dotSize);
    }
    painter->restore();
}

} // namespace etcdscope
