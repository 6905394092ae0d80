// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/timeline/timelinepage.h"

#include "core/analysis/timeline/logset.h"
#include "core/analysis/timeline/sessionobservers.h"
#include "core/analysis/timeline/timelinerecorder.h"
#include "core/connections/session/session.h"
#include "core/keys/feed/revisionclock.h"
#include "ui/analysis/report/savereport.h"
#include "ui/analysis/timeline/eventlist.h"
#include "ui/analysis/timeline/logbar.h"
#include "ui/analysis/timeline/momentpage.h"
#include "ui/analysis/timeline/pastkeys.h"
#include "ui/analysis/timeline/spanchooser.h"
#include "ui/analysis/timeline/timelinecharts.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/lists/listandpage.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/clocktext.h"
#include "ui/workspace/itempage.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/transferrequest.h"
#include "ui/workspace/workspace.h"

#include <QAction>
#include <QJsonArray>
#include <QKeyEvent>
#include <QSplitter>
#include <QToolButton>

#include <algorithm>

namespace etcdscope {

namespace {

bool isChangeOfKeys(const TimelineEvent &event)
{
    using enum TimelineEvent::Kind;
    return event.kind == Burst || event.kind == LargeDeletion || event.kind == LeasesEnded ||
           event.kind == OwnWrites || event.kind == NamespaceDeleted || event.kind == AppLeaderLost ||
           event.kind == ServiceEmptied;
}

} // namespace

TimelinePage::TimelinePage(OpenTabs &openTabs, Session &session, SessionObservers &observers,
                           ActionRegistry &registry, QWidget *parent)
    : QWidget(parent)
    , m_openTabs(openTabs)
    , m_session(&session)
    , m_observers(&observers)
    , m_recorder(observers.recorder())
    , m_logs(m_recorder->logs())
    , m_past(new PastKeys(&session.firstLink()->keys(), &m_recorder->timeline(), this))
{
    buildActions(registry, parent ? *parent : *this);
    buildParts(registry);
    connectParts();
    connect(&m_recorder->timeline(), &Timeline::eventsChanged, this, &TimelinePage::refreshSoon);
}

TimelinePage::TimelinePage(OpenTabs &openTabs, LogSet &logs, ActionRegistry &registry, QWidget *parent)
    : QWidget(parent)
    , m_openTabs(openTabs)
    , m_logs(logs)
    , m_past(new PastKeys(nullptr, nullptr, this))
{
    buildActions(registry, *this);
    buildParts(registry);
    connectParts();
}

TimelinePage::~TimelinePage()
{
    // These children borrow the logs and the timeline, so disconnect and delete them before anything else.
    m_logs.disconnect(this);
    m_list->disconnect(this);
    delete m_parts;
    delete m_logBar;
    delete m_past;
}

void TimelinePage::buildActions(ActionRegistry &registry, QWidget &reportScope)
{
    const QString group = tr("Timeline");
    if (m_session) {
        m_keys = registry.add(this, {.id = "timeline.keys",
                                     .text = tr("&Keys at This Time"),
                                     .group = group,
                                     .effect = ActionRegistry::Effect::Reads});
        ActionRegistry::setUnavailable(m_keys, tr("Select an event or a time in the timeline first."));
        connect(m_keys, &QAction::triggered, this, &TimelinePage::openSelection);
    }
    m_find = registry.add(this, {.id = "timeline.find",
                                 .text = tr("&Find Events"),
                                 .group = group,
                                 .shortcuts = {QKeySequence::Find}});
    m_requests =
        registry.add(this, {.id = "timeline.requests", .text = tr("Slow Re&quests"), .group = group});
    m_requests->setIcon(glyphIcon(Glyph::Hourglass));
    ActionRegistry::setUnavailable(m_requests, tr("The timeline shows no log."));
    m_back = registry.add(this, {.id = "timeline.back", .text = tr("&Zoom Out"), .group = group});
    ActionRegistry::setUnavailable(m_back, tr("Drag in the charts to zoom in first."));
    m_report = registry.add(
        &reportScope, {.id = "timeline.saveReport",
                       .text = tr("Save &Report…"),
                       .group = group,
                       .effect = m_session ? ActionRegistry::Effect::Reads : ActionRegistry::Effect::Local});
    ActionRegistry::offerOnAllPages({m_report});
    m_report->setIcon(glyphIcon(Glyph::Download));
}

void TimelinePage::buildParts(ActionRegistry &registry)
{
    setObjectName(QStringLiteral("timelinePage"));
    auto *const head = new FrameRow(FrameRow::Kind::Head, this);
    m_span = new SpanChooser(m_session != nullptr, head);
    m_since = new CutLabel(head);
    m_since->setObjectName(QStringLiteral("timelineSince"));
    m_since->setFallback({});
    m_since->setForegroundRole(QPalette::PlaceholderText);
    m_logBar = new LogBar(m_logs, registry, head);
    m_reportButton = newHeadButton(m_report, head);
    head->parts().setContentsMargins(8, 0, 8, 1);
    head->parts().addWidget(m_span->button());
    head->parts().addSpacing(4);
    head->parts().addWidget(m_since, 1);
    head->parts().addWidget(m_logBar);
    head->parts().addWidget(m_reportButton);
    head->parts().addWidget(newMoreButton(QStringLiteral("timelineMore"), tr("Timeline actions"),
                                          {m_logBar->pasteAction(), m_requests, m_back, m_find}, head));

    const QList<QAction *> ofMoment = m_keys ? QList{m_keys} : QList<QAction *>();
    m_charts = new TimelineCharts(this);
    m_charts->setContextMenuPolicy(Qt::ActionsContextMenu);
    m_charts->addActions(ofMoment + QList{m_back});
    m_list = new EventList(*m_past, m_requests, ofMoment, this);
    if (!m_session)
        m_list->hideRevisions();
    m_page = new MomentPage(m_logs, *m_past, m_keys, this);
    m_parts = new ListAndPage(QStringLiteral("timelineSplitter"), m_list, m_page, this);
    m_parts->setLeastWidths(590, 440);
    m_parts->splitter().setStretchFactor(0, 3);
    m_parts->splitter().setStretchFactor(1, 2);
    m_parts->splitter().setSizes({732, 488});

    QWidget *const content = stacked({m_charts, m_parts}, m_parts, this);
    framePage(*this, {.header = head, .notices = {m_logBar->messageBar()}, .content = content});
    m_usualState = saveState();
}

void TimelinePage::connectParts()
{
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, &TimelinePage::refresh);
    connect(&m_logs, &LogSet::changed, this, &TimelinePage::refreshSoon);
    connect(m_span, &SpanChooser::timeSpanChanged, this, &TimelinePage::refresh);
    connect(m_past, &PastKeys::oldestRevisionChanged, this, &TimelinePage::refreshSoon);

