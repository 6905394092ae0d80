// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/statusline.h"

#include "core/base/async/joblist.h"
#include "ui/widgets/accessibility/announce.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/jobbar.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/lists/namefit.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/window/frame/alertbutton.h"
#include "ui/window/frame/joblabel.h"

#include <QAction>
#include <QBoxLayout>
#include <QLabel>
#include <QMouseEvent>
#include <QPushButton>

#include <algorithm>
#include <chrono>
#include <utility>

namespace etcdscope {

namespace {

constexpr std::chrono::seconds noteTime(6);
constexpr std::chrono::seconds offerTime(30);

QLabel *label(const char *name, QWidget *parent)
{
    auto *made = new QLabel(parent);
    made->setObjectName(QString::fromLatin1(name));
    made->setTextFormat(Qt::PlainText);
    return made;
}

QPushButton *newStatusLink(const char *name, const QString &text, QWidget *parent)
{
    auto *const link = newLinkButton(QLatin1String(name), text, parent);
    link->setFixedHeight(parent->fontMetrics().height() + 2);
    link->setFocusPolicy(Qt::TabFocus);
    return link;
}

void setText(QLabel *label, const QString &text, const QString &meaning)
{
    label->setText(text);
    label->setToolTip(plainToolTip(text.isEmpty() ? QString() : meaning));
    label->setAccessibleName(text.isEmpty() ? QString() : meaning);
    label->setVisible(!text.isEmpty());
}

} // namespace

StatusLine::StatusLine(QWidget *parent)
    : QWidget(parent)
    , m_alert(new AlertButton(AlertButton::Form::Summary, this))
    , m_state(new StatusDot(this))
    , m_endpoint(label("status.endpoint", this))
    , m_keys(label("status.keys", this))
    , m_reads(label("status.reads", this))
    , m_files(label("status.files", this))
    , m_unsaved(newStatusLink("status.unsaved", {}, this))
    , m_roundTrip(label("status.roundTrip", this))
    , m_user(label("status.user", this))
    , m_note(new CutLabel(this))
    , m_offer(newStatusLink("status.offer", {}, this))
{
    setObjectName(QStringLiteral("status"));
    setAccessibleName(tr("Session status"));
    m_alert->setObjectName(QStringLiteral("status.alert"));
    connect(m_alert, &AlertButton::clicked, this, &StatusLine::alertClicked);
    m_state->setObjectName(QStringLiteral("status.state"));
    m_state->setCursor(Qt::PointingHandCursor);
    m_note->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    m_note->setObjectName(QStringLiteral("status.note"));

    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(8, 4, 8, 4);
    layout->setSpacing(20);
    layout->addWidget(m_alert);
    layout->addWidget(m_state);
    for (QLabel *fact : {m_endpoint, m_keys, m_reads, m_files, m_roundTrip, m_user})
        layout->addWidget(fact);
    layout->addWidget(m_note, 1);
    for (QPushButton *link : {m_offer, m_unsaved}) {
        layout->addWidget(link);
        link->hide();
    }
    setTabOrder(m_offer, m_unsaved);
    m_noteTimer.setTimerType(Qt::PreciseTimer);

    m_noteTimer.setSingleShot(true);
    connect(&m_noteTimer, &QTimer::timeout, this, [this] {
        m_note->clear();
        m_offer->hide();
        makeRoom();
    });
}

QPushButton &StatusLine::addLink(const QString &text, const char *name)
{
    QPushButton *const link = newStatusLink(name, text, this);
    layout()->addWidget(link);
    return *link;
}

/// The window may be narrower than all facts.
QSize StatusLine::minimumSizeHint() const
{
    return {200, QWidget::minimumSizeHint().height()};
}

/// Where not all facts fit, whole ones leave, the least important first. The state is cut last.
void StatusLine::makeRoom()
{
    const QList<QLabel *> dispensable{m_endpoint, m_reads, m_user, m_roundTrip, m_keys};
    for (QLabel *label : dispensable)
        label->setVisible(!label->text().isEmpty());
    m_state->setShortText({});
    const int note = m_note->fontMetrics().horizontalAdvance(m_note->text());
    const auto lacksRoom = [this](int wanted) { return layout()->sizeHint().width() + wanted > width(); };
    for (QLabel *label : dispensable) {
        if (lacksRoom(std::min(note, width() / 2)))
            label->hide();
    }
    // A note is gone in seconds, and matters more than the revision.
    if (note > 0 && m_state->state() == StatusDot::State::Live && lacksRoom(std::min(note, width() / 2)))
        m_state->setShortText(tr("live"));
    layout()->activate(); // showing all labels above has squeezed the others
}

void StatusLine::mousePressEvent(QMouseEvent *event)
{
    if (event->button() == Qt::LeftButton && childAt(event->pos()) == m_state)
        emit stateClicked();
}

void StatusLine::resizeEvent(QResizeEvent *event)
{
    makeRoom();
    QWidget::resizeEvent(event);
}

void StatusLine::showSummary(const SessionSummary &summary)
{
    announceTrouble(summary);
    if (m_alert->text() != summary.alert.summary)
        announce(*m_alert, summary.alert.summary);
    m_alert->setAlert(summary.alert);
    m_state->setShapeShown(!summary.alert || summary.level != SessionSummary::Level::Live);
    m_state->setState(summary.level, summary.state);
    m_state->setToolTip(plainToolTip(summary.detail.isEmpty() ? summary.state : summary.detail));
    setText(m_endpoint, summary.endpoint,
            summary.transport.isEmpty()
                ? tr("Endpoint: %1").arg(summary.endpoint)
                : tr("Endpoint: %1, %2", "endpoint, API").arg(summary.endpoint, summary.transport));
    setText(m_keys, summary.keys, tr("Loaded: %1").arg(summary.keys));
    setText(m_reads, summary.reads, summary.reads);
    setText(m_files, summary.files, summary.files);
    m_unsaved->setText(summary.unsaved);
    m_unsaved->setToolTip(plainToolTip(summary.unsavedDetail));
    m_unsaved->setVisible(!summary.unsaved.isEmpty());
    setText(m_roundTrip, summary.roundTrip, tr("Round trip: %1").arg(summary.roundTrip));
    setText(m_user, summary.user, tr("Signed in as %1").arg(summary.user));
    makeRoom();
}

void StatusLine::showJobs(const JobList &jobs)
{
    std::erase_if(m_jobs, [](const auto &shown) { return !shown.first || !shown.first->isActive(); });
    for (const Job *job : jobs.all()) {
        if (job->isActive() &&
            std::ranges::none_of(m_jobs, [job](const auto &shown) { return shown.first == job; }))
            addJob(*job);
    }
}

void StatusLine::addJob(const Job &job)
{
    auto *const part = new QWidget(this);
    QPushButton *const name = newStatusLink("status.job", JobLabel::of(job).name, part);
    name->setAutoDefault(true); // Enter presses it while it has the focus
    connect(name, &QPushButton::clicked, &job, [this, &job] { emit jobClicked(job); });
    auto *const bar = new JobBar(QStringLiteral("status.jobProgress"), part);
    bar->setAccessibleName(name->text());
    bar->setFixedSize(48, 4);
    bar->setJob(&job);
    QHBoxLayout *const row = newRow(part, 4);
    row->addWidget(name);
    row->addWidget(bar);
    static_cast<QBoxLayout *>(layout())->insertWidget(layout()->indexOf(m_note), part);
    part->show();
    m_jobs.emplace_back(&job, part);
}

/// The state changes with every revision. Only the beginning and the end of trouble are spoken.
void StatusLine::announceTrouble(const SessionSummary &summary)
{
    using enum StatusDot::State;
    const bool isTrouble = summary.level == Stale || summary.level == Error;
    if (isTrouble && !std::exchange(m_hasTrouble, true))
        announce(*m_state, tr("Session: %1", "its state").arg(summary.state));
    else if (summary.level == Live && std::exchange(m_hasTrouble, false))
        announce(*m_state, tr("The session is live again."));
}

void StatusLine::showNote(const QString &text)
{
    announce(*this, text);
    m_note->setText(withoutFarMiddle(text));
    m_offer->hide();
    makeRoom();
    m_noteTimer.start(noteTime);
}

void StatusLine::showOffer(const QString &text, QAction *action)
{
    if (!action) {
        if (m_noteTimer.intervalAsDuration() == offerTime) // the text belongs to the withdrawn offer
            m_note->clear();
        return m_offer->hide();
    }
    const bool hasJustCome =
        m_noteTimer.intervalAsDuration() == noteTime &&
        noteTime - m_noteTimer.remainingTimeAsDuration() < std::chrono::milliseconds(300);
    if (!hasJustCome || m_note->text().isEmpty()) {
        m_note->setText(withoutFarMiddle(text));
        announce(*this, text);
    }
    m_offer->setText(action->text());
    m_offer->setToolTip(plainToolTip(text));
    disconnect(m_offer, &QPushButton::clicked, nullptr, nullptr);
    connect(m_offer, &QPushButton::clicked, m_offer, &QWidget::hide);
    connect(m_offer, &QPushButton::clicked, action, &QAction::trigger);
    m_offer->show();
    makeRoom();
    m_noteTimer.start(offerTime);
}

} // namespace etcdscope
