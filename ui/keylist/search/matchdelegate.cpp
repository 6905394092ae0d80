// SPDX-License-Identifier: Apache-2.0
#include "ui/keylist/search/matchdelegate.h"

#include "core/models/valuematches.h"
#include "ui/text/format.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/interfacefont.h"
#include "ui/widgets/palette.h"

#include <QApplication>
#include <QPainter>
#include <QTextLayout>

#include <algorithm>

namespace etcdscope {

namespace {

QTextCharFormat markFormat(const QPalette &palette, QPalette::ColorGroup group)
{
    QTextCharFormat format;
    format.setBackground(toneEmphasis(palette, Tone::Warning));
    format.setForeground(palette.color(group, QPalette::Text));
    format.setFontWeight(QFont::Bold); // also for who does not see the colour
    return format;
}

} // namespace

CutText cutInTheMiddle(const QString &text, const QString &cut, const QList<TextRange> &marks)
{
    if (cut == text)
        return {text, marks};
    const auto differ = std::mismatch(cut.begin(), cut.end(), text.begin(), text.end());
    const qsizetype head = differ.first - cut.begin();
    const qsizetype tail = std::max<qsizetype>(0, cut.size() - head - 1); // behind the ellipsis
    const qsizetype tailBegin = text.size() - tail;
    const auto placeOf = [&](qsizetype at, bool isEnd) {
        if (at <= head)
            return at;
        if (at >= tailBegin && (at > tailBegin || !isEnd))
            return at - tailBegin + head + 1;
        return isEnd ? head + 1 : head;
    };
    CutText result{cut, {}};
    for (const TextRange &mark : marks) {
        const TextRange placed{placeOf(mark.begin, false), placeOf(mark.end, true)};
        if (!result.marks.isEmpty() && result.marks.back().end >= placed.end)
            continue; // the ellipsis is marked already
        result.marks.append(placed);
    }
    return result;
}

void paintMarked(QPainter *painter, QStyleOptionViewItem item, const QList<TextRange> &marks, int mutedLength)
{
    const QStyle *const style = item.widget ? item.widget->style() : QApplication::style();
    const int margin = style->pixelMetric(QStyle::PM_FocusFrameHMargin, &item, item.widget) + 1;
    const QRect place = style->subElementRect(QStyle::SE_ItemViewItemText, &item, item.widget)
                            .adjusted(margin, 0, -margin, 0);
    const QFontMetrics metrics(item.font);
    const QString cut = metrics.elidedText(item.text, item.textElideMode, place.width());
    const CutText shown = cutInTheMiddle(item.text, cut, marks);
    const auto mutedEnd = int(cutInTheMiddle(item.text, cut, {{0, mutedLength}}).marks.first().end);
    item.text.clear();
    style->drawControl(QStyle::CE_ItemViewItem, &item, painter, item.widget);

    const QPalette::ColorGroup group = !item.state.testFlag(QStyle::State_Enabled) ? QPalette::Disabled
                                       : item.state.testFlag(QStyle::State_Active) ? QPalette::Normal
                                                                                   : QPalette::Inactive;
    // The text of the cell may have another colour than that for which the marks are made.
    const QTextCharFormat format = markFormat(item.widget ? item.widget->palette() : item.palette, group);
    QList<QTextLayout::FormatRange> formats;
    if (mutedEnd > 0) {
        QTextCharFormat muted;
        muted.setForeground(
            toneText(item.palette, Tone::Muted,
                     item.state & QStyle::State_Selected ? QPalette::Highlight : QPalette::Base));
        formats.append({0, mutedEnd, muted});
    }
    for (const TextRange &mark : shown.marks)
        formats.append({int(mark.begin), int(mark.end - mark.begin), format});
    QTextLayout layout(shown.text, item.font, painter->device());
    QTextOption plain;
    plain.setWrapMode(QTextOption::NoWrap);
    layout.setTextOption(plain);
    layout.setFormats(formats);
    layout.beginLayout();
    const QTextLine line = layout.createLine();
    layout.endLayout();
    painter->save();
    painter->setClipRect(place, Qt::IntersectClip);
    painter->setPen(item.palette.color(group, QPalette::Text));
    layout.draw(painter, QPointF(place.left(), place.top() + (place.height() - line.height()) / 2));
    painter->restore();
}

MatchDelegate::MatchDelegate(QObject *parent)
    : KeyTreeDelegate(parent)
{
}

void MatchDelegate::initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const
{
    KeyTreeDelegate::initStyleOption(option, index);
    if (index.data(SearchResults::NotLoadedRole).toBool())
        option->font.setItalic(true);
}

void MatchDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                          const QModelIndex &index) const
{
    const auto marks = index.data(SearchResults::MarksRole).value<QList<TextRange>>();
    if (marks.isEmpty()) {
        KeyTreeDelegate::paint(painter, option, index);
        return;
    }
    QStyleOptionViewItem item = option;
    initStyleOption(&item, index);
    paintMarked(painter, std::move(item), marks);
}

ValueMatchDelegate::ValueMatchDelegate(QObject *parent)
    : QStyledItemDelegate(parent)
{
}

void ValueMatchDelegate::initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const
{
    QStyledItemDelegate::initStyleOption(option, index);
    option->textElideMode = index.column() == ValueMatches::KeyColumn ? Qt::ElideMiddle : Qt::ElideRight;
    if (index.column() == ValueMatches::SizeColumn && index.data().isValid()) {
        option->text = formatSize(index.data().toLongLong());
        option->font = interfaceFont(option->widget); // the view's own is for keys and values
    }
    if (index.column() != ValueMatches::KeyColumn)
        option->palette.setColor(QPalette::Text, toneText(option->palette, Tone::Muted));
}

void ValueMatchDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                               const QModelIndex &index) const
{
    const auto marks = index.data(SearchResults::MarksRole).value<QList<TextRange>>();
    if (marks.isEmpty()) {
        QStyledItemDelegate::paint(painter, option, index);
        return;
    }
    QStyleOptionViewItem item = option;
    initStyleOption(&item, index);
    paintMarked(painter, std::move(item), marks);
}

QSize ValueMatchDelegate::sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    return {QStyledItemDelegate::sizeHint(option, index).width(), listRowHeight(option.fontMetrics)};
}

} // namespace etcdscope