    connect(m_find, &QAction::triggered, this, [this] {
        m_parts->turnToList();
        m_list->focusFilterField();
    });
    connect(m_requests, &QAction::triggered, this, [this] {
        chooseTime(0);
        openDetailsPane();
    });
    connect(m_back, &QAction::triggered, m_span, &SpanChooser::zoomOut);
    connect(m_report, &QAction::triggered, this, [this] {
        const TimeSpan shown = isVisible() ? span() : TimeSpan();
        m_session ? saveReport(m_openTabs, *m_session, *m_observers, shown, this)
                  : saveReport(m_openTabs, m_logs, shown, this);
    });

    connect(m_charts, &TimelineCharts::spanChosen, m_span, &SpanChooser::zoomTo);
    connect(m_charts, &TimelineCharts::timeChosen, this, &TimelinePage::chooseTime);
    connect(m_charts, &TimelineCharts::eventChosen, m_list, &EventList::select);
    connect(m_charts, &TimelineCharts::enterPressed, this, [this] {
        m_keys && m_keys->isEnabled() && m_chosenTime != 0 ? m_keys->trigger() : openDetailsPane();
    });
    connect(m_list, &EventList::selectionChanged, this, &TimelinePage::showSelection);
    connect(m_list, &EventList::eventActivated, this, &TimelinePage::openDetailsPane);
    connect(m_list, &EventList::revisionClicked, this, &TimelinePage::showKeysAt);
    connect(m_list, &EventList::emptyViewButtonClicked, this,
            [this] { m_span->isZoomedIn() ? m_span->zoomOut() : m_logBar->addFileAction()->trigger(); });
    connect(m_page, &MomentPage::revisionClicked, this, &TimelinePage::showKeysAt);
    connect(m_page, &MomentPage::backRequested, this, &TimelinePage::closeDetailsPane);
}

void TimelinePage::extendSpanBackTo(qint64 time)
{
    m_span->extendSpanBackTo(time);
}

QJsonObject TimelinePage::saveState() const
{
    const QJsonObject state{{QStringLiteral("minutes"), m_span->minutes()},
                            {QStringLiteral("charts"), QJsonArray::fromStringList(m_charts->order())}};
    return state == m_usualState ? QJsonObject() : state;
}

void TimelinePage::restoreState(const QJsonObject &state)
{
    m_charts->setOrder(state[u"charts"].toVariant().toStringList());
    m_span->setMinutes(state[u"minutes"].toInt(-1));
}

TimelineSources TimelinePage::sources() const
{
    return m_recorder ? m_recorder->sources() : TimelineSources{.logs = m_digest.get()};
}

