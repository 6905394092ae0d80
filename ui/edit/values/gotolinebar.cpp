// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/values/gotolinebar.h"

#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/glyphs.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QRegularExpressionValidator>
#include <QToolButton>

#include <algorithm>

namespace etcdscope {

GoToLineBar::GoToLineBar(QWidget *parent)
    : FrameRow(Kind::Head, parent)
    , m_field(new QLineEdit(this))
{
    setObjectName(QStringLiteral("goToLineBar"));
    m_field->setObjectName(QStringLiteral("goToLine"));
    m_field->setAccessibleName(tr("Go to line"));
    m_field->setValidator(new QRegularExpressionValidator(
        QRegularExpression(QStringLiteral("[0-9]{1,9}(:[0-9]{0,9})?")), this));
    auto *const close = new QToolButton(this);
    close->setObjectName(QStringLiteral("goToLineClose"));
    close->setToolTip(tr("Close (Esc)"));
    close->setAccessibleName(close->toolTip());
    close->setIcon(glyphIcon(Glyph::Close));
    close->setAutoRaise(true);
    connect(close, &QToolButton::clicked, this, &GoToLineBar::closeRequested);
    parts().addWidget(plainLabel(m_field->accessibleName(), this));
    parts().addWidget(m_field, 1);
    parts().addWidget(close);
}

void GoToLineBar::open(int lineCount)
{
    m_field->clear();
    m_field->setPlaceholderText(tr("Line or line:column (last line: %1)").arg(lineCount));
    show();
    m_field->setFocus(Qt::ShortcutFocusReason);
}

void GoToLineBar::keyPressEvent(QKeyEvent *event)
{
    const bool isEnter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (!isEnter && event->key() != Qt::Key_Escape)
        return FrameRow::keyPressEvent(event);
    if (isEnter && m_field->hasAcceptableInput()) {
        const QStringList numbers = m_field->text().split(u':');
        emit chosen(std::max(1, numbers.first().toInt()), std::max(1, numbers.value(1).toInt()));
    }
    emit closeRequested();
}

} // namespace etcdscope
