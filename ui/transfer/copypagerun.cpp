// SPDX-License-Identifier: Apache-2.0
// The part of CopyPage that starts, follows and resumes a copy.
#include "core/edit/writes/keyspace.h"
#include "core/transfer/copyjob.h"
#include "core/transfer/copyrun.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/transfer/copypage.h"
#include "ui/transfer/placeform.h"
#include "ui/transfer/transfertext.h"
#include "ui/widgets/messagebar.h"
#include "ui/workspace/undobutton.h"
#include "ui/workspace/writetarget.h"

#include <QCheckBox>
#include <QComboBox>
#include <QPushButton>

#include <memory>
#include <utility>

namespace etcdscope {

CopyJob CopyPage::plannedJob() const
{
    const Survey &found = *survey();
    // Store the detected setting for removing apostrophes from CSV formulas. A resumed job then reads the
    // file as the preview did, even if a later release has another default.
    SourceChoice source = found.choice();
    source.import.removesGuards = found.sourceFacts().import.used.removesGuards;
    return {.source = source,
            .sourceName = m_source->place() ? m_source->place()->target->name() : QString(),
            .sourceApi = found.sourceFacts().api,
            .sourceCluster = m_source->keys() ? identityOf(*m_source->keys()) : 0,
            .mapping = found.mapping(),
            .choices = m_choices,
            .previewedAt = found.startedAt(),
            .total = found.keysRead(),
            .isQueryOfDestination = found.isQueryOfDestination(),
            .wereAllNew = found.counts().of(KeyPair::Standing::New) == found.counts().all()};
}

void CopyPage::start(bool isConfirmed)
{
    if (!hasResult()) // the source's tab was closed while the confirmation was open
        return message().showMessage(Severity::Critical,
                                     TransferText::failure({TransferFailure::Cause::Closed}));
    adopt(*m_destination->keys(),
          std::make_unique<CopyRun>(plannedJob(), *m_destination->keys(), Consent{m_report, isConfirmed}));
    if (m_isMove)
        m_run->recordCopied();
    m_run->readFrom(m_source->keys());
    m_run->resume();
}

void CopyPage::adopt(KeySpace &to, std::unique_ptr<CopyRun> run)
{
    forgetSurvey();
    m_run = to.jobs().addOwned(std::move(run), &to);
    connect(m_run, &CopyRun::stateChanged, this, &CopyPage::followRun, Qt::QueuedConnection);
    m_needsPreview = false;
    refresh();
}

void CopyPage::takeLeftOver(KeySpace &to, std::unique_ptr<CopyRun> run)
{
    if (m_run)
        return;
    showJob(run->job(), to);
    adopt(to, std::move(run));
    followRun();
}

void CopyPage::showJob(const CopyJob &job, const KeySpace &to)
{
    m_prefersDestination = job.isQueryOfDestination;
    m_source->restore(job.source.file.isEmpty() ? sourceOf(job) : nullptr, job.mapping.from, job.source);
    m_destination->choose(&to, job.mapping.to);
    m_existing->setCurrentIndex(int(job.choices.existing));
    m_expiring->setCurrentIndex(int(job.choices.expiring));
    m_directories->setChecked(job.choices.keepsDirectories);
}

/// Finds the job's source among the open tabs. Clusters with the same setup have the same id, so the
/// connection name must match too.
KeySpace *CopyPage::sourceOf(const CopyJob &job) const
{
    for (const Place &place : m_places.all()) {
        if (place.target->name() == job.sourceName && place.keys->store().api() == job.sourceApi &&
            identityOf(*place.keys) == job.sourceCluster &&
            job.source.ranges.within(place.keys->feed().ranges()) == job.source.ranges)
            return place.keys;
    }
    return nullptr;
}

void CopyPage::resume()
{
    if (!m_run || m_run->isActive())
        return;
    const CopyJob &job = m_run->job();
    WriteTarget &target = *m_destination->place()->target;
    if (job.source.file.isEmpty() && !sourceOf(job))
        return sayUnfinished(tr("Open %1 in another tab first.").arg(job.sourceName));
    if (!target.refusal().isEmpty()) {
        sayUnfinished(m_run->failure().error.kind == ErrorKind::ReadOnly ? QString() : target.refusal());
        return target.requestUnlock();
    }
    if (!m_source->problem().isEmpty() || m_source->keys() != sourceOf(job))
        showJob(job, *m_destination->keys());
    m_run->readFrom(sourceOf(job));
    m_run->resume();
}

void CopyPage::discard()
{
    if (!m_run || m_run->isActive())
        return;
    m_run->discard();
    m_run->deleteLater();
    message().setClosable(true);
    QString text = tr("The copy was aborted. Keys already written are kept.");
    if (m_run->unknown() > 0)
        text += u' ' + tr("It is unknown whether %1 more were written.").arg(formatNumber(m_run->unknown()));
    message().showMessage(Severity::Note, text);
    addUndoButton(*std::exchange(m_run, nullptr));
    endWork();
    refresh();
}

void CopyPage::addUndoButton(const CopyRun &run)
{
    KeySpace &keys = *m_destination->keys();
    if (!keys.journal().find(run.job().run))
        return;
    const Destination undo = ToUndo{run.job().run, keys.store().api()};
    QPushButton *const button = message().addButton(tr("Undo…"), QStringLiteral("copyUndo"));
    markAsUndoButton(*button, run.job().run);
    connect(button, &QPushButton::clicked, this, [this, undo] { Workspace::lead(this, undo); });
}

/// Offers to finish a move by deleting the source keys. The source's tab does the deleting, so that its
/// read-only lock, its confirmation and its undo apply.
void CopyPage::offerToDeleteOriginals(const CopyRun &run)
{
    const Journal &journal = m_destination->keys()->journal();
    connect(&journal, &Journal::changed, this,
            [&journal, id = run.job().run, weak = std::weak_ptr(run.copied())] {
                const auto copied = weak.lock();
                if (const JournalRun *const copy = copied ? journal.find(id) : nullptr;
                    copy && copy->takenBack > 0)
                    copied->clear();
            });
    const ToOriginals originals{run.job().source.ranges, run.copied()};
    const auto askInSource = [this, originals, source = QPointer<KeySpace>(m_source->keys())] {
        if (const std::optional<Place> place = m_places.find(source))
            OpenPlaces::lead(*place, originals);
        else
            message().showMessage(
                Severity::Warning,
                tr("The keys were copied. The originals remain, because their tab was closed."));
    };
    connect(message().addButton(tr("Delete Originals…"), QStringLiteral("copyDeleteOriginals")),
            &QPushButton::clicked, this, askInSource, Qt::QueuedConnection);
    // If some keys had conflicts or were refused, stay here, so that the user first reads the outcome.
    if (isVisible() && run.job().leftAlone + run.job().refused == 0)
        askInSource();
}

void CopyPage::sayUnfinished(const QString &obstacle)
{
    message().showMessage(m_run->state() == CopyRun::State::Failed ? severityOf(m_run->failure().error)
                                                                   : Severity::Warning,
                          QString(TransferText::outcome(*m_run) + u' ' + obstacle).trimmed());
    if (m_run->canResume())
        connect(message().addButton(tr("Resume"), QStringLiteral("copyResume")), &QPushButton::clicked, this,
                &CopyPage::resume, Qt::QueuedConnection);
    connect(message().addButton(tr("Abort"), QStringLiteral("copyDiscard")), &QPushButton::clicked, this,
            &CopyPage::discard, Qt::QueuedConnection);
}

void CopyPage::followRun()
{
    if (!m_run)
        return;
    const bool isFinished = m_run->state() == CopyRun::State::Finished;
    message().setClosable(isFinished);
    if (m_run->isActive()) {
        message().dismiss();
        if (!isWorking())
            beginWork(*m_run, tr("Copying: %1"));
    } else if (!isFinished) {
        endWork();
        sayUnfinished({});
    } else {
        CopyRun *const run = std::exchange(m_run, nullptr);
        run->deleteLater();
        const bool isWhole = run->job().leftAlone + run->job().refused == 0;
        message().showMessage(isWhole ? Severity::Note : Severity::Warning, TransferText::outcome(*run));
        addUndoButton(*run);
        endWork();
        // Compare again to show the result of the copy. Skip that if the destination lies inside the source,
        // where the comparison would take the new copies for source keys.
        if (m_source->keys() != m_destination->keys() ||
            !run->job().mapping.to.startsWith(run->job().mapping.from) || m_source->choice().at.isValid())
            startSurvey(Survey::Extent::Source, run->job().mapping.unchangedSince);
        if (run->copied() && !run->copied()->isEmpty())
            offerToDeleteOriginals(*run);
    }
    refresh();
}

} // namespace etcdscope
