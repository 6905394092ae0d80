// SPDX-License-Identifier: Apache-2.0
#include "ui/usage/usagesummary.h"

#include "core/base/steadytime.h"
#include "core/cluster/forecast.h"
#include "core/session/session.h"
#include "core/usage/sessionusage.h"
#include "ui/cluster/findinglist.h"
#include "ui/text/cluster/membertext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/usage/usagesentences.h"
#include "ui/usage/usagebar.h"
#include "ui/usage/usagegains.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/glyphs.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/palette.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/itempage.h"
#include "ui/workspace/workspace.h"

#include <QAction>
#include <QBoxLayout>
#include <QDateTime>
#include <QEvent>
#include <QLabel>

#include <algorithm>
#include <cstdlib>
#include <memory>
#include <utility>
#include <vector>

namespace etcdscope {

UsageSummary::UsageSummary(Session &session, SessionUsage &usage, const WriteTarget &target,
                           const UsageActions &actions, QWidget *parent)
    : QWidget(parent)
    , m_session(session)
    , m_usage(usage)
    , m_head(new UsageHead(usage, actions, this))
    , m_age(new NoteLine(Glyph::Clock, QStringLiteral("usageAge"), this))
    , m_partial(new NoteLine(Glyph::Information, QStringLiteral("usagePartial"), this))
    , m_notes(new FindingList(this))
{
    setAutoFillBackground(true);
    setBackgroundRole(QPalette::Base);
    m_notes->setObjectName(QStringLiteral("usageNotes"));
    m_file = buildFile(target);
    auto *const layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_head);
    for (NoteLine *const line : {m_age, m_partial}) {
        line->setContentsMargins(16, 4, 16, 0);
        layout->addWidget(line);
    }
    layout->addWidget(m_file);
    layout->addWidget(newLine(this));
    layout->addWidget(m_notes);

    connect(m_age, &NoteLine::linkClicked, actions.refresh, &QAction::trigger);
    connect(m_notes, &FindingList::stepChosen, this, [this](const FindingText &note) {
        if (const auto destination = note.destination())
            Workspace::lead(this, *destination);
    });
    for (const auto signal :
         {&SessionUsage::surveyChanged, &SessionUsage::reportChanged, &SessionUsage::ticked})
        connect(&usage, signal, this, &UsageSummary::refresh);
}

QWidget *UsageSummary::buildFile(const WriteTarget &target)
{
    m_size = new FactsLabel(this);
    m_size->setObjectName(QStringLiteral("usageFile"));
    m_size->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Preferred);
    m_size->setMinimumWidth(1);
    m_size->setContentsMargins(0, 0, 16, 0); // its facts are painted further apart than its text
    m_forecastIcon = new QLabel(this);
    m_forecast = plainLabel({}, this);
    m_forecast->setObjectName(QStringLiteral("usageForecast"));
    m_details = new QAction(tr("Details"), this);
    m_details->setObjectName(QStringLiteral("usageDetails"));
    m_details->setToolTip(tr("DB size breakdown, compaction and defragmentation"));
    m_details->setCheckable(true);
    connect(m_details, &QAction::triggered, this, [this] {
        m_hasChosenDetails = true;
        refresh();
    });
    m_head->addParts(newHeadButton(m_details, this), m_size, {m_forecastIcon, m_forecast});

    auto *const file = new QWidget(this);
    m_bar = new UsageBar(file);
    m_gains = new UsageGains(m_usage, target, file);
    auto *const layout = new QVBoxLayout(file);
    layout->setContentsMargins(16, 4, 16, 4);
    layout->setSpacing(0);
    layout->addWidget(m_bar);
    layout->addWidget(m_gains);
    return file;
}

/// A layout that lacks room takes it from wrapped text, unless that has a minimum.
bool UsageSummary::event(QEvent *event)
{
    const bool isHandled = QWidget::event(event);
    if (event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest)
        setMinimumHeight(std::max(0, heightForWidth(width())));
    return isHandled;
}

void UsageSummary::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    refresh();
}

void UsageSummary::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    m_gains->setNarrow(width() < 1'040);
    refresh();
}

void UsageSummary::changeEvent(QEvent *event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::PaletteChange)
        QMetaObject::invokeMethod(this, &UsageSummary::refresh, Qt::QueuedConnection);
}

