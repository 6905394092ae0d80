// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/namefit.h"

#include "core/base/printable.h"
#include "ui/text/lookalikes.h"
#include "ui/widgets/columnpolicy.h"

#include <algorithm>

namespace etcdscope {

namespace {

qsizetype firstDifference(const QString &one, const QString &other)
{
    return std::ranges::mismatch(one, other).in1 - one.begin();
}

/// Keeps `context` characters on both sides of each position, and puts an ellipsis into each gap.
QString keepAround(const QString &name, const QList<qsizetype> &positions, qsizetype context)
{
    QString kept;
    bool isKept = true;
    for (qsizetype i = 0; i < name.size(); ++i) {
        const bool wasKept = isKept;
        if (!name[i].isLowSurrogate())
            isKept =
                std::ranges::any_of(positions, [&](qsizetype at) { return std::abs(i - at) <= context; });
        if (isKept || wasKept)
            kept += isKept ? name[i] : QChar(u'…');
    }
    return kept;
}

} // namespace

QString listedName(const QByteArray &key)
{
    const QString name = printable(key);
    return name.size() <= 400 ? name : name.left(300) + QChar(u'…') + name.right(99);
}

QString withoutFarMiddle(const QString &text)
{
    constexpr qsizetype kept = 400; // at each end
    if (text.size() <= 2 * kept + 2)
        return text;
    const auto boundary = [&text](qsizetype at) { return text[at].isLowSurrogate() ? at - 1 : at; };
    return text.first(boundary(kept)) + QChar(u'…') + text.sliced(boundary(text.size() - kept));
}

QString elideApart(const QString &name, const QStringList &others, const QFontMetrics &metrics, int width,
                   Qt::TextElideMode mode)
{
    if (const QString marked = withLookalikesMarked(name, others); marked != name)
        return elideApart(marked, others, metrics, width, mode);
    QString cut = metrics.elidedText(withoutFarMiddle(name), mode, width);
    const qsizetype head = firstDifference(name, cut);
    const auto readsSame = [&](const QString &other) {
        return other != name && other.startsWith(cut.left(head)) && other.endsWith(cut.mid(head + 1));
    };
    if (cut == name || std::ranges::none_of(others, readsSame))
        return cut;
    // A shorter start may drop what sets the name apart from yet another one, so all of them count.
    QList<qsizetype> positions{0, name.size() - 1};
    for (const QString &other : others) {
        if (const qsizetype at = firstDifference(name, other); !positions.contains(at))
            positions += at;
    }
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
    const QString ends = withoutFarMiddle(name);
    QString cut = metrics.elidedText(ends, mode, width);
    ColumnPolicy *const policy = (cut != name || mayHaveLookalike(name)) && cell.index.isValid()
                                     ? ColumnPolicy::of(*cell.widget)
                                     : nullptr;
    if (!policy)
        return cut;
    if (cut != name)
        policy->requestRoom(cell.index.column(), metrics.horizontalAdvance(ends) + 1 - width);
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
    const QStyle &style = *cell.widget->style();
    if (index.column() == m_nameColumn) {
        const int margin = style.pixelMetric(QStyle::PM_FocusFrameHMargin, nullptr, cell.widget) + 1;
        const int width = style.subElementRect(QStyle::SE_ItemViewItemText, &cell, cell.widget).width();
        cell.text = fitName(cell, cell.text, QFontMetrics(cell.font), width - 2 * margin);
    }
    style.drawControl(QStyle::CE_ItemViewItem, &cell, painter, cell.widget);
}

} // namespace etcdscope
