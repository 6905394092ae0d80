// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/menubutton.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/glyphs.h"

#include <QAction>
#include <QPoint>
#include <QSizePolicy>
#include <QStyleOptionToolButton>

namespace etcdscope {

MenuButton::MenuButton(const QString &name, const std::function<void(QMenu &)> &fill, QWidget *parent)
    : QToolButton(parent)
{
    setObjectName(name);
    setAutoRaise(true);
    setFocusPolicy(Qt::TabFocus);
    setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    connect(this, &QToolButton::clicked, this, [this, fill] {
        auto *const choices = new QMenu(this);
        choices->setAttribute(Qt::WA_DeleteOnClose);
        fill(*choices);
        choices->popup(mapToGlobal(QPoint(0, height())));
    });
}

void MenuButton::setWords(const QString &words)
{
    setText(withPlainAmpersands(words) + QStringLiteral(" ▾"));
    setAccessibleName(words);
}

void MenuButton::initStyleOption(QStyleOptionToolButton *option) const
{
    QToolButton::initStyleOption(option);
    option->text = fontMetrics().elidedText(text(), Qt::ElideLeft,
                                            width() - 4 - (icon().isNull() ? 0 : iconSize().width()));
}

QToolButton *newMoreMenuButton(const QString &name, const QString &words,
                               const std::function<void(QMenu &)> &fill, QWidget *parent)
{
    auto *const button = new MenuButton(name, fill, parent);
    button->setAccessibleName(words);
    button->setToolTip(plainToolTip(words));
    button->setIcon(glyphIcon(Glyph::More));
    button->setToolButtonStyle(Qt::ToolButtonIconOnly);
    return button;
}

QAction *addChoice(QMenu &menu, QString text, bool isChecked, const std::function<void()> &chosen)
{
    QAction *const action = menu.addAction(text.replace(u'&', QLatin1String("&&")), &menu, chosen);
    action->setCheckable(true);
    action->setChecked(isChecked);
    return action;
}

} // namespace etcdscope
