// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/page/snapshotworkspace.h"

#include "core/analysis/datadir/lonefile.h"
#include "core/analysis/datadir/memberfiles.h"
#include "core/analysis/timeline/sessionobservers.h"
#include "core/base/printable.h"
#include "core/connections/session/link.h"
#include "core/connections/session/session.h"
#include "ui/analysis/datadir/memberfilespage.h"
#include "ui/analysis/datadir/quorumguide.h"
#include "ui/analysis/datadir/restorecommandsview.h"
#include "ui/analysis/datadir/savesnapshotdialog.h"
#include "ui/analysis/datadir/statuspanel.h"
#include "ui/analysis/datadir/whattodopage.h"
#include "ui/analysis/report/savereport.h"
#include "ui/kubernetes/objectchecktool.h"
#include "ui/text/datadir/losstext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/layout/formlayout.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/layout/pagestack.h"
#include "ui/widgets/lists/groupedlist.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/backbutton.h"
#include "ui/workspace/itempage.h"
#include "ui/workspace/pageframe.h"

#include <QAction>
#include <QDateTime>
#include <QDir>
#include <QKeyEvent>
#include <QLabel>
#include <QPointer>
#include <QPushButton>
#include <QToolButton>

#include <algorithm>

namespace etcdscope {

SnapshotWorkspace::SnapshotWorkspace(OpenTabs &openTabs, Session &session, SessionObservers &observers,
                                     ActionRegistry &registry, QWidget *parent)
    : Workspace(parent)
    , m_openTabs(openTabs)
    , m_link(*session.firstLink())
    , m_files(memberFilesOf(session.snapshot()))
    , m_showUsage(registry.add(this, {.id = "maintenance.space",
                                      .text = tr("Sho&w Usage"),
                                      .group = tr("Snapshot"),
                                      .effect = ActionRegistry::Effect::Reads}))
    , m_saveReport(registry.add(this, {.id = "timeline.saveReport",
                                       .text = tr("Save &Report…"),
                                       .group = tr("Snapshot"),
                                       .effect = ActionRegistry::Effect::Reads}))
    , m_saveSnapshot(registry.add(this, {.id = "snapshot.saveAs",
                                         .text = tr("&Save as Snapshot…"),
                                         .group = tr("Snapshot"),
                                         .effect = ActionRegistry::Effect::Reads}))
    , m_showCommands(
          registry.add(this, {.id = "snapshot.restoreCommands",
                              .text = m_files ? tr("Member Replacement &Commands") : tr("Restore &Commands"),
                              .group = tr("Snapshot")}))
    , m_back(new QAction(glyphIcon(Glyph::Cluster),
                         m_files ? tr("Back to the Data Directory") : tr("Back to the Snapshot"), this))
    , m_pages(new PageStack(this))
{
    setObjectName(QStringLiteral("snapshotWorkspace"));
    ActionRegistry::offerOnAllPages({m_showUsage, m_saveReport, m_saveSnapshot, m_showCommands});
    m_showUsage->setIcon(glyphIcon(Glyph::Usage));
    m_saveReport->setIcon(glyphIcon(Glyph::Download));
    m_showCommands->setIcon(glyphIcon(Glyph::Undo));
    framePage(*this, {.content = m_pages});
    m_back->setObjectName(QStringLiteral("snapshotBack"));
    m_objectCheck = new ObjectCheckTool(session, observers.apiServerPrefixes(session.firstLink()->keys()),
                                        registry, m_back, *this);
    if (m_files)
        addMemberPages(session, *observers.outcomeMatching(), registry, buildOverview());
    else
        m_pages->addWidget(buildOverview());

    connect(m_saveSnapshot, &QAction::triggered, this,
            [this, &session] { saveAsSnapshot(m_openTabs, session, this); });
    connect(m_showCommands, &QAction::triggered, this, &SnapshotWorkspace::showCommands);
    connect(m_back, &QAction::triggered, this, [this] { showPage(m_pages->widget(0)); });
    connect(m_objectCheck, &ObjectCheckTool::pageRequested, this, &SnapshotWorkspace::showPage);
    connect(m_showUsage, &QAction::triggered, this, [this] { emit itemRequested(ToUsage()); });
    connect(m_saveReport, &QAction::triggered, this,
            [this, &session, &observers] { saveReport(m_openTabs, session, observers, {}, this); });
    m_listing = m_link.members()->list().then(this, [this](Result<std::vector<Member>> members) {
        if (m_files)
            m_members = m_files->members;
        else if (members)
            m_members = std::move(*members);
        m_list->setNumberedRows(m_members.size());
        // The file tells the minor version only.
        if (m_link.snapshot()->facts().clusterVersion.startsWith("3.5.") &&
            std::ranges::any_of(m_members, [this](const Member &one) {
                return one.isLearner && (!m_files || one.name.isEmpty());
            }))
            m_learnerNote->setText(
                tr("A learner in this list may have been a voter. etcd 3.5 before 3.5.20 does "
                   "not record a promotion in its database, and the file does not tell "
                   "which 3.5 wrote it."));
    });
}

void SnapshotWorkspace::addMemberPages(Session &session, OutcomeMatching &matching, ActionRegistry &registry,
                                       QWidget *overview)
{
    const auto add = [&](const char *id, const QString &text) {
        return registry.add(this, {.id = id, .text = text, .group = tr("Snapshot")});
    };
    const auto registered = [&registry](const char *id, const QObject *owner) {
        QList<QAction *> actions = registry.actions();
        actions.removeIf(
            [&](const QAction *one) { return ActionRegistry::idOf(one) != id || one->parent() != owner; });
        return actions;
    };
    QAction *const whatToDo = add("datadir.whatToDo", tr("How to Fi&x"));
    QAction *const details = add("datadir.details", tr("&Metadata and Members"));
    QAction *const guide = add("datadir.recoverQuorum", tr("Recover from Lost &Quorum…"));
    ActionRegistry::offerOnAllPages({whatToDo, details, guide});
    whatToDo->setIcon(glyphIcon(Glyph::Information, Tone::Muted));
    ActionRegistry::setUnavailableIf(
        m_showCommands, {{m_files->members.size() < 2, tr("These files name no other member.")}});

    QList<QAction *> more{details, m_showUsage};
    more += registered("objects.check", this);
    more += {m_saveSnapshot, m_showCommands, guide};
    m_memberPage = new MemberFilesPage(
        m_openTabs, session, matching, registry,
        {.whatToDo = whatToDo, .saveReport = m_saveReport, .saveSnapshot = m_saveSnapshot, .more = more},
        this);
    QList<QAction *> ways{m_showCommands, guide, m_saveSnapshot};
    if (m_files->faults.empty()) // the server's own log may know why it does not start
        ways = registered("file.openFile", window()) + ways;
    m_pages->addWidget(m_memberPage);
    m_pages->addWidget(overview);

    // Made on request, because laying out its texts would lengthen the UI stall of a new tab.
    connect(whatToDo, &QAction::triggered, this, [this, ways, steps = QPointer<QWidget>()]() mutable {
        if (!steps)
            steps = withHead(tr("How to Fix"), newWhatToDo(*m_files, ways, this));
        showPage(steps);
    });
    connect(details, &QAction::triggered, this, [this, overview] { showPage(overview); });
    connect(guide, &QAction::triggered, this,
            [this, &session] { showQuorumGuide(m_openTabs, session, this); });
    connect(m_memberPage, &MemberFilesPage::messageRequested, this, &Workspace::messageRequested);
}

void SnapshotWorkspace::showCommands()
{
    if (!m_commands) {
        m_commands = new RestoreCommandsView(m_openTabs, this);
        m_commands->setContentsMargins(16, 12, 16, 12);
        m_pages->addWidget(withHead(ActionRegistry::plainTextOf(m_showCommands), m_commands));
    }
    const SnapshotFacts &facts = m_link.snapshot()->facts();
    RestoreTask task{.members = m_files ? m_files->members : m_members,
                     .version = m_files ? m_files->version : facts.clusterVersion,
                     .alarms = facts.alarms};
    if (m_files) {
        task.goal = RestoreTask::Goal::ReplaceMember;
        task.memberId = m_files->memberId;
    } else {
        task.snapshotPath = pathOnMember(facts.path);
        task.hasChecksum = m_link.snapshot()->checksum() != SnapshotInfo::Checksum::Absent;
        task.packing = facts.packing;
        task.nameInArchive = facts.nameInArchive;
    }
    m_commands->setTask(task);
    showPage(m_commands->parentWidget());
}

QWidget *SnapshotWorkspace::withHead(const QString &title, QWidget *body)
{
    auto *const page = new QWidget(this);
    auto *const head = new FrameRow(FrameRow::Kind::Head, page);
    auto *const label = new CutLabel(head);
    label->setText(title);
    makeBold(label);
    QToolButton *const back = newBackButton(m_back, head);
    head->parts().setContentsMargins(8, 0, 8, 1);
    head->parts().addWidget(back);
    head->parts().addWidget(label, 1);
    framePage(*page, {.header = head, .content = body});
    orderTabsByLayout(*page);
    setFirstFocus(*page, back);
    return page;
}

/// Says why etcd would not restore the file as it is. Hidden for a whole snapshot.
QWidget *SnapshotWorkspace::buildLoss(QWidget *parent)
{
    auto *const panel = new StatusPanel(QStringLiteral("snapshotLoss"), StatusPanel::Form::Banner, parent);
    panel->horizontalLayout().addSpacing(8);
    panel->horizontalLayout().addWidget(newActionButton(m_saveSnapshot, panel));
    const auto update = [this, panel] {
        const std::optional<DatabaseLoss> &loss = m_link.snapshot()->facts().loss;
        const SnapshotInfo::Checksum checksum = m_link.snapshot()->checksum();
        const bool isCut = hasCutChecksum(*m_link.snapshot());
        const bool differs = checksum == SnapshotInfo::Checksum::Differs;
        const qint64 extraBytes = bytesAfterChecksum(*m_link.snapshot());
        const bool isDamaged = loss || isCut || differs || extraBytes > 0;
        if (loss)
            panel->setContent({.glyph = Glyph::Warning,
                               .tone = Tone::Warning,
                               .title = LossText::headline(*loss, m_files.get()),
                               .sentence = LossText::shownKeys(*loss),
                               .note = LossText::keyCertaintyExplanation(*loss) + u'\n' +
                                       LossText::details(*loss).join(u' ')});
        else if (isDamaged)
            panel->setContent({.glyph = Glyph::Warning,
                               .tone = Tone::Warning,
                               .title = tr("etcd will not restore this file."),
                               .sentence = isCut ? LossText::cutChecksum()
                                           : !differs
                                               ? LossText::extraBytes(extraBytes)
                                               : tr("A new snapshot would have its keys as they are here, "
                                                    "and some may be wrong.")});
        else
            panel->setContent({.title = tr("This is a database file, not a snapshot."),
                               .sentence = tr("Save it as a snapshot to get a file with a checksum.")});
        panel->setVisible(isDamaged || (!m_files && checksum == SnapshotInfo::Checksum::Absent));
        if (!m_files)
            ActionRegistry::setUnavailableIf(
                m_showCommands, {{isDamaged, tr("This file is damaged. Save it as a new snapshot first.")}});
    };
    connect(m_link.snapshot(), &SnapshotInfo::checked, panel, update);
    update();
    return panel;
}

QWidget *SnapshotWorkspace::buildOverview()
{
    auto *const page = new QWidget(this);
    auto *const head = new FrameRow(FrameRow::Kind::Head, page);
    auto *const title = new CutLabel(head);
    title->setObjectName(QStringLiteral("snapshotFileTitle"));
    title->setText(QDir::toNativeSeparators(m_link.snapshot()->facts().path));
    makeBold(title);
    if (m_files) {
        head->parts().setContentsMargins(8, 0, 8, 1);
        head->parts().insertWidget(0, newBackButton(m_back, head));
    }
    head->parts().addWidget(title, 1);
    head->parts().addWidget(newHeadButton(m_showUsage, head));
    head->parts().addWidget(newHeadButton(m_saveReport, head));
    if (!m_files)
        head->parts().addWidget(newHeadButton(m_showCommands, head));

    auto *const section = new FrameRow(FrameRow::Kind::Section, page);
    auto *const caption = new CutLabel(section);
    caption->setObjectName(QStringLiteral("snapshotMembersTitle"));
    caption->setText(tr("Members listed in the file. Etcdscope does not contact them."));
    section->parts().addWidget(caption, 1);
    m_learnerNote = new NoteLine(Glyph::Information, QStringLiteral("snapshotLearners"), page);
    m_learnerNote->setContentsMargins(12, 4, 12, 4);
    m_list = new GroupedList({{tr("Member")}, {tr("Role"), 10}, {tr("Client URLs")}, {tr("Peer URLs")}},
                             GroupedList::Lines::Two, std::bind_front(&SnapshotWorkspace::cell, this), page);
    m_list->setObjectName(QStringLiteral("snapshotMembers"));
    m_list->setAccessibleName(tr("Members"));
    setFirstFocus(*page, m_list);

    auto *const content = new QWidget(page);
    QVBoxLayout *const layout = newColumn(content);
    layout->addWidget(buildLoss(page));
    layout->addWidget(buildFacts(page));
    layout->addWidget(m_objectCheck->newOffer(page));
    layout->addWidget(newLine(page));
    layout->addWidget(section);
    layout->addWidget(m_learnerNote);
    layout->addWidget(m_list, 1);
    framePage(*page, {.header = head, .content = content});
    return page;
}

QWidget *SnapshotWorkspace::buildFacts(QWidget *parent)
{
    const SnapshotFacts &facts = m_link.snapshot()->facts();
    auto *const part = new QWidget(parent);
    auto *const form = new FormLayout(part);
    form->setContentsMargins(16, 12, 16, 12);
    const auto add = [part, form](const QString &title, const char *name, const QString &text) {
        QLabel *const label = makeSentences(QLatin1String(name), part);
        label->setText(text);
        form->addRow(plainLabel(title, part), label);
        return label;
    };

    add(tr("File"), "snapshotFileSize",
        tr("%1, last written %2")
            .arg(formatSize(facts.packing.isEmpty() ? facts.fileSize : facts.packedSize),
                 formatExactTime(QDateTime::fromMSecsSinceEpoch(facts.modified))));
    if (!facts.packing.isEmpty())
        add(tr("Compression"), "snapshotPacking",
            tr("%1, %2 uncompressed. Extract it before restoring it with etcdutl.", "gzip, a size")
                .arg(facts.packing, formatSize(facts.fileSize)));
    if (!facts.nameInArchive.isEmpty())
        add(tr("Archive entry"), "snapshotNameInArchive", printable(facts.nameInArchive.right(200).toUtf8()));
    QLabel *const checksum = add(tr("Checksum"), "snapshotChecksum", checksumText());
    connect(m_link.snapshot(), &SnapshotInfo::checked, this,
            [this, checksum] { checksum->setText(checksumText()); });
    const QString newest = formatNumber(facts.position.value);
    add(tr("Revisions"), "snapshotRevisions",
        facts.loss && facts.versions == 0 ? tr("None could be read.")
        : facts.loss ? tr("The newest that could be read is %1. The history may be incomplete.").arg(newest)
        : facts.compacted.isValid()
            ? tr("%1 to %2. Older ones are compacted.").arg(formatNumber(facts.compacted.value), newest)
            : tr("1 to %1. Nothing is compacted.").arg(newest));
    add(tr("Puts and deletions"), "snapshotVersions", formatNumber(facts.versions));
    if (!facts.clusterVersion.isEmpty())
        add(tr("Cluster version"), "snapshotClusterVersion", printable(facts.clusterVersion));
    if (facts.appliedIndex > 0)
        add(tr("Raft applied index"), "snapshotIndex", formatNumber(facts.appliedIndex));
    QStringList alarms;
    for (size_t i = 0; i < std::min<size_t>(facts.alarms.size(), 10); ++i)
        alarms += tr("%1 of the member %2")
                      .arg(printable(facts.alarms[i].kind), QString::number(facts.alarms[i].memberId, 16));
    if (!alarms.isEmpty())
        add(tr("Alarms"), "snapshotAlarms", alarms.join(tr(", ")));
    return part;
}

QString SnapshotWorkspace::checksumText() const
{
    if (hasCutChecksum(*m_link.snapshot()))
        return tr("The SHA-256 is truncated, so it could not be checked.");
    const SnapshotFacts &facts = m_link.snapshot()->facts();
    switch (m_link.snapshot()->checksum()) {
    case SnapshotInfo::Checksum::Absent:
        if (facts.loss && facts.loss->missingBytes > 0 && !facts.isDataDirectory)
            return LossText::lostChecksum();
        return tr("The file has none. That is usual for the database of a member.");
    case SnapshotInfo::Checksum::Checking:
        return tr("Verifying SHA-256…");
    case SnapshotInfo::Checksum::Fits:
        return tr("The SHA-256 matches.");
    case SnapshotInfo::Checksum::Differs:
        return tr("The SHA-256 does not match. The file is damaged.");
    case SnapshotInfo::Checksum::Unreadable:
        break;
    }
    return tr("The SHA-256 could not be checked.");
}

ListCell SnapshotWorkspace::cell(const QByteArray &row, int column) const
{
    const Member &member = m_members.at(row.toULongLong());
    if (column == 0)
        return {.text = member.name.isEmpty() ? tr("no name") : shortName(member.name.toUtf8()),
                .second = QString::number(member.id, 16)};
    if (column == 1)
        return {member.isLearner ? tr("learner") : tr("voter")};
    const QStringList &addresses = column == 2 ? member.clientUrls : member.peerUrls;
    if (addresses.isEmpty()) // etcd 3.5 keeps the client addresses outside of the database
        return {.text = tr("not in the file"), .tone = Tone::Muted};
    return {.text = shortName(addresses.value(0).toUtf8()),
            .second = shortName(addresses.mid(1).join(u' ').toUtf8()),
            .isFixed = true};
}

void SnapshotWorkspace::focusFirst()
{
    m_pages->currentWidget()->setFocus(Qt::OtherFocusReason);
}

void SnapshotWorkspace::showJob(const Job &job)
{
    if (job.type() == Job::Type::Snapshot)
        return m_saveSnapshot->trigger();
    showPage(m_objectCheck->page() ? m_objectCheck->page() : m_pages->widget(0));
}

void SnapshotWorkspace::showItem(const Destination &destination)
{
    const auto *const to = std::get_if<ToWalEntry>(&destination);
    if (!m_memberPage || !to)
        return;
    showPage(m_memberPage);
    m_memberPage->showRow(to->row);
}

bool SnapshotWorkspace::isInFront(const QWidget &part) const
{
    return !m_memberPage || !m_memberPage->isAncestorOf(&part) || m_pages->currentWidget() == m_memberPage;
}

void SnapshotWorkspace::bringToFront(const QWidget &part)
{
    if (!isInFront(part))
        showPage(m_memberPage);
}

void SnapshotWorkspace::showPage(QWidget *page)
{
    if (m_pages->indexOf(page) < 0) {
        m_pages->addWidget(page);
        orderTabsByLayout(*this);
    }
    m_pages->setCurrentWidget(page);
    emit frontChanged();
    focusFirst();
}

void SnapshotWorkspace::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape && m_pages->currentIndex() > 0)
        showPage(m_pages->widget(0));
    else
        Workspace::keyPressEvent(event);
}

} // namespace etcdscope
