// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/page/clusterboard.h"

#include "core/client/net/endpoints/unixendpoint.h"
#include "core/connections/session/session.h"
#include "ui/cluster/page/charts/chartgrid.h"
#include "ui/cluster/page/charts/chartlegend.h"
#include "ui/cluster/page/health/healthpane.h"
#include "ui/cluster/page/members/clustermapview.h"
#include "ui/text/cluster/membertext.h"
#include "ui/text/errortext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/lists/columnpolicy.h"
#include "ui/widgets/lists/groupedlist.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/itempage.h"
#include "ui/workspace/pageframe.h"

#include <QAction>
#include <QApplication>
#include <QButtonGroup>
#include <QComboBox>
#include <QGridLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QList>
#include <QScrollArea>
#include <QStringList>
#include <QToolButton>
#include <QUrl>

#include <algorithm>
#include <map>
#include <utility>

namespace etcdscope {

ClusterBoard::ClusterBoard(const Session &session, const ClusterMonitor &monitor,
                           const ClusterActions &actions)
    : m_session(session)
    , m_monitor(monitor)
    , m_state(monitor.state())
    , m_pane(new HealthPane(m_state, this))
    , m_work(new NoteLine(Glyph::Information, QStringLiteral("clusterWork"), this))
    , m_metricsNote(new NoteLine(Glyph::Information, QStringLiteral("metricsNote"), this))
    , m_metricsField(new QLineEdit(this))
    , m_chartPanel(new QWidget(this))
{
    buildMembers(actions);
    setFirstFocus(*this, m_members);
    m_work->setContentsMargins(12, 4, 12, 4);
    m_pane->addNote(m_work);
    m_metricsNote->setContentsMargins(12, 4, 12, 4);
    m_metricsField->setObjectName(QStringLiteral("metricsAddresses"));
    m_metricsField->setAccessibleName(tr("Metrics URLs"));
    m_metricsField->setPlaceholderText(
        tr("Metrics URLs, such as http://10.0.0.3:2381. Enter applies, Esc cancels."));
    m_metricsField->hide();
    m_metricsField->setFixedHeight(fieldHeight(fontMetrics()) + 12);
    m_metricsField->setContentsMargins(12, 6, 12, 6);
    buildCharts(actions);
    buildLayout();
    m_charts->advance(); // what was recorded before the board was first shown

    connect(m_pane, &HealthPane::findingRowsAdded, this, [this] { orderTabsByLayout(*this); });
    connect(m_pane, &HealthPane::detailsToggled, this, [this] {
        placePane();
        m_side->ensureVisible(0, 0);
    });
    connect(m_members, &GroupedList::activated, actions.showMember, &QAction::trigger);
    connect(m_members, &GroupedList::chosen, this, [this] {
        m_charts->setSelected(selected());
        m_pane->mapView().setSelected(selected());
        emit selectionChanged();
    });
    connect(&m_pane->mapView(), &ClusterMapView::memberChosen, this, &ClusterBoard::select);
    connect(&m_pane->mapView(), &ClusterMapView::selectedMemberActivated, actions.showMember,
            &QAction::trigger);
    connect(m_pane, &HealthPane::metricsRequested, actions.metrics, &QAction::trigger);
    connect(m_work, &NoteLine::linkClicked, actions.showWork, &QAction::trigger);
    connect(m_metricsNote, &NoteLine::linkClicked, actions.metrics, &QAction::trigger);
    connect(m_metricsField, &QLineEdit::returnPressed, this, [this] {
        setFocus();
        m_metricsField->hide();
        emit metricsAddressesEntered(m_metricsField->text());
    });
}

void ClusterBoard::buildMembers(const ClusterActions &actions)
{
    using Column = MemberText::Column;
    const auto cell = [this](const QByteArray &id, int column) {
        const MemberState *const one = m_state.find(id.toULongLong());
        // The list would add a hidden column to the second line, where a bare figure explains nothing.
        if (!one || m_members->isColumnHidden(column))
            return ListCell();
        return MemberText::cell(m_state, m_graph, m_health, *one, Column(column), m_session.endpointInUse());
    };
    const QList<ListColumn> columns = MemberText::columns(m_session.firstLink()->api() == Api::V2);
    m_members = new GroupedList(columns, GroupedList::Lines::Two, cell, this);
    // The revision stays longer than the WAL fsync, which has a chart.
    const int revision = int(Column::Revision);
    ColumnPolicy::of(*m_members)->setRule(revision, {.min = columns[revision].digits, .priority = 1});
    m_members->setObjectName(QStringLiteral("clusterMembers"));
    m_members->setAccessibleName(tr("Members"));
    m_members->setMenuActions(actions.memberRowMenu());
}

void ClusterBoard::buildCharts(const ClusterActions &actions)
{
    auto *const tools = new FrameRow(FrameRow::Kind::Head, m_chartPanel);
    tools->parts().setContentsMargins(8, 0, 8, 1);
    auto *const span = new QComboBox(tools);
    span->setObjectName(QStringLiteral("chartSpan"));
    span->setAccessibleName(tr("Time range"));
    span->addItem(tr("Up to 5 minutes"), 5 * 60'000);
    span->addItem(tr("Up to 15 minutes"), 15 * 60'000);
    span->addItem(tr("Up to 1 hour"), 60 * 60'000);
    span->addItem(tr("Up to 6 hours"), ClusterMonitor::historySpan);
    tools->parts().addWidget(span);
    QToolButton *const paused = newHeadButton(actions.pause, tools);
    paused->hide(); // it is there to say that the charts stand still, and to end that
    tools->parts().addWidget(paused);
    m_charts = new ChartGrid(m_state, m_chartPanel);
    m_legend = new ChartLegend(m_state, *m_charts, tools);
    m_shownTime = plainLabel({}, tools);
    m_shownTime->setObjectName(QStringLiteral("chartTime"));
    tools->parts().addWidget(m_legend, 1);
    tools->parts().addWidget(m_shownTime);
    tools->parts().addSpacing(8);
    m_chartChoice = new QWidget(tools);
    auto *const choice = new QButtonGroup(m_chartChoice);
    m_chartChoice->setLayout(newSegments(
        *choice, {{tr("Overview"), "chartsOverview"}, {tr("All Charts"), "chartsAll"}}, m_chartChoice));
    m_chartChoice->layout()->setContentsMargins(0, 0, 0, 0);
    tools->parts().addWidget(m_chartChoice);
    m_charts->setOverview(true);
    m_charts->setContextMenuPolicy(Qt::ActionsContextMenu);
    m_charts->addActions({actions.pause, actions.exportCsv, actions.exportPng});

    framePage(*m_chartPanel, {.header = tools, .content = m_charts});
    connect(span, &QComboBox::currentIndexChanged, this,
            [this, span] { m_charts->setSpan(span->currentData().toLongLong()); });
    connect(&m_monitor, &ClusterMonitor::recorded, m_charts, &ChartGrid::advance);
    connect(actions.pause, &QAction::toggled, m_charts, &ChartGrid::setPaused);
    connect(actions.pause, &QAction::toggled, paused, &QWidget::setVisible);
    connect(choice->button(0), &QAbstractButton::toggled, m_charts, &ChartGrid::setOverview);
    connect(m_charts, &ChartGrid::pauseRequested, actions.pause, &QAction::trigger);
    connect(m_charts, &ChartGrid::shownTimeChanged, this, &ClusterBoard::showLegend);
}

void ClusterBoard::buildLayout()
{
    auto *const lower = new QWidget;
    m_lower = newColumn(lower);
    m_lower->addWidget(m_metricsField);
    m_lower->addWidget(m_chartPanel, 1);
    m_lower->addWidget(m_metricsNote);
    auto *const content = new QWidget(this);
    auto *const scrolled = inScrollArea(lower, content);
    m_side = inScrollArea(m_pane, content);
    m_side->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_line = newLine(content, Qt::Vertical);
    auto *const grid = new QGridLayout(content);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setSpacing(0);
    grid->addWidget(m_members, 0, 0);
    grid->addWidget(scrolled, 1, 0);
    grid->addWidget(m_line, 0, 1, 2, 1);
    grid->addWidget(m_side, 0, 2, 2, 1);
    grid->setColumnStretch(0, 1);
    grid->setRowStretch(1, 1);
    framePage(*this, {.content = content});
}

void ClusterBoard::placePane()
{
    constexpr int leastForMembers = 716; // with the rail and the pane, that is a window of 1100 pixels
    const int paneWidth = std::max(320, 40 * fontMetrics().horizontalAdvance(u'0'));
    const bool isWide = width() >= leastForMembers + paneWidth;
    m_side->setFixedWidth(paneWidth);
    // With several members the pane stays, so that a problem does not move the columns.
    const bool hasSide = isWide && (m_state.members.size() != 1 || !m_pane->isEmpty());
    m_side->setVisible(hasSide);
    m_line->setVisible(hasSide);
    if (std::exchange(m_isWide, isWide) == isWide)
        return;
    QWidget *const focused = QApplication::focusWidget();
    if (isWide)
        m_side->setWidget(m_pane);
    else
        m_lower->insertWidget(m_lower->indexOf(m_chartPanel), m_side->takeWidget());
    m_pane->show();
    orderTabsByLayout(*this);
    if (m_pane->isAncestorOf(focused))
        focused->setFocus(Qt::OtherFocusReason); // a new parent takes it away
    m_pane->setTall(isWide, paneWidth);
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
    m_graph = m_state.graph();
    std::vector<ClusterFinding> findings = m_health.findings;
    findings.insert(findings.end(), notes.begin(), notes.end());
    std::vector<FindingText> problems;
    std::vector<FindingText> noteTexts;
    for (const Cause &cause : groupByCause(findings)) {
        const ClusterFinding &finding = cause.finding;
        const MemberState *const one = m_state.find(finding.memberId);
        const FindingText text = FindingText::of(
            cause, m_state, one && m_session.settings().login.isSet() && !m_monitor.isTrusted(one->endpoint));
        const bool explainsTable = finding.is(FindingTraits::Prominent) && problems.empty();
        (finding.severity != Severity::Note || explainsTable ? problems : noteTexts).push_back(text);
    }
    m_pane->showHealth(m_health, std::move(problems), std::move(noteTexts));
    m_pane->showMap(m_state.members.size() == 1 ? ClusterMap()
                                                : ClusterMap::of(m_state, m_session.endpointInUse(),
                                                                 m_session.settings().tunnel.kind));
    placePane();
    m_charts->updateMembers();
    m_charts->setAlarming(m_health.isAlarming());

    std::vector<QByteArray> ids;
    for (const MemberState &one : m_state.members)
        ids.push_back(QByteArray::number(one.member.id));
    m_members->setRows(std::move(ids));
    m_members->fitToRows();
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
    const bool hasMetrics =
        errors.empty() ||
        std::ranges::any_of(m_state.members, [](const MemberState &one) { return !one.metrics.empty(); });
    m_charts->setHasMetrics(hasMetrics);
    m_chartChoice->setVisible(hasMetrics);
}

void ClusterBoard::showLegend()
{
    m_legend->showMembers(selected());
    const qint64 time = m_charts->shownTime();
    m_shownTime->setText(time == 0 ? QString() : tr("values at %1").arg(timeOfDayText(time)));
}

void ClusterBoard::resizeEvent(QResizeEvent *)
{
    placePane();
}

void ClusterBoard::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape)
        m_metricsField->hide();
    QWidget::keyPressEvent(event);
}

} // namespace etcdscope
