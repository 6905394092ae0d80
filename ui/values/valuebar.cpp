// SPDX-License-Identifier: Apache-2.0
#include "ui/values/valuebar.h"

#include "ui/widgets/cutlabel.h"
#include "ui/widgets/flatstyle.h"
#include "ui/widgets/glyphs.h"
#include "ui/widgets/menubutton.h"

#include <QButtonGroup>
#include <QHBoxLayout>
#include <QMenu>
#include <QStyleOptionToolButton>
#include <QToolButton>

namespace etcdscope {

namespace {

/// Opens its menu without the arrow, for which there is no room beside the dots.
class DotsButton final : public QToolButton
{
public:
    using QToolButton::QToolButton;

protected:
    void initStyleOption(QStyleOptionToolButton *option) const override
    {
        QToolButton::initStyleOption(option);
        option->features &= ~QStyleOptionToolButton::HasMenu;
    }
};

} // namespace

ValueBar::ValueBar(const QString &name, QWidget *parent)
    : FrameRow(Kind::Tools, parent)
    , m_encoding(new MenuButton(
          name + QLatin1String("Format"), [this](QMenu &menu) { emit formatsRequested(&menu); }, this))
    , m_remark(new CutLabel(this))
    , m_more(new DotsButton(this))
{
    m_remark->setObjectName(name + QLatin1String("Remark"));
    m_encoding->setToolTip(tr("Shows the value in another format without changing it."));
    m_more->setObjectName(name + QLatin1String("More"));
    m_more->setIcon(glyphIcon(Glyph::More));
    m_more->setAutoRaise(true);
    m_more->setToolTip(tr("More actions for the value"));
    m_more->setAccessibleName(m_more->toolTip());
    m_more->setPopupMode(QToolButton::InstantPopup);
    m_more->setFocusPolicy(Qt::StrongFocus);
    m_more->hide();

    QHBoxLayout *const row = &parts();
    row->setSpacing(0);
    auto *const group = new QButtonGroup(this); // one of them is checked
    for (const ValueViewer &viewer : valueViewers()) {
        QToolButton *const button = makeButton(viewer);
        button->setObjectName(name + QLatin1String("As") + QLatin1String(viewer.id));
        m_viewers.insert(viewer.id, button);
        group->addButton(button);
        row->addWidget(button);
    }
    joinButtons(group->buttons());
    row->addSpacing(8);
    row->addWidget(m_encoding);
    row->addSpacing(8);
    row->addWidget(m_remark, 1);
    row->addSpacing(4);
    row->addWidget(m_more);
    setViewer(viewerOf(textViewer));
}

QToolButton *ValueBar::makeButton(const ValueViewer &viewer)
{
    auto *const button = new QToolButton(this);
    button->setText(viewer.name());
    button->setAccessibleName(viewer.name());
    button->setCheckable(true);
    button->setFocusPolicy(Qt::StrongFocus);
    button->setMinimumWidth(56);
    connect(button, &QToolButton::toggled, button, [button](bool checked) {
        QFont font = button->font();
        font.setBold(checked);
        button->setFont(font);
    });
    connect(button, &QToolButton::clicked, this, [this, id = viewer.id] { emit viewerChosen(id); });
    return button;
}

void ValueBar::setViewer(const ValueViewer &viewer)
{
    m_viewers.value(viewer.buttonId())->setChecked(true);
}

void ValueBar::setMenuActions(const QList<QAction *> &actions)
{
    auto *const menu = new QMenu(m_more);
    menu->setToolTipsVisible(true); // why something is not available
    menu->addActions(actions);
    m_more->setMenu(menu);
    m_more->show();
}

void ValueBar::setEncoding(const QString &encoding, const QString &format)
{
    m_encoding->setWords(encoding);
    m_viewers.value(decodedViewer)->setText(format);
    m_viewers.value(decodedViewer)->setAccessibleName(format);
    m_viewers.value(decodedViewer)->setVisible(!format.isEmpty());
}

void ValueBar::setRemark(const QString &remark)
{
    m_remark->setText(remark);
}

} // namespace etcdscope
