// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/layout/layouts.h"

#include <QEvent>
#include <QSplitter>

namespace etcdscope {

namespace {

class SplitterTurner final : public QObject
{
public:
    using QObject::QObject;

    bool eventFilter(QObject *watched, QEvent *event) override
    {
        if (auto *const splitter = qobject_cast<QSplitter *>(watched);
            splitter && event->type() == QEvent::Resize)
            splitter->setOrientation(splitter->window()->width() < narrowWindowWidth ? Qt::Vertical
                                                                                     : Qt::Horizontal);
        return false;
    }
};

} // namespace

void stackWhenNarrow(QSplitter &splitter)
{
    splitter.installEventFilter(new SplitterTurner(&splitter));
}

namespace {

template<typename Layout> Layout *newLayout(QWidget *owner, int spacing)
{
    auto *const layout = new Layout(owner);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(spacing);
    return layout;
}

} // namespace

QVBoxLayout *newColumn(QWidget *owner, int spacing)
{
    return newLayout<QVBoxLayout>(owner, spacing);
}

QHBoxLayout *newRow(QWidget *owner, int spacing)
{
    return newLayout<QHBoxLayout>(owner, spacing);
}

QWidget *stacked(const QWidgetList &parts, const QWidget *growing, QWidget *parent)
{
    auto *const whole = new QWidget(parent);
    QVBoxLayout *const column = newColumn(whole);
    for (QWidget *const part : parts)
        column->addWidget(part, part == growing ? 1 : 0);
    return whole;
}

} // namespace etcdscope
