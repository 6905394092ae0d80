// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/browser/search/exactrow.h"

#include "ui/widgets/keyhint.h"
#include "ui/widgets/lists/namefit.h"
#include "ui/widgets/style/flatshapes.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"
#include "ui/widgets/textdirection.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QPainter>
#include <QStyle>

namespace etcdscope {

namespace {
constexpr int iconSide = 12;
constexpr int iconLeft = 13;
constexpr int textLeft = 32;
} // namespace

ExactRow::ExactRow(QWidget *parent)
    : QAbstractButton(parent)
    , m_enter(new KeyHint(QKeySequence(Qt::Key_Enter).toString(QKeySequence::NativeText), this))
    , m_controlEnter(new KeyHint(
          QKeySequence(QKeyCombination(Qt::CTRL, Qt::Key_Enter)).toString(QKeySequence::NativeText), this))
{
    setObjectName(QStringLiteral("exactKey"));
    setFocusPolicy(Qt::TabFocus);
    setAttribute(Qt::WA_Hover);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    auto *const hints = new QHBoxLayout(this);
    hints->setContentsMargins(0, 0, 12, 1);
    hints->addStretch(1);
    hints->addWidget(m_enter);
    hints->addWidget(m_controlEnter);
}

void ExactRow::present(const QString &key, bool isFolder, bool isFirst)
{
    m_key = key;
    setText(isFolder ? tr("Open folder") : tr("Go to key"));
    setAccessibleName(tr("%1 %2", "open the exact key, its name").arg(text(), key));
    m_enter->setVisible(isFirst);
    m_controlEnter->setVisible(!isFirst);
    update();
}

QSize ExactRow::sizeHint() const
{
    return {200, fontMetrics().height() + 14};
}

void ExactRow::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const bool isTouched = underMouse() || isDown();
    painter.fillRect(rect(), palette().color(isTouched ? QPalette::AlternateBase : QPalette::Base));
    painter.fillRect(QRect(0, height() - 1, width(), 1), palette().color(QPalette::Midlight));
    if (hasFocus())
        flat::drawBox(painter, rect(), palette().color(QPalette::Inactive, QPalette::Highlight),
                      flat::focusColour(palette()));
    const auto place = [this](int left, int right) {
        return QStyle::visualRect(layoutDirection(), rect(), QRect(left, 0, right - left, height() - 1));
    };
    paintGlyph(painter, place(iconLeft, iconLeft + iconSide), Glyph::GoTo, palette().color(QPalette::Text));
    painter.setPen(palette().color(QPalette::Text));
    drawInOwnDirection(painter, place(textLeft, width()), Qt::AlignVCenter | Qt::AlignLeft, text());
    const int left = textLeft + fontMetrics().horizontalAdvance(text()) + 6;
    const int right = (m_enter->isHidden() ? m_controlEnter : m_enter)->x() - 8;
    painter.setFont(monospaceFont());
    drawInOwnDirection(
        painter, place(left, right), Qt::AlignVCenter | Qt::AlignLeft | Qt::TextSingleLine,
        painter.fontMetrics().elidedText(withoutFarMiddle(m_key), Qt::ElideMiddle, right - left));
}

void ExactRow::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        click();
    else
        QAbstractButton::keyPressEvent(event);
}

} // namespace etcdscope
