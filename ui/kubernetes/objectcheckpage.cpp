// SPDX-License-Identifier: Apache-2.0
#include "ui/kubernetes/objectcheckpage.h"

#include "core/base/printable.h"
#include "core/connections/session/session.h"
#include "core/kubernetes/apiserverprefixes.h"
#include "core/kubernetes/objectcheck.h"
#include "core/values/preferences/preferences.h"
#include "ui/edit/values/encryptionchooser.h"
#include "ui/kubernetes/objectadvice.h"
#include "ui/kubernetes/objectreportview.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/accessibility/announce.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/jobbar.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/workspace/backbutton.h"
#include "ui/workspace/pageframe.h"

#include <QFocusEvent>
#include <QLabel>
#include <QPushButton>
#include <QShowEvent>
#include <QStringList>
#include <QToolButton>

#include <algorithm>

namespace etcdscope {

ObjectCheckPage::ObjectCheckPage(Session &session, const ApiServerPrefixes &prefixes, QAction *back)
    : m_prefixes(prefixes)
    , m_session(session)
    , m_link(*session.firstLink())
    , m_title(new CutLabel(this))
    , m_state(new CutLabel(this))
    , m_chooser(new EncryptionChooser(m_link.keys().preferences(), this))
    , m_progress(new JobBar(QStringLiteral("objectCheckProgress"), this))
    , m_run(newLinkButton(QStringLiteral("objectCheckRun"), {}, this))
    , m_gaps(new NoteLine(Glyph::Warning, QStringLiteral("objectCheckGaps"), this))
    , m_remarks(new NoteLine(Glyph::Information, QStringLiteral("objectCheckRemarks"), this))
    , m_belowNotes(newLine(this))
    , m_nothing(new EmptyView(this))
    , m_view(new ObjectReportView(m_link.api(), this))
{
    setObjectName(QStringLiteral("objectCheckPage"));
    buildLayout(back);
    connect(m_run, &QPushButton::clicked, this,
            [this] { m_check && m_check->isActive() ? m_check->stop() : start(); });
    connect(m_nothing, &EmptyView::activated, this, &ObjectCheckPage::start);
    connect(m_progress, &JobBar::progressRefreshed, this, &ObjectCheckPage::showProgress);
    connect(m_view, &ObjectReportView::encryptionFileRequested, m_chooser, &EncryptionChooser::chooseFile);
    connect(m_view, &ObjectReportView::messageRequested, this, &ObjectCheckPage::messageRequested);
    connect(&m_link.keys().preferences(), &Preferences::changed, this,
            &ObjectCheckPage::recheckIfConfigurationChanged);
    connect(&m_link.keys().preferences(), &Preferences::encryptionFileChanged, this, [this] {
        if (m_check && !m_check->isActive())
            showNotes(m_check->report());
    });
    connect(&session, &Session::refreshed, this, [this] {
        if (isVisible())
            startCheckOrAskFirst();
    });
}

ObjectCheckPage::~ObjectCheckPage()
{
    delete m_check;
}

void ObjectCheckPage::buildLayout(QAction *back)
{
    m_title->setObjectName(QStringLiteral("objectCheckTitle"));
    makeBold(m_title);
    m_state->setObjectName(QStringLiteral("objectCheckState"));
    m_nothing->setObjectName(QStringLiteral("objectCheckNothing"));
    m_progress->setFixedSize(160, 8);

    auto *const head = new FrameRow(FrameRow::Kind::Head, this);
    head->parts().setContentsMargins(8, 0, 8, 1);
    head->parts().addWidget(newBackButton(back, head));
    head->parts().addWidget(m_title, 1);
    head->parts().addWidget(m_chooser);
    const auto fitChooser = [this, head] {
        const int needed = m_chooser->heightForWidth(m_chooser->sizeHint().width()) + 8;
        head->setFixedHeight(std::max(FrameRow::heightOf(FrameRow::Kind::Head, fontMetrics()), needed));
    };
    connect(&m_link.keys().preferences(), &Preferences::encryptionFileChanged, this, fitChooser);
    fitChooser();
    auto *const tools = new FrameRow(FrameRow::Kind::Second, this);
    tools->parts().addWidget(m_state, 1);
    tools->parts().addWidget(m_progress);
    tools->parts().addWidget(m_run);

    for (NoteLine *note : {m_gaps, m_remarks})
        note->setContentsMargins(16, 4, 12, 4);
    QWidget *const report = newPane({.content = m_view, .empty = m_nothing}, this);
    framePage(*this, {.header = head,
                      .facts = tools,
                      .content = stacked({m_gaps, m_remarks, m_belowNotes, report}, report, this)});
}

void ObjectCheckPage::startCheckOrAskFirst()
{
    if (m_check ? !m_check->isActive() : !showConfirmationIfLarge())
        start();
}

/// If the cluster is large, asks the user to confirm the check and returns true.
bool ObjectCheckPage::showConfirmationIfLarge()
{
    KeySpace &keys = m_link.keys();
    qint64 count = 0;
    for (const QByteArray &prefix : m_prefixes.prefixes())
        count += estimatedKeys(keys, prefix);
    const MemberStatus status = m_link.pulse().status().value_or(MemberStatus());
    const qint64 bytes = status.databaseInUse > 0 ? status.databaseInUse : status.databaseSize;
    if (m_session.snapshot() || (count <= manyKeys && bytes <= manyBytes))
        return false;

    QStringList sentences;
    if (count > 0 && keys.feed().isComplete())
        sentences += tr("It reads %1 with their values.", "37,412 keys").arg(keysText(count));
    if (bytes > 0)
        sentences += tr("Up to %1 are transferred.", "a size").arg(formatSize(bytes));
    sentences += tr("Nothing is changed, but it adds load to the member. To avoid that, check a snapshot.");
    m_title->setText(tr("Check Objects"));
    m_nothing->setContent(tr("The check reads every object in the cluster"), sentences.join(u'\n'),
                          tr("Start Check"));
    m_run->hide();
    showReportOrEmptyView(false);
    return true;
}

void ObjectCheckPage::start()
{
    delete m_check;
    KeySpace &keys = m_link.keys();
    const ObjectCheck::Options options{.prefixes = m_prefixes.prefixes(),
                                       .encryptionKeys = keys.preferences().rules().encryptionKeys()};
    m_keys = options.encryptionKeys;
    m_hasKeys = options.encryptionKeys != nullptr;
    m_check = m_session.jobs().addOwned(std::make_unique<ObjectCheck>(keys, options));
    connect(m_check, &Job::finished, this, &ObjectCheckPage::showOutcome);
    m_progress->setJob(m_check);

    m_title->setText(tr("Checking objects…"));
    m_run->setText(tr("Stop"));
    m_run->show();
    m_gaps->setText({});
    m_remarks->setText({});
    showReportOrEmptyView(false);
    m_nothing->setContent({}, tr("Objects that break or block an API server will be listed here."));
    showProgress();
}

/// Restarts the check if the user has chosen another EncryptionConfiguration. A hidden page waits until it is
/// shown, because a choice on another page should not read the whole cluster.
void ObjectCheckPage::recheckIfConfigurationChanged()
{
    const auto &chosen = m_link.keys().preferences().rules().encryptionKeys();
    if (m_check && isVisible() && (chosen != m_keys.lock() || m_hasKeys != (chosen != nullptr)))
        start();
}

void ObjectCheckPage::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    recheckIfConfigurationChanged();
}

