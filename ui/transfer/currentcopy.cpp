// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/currentcopy.h"

#include "core/edit/writes/keyspace.h"
#include "core/transfer/copiedkeys.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/transfer/openplaces.h"
#include "ui/transfer/transfertext.h"
#include "ui/widgets/messagebar.h"
#include "ui/workspace/undobutton.h"

#include <QPointer>
#include <QPushButton>

#include <utility>

namespace etcdscope {

CurrentCopy::CurrentCopy(MessageBar &message, const OpenPlaces &places)
    : m_message(message)
    , m_places(places)
{
}

void CurrentCopy::adopt(KeySpace &to, std::unique_ptr<CopyRun> run)
{
    m_to = &to;
    m_run = to.jobs().addOwned(std::move(run), &to);
    connect(m_run, &CopyRun::stateChanged, this, &CurrentCopy::showState, Qt::QueuedConnection);
}

void CurrentCopy::showState()
{
    if (!m_run)
        return;
    const bool isFinished = m_run->state() == CopyRun::State::Finished;
    m_message.setClosable(isFinished);
    if (m_run->isActive()) {
        m_message.dismiss();
        emit running();
    } else if (!isFinished) {
        emit halted();
        sayUnfinished({});
    } else {
        CopyRun *const run = std::exchange(m_run, nullptr);
        run->deleteLater();
        const bool isWhole = run->job().leftAlone + run->job().refused == 0;
        m_message.showMessage(isWhole ? Severity::Note : Severity::Warning, TransferText::outcome(*run));
        addUndoButton(*run);
        emit halted();
        emit finished(*run);
    }
    emit changed();
}

void CurrentCopy::sayUnfinished(const QString &obstacle)
{
    m_message.showMessage(m_run->state() == CopyRun::State::Failed ? severityOf(m_run->failure().error)
                                                                   : Severity::Warning,
                          QString(TransferText::outcome(*m_run) + u' ' + obstacle).trimmed());
    if (m_run->canResume())
        connect(m_message.addButton(tr("Resume"), QStringLiteral("copyResume")), &QPushButton::clicked, this,
                &CurrentCopy::resumeRequested, Qt::QueuedConnection);
    connect(m_message.addButton(tr("Abort"), QStringLiteral("copyDiscard")), &QPushButton::clicked, this,
            &CurrentCopy::discard, Qt::QueuedConnection);
}

void CurrentCopy::discard()
{
    if (!m_run || m_run->isActive())
        return;
    m_run->discard();
    m_run->deleteLater();
    m_message.setClosable(true);
    QString text = tr("The copy was aborted. Keys already written are kept.");
    if (m_run->unknown() > 0)
        text += u' ' + tr("It is unknown whether %1 more were written.").arg(formatNumber(m_run->unknown()));
    m_message.showMessage(Severity::Note, text);
    addUndoButton(*std::exchange(m_run, nullptr));
    emit halted();
    emit changed();
}

void CurrentCopy::addUndoButton(const CopyRun &run)
{
    if (!m_to->journal().find(run.job().run))
        return;
    const Destination undo = ToUndo{run.job().run, m_to->store().api()};
    QPushButton *const button = m_message.addButton(tr("Undo…"), QStringLiteral("copyUndo"));
    markAsUndoButton(*button, run.job().run);
    connect(button, &QPushButton::clicked, this, [this, undo] { Workspace::lead(&m_message, undo); });
}

void CurrentCopy::offerToDeleteOriginals(const CopyRun &run, KeySpace *source, bool mayLeave)
{
    const Journal &journal = m_to->journal();
    connect(&journal, &Journal::changed, this,
            [&journal, id = run.job().run, weak = std::weak_ptr(run.copied())] {
                const auto copied = weak.lock();
                if (const JournalRun *const copy = copied ? journal.find(id) : nullptr;
                    copy && copy->takenBack > 0)
                    copied->clear();
            });
    const ToOriginals originals{run.job().source.ranges, run.copied()};
    const auto askInSource = [this, originals, from = QPointer<KeySpace>(source)] {
        if (const std::optional<Place> place = m_places.find(from))
            OpenPlaces::lead(*place, originals);
        else
            m_message.showMessage(
                Severity::Warning,
                tr("The keys were copied. The originals remain, because their tab was closed."));
    };
    connect(m_message.addButton(tr("Delete Originals…"), QStringLiteral("copyDeleteOriginals")),
            &QPushButton::clicked, this, askInSource, Qt::QueuedConnection);
    // If some keys had conflicts or were refused, stay here, so that the user first reads the outcome.
    if (mayLeave && run.job().leftAlone + run.job().refused == 0)
        askInSource();
}

} // namespace etcdscope
