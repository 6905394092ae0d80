// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/page/diff/diffpage.h"

#include "core/base/async/background.h"
#include "core/base/async/onworker.h"
#include "core/base/files/wholefile.h"
#include "core/cluster/health/divergence/memberdiff.h"
#include "core/cluster/health/polling/clustermonitor.h"
#include "core/connections/session/session.h"
#include "ui/cluster/page/diff/difflist.h"
#include "ui/text/cluster/difftext.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/widgets/accessibility/announce.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/editor/valueclipboard.h"
#include "ui/widgets/jobbar.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/itempage.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/savepath.h"

#include <QDir>
#include <QFocusEvent>
#include <QLabel>
#include <QPushButton>
#include <QStringList>
#include <QToolButton>

#include <algorithm>
#include <memory>
#include <utility>

namespace etcdscope {

DiffPage::DiffPage(OpenTabs &openTabs, Session &session, QAction *back)
    : m_openTabs(openTabs)
    , m_session(session)
    , m_title(new CutLabel(this))
    , m_state(new CutLabel(this))
    , m_progress(new JobBar(QStringLiteral("memberDiffProgress"), this))
    , m_copy(new QPushButton(tr("Copy List"), this))
    , m_export(new QPushButton(tr("Export List…"), this))
    , m_run(new QPushButton(this))
    , m_message(new MessageBar(this))
    , m_gaps(new MessageBar(this))
    , m_conclusions(new NoteLine(Glyph::Information, QStringLiteral("memberDiffConclusions"), this))
    , m_facts(new FrameRow(FrameRow::Kind::Second, this))
    , m_buttons(new FrameRow(FrameRow::Kind::Actions, this))
    , m_nothing(new EmptyView(this))
{
    setObjectName(QStringLiteral("memberDiffPage"));
    buildLayout(back);
    connect(m_run, &QPushButton::clicked, this,
            [this] { m_job && m_job->isActive() ? m_job->stop() : start(false); });
    connect(m_nothing, &EmptyView::activated, this, [this] { start(false); });
    connect(m_progress, &JobBar::progressRefreshed, this, &DiffPage::showProgress);
    connect(m_copy, &QPushButton::clicked, this, &DiffPage::copy);
    connect(m_export, &QPushButton::clicked, this, &DiffPage::exportList);
    showIntroduction();
}

DiffPage::~DiffPage()
{
    delete m_list;
    delete m_job;
}

void DiffPage::buildLayout(QAction *back)
{
    m_title->setObjectName(QStringLiteral("memberDiffTitle"));
    makeBold(m_title);
    m_state->setObjectName(QStringLiteral("memberDiffState"));
    m_copy->setObjectName(QStringLiteral("memberDiffCopy"));
    m_export->setObjectName(QStringLiteral("memberDiffExport"));
    m_run->setObjectName(QStringLiteral("memberDiffRun"));
    m_message->setObjectName(QStringLiteral("memberDiffMessage"));
    m_gaps->setObjectName(QStringLiteral("memberDiffGaps"));
    m_gaps->setClosable(false);
    m_nothing->setObjectName(QStringLiteral("memberDiffNothing"));
    m_progress->setFixedSize(160, 8);

    auto *const head = new FrameRow(FrameRow::Kind::Head, this);
    head->parts().setContentsMargins(8, 0, 8, 1);
    head->parts().addWidget(newHeadButton(back, head));
    head->parts().addWidget(m_title, 1);
    m_facts->parts().addWidget(m_state, 1);
    m_buttons->parts().addStretch(1);
    for (QWidget *part : std::initializer_list<QWidget *>{m_progress, m_copy, m_export, m_run})
        m_buttons->parts().addWidget(part);
    m_conclusions->setContentsMargins(16, 4, 12, 4);
    auto *const result = new QWidget(this);
    m_result = newColumn(result, styleSpacing);
    m_result->addWidget(m_conclusions);
    framePage(*this, {.header = head,
                      .facts = m_facts,
                      .notices = {m_message, m_gaps},
                      .content = result,
                      .empty = m_nothing,
                      .footer = m_buttons});
}

void DiffPage::showIntroduction()
{
    qint64 bytes = 0;
    for (const MemberState *one : m_session.monitor()->state().runningVoters()) {
        if (one->status)
            bytes += one->status->databaseInUse > 0 ? one->status->databaseInUse : one->status->databaseSize;
    }
    QStringList sentences{tr("It lists the keys whose value, revisions, version or lease differ between "
                             "voting members. It is read-only, but adds load.")};
    if (bytes > 0)
        sentences += tr("Up to %1 are transferred.", "a size").arg(formatSize(bytes));
    m_title->setText(tr("Find Differing Keys"));
    m_nothing->setContent(tr("The comparison reads all keys and values from every member"),
                          sentences.join(u'\n'), tr("Start Comparison"));
    m_facts->hide();
    m_buttons->hide();
    showListOrPlaceholder();
}

void DiffPage::start(bool usesOwnRevisions)
{
    if (m_session.state() != Session::State::Open)
        return m_message->showMessage(Severity::Critical, tr("The connection was closed."));
    m_run->setText(tr("Stop"));
    m_facts->show();
    m_buttons->show();
    m_run->setFocus(Qt::OtherFocusReason); // move the focus first: its widget may be deleted or hidden
    delete std::exchange(m_list, nullptr);
    delete m_job;

    Link &link = *m_session.firstLink();
    MemberDiff::Plan plan = MemberDiff::Plan::of(m_session.monitor()->state());
    plan.usesOwnRevisions |= usesOwnRevisions;
    if (const std::optional<AccessRights> &rights = link.rights().rights(); rights && !rights->everything)
        plan.readable = rights->readable;
    m_job = m_session.jobs().addOwned(std::make_unique<MemberDiff>(link.keys().store(), std::move(plan)));
    connect(m_job, &Job::finished, this, &DiffPage::showOutcome);
    m_progress->setJob(m_job);

    m_title->setText(tr("Comparing members…"));
    m_message->dismiss();
    m_gaps->dismiss();
    m_conclusions->setText({});
    m_nothing->setContent({}, tr("Differing keys appear here."));
    showListOrPlaceholder();
    showProgress();
}

void DiffPage::showProgress()
{
    if (m_job && m_job->isActive())
        m_state->setText(tr("Compared %1 so far. Differences: %2", "37,412 keys")
                             .arg(keysText(m_job->progress()), formatNumber(m_job->result().count)));
}

void DiffPage::showOutcome()
{
    const DifferingKeys &result = m_job->result();
    m_title->setText(DiffText::verdict(result));
    m_state->setText(DiffText::scope(result));
    m_run->setText(tr("Compare Again"));

    QStringList gaps = DiffText::notComparedSentences(result);
    QString link;
    if (const QList<QUrl> addresses = untrustedAddresses(); !addresses.isEmpty()) {
        gaps += tr("Your credentials were not sent to %1, which this connection does not include.")
                    .arg(QUrl::toStringList(addresses).join(tr(", ")));
        link = tr("Sign In There");
    } else if (std::ranges::any_of(result.members, &ComparedMember::isBehind)) {
        link = tr("Compare Latest Revisions");
    }
    if (!gaps.isEmpty())
        m_gaps->showMessage(Severity::Warning, gaps.join(u'\n'));
    if (!gaps.isEmpty() && !link.isEmpty())
        connect(m_gaps->addButton(link, QStringLiteral("memberDiffGapsLink")), &QPushButton::clicked, this,
                &DiffPage::restartWithSuggestedFix);

    const QString conclusions = DiffText::conclusions(result).join(u' ');
    if (result.keys.empty()) {
        m_nothing->setContent({}, conclusions);
    } else {
        m_conclusions->setText(conclusions);
        m_list = new DiffList(*m_job, m_session.firstLink()->keys().preferences(), this);
        m_result->insertWidget(0, m_list, 1);
        orderTabsByLayout(*this);
    }
    showListOrPlaceholder();
    if (m_list && m_run->hasFocus())
        m_list->setFocus(Qt::OtherFocusReason);
    if (isVisible())
        announce(*m_title, m_title->text());
    else
        emit messageRequested(tr("Find Differing Keys: %1").arg(m_title->text()));
}

void DiffPage::showListOrPlaceholder()
{
    m_result->parentWidget()->setVisible(m_list);
    m_nothing->setVisible(!m_list);
    m_copy->setVisible(m_list);
    m_export->setVisible(m_list);
    if (m_list)
        m_list->show();
}

void DiffPage::focusInEvent(QFocusEvent *)
{
    if (m_list)
        m_list->setFocus(Qt::OtherFocusReason);
    else if (m_buttons->isHidden())
        m_nothing->focusButton();
    else
        m_run->setFocus(Qt::OtherFocusReason);
}

QList<QUrl> DiffPage::untrustedAddresses() const
{
    QList<QUrl> addresses;
    const ClusterMonitor &monitor = *m_session.monitor();
    for (const ComparedMember &member : m_job->result().members) {
        if (member.error && member.error->kind == ErrorKind::Unauthenticated && monitor.state().hasLogin &&
            !monitor.isTrusted(member.address))
            addresses += member.address;
    }
    return addresses;
}

void DiffPage::restartWithSuggestedFix()
{
    if (!m_job)
        return;
    const QList<QUrl> addresses = untrustedAddresses();
    for (const QUrl &address : addresses)
        m_session.monitor()->trust(address);
    start(addresses.isEmpty() && std::ranges::any_of(m_job->result().members, &ComparedMember::isBehind));
}

void DiffPage::copy()
{
    if (!m_job)
        return;
    m_copying = onWorker(
        this, [result = m_job->result()] { return QString::fromUtf8(differingKeysAsCsv(result, '\t')); },
        [this](const QString &text) {
            copyShownText(text);
            emit messageRequested(tr("List copied"));
        });
}

void DiffPage::exportList()
{
    if (!m_job)
        return;
    const auto result = std::make_shared<const DifferingKeys>(m_job->result());
    askForFile(
        m_openTabs, this, tr("Export List"), QStringLiteral("differing-keys.csv"),
        [this, result](const QString &path) {
            inBackground(
                this,
                [path, result] {
                    return WholeFile(path, WholeFile::Rights::Owner).write(differingKeysAsCsv(*result, ','));
                },
                [this, path](const Result<void> &written) {
                    if (written)
                        emit messageRequested(tr("Exported to %1").arg(QDir::toNativeSeparators(path)));
                    else
                        m_message->showMessage(Severity::Critical, fileNotWrittenText(path, written.error()));
                });
        });
}

} // namespace etcdscope
