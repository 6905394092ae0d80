// SPDX-License-Identifier: Apache-2.0
#include "ui/usage/usagemapcaption.h"

#include "core/usage/usagereport.h"
#include "ui/text/usage/usagesentences.h"
#include "ui/usage/usagenode.h"
#include "ui/usage/usagetreemap.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/flatstyle.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/plaintext.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QPalette>
#include <QPushButton>

#include <array>

namespace etcdscope {

UsageMapCaption::UsageMapCaption(UsageTreemap &map, QWidget *parent)
    : FrameRow(Kind::Second, parent)
    , m_map(map)
    , m_back(new QPushButton(tr("Back"), this))
    , m_title(new CutLabel(this))
{
    m_back->setObjectName(QStringLiteral("usageMapBack"));
    setButtonRole(*m_back, ButtonRole::Link);
    m_title->setObjectName(QStringLiteral("usageMapTitle"));
    parts().setSpacing(4);
    parts().addWidget(m_back);
    parts().addWidget(m_title, 1);
    for (const QString &words : {tr("current"), tr("old"), tr("deleted"), tr("overhead")}) {
        auto *const colour = new QWidget(this);
        colour->setFixedSize(10, 10);
        colour->setAutoFillBackground(true);
        QLabel *const label = plainLabel(words, this);
        label->setForegroundRole(QPalette::PlaceholderText);
        label->setContentsMargins(0, 0, 4, 0);
        parts().addWidget(colour);
        parts().addWidget(label);
        m_legend.append({colour, label});
    }
    connect(m_back, &QPushButton::clicked, &map, [&map] {
        map.setFocus(Qt::OtherFocusReason);
        map.goBack();
    });
    connect(&map, &UsageTreemap::folderChanged, this, &UsageMapCaption::refresh);
    refresh();
}

void UsageMapCaption::changeEvent(QEvent *event)
{
    FrameRow::changeEvent(event);
    if (event->type() == QEvent::PaletteChange)
        refresh();
}

void UsageMapCaption::refresh()
{
    const UsageNode &folder = m_map.folder();
    m_back->setVisible(m_map.canGoBack());
    m_title->setText(folder.parent ? tr("Space in %1").arg(usageRowName(*folder.row))
                                   : tr("Space in all rows"));
    const UsageFigures &figures = folder.row->figures;
    const std::array sizes{figures.currentBytes, figures.oldBytes, figures.deletedBytes,
                           figures.overheadBytes};
    for (qsizetype part = 0; part < m_legend.size(); ++part) {
        const auto &[colour, label] = m_legend.at(part);
        QPalette fill;
        fill.setColor(QPalette::Window, UsageTreemap::colourOf(UsagePart(part), palette()));
        colour->setPalette(fill);
        const bool isSeen = sizes.at(size_t(part)) * 100 > figures.storedBytes();
        colour->setVisible(isSeen);
        label->setVisible(isSeen);
    }
}

} // namespace etcdscope
