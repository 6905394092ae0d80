// SPDX-License-Identifier: Apache-2.0
// The part of ExportPage that exports into a folder of files.
#include "core/edit/writes/keyspace.h"
#include "core/transfer/folderexport.h"
#include "core/transfer/foldermemory.h"
#include "core/transfer/folderwriter.h"
#include "core/values/preferences/preferences.h"
#include "ui/edit/values/exittext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/transfer/exportpage.h"
#include "ui/transfer/folderplanview.h"
#include "ui/transfer/placeform.h"
#include "ui/transfer/queryrows.h"
#include "ui/transfer/transfertext.h"
#include "ui/widgets/messagebar.h"
#include "ui/workspace/driverights.h"

#include <QApplication>
#include <QDir>
#include <QPushButton>
#include <QThreadPool>

#include <memory>
#include <utility>

namespace etcdscope {

void ExportPage::compareFolder(const QString &path)
{
    KeySpace &keys = *m_source->keys();
    const auto isListed = [ranges = m_source->choice().ranges.within(keys.feed().ranges()),
                           hides = keys.store().features().hiddenKeys](const QByteArray &key) {
        return ranges.contains(key) && !(hides && key.contains("/_"));
    };
    m_path = path;
    m_folder = std::make_shared<FolderWriter>(
        FolderWriter::Order{path, m_source->prefix(), isListed, keys.preferences().rules()});
    message().dismiss();
    runFolder(FolderExport::Step::Compare);
}

void ExportPage::runFolder(FolderExport::Step step)
{
    KeySpace &keys = *m_source->keys();
    const bool compares = step == FolderExport::Step::Compare;
    SourceChoice choice = m_source->choice();
    choice.listsLeftOut = compares;
    if (!compares) // writing needs no query: the writer remembers the matching keys from Compare
        choice.query = {};
    if (!compares && keys.store().features().history) {
        choice.at = m_compared.position;
        choice.picks = m_compared.picks;
    }
    FolderExport *const run = keys.jobs().addOwned(std::make_unique<FolderExport>(
        step, compares || m_folder->plan().writes() > 0 ? KeySource::open(choice, &keys) : nullptr, m_folder,
        expectedKeys()));
    connect(run, &Job::finished, this, [this, run, step] { finishFolder(*run, step); });
    connect(run, &Job::finished, run, &QObject::deleteLater);
    beginWork(*run, compares ? tr("Comparing with the folder: %1") : tr("Exporting: %1"));
}

void ExportPage::finishFolder(const FolderExport &run, FolderExport::Step step)
{
    const FolderPlan &plan = run.plan();
    const QString path = QDir::toNativeSeparators(m_path);
    if (run.state() == Job::State::Finished && step == FolderExport::Step::Compare) {
        m_compared = run.facts();
        m_source->queryRows()->showTally(m_compared.tally);
        if (plan.replaced.isEmpty() && plan.unmatched.isEmpty())
            return runFolder(FolderExport::Step::Write);
        m_plan->showPlan(plan, path);
        endWork();
        m_source->setEnabled(false);
        if (isVisible()) // the focus may not be back from the file dialog yet, so do not test it
            m_cancel->setFocus(Qt::OtherFocusReason);
        return;
    }
    if (run.state() == Job::State::Stopped) {
        message().showMessage(
            plan.written + plan.deleted > 0 ? Severity::Warning : Severity::Note,
            tr("The export to %1 was stopped. %2").arg(path, FolderPlanView::unfinishedText(plan)));
    } else if (run.state() == Job::State::Failed) {
        const TransferFailure &failure = run.failure();
        const QString cause = failure.import.cause == ImportFault::Cause::TooManyFiles
                                  ? tr("The folder would exceed the limit of %1 files and folders.")
                                        .arg(formatNumber(failure.import.limit))
                                  : TransferText::failure(failure);
        message().showMessage(
            Severity::Critical,
            tr("The export to %1 failed. %2 %3").arg(path, cause, FolderPlanView::unfinishedText(plan)));
    } else {
        QString missing = TransferText::leftOut(m_compared);
        if (plan.expiring > 0)
            missing +=
                u' ' +
                tr("Skipped %Ln expiring key(s), because a file cannot store a TTL. JSON Lines keeps TTLs.",
                   nullptr, int(plan.expiring));
        if (!m_compared.unread.isEmpty())
            missing += u' ' + tr("Keys outside this session's scope are skipped.");
        if (m_compared.completeness != Completeness::Complete || !m_compared.unread.isEmpty())
            missing +=
                u' ' +
                tr("The folder does not record this, so do not delete keys because their files are missing.");
        if (const QString exposed = driveRightsWarning(path); !exposed.isEmpty())
            missing += u' ' + exposed;
        missing = QString(missing + u' ' + exitText(plan.exit)).trimmed();
        if (!m_source->choice().isFiltered() && !m_source->hasSelection())
            rememberFolder(*m_source->keys(), m_path, m_source->prefix(), m_compared.position);
        message().showMessage(
            missing.isEmpty() ? Severity::Note : Severity::Warning,
            tr("Exported %1 at %2 to %3. %4 %5")
                .arg(keysText(plan.keys - plan.writes() + plan.written),
                     TransferText::position(m_source->keys()->store().features(), m_compared), path,
                     FolderPlanView::outcomeText(plan), missing)
                .trimmed());
    }
    m_folder.reset(); // the job holds another reference, and frees the writer on a worker
    endWork();
}

void ExportPage::dropFolder()
{
    if (!m_folder)
        return;
    const bool hadFocus = isAncestorOf(QApplication::focusWidget());
    // Destroy the writer on a worker, because freeing its many file names takes long.
    QThreadPool::globalInstance()->start([last = std::exchange(m_folder, nullptr)] {});
    m_source->setEnabled(true);
    refresh();
    if (hadFocus)
        m_export->setFocus(Qt::OtherFocusReason);
}

} // namespace etcdscope
