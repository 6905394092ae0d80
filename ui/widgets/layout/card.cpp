// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/layout/card.h"

#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/style/flatshapes.h"

#include <QBoxLayout>
#include <QEvent>
#include <QPainter>
#include <QScrollArea>
#include <QScrollBar>

#include <utility>

namespace etcdscope {

namespace {

constexpr int cardEdge = 12; // the margin above the first part and below the last
constexpr int cardMargin = 16;
constexpr int cardDigits = 86; // a one-column card's maximum width in characters, for readability

} // namespace

/// A scroll area whose size hint is its content's height at the current width. QScrollArea only guesses.
class Card::FittingArea final : public QScrollArea
{
public:
    FittingArea(QWidget *content, QWidget *parent)
        : QScrollArea(parent)
    {
        setFrameShape(QFrame::NoFrame);
        setFocusPolicy(Qt::NoFocus);
        setWidgetResizable(true);
        setWidget(content);
        content->setAutoFillBackground(false);
        viewport()->setAutoFillBackground(false);
    }

    [[nodiscard]] QSize sizeHint() const override
    {
        const int needed = contentHeight();
        const bool isHeld = held > 0 && std::abs(needed - held) < 7 * fontMetrics().height();
        return {widget()->sizeHint().width(), isHeld ? held : needed + spare};
    }
    [[nodiscard]] QSize minimumSizeHint() const override { return {0, fieldHeight(fontMetrics())}; }

    int spare = 0; ///< pixels below the content
    int held = 0;  ///< the height to keep; 0 = none

protected:
    bool event(QEvent *event) override
    {
        if (event->type() == QEvent::LayoutRequest || event->type() == QEvent::Resize) {
            fitTopMargin();
            if (const int height = sizeHint().height(); std::exchange(m_asked, height) != height)
                updateGeometry();
            // Force the scroll bar off if the content fits without it. Otherwise the bar would make the
            // content narrower and taller, and so keep itself necessary.
            const bool fits = contentHeight() <= height() && widget()->minimumSizeHint().height() <= height();
            setVerticalScrollBarPolicy(fits ? Qt::ScrollBarAlwaysOff : Qt::ScrollBarAsNeeded);
        }
        return QScrollArea::event(event);
    }

private:
    [[nodiscard]] int contentHeight() const
    {
        return widget()->hasHeightForWidth() ? widget()->heightForWidth(width())
                                             : widget()->sizeHint().height();
    }

    /// Removes the top margin if the first visible part came from addWide(). Only those parts are widgets.
    void fitTopMargin()
    {
        QLayout &parts = *widget()->layout();
        int first = 0;
        while (first < parts.count() && parts.itemAt(first)->isEmpty())
            ++first;
        QMargins margins = parts.contentsMargins();
        margins.setTop(first < parts.count() && parts.itemAt(first)->widget() ? 0 : cardEdge);
        parts.setContentsMargins(margins);
    }

    int m_asked = 0;
};

Card::Card(QWidget *parent)
    : QWidget(parent)
    , m_box(new QWidget(this))
    , m_parts(new QVBoxLayout(new QWidget(m_box)))
    , m_area(new FittingArea(m_parts->parentWidget(), m_box))
    , m_buttons(new FrameRow(FrameRow::Kind::Actions, m_box))
    , m_column(new QVBoxLayout(this))
    , m_row(new QHBoxLayout)
{
    m_parts->setContentsMargins(0, cardEdge, 0, cardEdge);
    m_parts->setSpacing(8);
    m_buttons->parts().addStretch(1);
    auto *const inside = new QVBoxLayout(m_box);
    inside->setContentsMargins(1, 1, 1, 1);
    inside->setSpacing(0);
    inside->addWidget(m_area, 1);
    inside->addWidget(m_buttons);
    setColumns(1);
    m_box->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Maximum);
    m_row->setSpacing(0);
    m_row->addWidget(m_box, 1);
    m_row->addStretch(0);
    m_column->setContentsMargins(cardMargin, cardMargin, cardMargin, cardMargin);
    m_column->setSpacing(0);
    m_column->addLayout(m_row);
    m_column->addStretch(1);
}

void Card::add(QWidget *part)
{
    auto *const row = new QVBoxLayout;
    row->addWidget(part);
    add(row);
}

void Card::add(QLayout *part)
{
    part->setContentsMargins(cardMargin, 0, cardMargin, 0);
    m_parts->addLayout(part);
    m_parts->setContentsMargins(0, cardEdge, 0, cardEdge);
}

void Card::addWide(QWidget *part)
{
    m_parts->addWidget(part, 1);
    m_parts->setContentsMargins(0, cardEdge, 0, 0); // no bottom margin, until add() puts a part below
    if (std::exchange(m_isWide, true))
        return;
    for (QBoxLayout *const line : std::initializer_list<QBoxLayout *>{m_row, m_column}) {
        for (int i = line->count(); i-- > 0;) {
            if (line->itemAt(i)->spacerItem())
                delete line->takeAt(i);
        }
    }
    m_column->setContentsMargins(0, 0, 0, 0);
    m_box->layout()->setContentsMargins(0, 0, 0, 0);
    m_box->setMaximumWidth(QWIDGETSIZE_MAX);
    m_box->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
}

void Card::setColumns(int columns)
{
    m_box->setMaximumWidth((columns + 1) * cardDigits / 2 * fontMetrics().horizontalAdvance(u'0'));
}

void Card::center()
{
    m_row->insertStretch(0, 0);
    m_column->insertSpacerItem(
        0, new QSpacerItem(0, 6 * fontMetrics().height(), QSizePolicy::Minimum, QSizePolicy::Maximum));
}

void Card::reserveLines(int lines)
{
    m_area->spare = lines * fontMetrics().height();
    m_area->held = 0;
    m_area->updateGeometry();
}

void Card::holdHeight()
{
    m_area->held = m_area->sizeHint().height();
}

void Card::scrollByPage(bool isDown)
{
    m_area->verticalScrollBar()->triggerAction(isDown ? QScrollBar::SliderPageStepAdd
                                                      : QScrollBar::SliderPageStepSub);
}

QHBoxLayout &Card::buttons() const
{
    return m_buttons->parts();
}

QWidget &Card::buttonRow() const
{
    return *m_buttons;
}

void Card::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    if (m_isWide)
        return painter.fillRect(rect(), palette().window()); // a wide card may cover a page: be opaque
    flat::drawBox(painter, m_box->geometry(), palette().color(QPalette::Base),
                  palette().color(QPalette::Midlight));
}

} // namespace etcdscope