void ObjectCheckPage::focusInEvent(QFocusEvent *)
{
    if (!m_view->isHidden())
        m_view->focusList();
    else if (m_run->isHidden())
        m_nothing->focusButton();
    else
        m_run->setFocus(Qt::OtherFocusReason);
}

void ObjectCheckPage::showProgress()
{
    m_state->setText(tr("Read %1 so far", "37,412 keys").arg(keysText(m_check->progress())));
}

QString ObjectCheckPage::verdict(const ObjectReport &report) const
{
    if (m_check->state() != Job::State::Finished)
        return m_check->failure() ? tr("Check failed") : tr("Check stopped");
    if (const qint64 problems = report.findingCount(); problems > 0)
        return tr("%1 problem(s) found", nullptr, int(problems)).arg(formatNumber(problems));
    if (report.checked == 0)
        return tr("No object could be checked");
    return report.isComplete && report.notChecked.count() == 0 ? tr("No problems found")
                                                               : tr("Not all objects could be checked");
}

void ObjectCheckPage::showOutcome()
{
    const ObjectReport &report = m_check->report();
    const QString checked = ObjectAdvice::objectsText(report.checked);
    m_title->setText(verdict(report));
    m_state->setText(report.at.isValid() ? tr("Checked %1 at revision %2, below %3")
                                               .arg(checked, formatNumber(report.at.value),
                                                    printable(report.prefixes.join(", ")))
                                         : QString());
    m_run->setText(tr("Check Again"));
    showNotes(report);
    m_view->setReport(report, {.isSnapshot = m_session.snapshot() != nullptr,
                               .hasHistory = m_link.keys().store().features().history,
                               .hasKeys = m_hasKeys});
    const bool isClean = report.isComplete && report.notChecked.count() == 0 && report.checked > 0;
    m_nothing->setContent({}, isClean ? tr("No object breaks or blocks an API server, and none is encrypted.")
                                      : tr("Unchecked objects may have problems."));
    showReportOrEmptyView(!m_view->isEmpty());
    if (isVisible())
        announce(*m_title, m_title->text());
    else
        emit messageRequested(tr("Check Objects: %1").arg(m_title->text()));
}