void TimelinePage::refreshSoon()
{
    constexpr int delay = 250;
    if (isVisible() && (!m_timer.isActive() || m_timer.remainingTime() > delay))
        m_timer.start(delay);
}

void TimelinePage::refresh()
{
    constexpr int interval = 2'000;
    if (!isVisible())
        return;
    if (m_session)
        m_timer.start(interval);
    if (m_digest != m_logs.digest()) {
        m_digest = m_logs.digest();
        m_span->adjustToLogs(sources());
        if (m_list->selected() && m_list->selected()->source == TimelineEvent::Source::Log)
            m_list->select(0); // event IDs can change when the logs are read again
    }
    m_past->refreshOldestRevision();
    const TimelineSources from = sources();
    m_excerpt = std::make_shared<TimelineExcerpt>(
        excerptOf(from, m_span->spanOf(from), m_charts->maxPointsPerLine()));
    if (m_chosenTime < span().begin || m_chosenTime > span().end)
        m_chosenTime = 0;
    m_charts->setExcerpt(m_excerpt, m_span->endsNow());
    m_charts->setVisible(span().end != 0);
    m_list->setExcerpt(m_excerpt);
    m_logBar->setLogsOfOtherClusters(m_excerpt->foreignLogs);
    ActionRegistry::setUnavailableIf(m_back,
                                     {{!m_span->isZoomedIn(), tr("Drag in the charts to zoom in first.")}});
    ActionRegistry::setUnavailableIf(m_requests,
                                     {{shownSpanWithinLogs().end == 0, tr("The timeline shows no log.")}});
    if (!m_session)
        ActionRegistry::setUnavailableIf(m_report, {{!m_digest, tr("The timeline shows no log.")}});
    updateRecordingTexts();
    showSelection();
}

/// Updates the "recorded since" label, and the text that the event list shows while it is empty.
void TimelinePage::updateRecordingTexts()
{
    const std::vector<TimeSpan> none;
    const std::vector<TimeSpan> &seen = m_recorder ? m_recorder->timeline().observedSpans() : none;
    m_since->setText(seen.empty() ? QString() : tr("recorded since %1").arg(momentText(seen.front().begin)));
    if (m_recorder)
        m_since->setToolTip(
            plainToolTip(m_recorder->isSavingToDisk()
                             ? tr("Recorded while this tab is connected, and saved as local data.")
                             : tr("Recorded while this tab is connected, and discarded when it closes.")));

    const QString addLog = ActionRegistry::plainTextOf(m_logBar->addFileAction());
    const QString aboutLogs = tr("An etcd log adds past elections, starts, panics and slow requests.");
    const qint64 lookedSince = seen.empty() ? 0 : std::max(seen.back().begin, span().begin);
    if (m_logs.isReading())
        m_list->setEmptyText(tr("Reading logs…"), {});
    else if (m_span->isZoomedIn())
        m_list->setEmptyText(tr("No events in this time range"), {}, ActionRegistry::plainTextOf(m_back));
    else if (m_span->endsNow() && !seen.empty() && seen.back().end >= span().end - 30'000 &&
             m_excerpt->droppedEvents == 0)
        m_list->setEmptyText(tr("No events since %1.").arg(momentText(lookedSince)), aboutLogs, addLog);
    else if (m_session || m_digest)
        m_list->setEmptyText(tr("No events in this time range"), aboutLogs, addLog);
    else
        m_list->setEmptyText(tr("No logs added"), aboutLogs, addLog);
}

