// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/usage/usagegains.h"

#include "core/analysis/usage/sessionusage.h"
#include "core/base/steadytime.h"
#include "core/cluster/health/forecast.h"
#include "ui/text/cluster/findingtext.h"
#include "ui/text/format.h"
#include "ui/text/usage/usagesentences.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/workspace/workspace.h"
#include "ui/workspace/writetarget.h"

#include <QAction>
#include <QBoxLayout>
#include <QLabel>
#include <QLineEdit>

#include <algorithm>
#include <memory>

namespace etcdscope {

UsageGains::UsageGains(const SessionUsage &usage, const WriteTarget &target, QWidget *parent)
    : QWidget(parent)
    , m_usage(usage)
    , m_target(target)
    , m_compact(new QAction(glyphIcon(Glyph::Compact), tr("Compact…"), this))
    , m_revision(new QLineEdit(this))
    , m_compactGain(makeSentences(QStringLiteral("usageCompactGain"), this))
    , m_defragment(new QAction(glyphIcon(Glyph::Defragment), tr("Defragment…"), this))
    , m_defragmentGain(makeSentences(QStringLiteral("usageDefragmentGain"), this))
{
    m_compact->setObjectName(QStringLiteral("usageCompact"));
    m_defragment->setObjectName(QStringLiteral("usageDefragment"));
    m_revision->setObjectName(QStringLiteral("usageRevision"));
    m_revision->setAccessibleName(tr("Compaction revision"));
    m_revision->setToolTip(tr("Compaction revision"));
    m_revision->setPlaceholderText(tr("to revision"));
    m_revision->setFixedWidth(fontMetrics().horizontalAdvance(QStringLiteral("0,000,000,000")) + 16);
    if (!usage.isFile())
        m_revision->setToolTip(plainToolTip(m_revision->accessibleName() + u'\n' + revisionFieldHint()));
    auto *const row = new QHBoxLayout(this);
    row->setContentsMargins(16, 8, 12, 8);
    row->setSpacing(12);
    row->addWidget(m_revision);
    row->addWidget(m_compactGain, 1);
    row->addWidget(m_defragmentGain, 1);

    connect(m_revision, &QLineEdit::textChanged, this, &UsageGains::refresh);
    connect(&target, &WriteTarget::changed, this, &UsageGains::refresh);
    connect(m_compact, &QAction::triggered, this, [this] {
        const std::shared_ptr<const UsageReport> report = m_usage.unfilteredReport();
        Workspace::lead(this, ToCluster{.task = ToCluster::Task::Compact,
                                        .keepSince = report ? chosenRevision(*report).value_or(0) : 0});
    });
    connect(m_defragment, &QAction::triggered, this,
            [this] { Workspace::lead(this, ToCluster{ToCluster::Task::Defragment}); });
}

std::optional<qint64> UsageGains::chosenRevision(const UsageReport &report) const
{
    if (isHidden() || m_revision->text().trimmed().isEmpty())
        return report.at.value;
    const qint64 revision = m_reader.read(m_revision->text(), m_target.keys()).revision;
    const bool isThere = revision >= std::max<qint64>(1, report.oldest.value) && revision <= report.at.value;
    return isThere ? std::optional(revision) : std::nullopt;
}

QString UsageGains::refillWarning(const UsageReport &report, qint64 revision) const
{
    const auto forecast = m_usage.cluster() ? quotaForecast(*m_usage.cluster(), steadyNow()) : std::nullopt;
    if (!forecast || forecast->bytesPerSecond <= 0)
        return {};
    const double seconds =
        forecast->secondsLeft + double(report.compactionGain(revision)) / forecast->bytesPerSecond;
    if (seconds > 24 * 3'600)
        return {};
    return tr("Stop the writer first, or the database is full again in about %1.")
        .arg(FindingText::timeLeft(seconds));
}

void UsageGains::refresh()
{
    const std::shared_ptr<const UsageReport> report = m_usage.unfilteredReport();
    const QString refusal = m_target.refusal();
    const auto offer = [&refusal](QAction *task, bool isPossible, const QString &gain) {
        task->setEnabled(refusal.isEmpty() && isPossible);
        task->setToolTip(plainToolTip(refusal.isEmpty() ? gain : refusal));
    };
    if (!report) {
        offer(m_compact, true, {});
        offer(m_defragment, true, {});
        return;
    }
    const std::optional<qint64> revision = chosenRevision(*report);
    m_compactGain->setText(
        revision ? QString(compactionSentence(*report, *revision) + u' ' + refillWarning(*report, *revision))
                       .trimmed()
                 : tr("Enter a revision from %1 to %2.")
                       .arg(formatNumber(std::max<qint64>(1, report->oldest.value)),
                            formatNumber(report->at.value)));
    if (const TypedRevision typed = m_reader.read(m_revision->text(), m_target.keys());
        typed.isTime && !isHidden())
        m_compactGain->setText(typed.isRefusedTime() ? typed.note
                                                     : QString(typed.note + u' ' + m_compactGain->text()));
    if (m_usage.isCompactedSince())
        m_compactGain->setText(tr("The gain from another compaction is unknown."));
    const std::optional<MemberStatus> now = m_usage.memberStatusIfDbSizeChanged();
    if (now)
        m_defragmentGain->setText(defragmentationSentence(now->databaseSize - now->databaseInUse));
    else if (m_usage.isCompactedSince())
        m_defragmentGain->setText(defragmentationSentence(UsageReport()));
    else
        m_defragmentGain->setText(defragmentationSentence(*report, revision.value_or(0)));
    m_revision->setAccessibleDescription(m_compactGain->text());
    offer(m_compact, revision.has_value(), m_compactGain->text());
    offer(m_defragment, true, m_defragmentGain->text());
}

} // namespace etcdscope
