// SPDX-License-Identifier: Apache-2.0
#include "app/tour/tourpanel.h"

#include "ui/text/format.h"
#include "ui/widgets/accessibility/accessibility.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"

#include <QHBoxLayout>
#include <QPainter>
#include <QPushButton>
#include <QToolButton>

namespace etcdscope {

TourPanel::TourPanel(QWidget *parent)
    : QWidget(parent)
    , m_count(plainLabel({}, this))
    , m_title(plainLabel({}, this))
    , m_hint(new CutLabel(this))
    , m_showMe(new QPushButton(tr("Show Me"), this))
    , m_next(new QPushButton(tr("Next"), this))
{
    setObjectName(QStringLiteral("tour"));
    setAccessibleRole(*this, QAccessible::Grouping);
    setAccessibleName(tr("Tour"));
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    setFixedHeight(FrameRow::heightOf(FrameRow::Kind::Head, fontMetrics()));
    m_count->setObjectName(QStringLiteral("tour.count"));
    m_title->setObjectName(QStringLiteral("tour.title"));
    m_hint->setObjectName(QStringLiteral("tour.hint"));
    m_showMe->setObjectName(QStringLiteral("tour.showMe"));
    m_next->setObjectName(QStringLiteral("tour.next"));
    m_next->setToolTip(tr("Skips this step"));
    makeBold(m_title);
    auto *const closing = new QToolButton(this);
    closing->setObjectName(QStringLiteral("tour.close"));
    closing->setAccessibleName(tr("Close Tour"));
    closing->setToolTip(plainToolTip(closing->accessibleName()));
    closing->setIcon(glyphIcon(Glyph::Close));
    closing->setAutoRaise(true);

    auto *const row = new QHBoxLayout(this);
    row->setContentsMargins(16, 0, 8, 1);
    row->setSpacing(8);
    row->addWidget(m_count);
    row->addWidget(m_title);
    row->addWidget(m_hint, 1);
    for (QWidget *const button : QList<QWidget *>{m_showMe, m_next, closing}) {
        button->setFocusPolicy(Qt::TabFocus);
        row->addWidget(button);
    }
    connect(m_showMe, &QPushButton::clicked, this, &TourPanel::showMeRequested);
    connect(m_next, &QPushButton::clicked, this, &TourPanel::nextRequested);
    connect(closing, &QToolButton::clicked, this, &TourPanel::closeRequested);
}

void TourPanel::setConnected(bool isConnected)
{
    m_showMe->setEnabled(isConnected);
}

void TourPanel::showProgress(const QList<TourStep> &steps, int current, bool showsHint)
{
    QStringList done;
    for (const TourStep &step : steps) {
        if (step.isDone)
            done += tr("%1 (done)").arg(step.title);
    }
    setAccessibleDescription(done.join(u'\n'));
    m_count->setToolTip(plainToolTip(accessibleDescription()));
    m_count->setText(
        tr("%1 of %2")
            .arg(formatNumber(current < 0 ? steps.size() : current + 1), formatNumber(steps.size())));
    m_title->setText(current < 0 ? QString() : steps[current].title);
    m_title->setVisible(current >= 0);
    if (current < 0)
        m_hint->setText(tr("All done. Scenarios has more failures to practice."));
    else
        m_hint->setText(showsHint ? steps[current].hint : QString());
    m_showMe->setVisible(current >= 0);
    m_next->setVisible(steps.size() - done.size() > 1);
}

void TourPanel::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.fillRect(rect(), toneBackground(palette(), Tone::Information));
    painter.fillRect(0, height() - 1, width(), 1, palette().midlight());
}

} // namespace etcdscope