/// The part of the visible range that the logs cover. A live range is rounded to whole minutes, because each
/// change of the range makes the slow requests be ranked again.
TimeSpan TimelinePage::shownSpanWithinLogs() const
{
    const TimeSpan logs = wholeSpanOf({.logs = m_digest.get()});
    TimeSpan shown = span();
    if (m_span->endsNow())
        shown = {shown.begin / 60'000 * 60'000, (shown.end / 60'000 + 1) * 60'000};
    const TimeSpan both{std::max(logs.begin, shown.begin), std::min(logs.end, shown.end)};
    return logs.end != 0 && both.begin <= both.end ? both : TimeSpan();
}

void TimelinePage::showSelection()
{
    const TimelineEvent *const event = m_list->selected();
    if (event)
        m_chosenTime = 0;
    const qint64 time = event ? event->time() : m_chosenTime;
    const RevisionClock *const clock = event && event->isForeign ? nullptr : sources().clock;
    const RevisionClock::Revisions then = clock && time != 0
                                              ? clock->revisionAt(time).value_or(RevisionClock::Revisions())
                                              : RevisionClock::Revisions();
    m_revision = event && event->firstRevision != 0       ? event->firstRevision
                 : !event || event->hasPreciseStartTime() ? then.lowest
                                                          : 0;
    // If the event itself changed keys, open the revision just before it, which still has the old values.
    const bool isBefore = event && isChangeOfKeys(*event);
    if (isBefore)
        m_revision = std::max<qint64>(event->firstRevision - 1, 0);
    // Restore Namespace stays enabled after a compaction, because its page then offers to open a snapshot.
    const bool offersRestore = event && event->kind == TimelineEvent::Kind::NamespaceDeleted;
    if (m_keys)
        m_keys->setText(offersRestore ? tr("Restore &Namespace…")
                        : isBefore    ? tr("&Keys Before Event")
                                      : tr("&Keys at This Time"));
    const QString whyNot = event && event->isForeign ? tr("This event's log may be from another cluster.")
                           : event || time != 0      ? m_past->unavailableReason(m_revision, time)
                                                     : QString();
    if (m_keys)
        ActionRegistry::setUnavailable(m_keys, offersRestore ? QString()
                                               : event || time != 0
                                                   ? whyNot
                                                   : tr("Select an event or a time in the timeline first."));
    m_charts->setSelection(event ? event->id : 0, time);
    m_page->setKeysUnavailableReason(whyNot, event || time != 0);
    if (event) {
        const std::vector<TimelineEvent> &events = m_excerpt->events;
        const auto next = std::ranges::upper_bound(events, event->latest, {}, &TimelineEvent::time);
        m_page->displayEvent(*event, next == events.end() ? nullptr : &*next);
    } else if (time != 0) {
        m_page->displayTime(time, then.lowest, then.highest);
    } else {
        m_page->displaySlowRequestsInSpan(shownSpanWithinLogs(), !m_excerpt->charts.empty());
    }
}

void TimelinePage::chooseTime(qint64 time)
{
    m_chosenTime = time;
    m_list->select(0);
    showSelection();
}

void TimelinePage::openDetailsPane()
{
    if (!m_parts->isNarrow())
        return;
    m_parts->turnToPage();
    m_page->setFocus(Qt::OtherFocusReason);
}

void TimelinePage::closeDetailsPane()
{
    m_parts->turnToList();
    setFocus(Qt::OtherFocusReason);
}

void TimelinePage::openSelection()
{
    const TimelineEvent *const event = m_list->selected();
    if (!event || event->kind != TimelineEvent::Kind::NamespaceDeleted)
        return showKeysAt(m_revision);
    const RestoreNamespaceRequest request{
        .key = event->key, .revision = m_revision, .isBeforeDeletion = true};
    Workspace::lead(this, ToTransfer{std::make_shared<TransferRequest>(request)});
}

void TimelinePage::showKeysAt(qint64 revision)
{
    const TimelineEvent *const event = m_list->selected();
    Workspace::lead(this, ToPast{.item = event ? event->key : QByteArray(),
                                 .revision = revision,
                                 .isFolder = event && event->isFolder});
}

void TimelinePage::showEvent(QShowEvent *)
{
    refresh();
}

void TimelinePage::hideEvent(QHideEvent *)
{
    m_timer.stop();
}

void TimelinePage::resizeEvent(QResizeEvent *)
{
    constexpr int linesForTwoCharts = 28;
    constexpr int linesForFourCharts = 44;
    constexpr int digitsForWords = 135;
    const int lines = height() / fontMetrics().height();
    m_charts->setMaxCharts(lines < linesForTwoCharts ? 1 : lines < linesForFourCharts ? 2 : 4);
    m_reportButton->setToolButtonStyle(width() < digitsForWords * fontMetrics().horizontalAdvance(u'0')
                                           ? Qt::ToolButtonIconOnly
                                           : Qt::ToolButtonTextBesideIcon);
    // Queue the update of the narrow layout: on the first resize, the children get their size only later.
    QMetaObject::invokeMethod(
        this,
        [this] {
            m_list->setShowsSource(!m_parts->isNarrow());
            m_page->setReplacesList(m_parts->isNarrow());
        },
        Qt::QueuedConnection);
    refreshSoon();
}

void TimelinePage::focusInEvent(QFocusEvent *)
{
    if (m_list->isHidden())
        m_page->setFocus(Qt::OtherFocusReason);
    else if (!m_list->focusRows())
        m_charts->isHidden() ? m_list->focusFilterField() : m_charts->setFocus(Qt::OtherFocusReason);
}

void TimelinePage::keyPressEvent(QKeyEvent *event)
{
    if (event->matches(QKeySequence::Paste))
        m_logBar->pasteAction()->trigger();
    else if (event->key() != Qt::Key_Escape)
        QWidget::keyPressEvent(event);
    else if (m_list->isHidden())
        closeDetailsPane();
    else if (m_span->isZoomedIn())
        m_span->zoomOut();
    else
        chooseTime(0);
}

} // namespace etcdscope
