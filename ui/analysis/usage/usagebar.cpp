// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/usage/usagebar.h"

#include "ui/text/format.h"
#include "ui/widgets/accessibility/accessibility.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/palette.h"

#include <QHelpEvent>
#include <QPainter>
#include <QStringList>
#include <QStyle>
#include <QToolTip>

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

namespace etcdscope {

namespace {

constexpr int legendSwatch = 10;
constexpr int legendWordGap = 6;
constexpr int legendGap = 22;
constexpr int usageBarMargin = 16;

} // namespace

UsageBar::UsageBar(QWidget *parent)
    : QWidget(parent)
{
    setObjectName(QStringLiteral("usageBar"));
    setAccessibleRole(*this, QAccessible::Chart);
    setAccessibleName(tr("DB size breakdown"));
    QSizePolicy policy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
}

void UsageBar::setReport(const UsageReport &report, qint64 quota)
{
    using enum UsagePart;
    std::vector<Part> parts;
    QStringList spoken;
    qint64 sum = 0;
    for (const UsagePart kind : {Current, Old, Deleted, Overhead, Free}) {
        const std::optional<qint64> bytes = usagePartBytes(report, kind);
        // Omit "Deleted" rather than show 0 bytes: an estimate may have counted deleted keys as overhead.
        if (kind == Deleted && bytes.value_or(0) == 0)
            continue;
        parts.push_back({.kind = kind,
                         .bytes = bytes.value_or(0),
                         .name = usagePartName(kind),
                         .size = bytes ? formatSize(*bytes) : tr("not known"),
                         .explanation = usagePartExplanation(report, kind)});
        sum += parts.back().bytes;
        spoken += parts.back().name + u' ' + parts.back().size;
    }
    const qint64 whole = std::max(sum, report.isPartial ? 0 : quota);
    if (parts == m_parts && whole == m_whole)
        return;
    m_whole = whole;
    m_parts = std::move(parts);
    setAccessibleDescription(spoken.join(tr(", ")));
    updateGeometry();
    update();
}

QRect UsageBar::barRect() const
{
    return {usageBarMargin, 12, width() - 2 * usageBarMargin, fontMetrics().height()};
}

QList<QRect> UsageBar::partRects() const
{
    const QRect bar = barRect();
    qint64 sum = 0;
    for (const Part &part : m_parts)
        sum += part.bytes;
    // The parts of an almost empty database still get a sliver, so that the legend explains something.
    constexpr int minUsedWidth = 12;
    const auto whole = double(std::max<qint64>(std::min(m_whole, sum * bar.width() / minUsedWidth), 1));
    QList<QRect> places;
    qint64 before = 0;
    for (const Part &part : m_parts) {
        const int left = qRound(double(before) / whole * bar.width());
        before += part.bytes;
        places += QRect(bar.left() + left, bar.top(), qRound(double(before) / whole * bar.width()) - left,
                        bar.height());
    }
    return places;
}

QList<QRect> UsageBar::legendRects(int width) const
{
    const QFontMetrics metrics = fontMetrics();
    const int line = metrics.height() + 4;
    QList<QRect> places;
    QPoint next(usageBarMargin, barRect().bottom() + 8);
    for (const Part &part : m_parts) {
        const int needed = legendSwatch + 2 * legendWordGap + metrics.horizontalAdvance(part.name) +
                           metrics.horizontalAdvance(part.size) + 1;
        if (next.x() > usageBarMargin && next.x() + needed > width - usageBarMargin)
            next = {usageBarMargin, next.y() + line};
        places += QRect(next, QSize(needed, line));
        next.rx() += needed + legendGap;
    }
    return places;
}

int UsageBar::heightForWidth(int width) const
{
    // Reserve a legend line even without a report, so that the table does not move when the report arrives.
    const QList<QRect> legend = legendRects(width);
    return (legend.isEmpty() ? barRect().bottom() + 8 : legend.last().top()) + fontMetrics().height() + 14;
}

QRect UsageBar::mirrored(const QRect &place) const
{
    return QStyle::visualRect(layoutDirection(), rect(), place);
}

bool UsageBar::event(QEvent *event)
{
    if (event->type() != QEvent::ToolTip)
        return QWidget::event(event);
    const auto *const help = static_cast<QHelpEvent *>(event);
    const QList<QRect> bars = partRects();
    const QList<QRect> legend = legendRects(width());
    QString text;
    for (qsizetype i = 0; i < bars.size(); ++i) {
        const Part &part = m_parts[size_t(i)];
        if (mirrored(bars[i]).contains(help->pos()) || mirrored(legend[i]).contains(help->pos()))
            text = tr("%1: %2").arg(part.name, part.bytes > 0 ? formatExactSize(part.bytes) : part.size) +
                   u'\n' + part.explanation;
    }
    QToolTip::showText(help->globalPos(), plainToolTip(text), this);
    return true;
}

QColor UsageBar::colourOf(UsagePart part)
{
    // These colours are visible on both light and dark backgrounds.
    constexpr std::array<QRgb, 5> colours{0x6f94cc, 0xe2b55e, 0xa98bc4, 0x8b93a0, 0x8b93a0};
    return {colours.at(size_t(part))};
}

void UsageBar::paintPart(QPainter &painter, const QRect &place, UsagePart part) const
{
    const QColor colour = colourOf(part);
    if (place.width() <= 0)
        return;
    if (part != UsagePart::Free) {
        painter.fillRect(mirrored(place), colour);
        return;
    }
    painter.setPen(colour);
    painter.setBrush(QBrush(colour, Qt::BDiagPattern));
    painter.drawRect(mirrored(place).adjusted(0, 0, -1, -1));
}

void UsageBar::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.fillRect(rect(), palette().base());
    painter.fillRect(0, height() - 1, width(), 1, palette().mid());
    painter.fillRect(barRect(), palette().window());
    painter.setPen(palette().color(QPalette::Mid));
    painter.drawRect(barRect().adjusted(-1, -1, 0, 0));
    const QList<QRect> bars = partRects();
    const QList<QRect> legend = legendRects(width());
    const QColor muted = toneText(palette(), Tone::Muted);
    const auto write = [&](const QRect &place, Qt::Alignment side, const QColor &colour,
                           const QString &text) {
        painter.setPen(colour);
        painter.drawText(mirrored(place), int(side | Qt::AlignVCenter), text);
    };
    for (qsizetype i = 0; i < bars.size(); ++i) {
        const Part &part = m_parts[size_t(i)];
        const QRect &entry = legend[i];
        paintPart(painter, bars[i].adjusted(0, 0, bars[i].width() > 2 ? -1 : 0, 0), part.kind);
        paintPart(painter,
                  {entry.left(), entry.center().y() - legendSwatch / 2 + 1, legendSwatch, legendSwatch},
                  part.kind);
        write(entry.adjusted(legendSwatch + legendWordGap, 0, 0, 0), Qt::AlignLeft, muted, part.name);
        write(entry, Qt::AlignRight, palette().color(QPalette::Text), part.size);
    }
}

} // namespace etcdscope
