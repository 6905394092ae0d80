// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/layout/framerow.h"

#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/layout/wrappingrow.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/widgets/style/palette.h"

#include <QButtonGroup>
#include <QEvent>
#include <QPainter>
#include <QScrollArea>
#include <QToolButton>

namespace etcdscope {

int listRowHeight(const QFontMetrics &font)
{
    return std::max(font.height() + 8, QFontMetrics(monospaceFont()).height() + 4);
}

FrameRow::FrameRow(Kind kind, QWidget *parent)
    : QWidget(parent)
    , m_kind(kind)
    , m_parts(kind == Kind::Actions ? new WrappingRow(this) : new QHBoxLayout(this))
{
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    m_parts->setContentsMargins(16, kind == Kind::Actions ? 1 : 0, kind == Kind::Actions ? 12 : 8,
                                kind == Kind::Actions ? 0 : 1);
    m_parts->setSpacing(kind == Kind::Head ? 4 : 8);
    fitHeight();
}

void FrameRow::fitHeight()
{
    if (m_kind == Kind::Actions)
        static_cast<WrappingRow *>(m_parts)->setHeights(heightOf(m_kind, fontMetrics()),
                                                        fieldHeight(fontMetrics()));
    else
        setFixedHeight(heightOf(m_kind, fontMetrics()));
}

int FrameRow::heightOf(Kind kind, const QFontMetrics &font)
{
    switch (kind) {
    case Kind::Head:
        return fieldHeight(font) + 14;
    case Kind::Second:
        return font.height() + 10;
    case Kind::Section:
        return font.height() + 12;
    case Kind::Actions:
        break;
    }
    return fieldHeight(font) + 18;
}

QWidget *newLine(QWidget *parent, Qt::Orientation orientation)
{
    auto *const line = new QWidget(parent);
    orientation == Qt::Horizontal ? line->setFixedHeight(1) : line->setFixedWidth(1);
    line->setAutoFillBackground(true);
    line->setBackgroundRole(QPalette::Midlight);
    return line;
}

QWidget *betweenLines(QWidget *view)
{
    QWidget *const parent = view->parentWidget();
    return stacked({newLine(parent), view, newLine(parent)}, view, parent);
}

void FrameRow::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.fillRect(rect(), palette().color(QPalette::Window));
    painter.fillRect(QRect(0, m_kind == Kind::Actions ? 0 : height() - 1, width(), 1),
                     palette().color(QPalette::Midlight));
}

void FrameRow::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::FontChange)
        fitHeight();
    QWidget::changeEvent(event);
}

QHBoxLayout *newSegments(QButtonGroup &group, const QList<std::pair<QString, const char *>> &segments,
                         QWidget *parent)
{
    auto *const row = new QHBoxLayout;
    row->setSpacing(0);
    for (const auto &[text, name] : segments) {
        auto *const button = new QToolButton(parent);
        button->setText(text);
        button->setObjectName(QLatin1String(name));
        button->setCheckable(true);
        button->setChecked(row->count() == 0);
        group.addButton(button, row->count());
        row->addWidget(button);
    }
    joinButtons(group.buttons());
    return row;
}

QScrollArea *inScrollArea(QWidget *content, QWidget *parent)
{
    auto *const area = new QScrollArea(parent);
    area->setFrameShape(QFrame::NoFrame);
    area->setFocusPolicy(Qt::NoFocus);
    area->setWidgetResizable(true);
    area->setWidget(content);
    return area;
}

} // namespace etcdscope
