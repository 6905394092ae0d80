// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/snapshotworkspace.h"

#include "core/base/printable.h"
#include "core/session/link.h"
#include "core/session/session.h"
#include "ui/objects/objectchecktool.h"
#include "ui/report/savereport.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/format.h"
#include "ui/widgets/formlayout.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/groupedlist.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/pagestack.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/taborder.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/itempage.h"
#include "ui/workspace/keytext.h"

#include <QAction>
#include <QDateTime>
#include <QDir>
#include <QKeyEvent>
#include <QLabel>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

namespace etcdscope {

SnapshotWorkspace::SnapshotWorkspace(Session &session, ActionRegistry &registry, QWidget *parent)
    : Workspace(parent)
    , m_link(*session.firstLink())
    , m_showUsage(registry.add(this, {.id = "maintenance.space",
                                      .text = tr("Sho&w Usage"),
                                      .group = tr("Snapshot"),
                                      .effect = ActionRegistry::Effect::Reads}))
    , m_saveReport(registry.add(this, {.id = "timeline.saveReport",
                                       .text = tr("Save &Report…"),
                                       .group = tr("Snapshot"),
                                       .effect = ActionRegistry::Effect::Reads}))
    , m_pages(new PageStack(this))
{
    setObjectName(QStringLiteral("snapshotWorkspace"));
    m_showUsage->setIcon(glyphIcon(Glyph::Usage));
    m_saveReport->setIcon(glyphIcon(Glyph::Download));
    auto *const layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_pages);
    auto *const back = new QAction(icon(), tr("Back to the Snapshot"), this);
    back->setObjectName(QStringLiteral("snapshotBack"));
    m_objectCheck = new ObjectCheckTool(session, registry, back, *this);
    m_pages->addWidget(buildOverview());

    connect(back, &QAction::triggered, this, [this] { showPage(m_pages->widget(0)); });
    connect(m_objectCheck, &ObjectCheckTool::pageRequested, this, &SnapshotWorkspace::showPage);
    connect(m_showUsage, &QAction::triggered, this,
            [this] { emit itemRequested({.workspace = "usage", .item = {}}); });
    connect(m_saveReport, &QAction::triggered, this, [this, &session] { saveReport(session, {}, this); });
    m_listing = m_link.members()->list().then(this, [this](Result<std::vector<Member>> members) {
        if (members)
            m_members = std::move(*members);
        m_list->setNumberedRows(m_members.size());
        // The file tells the minor version only.
        if (m_link.snapshot()->facts().clusterVersion.startsWith("3.5.") &&
            std::ranges::any_of(m_members, &Member::isLearner))
            m_learnerNote->setText(
                tr("A learner in this list may have been a voter. etcd 3.5 before 3.5.20 does "
                   "not record a promotion in its database, and the file does not tell "
                   "which 3.5 wrote it."));
    });
}

QIcon SnapshotWorkspace::icon() const
{
    return glyphIcon(Glyph::Cluster);
}

QWidget *SnapshotWorkspace::buildOverview()
{
    auto *const page = new QWidget(this);
    auto *const head = new FrameRow(FrameRow::Kind::Head, page);
    auto *const title = new CutLabel(head);
    title->setObjectName(QStringLiteral("snapshotFileTitle"));
    title->setText(QDir::toNativeSeparators(m_link.snapshot()->facts().path));
    makeBold(title);
    head->parts().addWidget(title, 1);
    head->parts().addWidget(newHeadButton(m_showUsage, head));
    head->parts().addWidget(newHeadButton(m_saveReport, head));

    auto *const section = new FrameRow(FrameRow::Kind::Section, page);
    auto *const caption = new CutLabel(section);
    caption->setObjectName(QStringLiteral("snapshotMembersTitle"));
    caption->setText(tr("Members, as the file lists them. Etcdscope does not contact them."));
    section->parts().addWidget(caption, 1);
    m_learnerNote = new NoteLine(Glyph::Information, QStringLiteral("snapshotLearners"), page);
    m_learnerNote->setContentsMargins(12, 4, 12, 4);
    m_list =
        new GroupedList({{tr("Member")}, {tr("Role"), 10}, {tr("Client addresses")}, {tr("Peer addresses")}},
                        GroupedList::Lines::Two, std::bind_front(&SnapshotWorkspace::cell, this), page);
    m_list->setObjectName(QStringLiteral("snapshotMembers"));
    m_list->setAccessibleName(tr("Members"));
    setFirstFocus(*page, m_list);

    auto *const layout = new QVBoxLayout(page);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(head);
    layout->addWidget(buildFacts(page));
    layout->addWidget(m_objectCheck->newOffer(page));
    layout->addWidget(newLine(page));
    layout->addWidget(section);
    layout->addWidget(m_learnerNote);
    layout->addWidget(m_list, 1);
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
        add(tr("Packed as"), "snapshotPacking",
            tr("%1, %2 when unpacked. Unpack it before you restore it with etcdutl.", "gzip, a size")
                .arg(facts.packing, formatSize(facts.fileSize)));
    if (!facts.nameInArchive.isEmpty())
        add(tr("File in the archive"), "snapshotNameInArchive",
            printable(facts.nameInArchive.right(200).toUtf8()));
    QLabel *const checksum = add(tr("Checksum"), "snapshotChecksum", checksumText());
    connect(m_link.snapshot(), &SnapshotInfo::checked, this,
            [this, checksum] { checksum->setText(checksumText()); });
    const QString newest = formatNumber(facts.position.value);
    add(tr("Revisions"), "snapshotRevisions",
        facts.compacted.isValid()
            ? tr("%1 to %2. Older ones are compacted.").arg(formatNumber(facts.compacted.value), newest)
            : tr("1 to %1. Nothing is compacted.").arg(newest));
    add(tr("Puts and deletions"), "snapshotVersions", formatNumber(facts.versions));
    if (!facts.clusterVersion.isEmpty())
        add(tr("Cluster version"), "snapshotClusterVersion", printable(facts.clusterVersion));
    if (facts.appliedIndex > 0)
        add(tr("Applied raft index"), "snapshotIndex", formatNumber(facts.appliedIndex));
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
    switch (m_link.snapshot()->checksum()) {
    case SnapshotInfo::Checksum::Absent:
        return tr("The file has none. That is usual for the database of a member.");
    case SnapshotInfo::Checksum::Checking:
        return tr("The SHA-256 is being checked…");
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

void SnapshotWorkspace::showJob(const Job &)
{
    showPage(m_objectCheck->page() ? m_objectCheck->page() : m_pages->widget(0));
}

void SnapshotWorkspace::showPage(QWidget *page)
{
    if (m_pages->indexOf(page) < 0) {
        m_pages->addWidget(page);
        orderTabsByLayout(*this);
    }
    m_pages->setCurrentWidget(page);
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
