// SPDX-License-Identifier: Apache-2.0
//
// The parts of a ConnectionsPage and their places.
#include "ui/connections/connectionspage.h"
#include "ui/connections/form/formgroup.h"
#include "ui/connections/list/profiletree.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/menusection.h"

#include <QAction>
#include <QBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QPainter>
#include <QPushButton>
#include <QStackedWidget>
#include <QToolButton>

#include <initializer_list>
#include <tuple>

namespace etcdscope {

namespace {

class ListOutline final : public QWidget
{
public:
    using QWidget::QWidget;

protected:
    void paintEvent(QPaintEvent * /*event*/) override
    {
        QPainter(this).fillRect(rect(), palette().color(QPalette::Midlight));
    }
};

QPushButton *buttonOfAction(QAction *action, const QString &prefix, QWidget *parent)
{
    auto *const button = new QPushButton(ActionRegistry::plainTextOf(action), parent);
    button->setObjectName(prefix + action->objectName());
    button->setAccessibleName(button->text());
    const auto follow = [button, action] {
        button->setToolTip(action->toolTip());
        button->setEnabled(action->isEnabled());
    };
    follow();
    QObject::connect(action, &QAction::changed, button, follow);
    QObject::connect(button, &QPushButton::clicked, action, &QAction::trigger);
    return button;
}

QToolButton *dotsButton(const char *name, const QString &accessibleName, QWidget *parent)
{
    auto *const button = named(new QToolButton(parent), name, accessibleName);
    button->setIcon(glyphIcon(Glyph::More));
    button->setToolTip(plainToolTip(accessibleName));
    button->setAutoRaise(true);
    return button;
}

} // namespace

void ConnectionsPage::buildLayout(ActionRegistry &actions)
{
    m_list = new QWidget(this);
    QWidget *const head = buildHead();
    m_tree->setContextMenuPolicy(Qt::CustomContextMenu);
    m_tree->setRowButtons(buildRowButtons());
    m_stack->addWidget(m_tree);
    m_stack->addWidget(m_empty);
    // The list gets only the remaining height. Otherwise the whole page would scroll in a short window.
    m_stack->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
    m_stack->setMinimumHeight(fontMetrics().height() * 9);
    m_empty->setAutoFillBackground(true);
    m_empty->setBackgroundRole(QPalette::Base);
    auto *const outline = new ListOutline(m_list);
    auto *const inside = new QVBoxLayout(outline);
    inside->setContentsMargins(1, 1, 1, 1);
    inside->addWidget(m_stack);
    QVBoxLayout *const list = newColumn(m_list, 8);
    list->addWidget(head);
    list->addWidget(outline, 1);

    auto *const reason = new MessageBar(this);
    reason->setObjectName(QStringLiteral("connections.reason"));
    actions.explainIn(this, reason);
    m_links = buildLinks();
    QVBoxLayout *const layout = newColumn(this, 8);
    layout->addWidget(m_message);
    layout->addWidget(reason);
    layout->addWidget(m_list, 1);
    layout->addWidget(m_links);
}

QWidget *ConnectionsPage::buildHead()
{
    auto *const head = new QWidget(m_list);
    QLabel *const title = plainLabel(tr("Connections"), head);
    makeBold(title);
    m_summary = new CutLabel(head);
    m_summary->setObjectName(QStringLiteral("connections.summary"));
    m_summary->setForegroundRole(QPalette::PlaceholderText);
    const QString prefix = QStringLiteral("connections.button.");
    QPushButton *const check = buttonOfAction(m_checkAll, prefix, head);
    check->setIcon(glyphIcon(Glyph::Refresh));
    QPushButton *const create = buttonOfAction(m_create, prefix, head);
    create->setIcon(glyphIcon(Glyph::Add));
    QToolButton *const more = dotsButton("connections.more", tr("Import, export and folders"), head);
    more->setFocusPolicy(Qt::StrongFocus);
    connect(more, &QToolButton::clicked, this, [this, more] {
        auto *const menu = new QMenu(this);
        menu->setAttribute(Qt::WA_DeleteOnClose);
        fillMenu(*menu, {m_newFolder, m_import, m_export});
        menu->popup(more->mapToGlobal(more->rect().bottomLeft()));
    });
    QHBoxLayout *const row = newRow(head, 8);
    row->addWidget(title);
    row->addWidget(m_summary, 1);
    for (QWidget *const button : std::initializer_list<QWidget *>{check, create, more})
        row->addWidget(button);
    return head;
}

QWidget *ConnectionsPage::buildLinks()
{
    auto *const links = new QWidget(this);
    QHBoxLayout *const row = newRow(links, 4);
    row->addStretch(1);
    for (const auto &[question, action, space] :
         {std::tuple{tr("Behind SSH or a proxy?"), m_create, 24},
          std::tuple{tr("Have exported connections?"), m_import, 0}}) {
        QLabel *const label = plainLabel(question, links);
        label->setForegroundRole(QPalette::PlaceholderText);
        QPushButton *const link = buttonOfAction(action, QStringLiteral("connections.link."), links);
        setButtonRole(*link, ButtonRole::Link);
        row->addWidget(label);
        row->addWidget(link);
        row->addSpacing(space);
    }
    row->addStretch(1);
    return links;
}

QWidget *ConnectionsPage::buildRowButtons()
{
    auto *const buttons = new QWidget(this);
    QPushButton *const opens = buttonOfAction(m_open, QStringLiteral("connections.button."), buttons);
    QToolButton *const more = dotsButton("connections.rowMenu", tr("More actions"), buttons);
    connect(more, &QToolButton::clicked, this,
            [this, more] { showMenu(more->mapToGlobal(more->rect().bottomLeft())); });
    QHBoxLayout *const row = newRow(buttons, 4);
    // The buttons take no focus, as screen readers ignore them in a list. Use the Enter and Menu keys.
    for (QWidget *const button : std::initializer_list<QWidget *>{opens, more}) {
        button->setFocusPolicy(Qt::NoFocus);
        row->addWidget(button);
    }
    return buttons;
}

} // namespace etcdscope
