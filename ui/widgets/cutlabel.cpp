// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/cutlabel.h"

#include "ui/widgets/lists/namefit.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/palette.h"
#include "ui/widgets/textdirection.h"

#include <QHelpEvent>
#include <QPainter>
#include <QStyle>
#include <QToolTip>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {
constexpr int factGap = 16;

/// Leaves out a number of which only the beginning would fit, because that would read as another number.
QString cutToWidth(const QString &text, const QFontMetrics &metrics, int width)
{
    QString cut = metrics.elidedText(withoutFarMiddle(text), Qt::ElideRight, width);
    const auto isOfNumber = [&text](qsizetype at) {
        return text[at].isDigit() ||
               (at > 0 && at + 1 < text.size() && (text[at] == u'.' || text[at] == u',') &&
                text[at - 1].isDigit() && text[at + 1].isDigit());
    };
    qsizetype kept = cut.size() - 1;
    if (cut == text || kept <= 0 || kept >= text.size() || !isOfNumber(kept))
        return cut;
    while (kept > 0 && isOfNumber(kept - 1))
        --kept;
    return text.first(kept) + u'…';
}
} // namespace

CutLabel::CutLabel(QWidget *parent)
    : QLabel(parent)
{
    setTextFormat(Qt::PlainText);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
}

void CutLabel::setFallback(const QString &text)
{
    m_fallback = text;
    update();
}

bool CutLabel::event(QEvent *event)
{
    if (event->type() != QEvent::ToolTip || !toolTip().isEmpty())
        return QLabel::event(event);
    if (fontMetrics().horizontalAdvance(withoutFarMiddle(text())) > contentsRect().width())
        QToolTip::showText(static_cast<QHelpEvent *>(event)->globalPos(), plainToolTip(text()), this);
    return true;
}

void CutLabel::paintEvent(QPaintEvent *)
{
    const bool fits = fontMetrics().horizontalAdvance(withoutFarMiddle(text())) <= contentsRect().width();
    QPainter painter(this);
    painter.setPen(palette().color(foregroundRole()));
    drawInOwnDirection(
        painter, contentsRect(), int(alignment()) | Qt::TextSingleLine,
        cutToWidth(fits ? text() : m_fallback.value_or(text()), fontMetrics(), contentsRect().width()));
}

void FactsLabel::setFacts(const QList<Fact> &facts)
{
    m_facts = facts;
    QStringList texts;
    for (const Fact &fact : facts)
        texts += fact.text();
    setText(texts.join(QStringLiteral(" · ")));
    update();
}

void FactsLabel::setSentence(const QString &sentence)
{
    m_facts.clear();
    setText(sentence);
    update();
}

void FactsLabel::paintEvent(QPaintEvent *event)
{
    m_links.clear();
    if (m_facts.isEmpty()) {
        CutLabel::paintEvent(event);
        return;
    }
    QPainter painter(this);
    const QColor muted = toneText(palette(), Tone::Muted, QPalette::Window);
    const QColor plain = palette().color(QPalette::WindowText);
    const QFontMetrics metrics = fontMetrics();
    int x = 0;
    QList<Fact> shown; // a fact that does not fit is left out, because half a number would mislead
    int used = 0;
    for (const Fact &fact : std::as_const(m_facts)) {
        const int needed = metrics.horizontalAdvance(fact.text()) + 1; // its parts are rounded one by one
        if (!shown.isEmpty() && used + needed > width())
            continue;
        shown += fact;
        used += needed + factGap;
    }
    if (alignment() & Qt::AlignRight)
        x = std::max(width() - used + factGap - 1, 0);
    const auto draw = [&](const QString &text, const QColor &colour) {
        const QString cut = cutToWidth(text, metrics, width() - x);
        const QRect place(x, 0, metrics.horizontalAdvance(cut) + 1, height());
        painter.setPen(colour);
        drawInOwnDirection(painter, QStyle::visualRect(layoutDirection(), rect(), place),
                           Qt::AlignVCenter | Qt::AlignLeft | Qt::TextSingleLine, cut);
        x += metrics.horizontalAdvance(text);
    };
    for (const Fact &fact : std::as_const(shown)) {
        const qsizetype at = fact.words.indexOf(QLatin1String("%1"));
        draw(at < 0 ? fact.words : fact.words.first(at), muted);
        if (at >= 0) {
            if (fact.link != 0)
                m_links.append({QStyle::visualRect(layoutDirection(), rect(),
                                                   {x, 0, metrics.horizontalAdvance(fact.value), height()}),
                                fact.link});
            draw(fact.value, fact.link != 0 ? palette().color(QPalette::Link) : plain);
            draw(fact.words.sliced(at + 2), muted);
        }
        x += factGap;
        if (x >= width())
            break;
    }
}

void FactsLabel::mousePressEvent(QMouseEvent *event)
{
    for (const auto &[place, link] : std::as_const(m_links)) {
        if (event->button() == Qt::LeftButton && place.contains(event->pos()))
            return emit linkClicked(link);
    }
    CutLabel::mousePressEvent(event);
}

} // namespace etcdscope
