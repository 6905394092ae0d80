// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/page/maintenance/toolpage.h"

#include "ui/widgets/accessibility/announce.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/jobbar.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/backbutton.h"
#include "ui/workspace/itempage.h"
#include "ui/workspace/pageframe.h"

#include <QAction>
#include <QEvent>
#include <QLabel>
#include <QPushButton>
#include <QToolButton>

namespace etcdscope {

ToolPage::ToolPage(const QString &name, QAction *back)
    : m_title(new CutLabel(this))
    , m_state(makeSentences(name + QLatin1String("State"), this))
    , m_notice(new MessageBar(this))
    , m_top(new QVBoxLayout)
    , m_body(new QVBoxLayout)
    , m_buttons(new FrameRow(FrameRow::Kind::Actions, this))
{
    m_title->setObjectName(name + QLatin1String("Title"));
    m_notice->setObjectName(name + QLatin1String("Notice"));
    makeBold(m_title);
    auto *const head = new FrameRow(FrameRow::Kind::Head, this);
    QToolButton *const backButton = newBackButton(back, head);
    head->parts().setContentsMargins(8, 0, 8, 1);
    head->parts().addWidget(backButton);
    head->parts().addWidget(m_title, 1);
    backButton->installEventFilter(this);
    setFirstFocus(*this, backButton);
    m_top->setContentsMargins(16, 12, 16, 12);
    m_top->setSpacing(8);
    m_top->addWidget(m_state);
    m_buttons->parts().addStretch(1);

    auto *const content = new QWidget(this);
    QVBoxLayout *const column = newColumn(content);
    column->addLayout(m_top);
    column->addLayout(m_body, 1);
    framePage(*this, {.header = head, .notices = {m_notice}, .content = content, .footer = m_buttons});
}

void ToolPage::say(const QString &title, const QString &state)
{
    if (title != m_title->text() && !m_title->text().isEmpty())
        announce(*window(), title); // the work goes on while the user is on another page
    m_title->setText(title);
    m_state->setText(state);
}

JobBar *ToolPage::addProgress()
{
    auto *const bar = new JobBar(QStringLiteral("toolProgress"), this);
    bar->setFixedHeight(8);
    m_top->addWidget(bar);
    return bar;
}

QPushButton *ToolPage::addButton(const QString &text, const char *name, const std::function<void()> &act)
{
    auto *const button = new QPushButton(text, this);
    button->setObjectName(QLatin1String(name));
    button->installEventFilter(this);
    m_buttons->parts().addWidget(button);
    connect(button, &QPushButton::clicked, this, [this, act] {
        setFocus(Qt::OtherFocusReason); // the button may vanish
        act();
    });
    return button;
}

QPushButton *ToolPage::addButton(QAction *action)
{
    QPushButton *const button = newActionButton(action, this);
    button->installEventFilter(this);
    m_buttons->parts().addWidget(button);
    return button;
}

/// A button may appear just where the user has double-clicked to open the page.
bool ToolPage::eventFilter(QObject *, QEvent *event)
{
    return event->type() == QEvent::MouseButtonDblClick;
}

} // namespace etcdscope
