// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/usage/usagepage.h"

#include "core/analysis/usage/sessionusage.h"
#include "core/connections/session/session.h"
#include "ui/analysis/usage/usagebar.h"
#include "ui/analysis/usage/usagebreakdown.h"
#include "ui/analysis/usage/usagefacts.h"
#include "ui/analysis/usage/usagegains.h"
#include "ui/analysis/usage/usagehead.h"
#include "ui/text/cluster/findingtext.h"
#include "ui/text/format.h"
#include "ui/text/usage/usagesentences.h"
#include "ui/widgets/lists/namefit.h"
#include "ui/widgets/messagebar.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/workspace.h"

#include <QAction>
#include <QDateTime>
#include <QHBoxLayout>
#include <QMenu>
#include <QPushButton>

#include <algorithm>
#include <memory>
#include <vector>

namespace etcdscope {

struct UsagePage::Notice
{
    QString text = {}; ///< empty = there is nothing to say
    Severity severity = Severity::Note;
    QString details = {};
    QString button = {};
    std::optional<Destination> destination = {}; ///< the button's target; unset = it refreshes the report
    QByteArray subject = {};                     ///< the key or folder that the notice is about

    void append(const QString &sentence) { text = QString(text + u' ' + sentence).trimmed(); }
};

UsagePage::UsagePage(Session &session, SessionUsage &usage, const WriteTarget &target,
                     const UsageActions &actions, ActionRegistry &registry, QWidget &workspace,
                     QWidget *parent)
    : QWidget(parent)
    , m_session(session)
    , m_usage(usage)
    , m_bar(new UsageBar(this))
    , m_breakdown(new UsageBreakdown(session, usage, registry, workspace, this))
    , m_gains(new UsageGains(usage, target, this))
    , m_facts(new FactsLabel(this))
    , m_details(new QAction(tr("Details"), this))
    , m_reading(new MessageBar(this))
{
    setObjectName(QStringLiteral("usagePage"));
    const auto fillMenu = [this, actions](QMenu &menu) {
        menu.addActions({actions.refresh, actions.culprit});
        menu.addSeparator();
        m_breakdown->fillMenu(menu);
        menu.addSeparator();
        menu.addAction(m_details);
    };
    m_head = new UsageHead(usage, actions, m_gains->maintenanceActions(), fillMenu, this);

    auto *const facts = new FrameRow(FrameRow::Kind::Second, this);
    m_facts->setObjectName(QStringLiteral("usageFacts"));
    facts->parts().addWidget(m_facts, 1);
    m_details->setObjectName(QStringLiteral("usageDetails"));
    m_details->setCheckable(true);
    for (QWidget *const part : QList<QWidget *>{facts, m_gains}) {
        part->hide();
        connect(m_details, &QAction::toggled, part, &QWidget::setVisible);
    }

    m_reading->setObjectName(QStringLiteral("usageAge"));
    for (const char *const name : {"usageSentence", "usageNote", "usageNote", "usageNote"}) {
        m_findings += new MessageBar(this);
        m_findings.last()->setObjectName(QLatin1String(name));
    }
    const QList<MessageBar *> notices = m_findings + QList{m_reading};
    for (MessageBar *const bar : notices)
        bar->setClosable(false);

    // Keep about five table rows visible. If there is less space than that, the whole page scrolls.
    m_breakdown->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
    m_breakdown->setMinimumHeight(7 * listRowHeight(fontMetrics()));
    framePage(*this, {.header = m_head,
                      .facts = facts,
                      .content = newPane({.facts = m_bar, .notices = notices, .content = m_breakdown}, this),
                      .footer = m_gains});
    for (const auto signal :
         {&SessionUsage::surveyChanged, &SessionUsage::reportChanged, &SessionUsage::liveStatisticsUpdated})
        connect(&usage, signal, this, &UsagePage::refresh);
}

void UsagePage::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    refresh();
}

void UsagePage::refresh()
{
    if (!isVisible())
        return;
    m_head->refresh();
    m_facts->setFacts(usageFacts(m_usage));
    m_gains->refresh();
    if (const std::shared_ptr<const UsageReport> report = m_usage.unfilteredReport())
        m_bar->setReport(*report, m_head->quota());
    const QList<Notice> notices = findings();
    // Among equally severe notices, the one shown last is in front. So show the headline, at index 0, last.
    for (qsizetype i = m_findings.size() - 1; i >= 0; --i)
        showNotice(*m_findings[i], notices.value(i));
    showNotice(*m_reading, surveyStatusNotice());
}

