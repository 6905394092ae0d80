// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/values/diff/changesummarylabel.h"

#include "ui/text/format.h"
#include "ui/widgets/editor/maskframe.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/palette.h"

#include <QPainter>

#include <algorithm>

namespace etcdscope {

namespace {

constexpr int summaryMargin = 16; // left and right
constexpr int summaryEdge = 10;   // above and below
constexpr int chipPadding = 4;

QString chipText(const std::optional<ValueLine> &side)
{
    return side ? side->text : QString();
}

QString spokenChange(const FieldChange &change)
{
    const QString arrow = change.before && change.after ? QStringLiteral(" → ") : QString();
    const QString text =
        change.field + QLatin1String(": ") + chipText(change.before) + arrow + chipText(change.after);
    const QString note = ChangeSummary::changeLabel(change);
    return note.isEmpty() ? text : QStringLiteral("%1 (%2)").arg(text, note);
}

/// Paints a value on a colored background, and returns its rectangle. An old value is right-aligned.
QRect paintChip(QPainter &painter, const QPalette &palette, QRect place, const QString &text, Tone tone)
{
    const QFontMetrics metrics = painter.fontMetrics();
    const QString shown = metrics.elidedText(text, Qt::ElideRight, place.width() - 2 * chipPadding + 1);
    const int width = metrics.horizontalAdvance(shown) + 2 * chipPadding;
    if (tone == Tone::Removed)
        place.setLeft(place.right() + 1 - width);
    place.setWidth(width);
    painter.setPen(Qt::NoPen);
    painter.setBrush(toneBackground(palette, tone));
    painter.drawRoundedRect(place.adjusted(0, 2, 0, -2), 3, 3);
    painter.setPen(palette.color(QPalette::Text));
    painter.drawText(place, Qt::AlignCenter, shown);
    paintMaskFrames(painter, place.adjusted(chipPadding, 0, 0, 0), shown, QFontMetricsF(metrics),
                    palette.color(QPalette::Text));
    return place;
}

} // namespace

ChangeSummaryLabel::ChangeSummaryLabel(QWidget *parent)
    : QLabel(parent)
{
    setTextFormat(Qt::PlainText);
    setLayoutDirection(Qt::LeftToRight); // like the diff below it, even in a right-to-left language
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Maximum);
    hide();
}

void ChangeSummaryLabel::setSummary(const ChangeSummary &summary)
{
    m_summary = summary;
    QStringList rows;
    for (const FieldChange &change : summary.fields)
        rows += spokenChange(change);
    rows += rowsAfter(summary.fields.size());
    setText(rows.join(u'\n'));
    setToolTip(plainToolTip(text()));
    setVisible(!rows.isEmpty());
}

QStringList ChangeSummaryLabel::rowsAfter(qsizetype fields) const
{
    QStringList rows = m_summary.remarks;
    if (const qsizetype more = m_summary.fields.size() - fields + m_summary.moreFields; more > 0)
        rows.prepend(tr("%1 more", "changed fields").arg(formatNumber(more)));
    return rows;
}

QSize ChangeSummaryLabel::sizeHint() const
{
    const qsizetype rows = m_summary.fields.size() + rowsAfter(m_summary.fields.size()).size();
    return {0, int(rows) * listRowHeight(fontMetrics()) + 2 * summaryEdge + 1};
}

void ChangeSummaryLabel::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.fillRect(rect(), palette().base());
    painter.fillRect(0, height() - 1, width(), 1, palette().midlight());
    painter.setRenderHint(QPainter::Antialiasing);
    QRect row(summaryMargin, summaryEdge, width() - 2 * summaryMargin, listRowHeight(fontMetrics()));
    qsizetype fields = m_summary.fields.size();
    while (fields > 1 && (fields + rowsAfter(fields).size()) * row.height() > height() - summaryEdge)
        --fields;
    paintFields(painter, m_summary.fields.first(fields), row);
    row.translate(0, int(fields) * row.height());
    painter.setFont(font());
    painter.setPen(palette().color(QPalette::Text));
    for (const QString &text : rowsAfter(fields)) {
        painter.drawText(row, Qt::AlignVCenter, fontMetrics().elidedText(text, Qt::ElideRight, row.width()));
        row.translate(0, row.height());
    }
}

void ChangeSummaryLabel::paintFields(QPainter &painter, const QList<FieldChange> &fields, QRect row) const
{
    const QFont fixed = monospaceFont();
    const QFont bold = boldFont(fixed);
    QFont italic = font();
    italic.setItalic(true);
    const QFontMetrics metrics(fixed);
    const int gap = 3 * metrics.horizontalAdvance(u'0');
    int nameWidth = 0;
    int oldWidth = 0;
    int noteWidth = 0;
    for (const FieldChange &change : fields) {
        nameWidth = std::max(nameWidth, metrics.horizontalAdvance(change.field) + 1);
        oldWidth = std::max(oldWidth, metrics.horizontalAdvance(chipText(change.before)) + 2 * chipPadding);
        noteWidth =
            std::max(noteWidth, QFontMetrics(italic).horizontalAdvance(ChangeSummary::changeLabel(change)));
    }
    nameWidth = std::min(nameWidth, row.width() * 2 / 5);
    const int valuesWidth = row.width() - nameWidth - 2 * gap - (noteWidth > 0 ? noteWidth + gap / 2 : 0);
    oldWidth = std::min(oldWidth, valuesWidth / 2);
    const QColor muted = toneText(palette(), Tone::Muted);
    for (const FieldChange &change : fields) {
        const QString name = metrics.elidedText(change.field, Qt::ElideLeft, nameWidth);
        const QString parents = name.first(name.lastIndexOf(u'.') + 1);
        const QRect old(row.left() + nameWidth + gap, row.top(), oldWidth, row.height());
        const QRect arrow(old.right() + 1, row.top(), gap, row.height());
        painter.setFont(fixed);
        painter.setPen(muted);
        painter.drawText(row, Qt::AlignVCenter, parents);
        if (change.before && change.after)
            painter.drawText(arrow, Qt::AlignCenter, QStringLiteral("→"));
        painter.setPen(palette().color(QPalette::Text));
        painter.drawText(row.adjusted(metrics.horizontalAdvance(parents), 0, 0, 0), Qt::AlignVCenter,
                         name.sliced(parents.size()));
        QRect last = old;
        if (change.before)
            paintChip(painter, palette(), old, change.before->text, Tone::Removed);
        if (change.after) {
            painter.setFont(bold);
            last = paintChip(painter, palette(),
                             {arrow.right() + 1, row.top(), valuesWidth - oldWidth, row.height()},
                             change.after->text, Tone::Added);
        }
        painter.setFont(italic);
        painter.setPen(change.secret == SecretChange::None ? muted : toneText(palette(), Tone::Warning));
        painter.drawText(QRect(last.right() + gap / 2, row.top(), noteWidth + gap, row.height()),
                         Qt::AlignVCenter, ChangeSummary::changeLabel(change));
        row.translate(0, row.height());
    }
}

} // namespace etcdscope
