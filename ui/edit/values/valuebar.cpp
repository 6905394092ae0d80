// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/values/valuebar.h"

#include "ui/widgets/cutlabel.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/menubutton.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/workspace/itempage.h"

#include <QButtonGroup>
#include <QMenu>
#include <QToolButton>

namespace etcdscope {

ValueBar::ValueBar(const QString &name, QWidget *parent)
    : FrameRow(Kind::Head, parent)
    , m_name(name)
    , m_choice(new QWidget(this))
    , m_format(new QWidget(this))
    , m_encoding(new MenuButton(
          name + QLatin1String("Format"), [this](QMenu &menu) { emit formatsRequested(&menu); }, this))
    , m_remark(new CutLabel(this))
{
    m_remark->setObjectName(name + QLatin1String("Remark"));
    m_encoding->setToolTip(tr("Format, character set and line endings"));

    QHBoxLayout *const row = newRow(m_choice);
    auto *const group = new QButtonGroup(this); // one of them is checked
    for (const ValueViewer &viewer : valueViewers()) {
        QToolButton *const button = makeButton(viewer);
        button->setObjectName(name + QLatin1String("As") + QLatin1String(viewer.id));
        m_viewers.insert(viewer.id, button);
        group->addButton(button);
        row->addWidget(button);
    }
    joinButtons(group->buttons());
    QHBoxLayout *const format = newRow(m_format, styleSpacing);
    format->addWidget(m_encoding);
    format->addWidget(m_remark, 1);
    parts().addWidget(m_choice);
    parts().addWidget(m_format, 1);
    setViewer(viewerOf(textViewer));
}

QToolButton *ValueBar::makeButton(const ValueViewer &viewer)
{
    auto *const button = new QToolButton(this);
    button->setText(viewer.name());
    button->setAccessibleName(viewer.name());
    button->setCheckable(true);
    button->setFocusPolicy(Qt::StrongFocus);
    button->setMinimumWidth(48);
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
    QToolButton *const more =
        newMoreButton(m_name + QLatin1String("More"), tr("Value actions"), actions, this);
    parts().addWidget(more);
    setTabOrder(m_encoding, more);
}

void ValueBar::setEncoding(const QString &encoding, const QString &format)
{
    const QString labelled = tr("Format: %1").arg(encoding);
    // Next to the views, "Text" alone would look like one more view.
    const bool repeatsView = encoding == format || encoding == m_viewers.value(textViewer)->text();
    m_encoding->setWords(repeatsView && isAncestorOf(m_format) ? labelled : encoding);
    m_encoding->setAccessibleName(labelled);
    m_viewers.value(decodedViewer)->setText(format);
    m_viewers.value(decodedViewer)->setAccessibleName(format);
    m_viewers.value(decodedViewer)->setVisible(!format.isEmpty());
}

void ValueBar::setRemark(const QString &remark)
{
    m_remark->setText(remark);
}

} // namespace etcdscope
