// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/sessiontab.h"

#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/window/frame/alertbutton.h"
#include "ui/workspace/environmentbadge.h"
#include "ui/workspace/environmentlook.h"

#include <QCoreApplication>
#include <QPainter>
#include <QToolButton>

namespace etcdscope {

namespace {

constexpr int dotSide = 10;
constexpr int markSide = 14;
constexpr int gap = 4;

struct TabWords
{
    Q_DECLARE_TR_FUNCTIONS(SessionTab)
};

} // namespace

QString tabText(const QString &name, const Environment &environment)
{
    const QString label = environmentLabel(environment);
    return label.isEmpty() ? name : TabWords::tr("%1 %2", "environment, cluster").arg(label, name);
}

TabMark::TabMark(const Environment &environment, QWidget *parent)
    : QWidget(parent)
{
    setObjectName(QStringLiteral("window.tabMark"));
    setAttribute(Qt::WA_TransparentForMouseEvents); // a click is one on the tab
    auto *const layout = new QHBoxLayout(this);
    layout->setContentsMargins(markSide + gap, 0, 0, 0);
    auto *const badge = new EnvironmentBadge(environment, this);
    layout->addWidget(badge);
    setMinimumSize(markSide, markSide);
}

void TabMark::setState(SessionSummary::Level level, Severity severity)
{
    if (m_level == level && m_severity == severity)
        return;
    m_level = level;
    m_severity = severity;
    update();
}

void TabMark::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const QRectF place(isRightToLeft() ? width() - markSide : 0, (height() - markSide) / 2.0, markSide,
                       markSide);
    if (m_severity != Severity::Note && m_level != SessionSummary::Level::Error)
        return paintAlertMark(painter, place, m_severity, palette());
    constexpr double inset = (markSide - dotSide) / 2.0;
    StatusDot::paintShape(painter, place.adjusted(inset, inset, -inset, -inset), m_level, palette());
}

TabEnd::TabEnd(QWidget *parent)
    : QWidget(parent)
    , m_alert(new AlertButton(AlertButton::Form::Word, this))
    , m_close(new QToolButton(this))
{
    m_alert->setObjectName(QStringLiteral("window.tabAlert"));
    m_close->setObjectName(QStringLiteral("window.closeTab"));
    m_close->setIcon(glyphIcon(Glyph::Close));
    m_close->setIconSize(QSize(12, 12));
    m_close->setAutoRaise(true);
    m_close->setFocusPolicy(Qt::NoFocus); // Ctrl+W does it
    QHBoxLayout *const layout = newRow(this, styleSpacing);
    layout->setSpacing(gap);
    layout->addWidget(m_alert);
    layout->addWidget(m_close);
}

bool TabEnd::setAlert(const Alert &alert)
{
    const bool isNew = m_alert->text() != alert.word;
    m_alert->setAlert(alert);
    if (isNew) {
        layout()->activate();
        adjustSize();
    }
    return isNew;
}

} // namespace etcdscope
