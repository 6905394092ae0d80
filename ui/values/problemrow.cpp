// SPDX-License-Identifier: Apache-2.0
#include "ui/values/problemrow.h"

#include "ui/widgets/announce.h"

#include <QMouseEvent>

#include <utility>

namespace etcdscope {

ProblemRow::ProblemRow(const QString &name, QWidget *parent)
    : NoteLine(Glyph::Error, name, parent)
{
    setContentsMargins(16, 2, 12, 2);
    setCursor(Qt::PointingHandCursor);
    setBackgroundRole(QPalette::AlternateBase);
    setAutoFillBackground(true);
}

void ProblemRow::setProblem(const QString &text)
{
    if (std::exchange(m_problem, text) == text)
        return;
    setText(text, tr("Go to Error (F8)"));
    announce(*this, text);
}

void ProblemRow::mousePressEvent(QMouseEvent *event)
{
    if (event->button() == Qt::LeftButton)
        emit linkClicked();
}

} // namespace etcdscope
