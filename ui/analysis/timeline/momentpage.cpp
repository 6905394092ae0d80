// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/timeline/momentpage.h"

#include "ui/analysis/timeline/eventlook.h"
#include "ui/analysis/timeline/pastkeys.h"
#include "ui/analysis/timeline/slowrequestview.h"
#include "ui/text/format.h"
#include "ui/text/revisiontext.h"
#include "ui/widgets/accessibility/accessibility.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/layout/pagestack.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/workspace/backbutton.h"
#include "ui/workspace/clocktext.h"
#include "ui/workspace/itempage.h"
#include "ui/workspace/pageframe.h"

#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QToolButton>

#include <algorithm>
#include <chrono>

namespace etcdscope {

MomentPage::MomentPage(LogSet &logs, const PastKeys &past, QAction *keys, QWidget *parent)
    : QWidget(parent)
    , m_past(past)
    , m_back(newBackButton("timelineBack", {}, this))
    , m_title(new CutLabel(this))
    , m_facts(new FactsLabel(this))
    , m_text(makeSentences(QStringLiteral("timelineText"), this))
    , m_whyNot(new NoteLine(Glyph::Information, QStringLiteral("timelineWhyNoKeys"), this))
    , m_ranking(new PageStack(this))
    , m_requests(new SlowRequestView(logs, this))
{
    setAccessibleRole(*this, QAccessible::Grouping, m_title);
    setObjectName(QStringLiteral("timelineMoment"));
    m_back->hide();
    m_title->setObjectName(QStringLiteral("timelineTitle"));
    makeBold(m_title);
    m_facts->setObjectName(QStringLiteral("timelineFacts"));
    m_text->setContentsMargins(16, 10, 16, 8);
    m_text->setAlignment(Qt::AlignTop | Qt::AlignLeading);
    m_whyNot->setContentsMargins(16, 0, 16, 6);

    auto *const head = new FrameRow(FrameRow::Kind::Head, this);
    head->parts().setSpacing(8);
    head->parts().addWidget(m_back);
    head->parts().addWidget(m_title, 1);
    if (keys) {
        m_keys = newActionButton(keys, this);
        setButtonRole(*m_keys, ButtonRole::Main);
        head->parts().addWidget(m_keys);
    }
    auto *const second = new FrameRow(FrameRow::Kind::Second, this);
    second->parts().addWidget(m_facts, 1);

    auto *const body = new QWidget;
    QVBoxLayout *const column = newColumn(body);
    column->addWidget(m_text);
    column->addWidget(m_whyNot);
    // The request table scrolls by itself. Ignore its preferred height, or the whole page would scroll too.
    m_ranking->addWidget(m_requests);
    m_ranking->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
    m_ranking->setMinimumHeight(10 * fontMetrics().height());
    column->addWidget(m_ranking, 1);
    column->addStretch();
    QScrollArea *const scrolled = inScrollArea(body, this);
    body->setBackgroundRole(QPalette::Base);

    framePage(*this, {.header = head, .facts = second, .content = scrolled});

    connect(m_back, &QToolButton::clicked, this, &MomentPage::backRequested);
    connect(m_facts, &FactsLabel::linkClicked, this, &MomentPage::revisionClicked);
}

void MomentPage::setTexts(const QString &title, const QString &text, bool showsRequests)
{
    m_title->setText(title);
    m_facts->parentWidget()->setVisible(!m_facts->text().isEmpty());
    m_text->setText(text);
    m_text->setVisible(!text.isEmpty());
    m_ranking->setVisible(showsRequests);
}

void MomentPage::displayEvent(const TimelineEvent &event, const TimelineEvent *next)
{
    const auto revision = [&](const QString &words, qint64 number) {
        return Fact{words, revisionText(number),
                    m_past.unavailableReason(number, event.latest).isEmpty() ? number : 0};
    };
    const QString alone = QStringLiteral("%1");
    const bool lasts = event.isOngoing || event.end / 1'000 > event.latest / 1'000;
    const bool beginsInSpan = event.earliest / 1'000 != event.latest / 1'000;
    QList<Fact> facts{{lasts && beginsInSpan ? tr("began %1") : alone, eventBeginText(event)}};
    if (event.isOngoing)
        facts += Fact{tr("last seen at %1"), spanEndText(extentOf(event))};
    else if (lasts)
        facts +=
            Fact{event.endTimeCertainty() == TimelineEvent::Ending::AtTheLatest ? tr("ended by %1")
                 : event.endTimeCertainty() == TimelineEvent::Ending::OrLater ? tr("lasted at least until %1")
                 : beginsInSpan                                               ? tr("ended at %1")
                                : tr("to %1", "the end of a span"),
                 spanEndText({event.latest, event.end})};
    if (event.firstRevision != 0)
        facts += revision(alone, event.firstRevision);
    if (event.firstRevision != 0 && event.lastRevision > event.firstRevision)
        facts += revision(tr("to %1", "the end of a span"), event.lastRevision);
    m_facts->setFacts(facts);

    const EventText text = EventText::of(event);
    QStringList lines;
    // Capitalize the detail, unless it may begin with a key, a member's name or text from a log.
    const bool quotesLog =
        event.kind == TimelineEvent::Kind::Panic || event.kind == TimelineEvent::Kind::LoggedProblem;
    const bool namesKey = !event.key.isEmpty() && !event.isFolder;
    const bool startsWithMember = !event.member.isEmpty() && text.detail.startsWith(event.member);
    const bool isVerbatim = quotesLog || namesKey || startsWithMember;
    if (!text.detail.isEmpty())
        lines += isVerbatim ? text.detail : text.detail.left(1).toUpper() + text.detail.mid(1);
    if (!text.sentence.isEmpty())
        lines += text.sentence;
    // Mention the next event only if it certainly began after this one, and within five minutes.
    constexpr qint64 soon = 5 * 60'000;
    const bool isCertainlyLater =
        next && event.hasPreciseStartTime() && next->hasPreciseStartTime() && next->earliest >= event.latest;
    if (isCertainlyLater && next->time() - event.time() <= soon) {
        const std::chrono::seconds later(std::max<qint64>(next->time() / 1'000 - event.time() / 1'000, 1));
        lines += tr("About %1 later: %2").arg(formatDuration(later), EventText::of(*next).title);
    }
    if (event.file.isEmpty() || text.source != event.file)
        lines += tr("Source: %1").arg(text.source);
    if (!event.file.isEmpty())
        m_requests->setEvent(event);
    setTexts(text.title, lines.join(QStringLiteral("\n\n")), !event.file.isEmpty());
}

void MomentPage::displayTime(qint64 time, qint64 lowest, qint64 highest)
{
    const qint64 link = m_past.unavailableReason(lowest, time).isEmpty() ? lowest : 0;
    QList<Fact> facts;
    if (lowest != 0)
        facts += Fact{lowest == highest ? QStringLiteral("%1") : tr("about %1"), revisionText(lowest), link};
    m_facts->setFacts(facts);
    setTexts(momentText(time),
             lowest == 0         ? tr("The charts show their values at this time.")
             : lowest == highest ? tr("The cluster was at %1 then.").arg(revisionText(lowest))
                                 : tr("The cluster was between %1 and %2 then. etcd stores no timestamps, so "
                                      "this range is what this tab observed.")
                                       .arg(revisionText(lowest), revisionText(highest)),
             false);
}

void MomentPage::displaySlowRequestsInSpan(TimeSpan requests, bool hasCharts)
{
    if (requests.end == 0) {
        m_facts->setFacts({});
        return setTexts(
            tr("No event selected"),
            (hasCharts ? tr("Select an event, or click a time in the charts. Drag to zoom in, and press Esc "
                            "to zoom out.")
                       : tr("Select an event to see its details.")) +
                QStringLiteral("\n\n") +
                tr("Add an etcd log for this time range to see which clients sent slow requests."),
            false);
    }
    m_facts->setFacts({{QStringLiteral("%1"), momentText(requests.begin)},
                       {tr("to %1", "the end of a span"), spanEndText(requests)}});
    m_requests->setSpan(requests);
    setTexts(tr("Slow requests in this time range"), {}, true);
}

void MomentPage::setKeysUnavailableReason(const QString &reason, bool hasSelection)
{
    if (m_keys)
        m_keys->setVisible(hasSelection);
    m_whyNot->setText(m_keys ? reason : QString());
}

void MomentPage::setReplacesList(bool coversList)
{
    m_back->setVisible(coversList);
    setFocusProxy(coversList ? m_back : nullptr);
}

} // namespace etcdscope
