// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/clusterboard.h"

#include "core/net/unixendpoint.h"
#include "core/session/session.h"
#include "ui/cluster/chartgrid.h"
#include "ui/cluster/chartlegend.h"
#include "ui/cluster/checkstrip.h"
#include "ui/cluster/findinglist.h"
#include "ui/cluster/verdictlabel.h"
#include "ui/text/cluster/healthtext.h"
#include "ui/text/cluster/membertext.h"
#include "ui/text/errortext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/groupedlist.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/taborder.h"
#include "ui/workspace/itempage.h"

#include <QAction>
#include <QApplication>
#include <QComboBox>
#include <QFrame>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QList>
#include <QScrollArea>
#include <QStringList>
#include <QToolButton>
#include <QUrl>
#include <QVBoxLayout>

#include <algorithm>
#include <map>

namespace etcdscope {

ClusterBoard::ClusterBoard(const Session &session, const ClusterMonitor &monitor,
                           const ClusterActions &actions)
    : m_session(session)
    , m_monitor(monitor)
    , m_state(monitor.state())
    , m_verdict(new VerdictLabel(QStringLiteral("clusterVerdict"), this))
    , m_summary(new CutLabel(this))
    , m_checks(new CheckStrip(m_state, this))
    , m_findings(new FindingList(this))
    , m_notes(new FindingList(this))
    , m_work(new NoteLine(Glyph::Information, QStringLiteral("clusterWork"), this))
    , m_metricsNote(new NoteLine(Glyph::Information, QStringLiteral("metricsNote"), this))
    , m_metricsField(new QLineEdit(this))
    , m_chartPanel(new QWidget(this))
{
    const auto cell = [this](const QByteArray &id, int column) {
        const MemberState *const one = m_state.find(id.toULongLong());
        return one ? MemberText::cell(m_state, m_health, *one, column, m_session.endpointInUse())
                   : ListCell();
    };
    m_members = new GroupedList(MemberText::columns(), GroupedList::Lines::Two, cell, this);
    m_members->setObjectName(QStringLiteral("clusterMembers"));
    m_members->setAccessibleName(tr("Members"));
    m_members->setMenuActions(QList{actions.showMember} + actions.ofMember());
    m_members->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setFirstFocus(*this, m_members);
    m_notes->setObjectName(QStringLiteral("clusterNotes"));
    m_notes->hide();
    m_summary->setObjectName(QStringLiteral("clusterSummary"));
    m_work->setContentsMargins(12, 4, 12, 4);
    m_metricsNote->setContentsMargins(12, 4, 12, 4);
    m_metricsField->setObjectName(QStringLiteral("metricsAddresses"));
    m_metricsField->setAccessibleName(tr("Metrics URLs"));
    m_metricsField->setPlaceholderText(tr("Metrics URLs, separated by spaces, such as http://10.0.0.3:2381"));
    m_metricsField->hide();
    buildCharts(actions);
    buildLayout(actions);
    m_charts->advance(); // what was recorded before the board was first shown

    connect(m_findings, &FindingList::stepChosen, this, &ClusterBoard::stepChosen);
    connect(m_checks, &CheckStrip::notesToggled, m_notes, &QWidget::setVisible);
    connect(m_notes, &FindingList::stepChosen, this, &ClusterBoard::stepChosen);
    connect(m_members, &GroupedList::activated, actions.showMember, &QAction::trigger);
    connect(m_members, &GroupedList::chosen, this, [this] {
        m_charts->setSelected(selected());
        emit selectionChanged();
    });
    connect(m_work, &NoteLine::linkClicked, actions.showWork, &QAction::trigger);
    connect(m_metricsNote, &NoteLine::linkClicked, actions.metrics, &QAction::trigger);
    connect(m_metricsField, &QLineEdit::returnPressed, this, [this] {
        setFocus();
        m_metricsField->hide();
        emit metricsAddressesEntered(m_metricsField->text());
    });
}

void ClusterBoard::buildCharts(const ClusterActions &actions)
{
    auto *const tools = new FrameRow(FrameRow::Kind::Tools, m_chartPanel);
    tools->parts().setContentsMargins(8, 0, 8, 1);
    tools->parts().addWidget(newHeadButton(actions.pause, tools));
    auto *const span = new QComboBox(tools);
    span->setObjectName(QStringLiteral("chartSpan"));
    span->setAccessibleName(tr("Time range"));
    span->addItem(tr("Last 5 minutes"), 5 * 60'000);
    span->addItem(tr("Last 15 minutes"), 15 * 60'000);
    span->addItem(tr("Last hour"), 60 * 60'000);
    span->addItem(tr("Last 6 hours"), ClusterMonitor::historySpan);
    tools->parts().addWidget(span);
    m_legend = new ChartLegend(m_state, tools);
    m_shownTime = plainLabel({}, tools);
    m_shownTime->setObjectName(QStringLiteral("chartTime"));
    tools->parts().addSpacing(8);
    tools->parts().addWidget(m_legend, 1);
    tools->parts().addWidget(m_shownTime);
    m_charts = new ChartGrid(m_state, m_chartPanel);
    m_charts->setContextMenuPolicy(Qt::ActionsContextMenu);
    m_charts->addActions({actions.exportCsv, actions.exportPng});

    auto *const layout = new QVBoxLayout(m_chartPanel);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(tools);
    layout->addWidget(m_charts, 1);
    connect(span, &QComboBox::currentIndexChanged, this,
            [this, span] { m_charts->setSpan(span->currentData().toLongLong()); });
    connect(&m_monitor, &ClusterMonitor::recorded, m_charts, &ChartGrid::advance);
    connect(actions.pause, &QAction::toggled, m_charts, &ChartGrid::setPaused);
    connect(m_charts, &ChartGrid::pauseRequested, actions.pause, &QAction::trigger);
    connect(m_charts, &ChartGrid::shownTimeChanged, this, &ClusterBoard::showLegend);
}

void ClusterBoard::buildLayout(const ClusterActions &actions)
{
    auto *const head = new FrameRow(FrameRow::Kind::Head, this);
    head->parts().setContentsMargins(8, 0, 8, 1);
    head->parts().addWidget(m_verdict);
    head->parts().addSpacing(4);
    head->parts().addWidget(m_summary, 1);
    for (QAction *action : {actions.snapshot, actions.compact, actions.defragment, actions.moveLeader})
        head->parts().addWidget(m_tools.emplace_back(newHeadButton(action, head)));
    head->parts().addWidget(newHeadButton(actions.alarms, head));
    head->parts().addWidget(newMoreButton(
        QStringLiteral("clusterMore"), tr("More actions for the cluster"),
        {actions.add, actions.showMember, actions.promote, actions.update, actions.replace, actions.remove,
         actions.recoverQuorum, actions.space, actions.downgrade, actions.showWork, actions.compareHashes,
         actions.findDifferingKeys, actions.readLocally, actions.metrics, actions.exportCsv,
         actions.exportPng, actions.saveReport},
        head));

    auto *const content = new QWidget;
    auto *const column = new QVBoxLayout(content);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    for (QWidget *part : std::initializer_list<QWidget *>{m_checks, m_work, m_findings, m_notes, m_members,
                                                          m_metricsNote, m_metricsField})
        column->addWidget(part);
    column->addWidget(m_chartPanel, 1);
    auto *const scrolled = inScrollArea(content, this);
    // Queued, because a new page gets the focus before it is laid out.
    connect(
        qApp, &QApplication::focusChanged, scrolled,
        [scrolled, members = m_members](QWidget *, QWidget *now) {
            if (now == members && members->visibleRegion().isEmpty())
                scrolled->ensureWidgetVisible(now);
        },
        Qt::QueuedConnection);

    auto *const layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(head);
    layout->addWidget(scrolled, 1);
}

void ClusterBoard::addNote(QWidget *note)
{
    auto *const column = static_cast<QVBoxLayout *>(m_members->parentWidget()->layout());
    column->insertWidget(column->indexOf(m_members), note);
}

void ClusterBoard::addToHead(QWidget *control)
{
    QHBoxLayout &head = static_cast<FrameRow *>(m_verdict->parentWidget())->parts();
    head.insertWidget(0, control);
    head.insertSpacing(1, 8);
}

const std::vector<FindingText> &ClusterBoard::findings() const
{
    return m_findings->findings();
}

quint64 ClusterBoard::selected() const
{
    return m_members->current().toULongLong();
}

void ClusterBoard::select(quint64 member)
{
    m_members->select(QByteArray::number(member));
}

void ClusterBoard::editMetricsAddresses(const QString &text)
{
    m_metricsField->setText(text);
    m_metricsField->show();
    m_metricsField->setFocus(Qt::OtherFocusReason);
}

QImage ClusterBoard::picture() const
{
    return m_chartPanel->grab().toImage();
}

void ClusterBoard::setWork(const QString &headline)
{
    m_work->setText(headline, tr("Show"));
}

void ClusterBoard::refresh(const std::vector<ClusterFinding> &notes)
{
    m_health = Health::of(m_state);
    std::vector<ClusterFinding> findings = m_health.findings;
    findings.insert(findings.end(), notes.begin(), notes.end());
    std::vector<FindingText> bars;
    std::vector<FindingText> noteTexts;
    for (const Cause &cause : groupByCause(findings)) {
        const ClusterFinding &finding = cause.finding;
        const MemberState *const one = m_state.find(finding.memberId);
        const FindingText text = FindingText::of(
            cause, m_state, one && m_session.settings().login.isSet() && !m_monitor.isTrusted(one->endpoint));
        const bool explainsTable = finding.is(FindingTraits::Prominent) && bars.empty();
        (finding.severity != Severity::Note || explainsTable ? bars : noteTexts).push_back(text);
    }
    m_checks->showHealth(m_health, int(noteTexts.size()));
    m_findings->setFindings(std::move(bars));
    m_notes->setFindings(std::move(noteTexts));
    m_charts->setAlarming(m_health.isAlarming());
    showVerdict();

    std::vector<QByteArray> ids;
    for (const MemberState &one : m_state.members)
        ids.push_back(QByteArray::number(one.member.id));
    m_members->setRows(std::move(ids));
    m_members->setFixedHeight(m_members->fullHeight());
    if (const auto first = std::ranges::find_if(m_state.members, &MemberState::answers);
        selected() == 0 && first != m_state.members.end())
        select(first->member.id);
    showLegend();

    const std::map<QUrl, Error> errors = m_monitor.metricsErrors();
    QStringList addresses;
    for (const auto &[address, error] : errors)
        addresses += isSocket(address) ? endpointText(address) : address.authority();
    // An address at which a member answers can be reached, whatever the error says.
    const bool isOfMembers = std::ranges::all_of(errors, [this](const auto &one) {
        return std::ranges::count(m_state.members, one.first, &MemberState::endpoint) > 0;
    });
    m_metricsNote->setText(errors.empty() ? QString()
                           : isOfMembers
                               ? tr("There are no metrics at %1. etcd may serve them on another port.")
                                     .arg(addresses.join(tr(", ")))
                               : tr("Metrics are not reachable at %1. %2")
                                     .arg(addresses.join(tr(", ")), errorSentence(errors.begin()->second)),
                           tr("Set Metrics URLs…"));
    m_charts->setHasMetrics(
        errors.empty() ||
        std::ranges::any_of(m_state.members, [](const MemberState &one) { return !one.metrics.empty(); }));
}

void ClusterBoard::showVerdict()
{
    m_verdict->showHealth(m_health);
    QStringList parts;
    if (m_health.time != 0)
        parts += tr("checked %1", "2 s ago").arg(HealthText::age(m_health.time));
    if (m_state.isListed)
        parts += tr("%n voting member(s)", nullptr, m_state.quorum().voters);
    if (const auto &rights = m_session.firstLink()->rights().rights(); rights && !rights->everything)
        parts += tr("changing members requires the root role");
    m_summary->setText(parts.join(tr(" · ")));
}

void ClusterBoard::showLegend()
{
    m_legend->showMembers(selected());
    const qint64 time = m_charts->shownTime();
    m_shownTime->setText(time == 0 ? QString() : tr("values at %1").arg(timeOfDayText(time)));
}

void ClusterBoard::resizeEvent(QResizeEvent *)
{
    constexpr int digitsForWords = 150;
    const bool isNarrow = width() < digitsForWords * fontMetrics().horizontalAdvance(u'0');
    for (QToolButton *button : m_tools)
        button->setToolButtonStyle(isNarrow ? Qt::ToolButtonIconOnly : Qt::ToolButtonTextBesideIcon);
}

void ClusterBoard::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape)
        m_metricsField->hide();
    QWidget::keyPressEvent(event);
}

} // namespace etcdscope
