// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/datadir/quorumguide.h"

#include "core/analysis/datadir/memberfiles.h"
#include "core/analysis/datadir/snapshotopening.h"
#include "core/connections/session/session.h"
#include "ui/analysis/datadir/restorecommandsview.h"
#include "ui/analysis/datadir/savesnapshotdialog.h"
#include "ui/analysis/datadir/survivorspage.h"
#include "ui/analysis/datadir/survivortext.h"
#include "ui/widgets/fields/filefield.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/sheets/question.h"

#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QStackedWidget>

#include <optional>
#include <utility>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

enum GuidePage { SafeWayPage, ComparisonPage, CommandsPage };

} // namespace

QuorumGuide::QuorumGuide(OpenTabs &openTabs, Session &session, QWidget *parent)
    : QDialog(parent)
    , m_openTabs(openTabs)
    , m_hasLeader(new MessageBar(this))
    , m_pages(new QStackedWidget(this))
    , m_survivors(new SurvivorsPage(openTabs, session, this))
    , m_title(makeSentences(u"quorumChosen"_s, this))
    , m_warning(new MessageBar(this))
    , m_commands(new RestoreCommandsView(openTabs, this))
    , m_back(new QPushButton(tr("&Back"), this))
    , m_next(new QPushButton(this))
{
    setObjectName(u"quorumGuide"_s);
    setWindowTitle(tr("Recover from Lost Quorum: %1").arg(session.name()));
    m_hasLeader->setObjectName(u"quorumHasLeader"_s);
    m_hasLeader->setClosable(false);
    m_pages->addWidget(newSafestOptionPage());
    m_pages->addWidget(inScrollArea(m_survivors, this));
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
    connect(m_back, &QPushButton::clicked, this, [this] { showPage(m_pages->currentIndex() - 1); });
    connect(m_next, &QPushButton::clicked, this, [this] {
        if (m_pages->currentIndex() == CommandsPage)
            readOrAskForDataDirectory();
        else
            showPage(m_pages->currentIndex() + 1);
    });
    connect(m_survivors, &SurvivorsPage::changed, this, &QuorumGuide::refresh);
    resize(940, 340);
    showPage(SafeWayPage);
}

QuorumGuide::~QuorumGuide()
{
    delete m_saveDialog;
}

QWidget *QuorumGuide::newSafestOptionPage()
{
    auto *const page = new QWidget(this);
    page->setObjectName(u"quorumSafeWay"_s);
    QVBoxLayout *const layout = newColumn(page, styleSpacing);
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
    add(tr("Safest: bring the lost members back"),
        tr("No data is lost. The cluster recovers by itself once a majority of members run with their data "
           "directories and can reach each other. Check for a full disk, an expired certificate or a network "
           "failure. A data directory can also be moved to a new host with the same peer address."));
    add(tr("If they are permanently lost: recover from one survivor"),
        tr("The cluster is rebuilt from one member's data. Writes that this member lacks are lost, even if "
           "they were acknowledged to clients, so compare the survivors first."));
    add(tr("Requirements"),
        tr("You can compare reachable members, data directories and their archives. Use the data directory "
           "if a member does not answer after a restart or requires signing in, which needs a quorum. This "
           "guide only reads, and runs no commands."));
    layout->addStretch();
    return page;
}

QWidget *QuorumGuide::newCommandsPage()
{
    auto *const page = new QWidget(this);
    makeBold(m_title);
    m_warning->setObjectName(u"quorumWarning"_s);
    m_warning->setClosable(false);
    QVBoxLayout *const layout = newColumn(page, styleSpacing);
    layout->addWidget(m_title);
    layout->addWidget(m_warning);
    layout->addWidget(m_commands, 1);
    return page;
}

