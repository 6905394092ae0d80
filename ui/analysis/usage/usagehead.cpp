// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/usage/usagehead.h"

#include "core/analysis/usage/sessionusage.h"
#include "ui/text/cluster/membertext.h"
#include "ui/text/format.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/jobbar.h"
#include "ui/widgets/menubutton.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/workspace/itempage.h"

#include <QAction>
#include <QBoxLayout>
#include <QDateTime>
#include <QPushButton>

#include <chrono>
#include <memory>

namespace etcdscope {

UsageHead::UsageHead(SessionUsage &usage, const UsageActions &actions, const QList<QAction *> &tasks,
                     const std::function<void(QMenu &)> &fillMenu, QWidget *parent)
    : FrameRow(Kind::Head, parent)
    , m_usage(usage)
    , m_size(plainLabel({}, this))
    , m_mark(new CutLabel(this))
    , m_step(new CutLabel(this))
    , m_bar(new JobBar(QStringLiteral("usageProgress"), this))
{
    m_size->setObjectName(QStringLiteral("usageFile"));
    makeBold(m_size);
    m_mark->setObjectName(QStringLiteral("usageMark"));
    m_step->setObjectName(QStringLiteral("usageStep"));
    m_bar->setFixedSize(80, 8);
    const auto newLink = [this](QAction *action) {
        QPushButton *const link = newActionButton(action, this);
        setButtonRole(*link, ButtonRole::Link);
        return link;
    };
    m_stop = newLink(actions.stop);
    m_refresh = newLink(actions.refresh);
    parts().setSpacing(8);
    parts().addWidget(m_size);
    for (QLabel *const label : {m_mark, m_step}) {
        label->setForegroundRole(QPalette::PlaceholderText);
        label->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Preferred);
        label->setMinimumWidth(1);
    }
    for (QWidget *const part : QList<QWidget *>{m_mark, m_refresh, m_step, m_bar, m_stop})
        parts().addWidget(part);
    parts().addStretch(1);
    for (QAction *const action : usage.isFile() ? QList<QAction *>() : QList{actions.measure} + tasks) {
        m_buttons += newHeadButton(action, this);
        if (action != actions.measure)
            m_buttons.last()->setObjectName(action->objectName());
        parts().addWidget(m_buttons.last());
    }
    parts().addWidget(newMoreMenuButton(QStringLiteral("usageMore"), tr("Usage actions"), fillMenu, this));
    // Let the header get narrower than its contents. The buttons then show only icons.
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);

    connect(&usage, &SessionUsage::surveyChanged, this, [this] { m_bar->setJob(m_usage.survey()); });
    connect(m_bar, &JobBar::progressRefreshed, this, &UsageHead::showReportAgeOrProgress);
    m_bar->setJob(usage.survey());
}

bool UsageHead::isOutdated(const SessionUsage &usage)
{
    return usage.unfilteredReport() && (usage.memberStatusIfDbSizeChanged() || usage.isCompactedSince());
}

void UsageHead::resizeEvent(QResizeEvent *event)
{
    FrameRow::resizeEvent(event);
    constexpr int iconAndMargins = 48;
    int needed = 48 * fontMetrics().horizontalAdvance(u'0'); // space for the DB size and report age labels
    for (const QToolButton *const button : std::as_const(m_buttons))
        needed += fontMetrics().horizontalAdvance(button->text()) + iconAndMargins;
    for (QToolButton *const button : std::as_const(m_buttons))
        button->setToolButtonStyle(width() < needed ? Qt::ToolButtonIconOnly : Qt::ToolButtonTextBesideIcon);
}

void UsageHead::refresh()
{
    showSize();
    showReportAgeOrProgress();
}

void UsageHead::showSize()
{
    const std::shared_ptr<const UsageReport> report = m_usage.unfilteredReport();
    const ClusterState *const cluster = m_usage.cluster();
    const MemberState *const member =
        report && cluster ? cluster->find(report->memberId) : m_usage.memberWithLargestDatabase();
    // Prefer the member's current DB size to the report's, which may be old, to agree with the Cluster page.
    const qint64 size = member && member->status ? member->status->databaseSize
                        : report                 ? report->fileBytes
                                                 : 0;
    const double quota = member ? member->now[Figure::Quota] : 0;
    m_quota = quota > 0 ? qint64(quota) : 0;
    m_size->setText(size == 0   ? tr("DB size unknown")
                    : quota > 0 ? tr("%1 of %2").arg(formatSize(size), formatSize(qint64(quota)))
                                : formatSize(size));
    QStringList lines{tr("DB size: %1").arg(formatExactSize(size))};
    if (member) {
        lines += quota > 0 ? tr("Quota: %1").arg(formatExactSize(qint64(quota))) : tr("Quota unknown");
        const bool isLargest = cluster->members.size() > 1 && member == m_usage.memberWithLargestDatabase();
        lines += (isLargest ? tr("Member: %1 (largest)") : tr("Member: %1"))
                     .arg(MemberText::name(*cluster, member->member.id));
    }
    m_size->setToolTip(plainToolTip(size == 0 ? QString() : lines.join(u'\n')));
    m_size->setAccessibleDescription(size == 0 ? QString() : lines.join(u'\n'));
}

void UsageHead::showReportAgeOrProgress()
{
    const std::shared_ptr<const UsageReport> report = m_usage.unfilteredReport();
    const UsageSurvey *const survey = m_usage.survey();
    const bool isReading = m_usage.isSurveying();
    for (QWidget *const part : QList<QWidget *>{m_step, m_bar, m_stop})
        part->setVisible(isReading);
    m_mark->setVisible(report && !isReading);
    m_refresh->setVisible(!isReading && isOutdated(m_usage));
    if (isReading) {
        using enum UsageSurvey::Step;
        m_step->setText(survey->step() == Estimating
                            ? tr("Estimating, keys read: %1").arg(formatNumber(survey->progress()))
                        : survey->step() == Receiving
                            ? tr("Receiving the snapshot: %1").arg(formatSize(survey->progress()))
                            : tr("Reading the snapshot…"));
    }
    if (!report)
        return;
    const std::chrono::minutes age((QDateTime::currentMSecsSinceEpoch() - report->time) / 60'000);
    const QString mark = report->isExact   ? tr("exact at revision %1").arg(formatNumber(report->at.value))
                         : age.count() < 1 ? tr("estimated just now")
                                           : tr("estimated %1 ago").arg(formatDuration(age));
    m_mark->setText(isOutdated(m_usage) ? tr("%1 · outdated").arg(mark) : mark);
    const QString time = formatExactTime(QDateTime::fromMSecsSinceEpoch(report->time));
    m_mark->setToolTip(plainToolTip(
        report->isExact ? tr("Read at %1.").arg(time)
                        : tr("Estimated at %1, from each key's version count and current size.").arg(time)));
}

} // namespace etcdscope