/// Returns the notices. The first is the headline, with any NOSPACE alarm and the largest consumer.
QList<UsagePage::Notice> UsagePage::findings() const
{
    const ClusterState *const cluster = m_usage.cluster();
    const auto noticeOf = [cluster](const ClusterFinding &finding) {
        const FindingText words = FindingText::of(finding, *cluster, false);
        const std::optional<Destination> to = words.destination();
        const bool leadsAway = to && !std::holds_alternative<ToUsage>(*to);
        return Notice{
            words.headline, finding.severity, words.advice, leadsAway ? words.button() : QString(), to,
            finding.key};
    };
    QList<Notice> notices(1);
    if (cluster) {
        const std::vector<ClusterFinding> all = findingsOf(*cluster, QDateTime::currentDateTimeUtc());
        const auto full = std::ranges::find(all, ClusterFinding::Kind::NoSpace, &ClusterFinding::kind);
        if (full != all.end())
            notices.first() = noticeOf(*full);
        for (const ClusterFinding &note : m_usage.notes())
            notices += noticeOf(note);
    }
    const bool isFull = !notices.first().text.isEmpty();
    if (const std::shared_ptr<const UsageReport> report = m_usage.unfilteredReport()) {
        const UsageCulprit culprit = m_usage.largestSpaceConsumer();
        if (culprit.kind != UsageCulprit::Kind::Nothing || report->isDamaged) {
            CulpritSentence sentence = culpritSentence(*report, culprit, 0);
            // Elide a long key name, because it has no spaces at which the line could wrap.
            sentence.name = fontMetrics().elidedText(withoutFarMiddle(sentence.name), Qt::ElideMiddle,
                                                     std::max(200, width() * 2 / 5));
            notices.first().append(sentence.text());
            notices.first().subject = culprit.name;
        }
        const auto &rights = m_session.firstLink()->rights().rights();
        const bool lacksRights = rights && !rights->everything;
        notices.first().append(
            partialUsageSentence(*report, lacksRights ? QString::fromUtf8(m_session.user()) : QString()));
    }
    if (cluster && cluster->quotaWarning && !isFull) {
        // Append the forecast to the notice about a dominant writer, or else to the headline.
        const auto writer = std::ranges::find_if(notices, [](const Notice &one) {
            return one.destination && std::holds_alternative<ToWatch>(*one.destination);
        });
        Notice &cause = writer == notices.end() ? notices.first() : *writer;
        cause.append(tr("The database will be full in about %1.")
                         .arg(FindingText::timeLeft(cluster->quotaWarning->secondsLeft)));
        cause.severity = Severity::Warning;
    }
    return notices;
}

UsagePage::Notice UsagePage::surveyStatusNotice() const
{
    const bool hasReport = m_usage.unfilteredReport() != nullptr;
    const UsageSurvey *const survey = m_usage.survey();
    Notice notice{.button = tr("Refresh")};
    if (m_usage.isSurveying())
        return {};
    if (survey && survey->state() == Job::State::Stopped)
        notice.append(hasReport ? tr("Reading was stopped. These are the previous results.")
                                : tr("Reading was stopped."));
    const qint64 slowTime = m_usage.estimateDurationIfSlow();
    if (slowTime > 0 && (!hasReport || !notice.text.isEmpty() || UsageHead::isOutdated(m_usage))) {
        // Round the time to 5 seconds or a minute, because the measured link speed varies.
        const qint64 step = slowTime < 60'000 ? 5'000 : 60'000;
        const std::chrono::milliseconds rounded((slowTime + step / 2) / step * step);
        notice.append(tr("Reading all values may take %1 on this connection.").arg(formatDuration(rounded)));
        notice.button = tr("Read All Values");
    }
    return notice;
}

void UsagePage::showNotice(MessageBar &bar, const Notice &notice)
{
    if (notice.text.isEmpty())
        return bar.dismiss();
    const QString identity = notice.button + QString::fromLatin1(notice.subject.toHex());
    if (!bar.isHidden() && bar.severity() == notice.severity && bar.property("identity") == identity) {
        // Only a figure has changed, so update the text in place. A new message would come to the front, and
        // be announced by screen readers, every second.
        return bar.updateText(notice.text);
    }
    bar.setProperty("identity", identity);
    bar.showMessage(notice.severity, notice.text, notice.details);
    if (notice.button.isEmpty())
        return;
    const QString name = notice.destination ? QStringLiteral("findingStep") : QStringLiteral("usageAgeLink");
    connect(bar.addButton(notice.button, name), &QPushButton::clicked, this, [this, to = notice.destination] {
        if (to)
            Workspace::lead(this, *to);
        else if (m_session.state() == Session::State::Open)
            m_usage.refresh();
    });
}

} // namespace etcdscope