/// Generates the commands only on entering their page, so they do not change while the user runs them.
void QuorumGuide::showPage(int page)
{
    m_opening.reset();
    if (page == CommandsPage) {
        const std::optional<size_t> chosen = m_survivors->selectedSurvivorIndex();
        if (!chosen)
            return;
        const SurvivorComparison &comparison = m_survivors->comparison();
        const Survivor &survivor = comparison.survivors[*chosen];
        m_title->setText(tr("Recover from %1").arg(SurvivorText::name(survivor)));
        m_warning->setMessage(Severity::Warning, SurvivorText::warning(comparison, *chosen));
        const bool hasOwnList = survivor.flaw == Survivor::Flaw::OtherCluster || comparison.isSplit;
        m_path = survivor.path;
        m_task = {.goal =
                      survivor.isForced ? RestoreTask::Goal::KeepSurvivor : RestoreTask::Goal::SaveSurvivor,
                  .members = hasOwnList ? survivor.members : comparison.members,
                  .memberId = survivor.memberId,
                  .version = survivor.version};
        m_commands->setTask(m_task);
    }
    m_pages->setCurrentIndex(page);
    if (page != SafeWayPage) // only the first page is short
        resize(size().expandedTo({0, 660}));
    m_next->setText(page == SafeWayPage      ? tr("&Compare Survivors")
                    : page == ComparisonPage ? tr("Show &Commands")
                                             : tr("&Save as Snapshot…"));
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
    m_next->setVisible(page != CommandsPage || m_task.goal == RestoreTask::Goal::SaveSurvivor);
    m_next->setEnabled(page != ComparisonPage || m_survivors->selectedSurvivorIndex());
    if (!m_survivors->hasLeader()) {
        m_hasLeader->dismiss();
    } else if (m_hasLeader->isHidden()) {
        m_hasLeader->showMessage(
            Severity::Warning, tr("The cluster has a leader, so it has a quorum. Do not force a new cluster "
                                  "now. A lost member can be removed and added again."));
    }
}

void QuorumGuide::readOrAskForDataDirectory()
{
    if (!m_path.isEmpty())
        return readFiles(m_path);
    QFileDialog *const dialog =
        newFileDialog(this, tr("Open Survivor's Data Directory"), QFileDialog::Directory);
    connect(dialog, &QFileDialog::fileSelected, this, &QuorumGuide::readFiles);
    dialog->open();
}

/// Applies the whole WAL, because its end may contain acknowledged writes whose commit was not stored yet.
void QuorumGuide::readFiles(const QString &path)
{
    m_warning->showMessage(Severity::Note, tr("Reading files…"));
    m_opening = std::make_unique<SnapshotOpening>(
        path, RecoveryChoice{.salvages = true, .apply = RecoveryChoice::Apply::All});
    connect(m_opening.get(), &SnapshotOpening::finished, this, &QuorumGuide::checkFiles);
}

void QuorumGuide::checkFiles()
{
    const std::unique_ptr<SnapshotOpening> opening = std::move(m_opening);
    const std::shared_ptr<const MemberFiles> files = opening->member();
    if (!files || files->memberId != m_task.memberId)
        return m_warning->showMessage(Severity::Critical,
                                      tr("That is not a readable data directory of this member."));
    if (files->isInUse)
        return m_warning->showMessage(Severity::Critical,
                                      tr("etcd is still running on these files. Stop it first."));
    m_warning->dismiss();
    if (shouldForceNewCluster(*files)) {
        m_warning->showMessage(Severity::Note,
                               tr("This member may have v2 keys, which a snapshot would lose. Its files are "
                                  "safe to use with --force-new-cluster, so follow these steps instead."));
        m_task.goal = RestoreTask::Goal::KeepSurvivor;
        m_commands->setTask(m_task);
        return refresh();
    }
    delete m_saveDialog;
    m_files = opening->services();
    if (!files->mayHaveV2Keys)
        return showSaveDialog();
    ask(*this,
        {.name = "quorumV2Question",
         .title = tr("Continue without v2 keys?"),
         .text = tr("This member may have v2 keys. A snapshot has only v3 keys, so the restored "
                    "cluster will lack them. They remain in the old data directory, which is kept."),
         .answers = {{tr("Continue Without v2 Keys"), "quorumWithoutV2", [this] { showSaveDialog(); }}}});
}

void QuorumGuide::showSaveDialog()
{
    m_saveDialog = new SaveSnapshotDialog(m_openTabs, *m_files.snapshot, m_jobs, this);
    m_saveDialog->setAttribute(Qt::WA_DeleteOnClose);
    m_saveDialog->open();
}

void showQuorumGuide(OpenTabs &openTabs, Session &session, QWidget *parent)
{
    auto *guide = parent->findChild<QuorumGuide *>(QString(), Qt::FindDirectChildrenOnly);
    if (!guide || guide->isHidden()) {
        delete guide; // a closed guide may still be waiting for deleteLater()
        guide = new QuorumGuide(openTabs, session, parent);
        guide->setAttribute(Qt::WA_DeleteOnClose);
    }
    guide->show();
    guide->raise();
    guide->activateWindow();
}

} // namespace etcdscope
