// SPDX-License-Identifier: Apache-2.0
#include "ui/usage/usagehead.h"

#include "core/usage/sessionusage.h"
#include "ui/text/format.h"
#include "ui/text/usage/usagesentences.h"
#include "ui/usage/usagefacts.h"
#include "ui/widgets/announce.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/flatstyle.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/jobbar.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/itempage.h"

#include <QAction>
#include <QBoxLayout>
#include <QDateTime>
#include <QEvent>
#include <QLabel>
#include <QPushButton>
#include <QToolButton>

#include <algorithm>
#include <memory>

namespace etcdscope {

UsageHead::UsageHead(SessionUsage &usage, const UsageActions &actions, QWidget *parent)
    : QWidget(parent)
    , m_usage(usage)
    , m_first(new FrameRow(FrameRow::Kind::Head, this))
    , m_second(new FrameRow(FrameRow::Kind::Second, this))
    , m_sentence(makeSentences(QStringLiteral("usageSentence"), this))
    , m_mark(plainLabel({}, this))
    , m_facts(new FactsLabel(this))
    , m_progress(new QWidget(this))
    , m_step(plainLabel({}, this))
    , m_bar(new JobBar(QStringLiteral("usageProgress"), this))
{
    makeBold(m_sentence);
    m_sentence->setTextFormat(Qt::RichText);                         // showSentence() escapes every part
    m_sentence->setTextInteractionFlags(Qt::LinksAccessibleByMouse); // the keyboard has the action
    m_sentence->setFocusPolicy(Qt::NoFocus);
    m_sentence->setContextMenuPolicy(Qt::NoContextMenu);
    m_sentence->installEventFilter(this);
    connect(m_sentence, &QLabel::linkActivated, actions.culprit, &QAction::trigger);
    m_mark->setObjectName(QStringLiteral("usageMark"));
    m_mark->setForegroundRole(QPalette::PlaceholderText);
    m_first->parts().setSpacing(8);
    m_first->parts().addWidget(m_sentence, 1);
    m_first->parts().addWidget(m_mark);
    if (!usage.isFile())
        m_first->parts().addWidget(newActionButton(actions.measure, this));
    m_first->parts().addWidget(newMoreButton(QStringLiteral("usageMore"), tr("More actions for Usage"),
                                             {actions.refresh, actions.culprit}, this));

    m_facts->setObjectName(QStringLiteral("usageFacts"));
    m_step->setObjectName(QStringLiteral("usageStep"));
    m_bar->setFixedSize(120, 8);
    QPushButton *const stop = newActionButton(actions.stop, this);
    setButtonRole(*stop, ButtonRole::Link);
    auto *const progress = new QHBoxLayout(m_progress);
    progress->setContentsMargins(0, 0, 0, 0);
    progress->addWidget(m_step);
    progress->addWidget(m_bar);
    progress->addWidget(stop);
    m_second->parts().addWidget(m_facts, 1);
    m_second->parts().addWidget(m_progress);

    auto *const layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_first);
    layout->addWidget(m_second);

    const auto followSurvey = [this] {
        m_bar->setJob(m_usage.survey());
        showProgress();
    };
    connect(&usage, &SessionUsage::surveyChanged, this, followSurvey);
    connect(m_bar, &JobBar::ticked, this, &UsageHead::showProgress);
    followSurvey();
}

void UsageHead::addParts(QWidget *button, QWidget *size, const QList<QWidget *> &forecast)
{
    m_first->parts().insertWidget(m_first->parts().indexOf(m_mark) + 1, button);
    m_second->parts().insertWidget(0, size);
    for (QWidget *const part : forecast)
        m_second->parts().insertWidget(m_second->parts().indexOf(m_progress), part);
}

void UsageHead::refresh(qint64 quota)
{
    showSentence(quota);
    m_facts->setFacts(usageFacts(m_usage));
    const std::shared_ptr<const UsageReport> report = m_usage.whole();
    m_mark->setVisible(report != nullptr);
    if (!report)
        return;
    m_mark->setText(report->isExact ? tr("Exact at r %1").arg(formatNumber(report->at.value))
                                    : tr("Estimated"));
    const QString time = formatExactTime(QDateTime::fromMSecsSinceEpoch(report->time));
    m_mark->setToolTip(plainToolTip(
        report->isExact ? tr("Read at %1.").arg(time)
                        : tr("Estimated at %1, from each key's version count and current size.").arg(time)));
}

void UsageHead::showSentence(qint64 quota)
{
    const std::shared_ptr<const UsageReport> report = m_usage.whole();
    const UsageSurvey *const survey = m_usage.survey();
    CulpritSentence sentence;
    if (report)
        sentence = culpritSentence(*report, m_usage.culprit(), quota);
    else if (survey && survey->isActive())
        sentence.before = tr("Analyzing database usage…");
    else
        sentence.before = tr("Database usage is unknown.");
    // A name has no blanks at which the line could break.
    const QString name =
        m_sentence->fontMetrics().elidedText(sentence.name, Qt::ElideMiddle, std::max(200, width() * 2 / 5));
    const QString link = QStringLiteral(R"(<a href="culprit" style="text-decoration:none; color:%1">%2</a>)")
                             .arg(palette().color(QPalette::Link).name(), name.toHtmlEscaped());
    const QString text = sentence.before.toHtmlEscaped() + (name.isEmpty() ? QString() : link) +
                         sentence.after.toHtmlEscaped();
    if (text == m_sentence->text())
        return;
    m_sentence->setText(text);
    m_sentence->setToolTip(plainToolTip(name == sentence.name ? QString() : sentence.name));
    if (report && m_sentence->accessibleName() != sentence.text())
        announce(*m_sentence, sentence.text());
    m_sentence->setAccessibleName(sentence.text());
    fitSentence();
}

bool UsageHead::eventFilter(QObject *watched, QEvent *event)
{
    // Not at once: the layout is at work.
    if (event->type() == QEvent::Resize)
        QMetaObject::invokeMethod(this, &UsageHead::fitSentence, Qt::QueuedConnection);
    return QWidget::eventFilter(watched, event);
}

void UsageHead::fitSentence()
{
    const int needed = isVisible() ? m_sentence->heightForWidth(m_sentence->width()) + 6 : 0;
    m_first->setFixedHeight(std::max(FrameRow::heightOf(FrameRow::Kind::Head, fontMetrics()), needed));
}

void UsageHead::showProgress()
{
    const UsageSurvey *const survey = m_usage.survey();
    m_progress->setVisible(survey && survey->isActive());
    if (!survey)
        return;
    switch (survey->step()) {
    case UsageSurvey::Step::Estimating:
        m_step->setText(tr("Estimating, keys read: %1").arg(formatNumber(survey->progress())));
        break;
    case UsageSurvey::Step::Receiving:
        m_step->setText(tr("Receiving the snapshot: %1").arg(formatSize(survey->progress())));
        break;
    case UsageSurvey::Step::Reading:
        m_step->setText(tr("Reading the snapshot…"));
        break;
    }
}

} // namespace etcdscope