void ObjectCheckPage::showNotes(const ObjectReport &report)
{
    QStringList gaps;
    if (const QString salvaged = salvagedText(m_link.keys().store().features().completeness);
        !salvaged.isEmpty())
        gaps += salvaged;
    if (const std::optional<TransferFailure> &failure = m_check->failure())
        gaps += failure->cause == TransferFailure::Cause::Closed ? tr("The connection was closed.")
                                                                 : errorSentence(failure->error);
    if (m_check->state() != Job::State::Finished)
        gaps += tr("The remaining objects were not checked, so the counts are incomplete.");
    if (!report.unread.isEmpty())
        gaps += tr("Not checked: keys from %1 that this user cannot read or the connection excludes.")
                    .arg(shortName(report.unread.front().begin));
    const auto addGap = [&gaps](qint64 objects, const QString &sentence) {
        if (objects > 0)
            gaps += sentence.arg(ObjectAdvice::objectsText(objects));
    };
    addGap(report.notChecked.withoutKeys, tr("Skipped %1, because the EncryptionConfiguration is missing."));
    addGap(report.notChecked.kms, tr("Skipped %1 that only the key management service can decrypt."));
    addGap(report.notChecked.tooLarge, tr("Skipped %1 because of size or depth of nesting."));
    m_gaps->setText(gaps.join(u'\n'));

    QStringList remarks;
    if (report.lacksNamespaces)
        remarks += tr("Namespaces could not be read, so the check for missing namespaces was skipped.");
    m_remarks->setText(remarks.join(u'\n'));
}

void ObjectCheckPage::showReportOrEmptyView(bool hasRows)
{
    const QWidget *const focus = window()->focusWidget();
    const bool takesFocus = focus && isAncestorOf(focus) && !m_chooser->isAncestorOf(focus);
    // Park the focus on m_run, or Qt would move it elsewhere when the focused widget is hidden.
    if (takesFocus)
        m_run->setFocus(Qt::OtherFocusReason);
    m_belowNotes->setVisible(!m_gaps->isHidden() || !m_remarks->isHidden());
    m_view->setVisible(hasRows);
    m_nothing->setVisible(!hasRows);
    if (takesFocus)
        setFocus(Qt::OtherFocusReason);
}

} // namespace etcdscope
