// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/lists/namefit.h"

#include "core/base/printable.h"
#include "ui/text/keytext.h"
#include "ui/text/lookalikes.h"
#include "ui/widgets/lists/columnpolicy.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

qsizetype firstDifference(const QString &one, const QString &other)
{
    return std::ranges::mismatch(one, other).in1 - one.begin();
}

QList<qsizetype> endsAndDifferences(const QString &name, const QStringList &others)
{
    QList<qsizetype> positions{0, name.size() - 1};
    for (const QString &other : others) {
        if (const qsizetype at = firstDifference(name, other); !positions.contains(at))
            positions += at;
    }
    return positions;
}

/// The texts of the rows that can be on screen with this one, in a list that has no ColumnPolicy to tell.
QStringList textsAround(const QModelIndex &index)
{
    constexpr int rows = 30;
    QStringList texts;
    for (int row = std::max(index.row() - rows, 0);
         row <= index.row() + rows && index.siblingAtRow(row).isValid(); ++row)
        texts += index.siblingAtRow(row).data().toString();
    return texts;
}

} // namespace

QString keepAround(const QString &name, QList<qsizetype> positions, qsizetype context)
{
    const auto boundary = [&name](qsizetype at) {
        at = std::clamp<qsizetype>(at, 0, name.size());
        return at < name.size() && name[at].isLowSurrogate() ? at + 1 : at;
    };
    std::ranges::sort(positions);
    QString kept;
    qsizetype done = 0;
    for (const qsizetype position : std::as_const(positions)) {
        const qsizetype from = std::max(done, boundary(position - context));
        if (from > done)
            kept += u'…';
        done = boundary(position + context + 1);
        kept += name.mid(from, done - from);
    }
    return done < name.size() ? QString(kept + u'…') : kept;
}

QString listedName(const QByteArray &key)
{
    // A character has at most four bytes, so these ends have all that is shown.
    const QString name = printable(key.size() <= 2'000 ? key : key.first(1'400) + key.last(600));
    return name.size() <= 400 ? name : name.left(290) + omissionMark(key) + name.right(98);
}

QString withoutFarMiddle(const QString &text, int width)
{
    const qsizetype kept = std::clamp(width / 3, 60, 400); // at each end; a narrow letter takes 3 pixels
    return text.size() <= 2 * kept + 2 ? text : keepAround(text, {0, text.size() - 1}, kept - 1);
}

QString cutApart(const QString &text, const QStringList &others)
{
    return text.size() <= 2'000 ? text : keepAround(text, endsAndDifferences(text, others), 200);
}

QString elideApart(const QString &name, const QStringList &others, const QFontMetrics &metrics, int width,
                   Qt::TextElideMode mode)
{
    if (const QString marked = withLookalikesMarked(name, others); marked != name)
        return elideApart(marked, others, metrics, width, mode);
    QString cut = metrics.elidedText(withoutFarMiddle(name, width), mode, width);
    const qsizetype head = firstDifference(name, cut);
    const auto readsSame = [&](const QString &other) {
        return other != name && other.startsWith(cut.left(head)) && other.endsWith(cut.mid(head + 1));
    };
    if (cut == name || std::ranges::none_of(others, readsSame))
        return cut;
    // A shorter start may drop what sets the name apart from yet another one, so all of them count.
    const QList<qsizetype> positions = endsAndDifferences(name, others);
    qsizetype context = 1;
    for (qsizetype step = 32; step > 0; step /= 2) {
        if (metrics.horizontalAdvance(keepAround(name, positions, context + step)) < width)
            context += step;
    }
    return metrics.elidedText(keepAround(name, positions, context), Qt::ElideLeft, width);
}

QString fitName(const QStyleOptionViewItem &cell, const QString &name, const QFontMetrics &metrics, int width,
                Qt::TextElideMode mode)
{
    QString cut = metrics.elidedText(withoutFarMiddle(name, width), mode, width);
    ColumnPolicy *const policy = (cut != name || mayHaveLookalike(name)) && cell.index.isValid()
                                     ? ColumnPolicy::of(*cell.widget)
                                     : nullptr;
    if (!policy)
        return cut == name ? cut : elideApart(name, textsAround(cell.index), metrics, width, mode);
    if (cut != name)
        policy->requestRoom(cell.index.column(),
                            metrics.horizontalAdvance(withoutFarMiddle(name)) + 1 - width);
    return elideApart(name, policy->textsOnScreen(cell.index.column()), metrics, width, mode);
}

NameDelegate::NameDelegate(int nameColumn, QObject *parent)
    : QStyledItemDelegate(parent)
    , m_nameColumn(nameColumn)
{
}

void NameDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                         const QModelIndex &index) const
{
    QStyleOptionViewItem cell = option;
    initStyleOption(&cell, index);
    const QString whole = std::exchange(cell.text, withoutFarMiddle(cell.text, cell.rect.width()));
    const QStyle &style = *cell.widget->style();
    if (index.column() == m_nameColumn) {
        const int margin = style.pixelMetric(QStyle::PM_FocusFrameHMargin, nullptr, cell.widget) + 1;
        const int width = style.subElementRect(QStyle::SE_ItemViewItemText, &cell, cell.widget).width();
        cell.text = fitName(cell, whole, QFontMetrics(cell.font), width - 2 * margin);
    }
    style.drawControl(QStyle::CE_ItemViewItem, &cell, painter, cell.widget);
}

} // namespace etcdscope
