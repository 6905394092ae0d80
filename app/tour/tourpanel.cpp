// SPDX-License-Identifier: Apache-2.0
#include "app/tour/tourpanel.h"

#include "ui/text/format.h"
#include "ui/widgets/accessibility.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/glyphs.h"
#include "ui/widgets/palette.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/pageframe.h"

#include <QAbstractButton>
#include <QGridLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPainter>
#include <QStyle>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace etcdscope {

/// One row of the checklist, clickable as a whole. It shows "Show Me" while current, focused or hovered.
class TourPanel::StepButton final : public QAbstractButton
{
public:
    StepButton(const TourStep &step, QWidget *parent)
        : QAbstractButton(parent)
    {
        setObjectName(QLatin1String("tour.") + step.id);
        setText(step.title);
        setAccessibleDescription(step.hint);
        setToolTip(plainToolTip(step.title + u'\n' + step.hint));
        setAttribute(Qt::WA_Hover);
        setCursor(Qt::PointingHandCursor);
        setFocusPolicy(Qt::TabFocus);
        setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    }

    void setState(bool isDone, bool isCurrent)
    {
        m_isDone = isDone;
        m_isCurrent = isCurrent;
        setAccessibleName((isDone ? TourPanel::tr("%1 (done)") : TourPanel::tr("%1: Show Me")).arg(text()));
        update();
    }

    [[nodiscard]] QSize sizeHint() const override { return {0, listRowHeight(fontMetrics()) + 2}; }

protected:
    void keyPressEvent(QKeyEvent *event) override
    {
        if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
            click();
        else
            QAbstractButton::keyPressEvent(event);
    }

    void paintEvent(QPaintEvent *) override
    {
        const auto placed = [this](const QRect &part) {
            return QStyle::visualRect(layoutDirection(), rect(), part);
        };
        QPainter painter(this);
        if (m_isCurrent)
            painter.fillRect(rect(), toneBackground(palette(), Tone::Information));
        const QColor link = toneText(palette(), Tone::Information);
        const QColor muted = toneText(palette(), Tone::Muted);
        QRect words = rect().adjusted(34, 0, -12, 0);
        painter.setPen(link);
        if (hasFocus())
            painter.drawRect(rect().adjusted(0, 0, -1, -1));
        if (m_isCurrent || hasFocus() || underMouse()) {
            const QString showMe = TourPanel::tr("Show Me");
            painter.drawText(placed(words), Qt::AlignTrailing | Qt::AlignVCenter, showMe);
            words.setWidth(words.width() - fontMetrics().horizontalAdvance(showMe) - 8);
        }
        painter.setPen(m_isDone && !m_isCurrent ? muted : palette().color(QPalette::Text));
        painter.drawText(placed(words), Qt::AlignLeading | Qt::AlignVCenter,
                         fontMetrics().elidedText(text(), Qt::ElideRight, words.width()));

        const QRectF mark = placed({12, (height() - 14) / 2, 14, 14});
        if (m_isDone)
            return paintGlyph(painter, mark, Glyph::Check, toneText(palette(), Tone::Good));
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(muted);
        painter.drawEllipse(mark.center(), 5.5, 5.5);
    }

private:
    bool m_isDone = false;
    bool m_isCurrent = false;
};

TourPanel::TourPanel(const QList<TourStep> &steps, QWidget *parent)
    : QWidget(parent)
    , m_count(plainLabel({}, this))
    , m_hint(makeSentences(QStringLiteral("tour.hint"), this))
    , m_grid(new QGridLayout)
{
    setObjectName(QStringLiteral("tour"));
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Maximum);
    auto *const header = new FrameRow(FrameRow::Kind::Section, this);
    QLabel *const title = plainLabel(tr("Tour"), header);
    makeBold(title);
    setAccessibleRole(*this, QAccessible::Grouping, title);
    m_count->setObjectName(QStringLiteral("tour.count"));
    header->parts().setContentsMargins(12, 0, 8, 1);
    header->parts().addWidget(title, 1);
    header->parts().addWidget(m_count);
    const auto addButton = [header](const QString &name, const QString &words) {
        auto *const button = new QToolButton(header);
        button->setObjectName(name);
        button->setAccessibleName(words);
        button->setToolTip(plainToolTip(words));
        button->setAutoRaise(true);
        button->setFocusPolicy(Qt::TabFocus);
        button->setFixedSize(QSize(1, 1) * (header->fontMetrics().height() + 8));
        header->parts().addWidget(button);
        return button;
    };
    QToolButton *const fold = addButton(QStringLiteral("tour.fold"), tr("Collapse or Expand Tour"));
    fold->setArrowType(Qt::DownArrow);
    QToolButton *const closing = addButton(QStringLiteral("tour.close"), tr("Close Tour"));
    closing->setIcon(glyphIcon(Glyph::Close));

    auto *const body = new QWidget(this);
    body->setAutoFillBackground(true);
    body->setBackgroundRole(QPalette::Base);
    body->setLayout(m_grid);
    m_grid->setContentsMargins(0, 0, 0, 0);
    m_grid->setSpacing(0);
    m_hint->setContentsMargins(12, 4, 12, 4);
    m_hint->setAlignment(Qt::AlignLeading | Qt::AlignVCenter);
    for (const TourStep &step : steps) {
        const int index = int(m_buttons.size());
        m_buttons += new StepButton(step, body);
        connect(m_buttons.last(), &QAbstractButton::clicked, this, [this, index] { emit stepChosen(index); });
    }
    setColumns(1);
    framePage(*this, {.header = header, .content = body, .footer = m_hint});
    static_cast<QBoxLayout *>(layout())->insertWidget(0, newLine(this));

    connect(closing, &QToolButton::clicked, this, &TourPanel::closeRequested);
    connect(fold, &QToolButton::clicked, this, [this, fold, body] {
        const bool expands = body->isHidden();
        body->setVisible(expands);
        m_hint->setVisible(expands);
        fold->setArrowType(expands ? Qt::DownArrow : Qt::UpArrow);
    });
}

void TourPanel::showProgress(const QList<TourStep> &steps, int current)
{
    for (int i = 0; i < steps.size(); ++i)
        m_buttons[i]->setState(steps[i].isDone, i == current);
    m_count->setText(tr("%1 of %2")
                         .arg(formatNumber(std::ranges::count(steps, true, &TourStep::isDone)),
                              formatNumber(steps.size())));
    m_hint->setText(current < 0 ? tr("All done. Scenarios has more failures to practice.")
                                : steps[current].hint);
}

void TourPanel::resizeEvent(QResizeEvent *event)
{
    constexpr int columnCharacters = 36;
    setColumns(width() < 3 * columnCharacters * fontMetrics().averageCharWidth() ? 1 : 3);
    QWidget::resizeEvent(event);
}

void TourPanel::setColumns(int columns)
{
    if (std::exchange(m_columns, columns) == columns)
        return;
    const int rows = (int(m_buttons.size()) + columns - 1) / columns;
    for (int i = 0; i < m_buttons.size(); ++i) {
        m_grid->removeWidget(m_buttons[i]);
        m_grid->addWidget(m_buttons[i], i % rows, i / rows);
    }
    // Reserve space for a long hint. Otherwise a new hint would shift the steps under the mouse pointer.
    m_hint->setMinimumHeight((columns == 1 ? 2 : 1) * fontMetrics().lineSpacing() + 10);
}

} // namespace etcdscope
