// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/datadir/whattodopage.h"

#include "ui/analysis/datadir/memberfilespage.h"
#include "ui/analysis/datadir/statuspanel.h"
#include "ui/text/datadir/membertext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/itempage.h"
#include "ui/workspace/pageframe.h"

#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QStringList>

namespace etcdscope {

namespace {

/// Adds a fault and its steps to `column`. `said` collects the steps shown so far, so that none is repeated.
void addFaultWithSteps(QVBoxLayout &column, const MemberFaultText &fault, QStringList &said)
{
    QWidget *const parent = column.parentWidget();
    auto *const panel = new StatusPanel(QStringLiteral("memberFault"), StatusPanel::Form::Banner, parent);
    panel->setContent({.glyph = statusGlyph(fault.tone()),
                       .tone = fault.tone(),
                       .title = fault.headline,
                       .sentence = fault.etcdWords,
                       .note = fault.detail});
    column.addWidget(panel);
    for (const QString &step : fault.steps) {
        if (said.contains(step))
            continue;
        said += step;
        const qsizetype number = fault.numbered.indexOf(step) + 1;
        QLabel *const sign = plainLabel(number > 0 ? QStringLiteral("%1.").arg(number) : QString(), parent);
        sign->setObjectName(QStringLiteral("memberFaultNumber"));
        sign->setFixedWidth(24);
        QLabel *const label = makeSentences(QStringLiteral("memberFaultStep"), parent);
        label->setText(step);
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
        label->setAlignment(Qt::AlignLeading | Qt::AlignTop);
        sign->setAlignment(label->alignment());
        auto *const row = new QHBoxLayout;
        row->setContentsMargins(16, 8, 16, 0);
        row->addWidget(sign);
        row->addWidget(label, 1);
        column.addLayout(row);
    }
    column.addSpacing(16);
}

} // namespace

QWidget *newWhatToDo(const MemberFiles &files, const QList<QAction *> &actions, QWidget *parent)
{
    auto *const page = new QWidget(parent);
    page->setObjectName(QStringLiteral("whatToDo"));
    auto *const content = new QWidget(page);
    content->setBackgroundRole(QPalette::Base);
    QVBoxLayout *const column = newColumn(content);
    const std::vector<MemberFaultText> faults = MemberFilesText::faults(files);
    QStringList said;
    if (faults.empty())
        addFaultWithSteps(*column, MemberFilesText::verdict(files), said);
    for (const MemberFaultText &fault : faults)
        addFaultWithSteps(*column, fault, said);
    column->addStretch(1);

    QScrollArea *const area = inScrollArea(content, page);
    area->setObjectName(QStringLiteral("memberFaults"));
    area->setAccessibleName(MemberFilesPage::tr("How to Fix"));
    area->setFocusPolicy(Qt::StrongFocus); // so that the keyboard can scroll the area
    setFirstFocus(*page, area);
    auto *const buttons = new FrameRow(FrameRow::Kind::Actions, page);
    buttons->parts().addStretch(1);
    for (QAction *action : actions)
        buttons->parts().addWidget(newActionButton(action, page));

    framePage(*page, {.content = area, .footer = buttons});
    return page;
}

} // namespace etcdscope