void UsageSummary::refresh()
{
    if (!isVisible())
        return;
    const std::shared_ptr<const UsageReport> report = m_usage.whole();
    const ClusterState *const cluster = m_usage.cluster();
    const MemberState *const member = report && cluster ? cluster->find(report->memberId) : nullptr;
    const qint64 quota = member && member->now[Figure::Quota] > 0 ? qint64(member->now[Figure::Quota]) : 0;
    m_head->refresh(quota);
    showAge(report.get());
    showNotes();
    constexpr int linesForDetails = 38; // a lower window needs its height for the table
    if (!m_hasChosenDetails)
        m_details->setChecked(window()->height() >= linesForDetails * fontMetrics().height());
    m_file->setVisible(report && m_details->isChecked());
    if (!report)
        return;
    const auto &rights = m_session.firstLink()->rights().rights();
    const bool lacksRights = rights && !rights->everything;
    m_partial->setText(
        partialUsageSentence(*report, lacksRights ? QString::fromUtf8(m_session.user()) : QString()));
    showFile(*report, member);
    showForecast();
    m_bar->setReport(*report, quota);
    m_gains->refresh();
}

void UsageSummary::showFile(const UsageReport &report, const MemberState *member)
{
    if (report.fileBytes == 0) {
        m_size->setSentence(tr("No member reports its DB size."));
        return;
    }
    QList<Fact> facts{Fact{tr("DB size %1"), formatSize(report.fileBytes)}};
    if (member) {
        const bool isLargest = m_usage.cluster()->members.size() > 1 && member == m_usage.fullestMember();
        facts += Fact{isLargest ? tr("on %1 (largest)") : tr("on %1"),
                      shortName(MemberText::name(*m_usage.cluster(), report.memberId).toUtf8())};
    }
    m_size->setFacts(facts);
    m_size->setToolTip(plainToolTip(formatExactSize(report.fileBytes)));
}

void UsageSummary::showForecast()
{
    const ClusterState *const cluster = m_usage.cluster();
    const bool isFull =
        cluster && std::ranges::count(cluster->alarms, QByteArray("NOSPACE"), &Alarm::kind) > 0;
    const bool isSoon = cluster && cluster->quotaWarning && !isFull;
    const auto forecast = isSoon    ? cluster->quotaWarning
                          : cluster ? quotaForecast(*cluster, steadyNow())
                                    : std::nullopt;
    constexpr double year = 365.0 * 24 * 3'600;
    QString text;
    if (!isFull && forecast && forecast->secondsLeft < year)
        text = tr("Full in about %1 at %2/s")
                   .arg(FindingText::timeLeft(forecast->secondsLeft),
                        formatSize(qRound64(forecast->bytesPerSecond)));
    m_forecast->setText(text);
    const Tone tone = isSoon ? Tone::Warning : Tone::Muted;
    QPalette colours;
    colours.setColor(m_forecast->foregroundRole(), toneText(palette(), tone));
    m_forecast->setPalette(colours);
    QFont letters = font();
    letters.setBold(isSoon);
    m_forecast->setFont(letters);
    m_forecastIcon->setPixmap(glyphIcon(Glyph::Warning).pixmap(QSize(14, 14), devicePixelRatio()));
    m_forecastIcon->setVisible(isSoon);
}

void UsageSummary::showAge(const UsageReport *report)
{
    const UsageSurvey *const survey = m_usage.survey();
    QString text;
    if (survey && survey->state() == Job::State::Stopped) {
        text =
            report ? tr("Reading was stopped. These are the previous results.") : tr("Reading was stopped.");
    } else if (report && !(survey && survey->isActive())) {
        const QString time = QDateTime::fromMSecsSinceEpoch(report->time).toString(u"HH:mm");
        if (const std::optional<MemberStatus> now = m_usage.changedSizes())
            text = tr("These results are from %1. DB size is now %2, with %3 in use.")
                       .arg(time, formatSize(now->databaseSize), formatSize(now->databaseInUse));
        else if (m_usage.isCompactedSince())
            text = tr("These results are from %1, before the last compaction.").arg(time);
    }
    const qint64 slowTime = survey && survey->isActive() ? 0 : m_usage.slowEstimateTime();
    if (slowTime > 0 && (!report || !text.isEmpty())) {
        const qint64 step = slowTime < 60'000 ? 5'000 : 60'000; // the measured rate varies
        const std::chrono::milliseconds rounded((slowTime + step / 2) / step * step);
        if (!text.isEmpty())
            text += u' ';
        text += tr("Reading all values may take %1 on this connection.").arg(formatDuration(rounded));
    }
    m_age->setText(text, slowTime > 0 && !report ? tr("Read All Values") : tr("Refresh"));
}

void UsageSummary::showNotes()
{
    std::vector<FindingText> notes;
    if (const ClusterState *const cluster = m_usage.cluster()) {
        const std::vector<ClusterFinding> findings = findingsOf(*cluster, QDateTime::currentDateTimeUtc());
        if (const auto full =
                std::ranges::find(findings, ClusterFinding::Kind::NoSpace, &ClusterFinding::kind);
            full != findings.end())
            notes.push_back(FindingText::of(*full, *cluster, false));
        for (const ClusterFinding &note : m_usage.notes())
            notes.push_back(FindingText::of(note, *cluster, false));
    }
    m_notes->setFindings(std::move(notes));
}

} // namespace etcdscope
