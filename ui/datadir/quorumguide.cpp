// SPDX-License-Identifier: Apache-2.0
#include "ui/datadir/quorumguide.h"

#include "core/session/session.h"
#include "ui/datadir/restorecommandsview.h"
#include "ui/datadir/survivorspage.h"
#include "ui/datadir/survivortext.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QStackedWidget>
#include <QVBoxLayout>

#include <optional>
#include <utility>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

enum GuidePage { SafeWayPage, ComparisonPage, CommandsPage };

} // namespace

QuorumGuide::QuorumGuide(Session &session, QWidget *parent)
    : QDialog(parent)
    , m_hasLeader(new MessageBar(this))
    , m_pages(new QStackedWidget(this))
    , m_survivors(new SurvivorsPage(session, this))
    , m_title(makeSentences(u"quorumChosen"_s, this))
    , m_warning(new MessageBar(this))
    , m_commands(new RestoreCommandsView(this))
    , m_back(new QPushButton(tr("&Back"), this))
    , m_next(new QPushButton(this))
{
    setObjectName(u"quorumGuide"_s);
    setWindowTitle(tr("Recover from Lost Quorum: %1").arg(session.name()));
    m_hasLeader->setObjectName(u"quorumHasLeader"_s);
    m_hasLeader->setClosable(false);
    auto *const scroller = new QScrollArea(this);
    scroller->setFrameShape(QFrame::NoFrame);
    scroller->setFocusPolicy(Qt::NoFocus);
    scroller->setWidgetResizable(true);
    scroller->setWidget(m_survivors);
    m_pages->addWidget(newSafeWayPage());
    m_pages->addWidget(scroller);
    m_pages->addWidget(newCommandsPage());

    auto *const close = new QPushButton(tr("Close"), this);
    auto *const buttons = new QHBoxLayout;
    buttons->addStretch();
    for (const auto &[button, name] :
         {std::pair{m_back, "quorumBack"}, {m_next, "quorumNext"}, {close, "quorumClose"}}) {
        button->setObjectName(QLatin1String(name));
        button->setAccessibleName(withoutMnemonic(button->text()));
        buttons->addWidget(button);
    }
    m_next->setDefault(true);
    auto *const layout = new QVBoxLayout(this);
    layout->addWidget(m_hasLeader);
    layout->addWidget(m_pages, 1);
    layout->addLayout(buttons);

    connect(close, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_back, &QPushButton::clicked, this, [this] { turnTo(m_pages->currentIndex() - 1); });
    connect(m_next, &QPushButton::clicked, this, [this] { turnTo(m_pages->currentIndex() + 1); });
    connect(m_survivors, &SurvivorsPage::changed, this, &QuorumGuide::refresh);
    resize(940, 660);
    turnTo(SafeWayPage);
}

QWidget *QuorumGuide::newSafeWayPage()
{
    auto *const page = new QWidget(this);
    page->setObjectName(u"quorumSafeWay"_s);
    auto *const layout = new QVBoxLayout(page);
    layout->setContentsMargins(0, 0, 0, 0);
    const auto add = [&](const QString &title, const QString &text) {
        QLabel *const head = makeSentences(u"quorumHeading"_s, page);
        head->setText(title);
        makeBold(head);
        QLabel *const body = makeSentences(u"quorumAdvice"_s, page);
        body->setText(text);
        layout->addWidget(head);
        layout->addWidget(body);
        layout->addSpacing(16);
    };
    add(tr("The safe way: bring the lost members back"),
        tr("That loses nothing. When a majority runs with its data directories and reaches each other, the "
           "cluster recovers by itself. Look for a full disk, an expired certificate or a broken network. A "
           "data directory can also be moved to a new host with the same peer address."));
    add(tr("If they are gone for good: go on from one survivor"),
        tr("One member becomes a cluster of its own, and the others join it without their data. Whatever "
           "that "
           "member lacks is lost, even if clients were told of success. So compare the survivors first."));
    add(tr("What the comparison needs"),
        tr("It takes members that still answer, data directories, and archives of them. A member that was "
           "restarted without a quorum may not answer, and signing in needs a quorum: use the data directory "
           "then. This guide only reads, and runs no command."));
    layout->addStretch();
    return page;
}

QWidget *QuorumGuide::newCommandsPage()
{
    auto *const page = new QWidget(this);
    makeBold(m_title);
    m_warning->setObjectName(u"quorumWarning"_s);
    m_warning->setClosable(false);
    auto *const layout = new QVBoxLayout(page);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_title);
    layout->addWidget(m_warning);
    layout->addWidget(m_commands, 1);
    return page;
}

/// The commands are made here alone, so that they do not change while the user follows them.
void QuorumGuide::turnTo(int page)
{
    if (page == CommandsPage) {
        const std::optional<size_t> chosen = m_survivors->chosen();
        if (!chosen)
            return;
        const SurvivorComparison &comparison = m_survivors->comparison();
        const Survivor &survivor = comparison.survivors[*chosen];
        m_title->setText(tr("Go on from %1").arg(SurvivorText::name(survivor)));
        if (const QString warning = SurvivorText::warning(comparison, *chosen); warning.isEmpty())
            m_warning->dismiss();
        else
            m_warning->showMessage(Severity::Warning, warning);
        const bool hasOwnList = survivor.flaw == Survivor::Flaw::OtherCluster || comparison.isSplit;
        m_commands->setTask({.goal = RestoreTask::Goal::KeepSurvivor,
                             .members = hasOwnList ? survivor.members : comparison.members,
                             .memberId = survivor.memberId,
                             .version = survivor.version});
    }
    m_pages->setCurrentIndex(page);
    m_next->setText(page == SafeWayPage ? tr("&Compare the Survivors") : tr("Show the &Commands"));
    m_next->setAccessibleName(withoutMnemonic(m_next->text()));
    refresh();
    QWidget *const first = page == SafeWayPage      ? static_cast<QWidget *>(m_next)
                           : page == ComparisonPage ? static_cast<QWidget *>(m_survivors)
                                                    : m_commands;
    first->setFocus(Qt::OtherFocusReason);
}

void QuorumGuide::refresh()
{
    const int page = m_pages->currentIndex();
    m_back->setVisible(page != SafeWayPage);
    m_next->setVisible(page != CommandsPage);
    m_next->setEnabled(page == SafeWayPage || m_survivors->chosen());
    if (!m_survivors->hasLeader()) {
        m_hasLeader->dismiss();
    } else if (m_hasLeader->isHidden()) {
        m_hasLeader->showMessage(
            Severity::Warning, tr("The cluster has a leader, so it has a quorum. Do not force a new cluster "
                                  "now. A lost member can be removed and added again."));
    }
}

void showQuorumGuide(Session &session, QWidget *parent)
{
    auto *guide = parent->findChild<QuorumGuide *>(QString(), Qt::FindDirectChildrenOnly);
    if (!guide || guide->isHidden()) {
        delete guide; // it was closed, and waits for its end
        guide = new QuorumGuide(session, parent);
        guide->setAttribute(Qt::WA_DeleteOnClose);
    }
    guide->show();
    guide->raise();
    guide->activateWindow();
}

} // namespace etcdscope
