// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/itempage.h"

#include "ui/widgets/cutlabel.h"
#include "ui/widgets/keylabel.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/menubutton.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/backbutton.h"
#include "ui/workspace/pageframe.h"

#include <QAction>
#include <QFont>
#include <QMenu>
#include <QPushButton>
#include <QToolButton>

namespace etcdscope {

ItemPage::ItemPage(const QString &name, QAction *shown, const QList<QAction *> &more)
    : m_head(new FrameRow(FrameRow::Kind::Head, this))
    , m_heading(new KeyLabel(this))
    , m_facts(new FactsLabel(this))
    , m_body(newColumn(new QWidget(this)))
    , m_buttons(new FrameRow(FrameRow::Kind::Actions, this))
{
    setObjectName(name + QLatin1String("Page"));
    m_heading->setObjectName(name + QLatin1String("Title"));
    m_heading->setSeparator('/');
    QFont large = m_heading->font();
    large.setPointSizeF(large.pointSizeF() * 10 / 9);
    m_heading->setFont(large);
    m_facts->setObjectName(name + QLatin1String("Facts"));

    m_head->parts().setContentsMargins(12, 0, 8, 1); // the label has a margin of its own
    m_head->parts().addWidget(m_heading, 1);
    if (shown)
        m_head->parts().addWidget(newHeadButton(shown, this));
    m_head->parts().addWidget(
        newMoreButton(name + QLatin1String("PageMore"), tr("Selection actions"), more, this));
    auto *const second = new FrameRow(FrameRow::Kind::Second, this);
    second->parts().addWidget(m_facts, 1);
    m_buttons->parts().addStretch(1);
    m_buttons->hide();

    framePage(*this,
              {.header = m_head, .facts = second, .content = m_body->parentWidget(), .footer = m_buttons});
}

void ItemPage::addBackButton(QAction *action)
{
    m_head->parts().setContentsMargins(8, 0, 8, 1);
    m_head->parts().insertWidget(0, newBackButton(action, this));
}

QToolButton *ItemPage::addHeadButton(QAction *action)
{
    QToolButton *const button = newHeadButton(action, this);
    m_head->parts().insertWidget(m_head->parts().indexOf(m_heading) + 1, button);
    return button;
}

QPushButton *ItemPage::addButton(QAction *action)
{
    QPushButton *const button = newActionButton(action, this);
    m_buttons->parts().addWidget(button);
    m_buttons->show();
    return button;
}

void ItemPage::setFooterVisible(bool isVisible)
{
    m_buttons->setVisible(isVisible);
}

QToolButton *newHeadButton(QAction *action, QWidget *parent)
{
    auto *const button = new QToolButton(parent);
    action->setIconText(ActionRegistry::plainTextOf(action));
    button->setDefaultAction(action);
    button->setObjectName(action->objectName() + QLatin1String("Button"));
    button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    button->setAutoRaise(true);
    button->setFocusPolicy(Qt::StrongFocus);
    return button;
}

QToolButton *newMoreButton(const QString &objectName, const QString &words, const QList<QAction *> &actions,
                           QWidget *parent)
{
    QToolButton *const button = newMoreMenuButton(
        objectName, words, [actions](QMenu &menu) { menu.addActions(actions); }, parent);
    button->setFocusPolicy(Qt::StrongFocus);
    return button;
}

QPushButton *newActionButton(QAction *action, QWidget *parent)
{
    auto *const button = new QPushButton(parent);
    button->setObjectName(action->objectName() + QLatin1String("Button"));
    const auto follow = [button, action] {
        button->setText(ActionRegistry::plainTextOf(action));
        button->setEnabled(action->isEnabled());
        button->setToolTip(plainToolTip(ActionRegistry::reasonOf(action)));
    };
    QObject::connect(button, &QPushButton::clicked, action, [action, parent] {
        // The button may vanish by what it does. Qt would pass the focus to the next one, which may delete
        // something.
        parent->setFocus(Qt::OtherFocusReason);
        action->trigger();
    });
    QObject::connect(action, &QAction::changed, button, follow);
    follow();
    return button;
}

} // namespace etcdscope
