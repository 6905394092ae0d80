// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/environmentbadge.h"

#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatshapes.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/environmentlook.h"

#include <QEvent>
#include <QPainter>

#include <algorithm>

namespace etcdscope {

namespace {

constexpr int widest = 200;
constexpr int stripeHeight = 3;

QColor fillOf(const Environment &environment)
{
    return warns(environment) ? environmentColour(environment) : QColor();
}

} // namespace

EnvironmentBadge::EnvironmentBadge(const Environment &environment, QWidget *parent)
    : QWidget(parent)
    , m_text(environmentLabel(environment))
    , m_fill(fillOf(environment))
{
    setObjectName(QStringLiteral("environmentBadge"));
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    setFont(boldFont(font()));
    setAccessibleName(tr("Environment: %1").arg(m_text));
    setToolTip(plainToolTip(accessibleName()));
    setVisible(!m_text.isEmpty());
}

QSize EnvironmentBadge::sizeHint() const
{
    const QFontMetrics metrics = fontMetrics();
    return {std::min(widest, metrics.horizontalAdvance(m_text) + 16), metrics.height() + 4};
}

EnvironmentStripe::EnvironmentStripe(const Environment &environment, QWidget *parent)
    : QWidget(parent)
    , m_environment(environment)
{
    setObjectName(QStringLiteral("environmentStripe"));
    setFixedHeight(stripeHeight);
    setVisible(warns(environment));
}

void EnvironmentStripe::paintEvent(QPaintEvent *)
{
    QPainter(this).fillRect(rect(), environmentMark(m_environment, palette()));
}

void EnvironmentBadge::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const QColor muted = palette().color(QPalette::PlaceholderText);
    flat::drawBox(painter, rect(), m_fill.isValid() ? m_fill : Qt::transparent,
                  m_fill.isValid() ? QColor() : muted);
    painter.setPen(m_fill.isValid() ? textOn(m_fill) : muted);
    const QRect inner = rect().adjusted(6, 0, -6, 0);
    painter.drawText(inner, Qt::AlignCenter, fontMetrics().elidedText(m_text, Qt::ElideRight, inner.width()));
}

} // namespace etcdscope
