// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/datadir/restorecommandsview.h"

#include "core/client/net/clusteridentity.h"
#include "core/commands/restoredmembers.h"
#include "core/connections/session/session.h"
#include "ui/analysis/datadir/restoresteptext.h"
#include "ui/text/keytext.h"
#include "ui/widgets/accessibility/announce.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/opentabs.h"

#include <QClipboard>
#include <QComboBox>
#include <QGuiApplication>
#include <QLabel>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>

#include <algorithm>
#include <utility>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

QPlainTextEdit *newCommandBox(const QString &commands, QWidget *parent)
{
    constexpr int margin = 6;
    auto *const box = new QPlainTextEdit(commands, parent);
    box->setObjectName(u"restoreCommands"_s);
    box->setFont(monospaceFont());
    box->setLayoutDirection(Qt::LeftToRight);
    box->setReadOnly(true);
    box->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    box->setTabChangesFocus(true);
    box->setLineWrapMode(QPlainTextEdit::NoWrap);
    box->document()->setDocumentMargin(margin);
    const int lines = std::min(box->blockCount(), 30);
    box->setFixedHeight(lines * (box->fontMetrics().lineSpacing() + 1) + 2 * (margin + box->frameWidth()) +
                        box->horizontalScrollBar()->sizeHint().height());
    return box;
}

} // namespace

RestoreCommandsView::RestoreCommandsView(OpenTabs &openTabs, QWidget *parent)
    : QWidget(parent)
    , m_openTabs(openTabs)
    , m_installation(new QComboBox(this))
    , m_members(new QPushButton(tr("Members to Restore"), this))
    , m_note(makeSentences(u"restoreNote"_s, this))
    , m_steps(inScrollArea(nullptr, this))
{
    setObjectName(u"restoreCommandsView"_s);
    m_installation->setObjectName(u"restoreInstallation"_s);
    m_installation->setAccessibleName(tr("Installation"));
    // The items are in the order of the enum Installation.
    m_installation->addItems({tr("Plain etcd"), u"kubeadm"_s, u"k3s"_s, u"RKE2"_s});
    QLabel *const label = plainLabel(tr("Installation:"), this);
    label->setBuddy(m_installation);
    m_members->setObjectName(u"restoreMembers"_s);
    m_members->setAccessibleName(m_members->text());
    m_members->setAutoDefault(false);
    m_members->setMenu(new QMenu(m_members));
    m_steps->setObjectName(u"restoreSteps"_s);

    auto *const choice = new QHBoxLayout;
    choice->addWidget(label);
    choice->addWidget(m_installation);
    choice->addWidget(m_members);
    choice->addStretch();
    QVBoxLayout *const layout = newColumn(this, styleSpacing);
    layout->addLayout(choice);
    layout->addWidget(m_note);
    layout->addWidget(m_steps, 1);
    setFirstFocus(*this, m_installation);
    connect(m_installation, &QComboBox::currentIndexChanged, this, &RestoreCommandsView::showSteps);
}

void RestoreCommandsView::setTask(const RestoreTask &task)
{
    m_task = task;
    m_members->menu()->clear();
    for (const Member &member : distinctMembers(task)) {
        const QString text = shortName((member.name + u' ' + member.peerUrls.first()).trimmed().toUtf8());
        QAction *const action = m_members->menu()->addAction(withPlainAmpersands(text));
        action->setData(member.id);
        action->setCheckable(true);
        action->setChecked(getsSnapshot(member, task));
        connect(action, &QAction::triggered, this, [this, action] { chooseMembers(*action); });
    }
    showSteps();
}

void RestoreCommandsView::chooseMembers(QAction &toggled)
{
    QList<quint64> ids;
    for (const QAction *action : m_members->menu()->actions()) {
        if (action->isChecked())
            ids += action->data().toULongLong();
    }
    if (ids.isEmpty()) // at least one member must stay checked
        return toggled.setChecked(true);
    m_task.restoredIds = ids;
    m_task.token = freshClusterToken();
    showSteps();
}

void RestoreCommandsView::showSteps()
{
    const auto installation = Installation(m_installation->currentIndex());
    m_note->setText(RestoreStepText::generalAdvice(installation));
    std::vector<Member> restored = distinctMembers(m_task);
    std::erase_if(restored, [this](const Member &member) { return !getsSnapshot(member, m_task); });
    for (const Session *const session : m_openTabs.sessions())
        session->identity().expect(restoredClusterId(restored, m_task.token));
    m_members->setVisible(m_task.goal == RestoreTask::Goal::RestoreSnapshot &&
                          m_members->menu()->actions().size() > 1 &&
                          (installation == Installation::Plain || installation == Installation::Kubeadm));
    auto *const page = new QWidget;
    auto *const layout = new QVBoxLayout(page);
    layout->setContentsMargins(0, 0, 8, 0);
    layout->setSpacing(4);
    int number = 0;
    for (const RestoreStep &step : restoreSteps(m_task, installation)) {
        const RestoreStepText text = RestoreStepText::of(step, m_task, installation);
        QLabel *const title = makeSentences(u"restoreStepTitle"_s, page);
        title->setText(tr("%1. %2", "the number and the title of a step").arg(++number).arg(text.title));
        makeBold(title);
        QLabel *const advice = makeSentences(u"restoreStepAdvice"_s, page);
        advice->setText(text.advice);
        advice->setTextInteractionFlags(Qt::TextSelectableByMouse);
        auto *const head = new QHBoxLayout;
        head->addWidget(title, 1);
        layout->addSpacing(8);
        layout->addLayout(head);
        layout->addWidget(advice);
        advice->setHidden(text.advice.isEmpty());
        if (step.commands.isEmpty())
            continue;
        auto *const copy = new QPushButton(glyphIcon(Glyph::Copy), tr("Copy Step %1").arg(number), page);
        copy->setObjectName(u"restoreCopy"_s);
        copy->setAccessibleName(copy->text());
        copy->setAutoDefault(false);
        connect(copy, &QPushButton::clicked, this, [copy, commands = step.commands] {
            QGuiApplication::clipboard()->setText(commands);
            copy->setIcon(glyphIcon(Glyph::Check));
            announce(*copy, tr("Commands copied"));
        });
        head->addWidget(copy);
        QPlainTextEdit *const box = newCommandBox(step.commands, page);
        box->setAccessibleName(title->text());
        layout->addWidget(box);
    }
    layout->addStretch();
    m_steps->setWidget(page);
    page->setAutoFillBackground(false);
    // Qt appends new widgets to the end of the window's tab order. Move them to just after m_members.
    QWidget *before = m_members;
    for (QWidget *const part : page->findChildren<QWidget *>(Qt::FindDirectChildrenOnly)) {
        if (part->focusPolicy() & Qt::TabFocus)
            setTabOrder(std::exchange(before, part), part);
    }
}

} // namespace etcdscope
