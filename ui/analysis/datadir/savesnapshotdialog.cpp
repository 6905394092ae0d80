// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/datadir/savesnapshotdialog.h"

#include "core/analysis/datadir/lonefile.h"
#include "core/analysis/datadir/memberfiles.h"
#include "core/analysis/datadir/snapshotsaving.h"
#include "core/base/async/joblist.h"
#include "core/commands/restorecommands.h"
#include "core/connections/session/session.h"
#include "ui/analysis/datadir/restorecommandsview.h"
#include "ui/analysis/datadir/sentences.h"
#include "ui/text/datadir/losstext.h"
#include "ui/text/datadir/membertext.h"
#include "ui/text/datadir/savetext.h"
#include "ui/text/format.h"
#include "ui/widgets/fields/filefield.h"
#include "ui/widgets/jobbar.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/driverights.h"
#include "ui/workspace/savepath.h"

#include <QButtonGroup>
#include <QDialogButtonBox>
#include <QDir>
#include <QEvent>
#include <QFileInfo>
#include <QGroupBox>
#include <QLabel>
#include <QPushButton>
#include <QRadioButton>
#include <QScreen>

#include <algorithm>

namespace etcdscope {

using namespace Qt::StringLiterals;

SaveSnapshotDialog::SaveSnapshotDialog(OpenTabs &openTabs, const SnapshotInfo &source, JobList &jobs,
                                       QWidget *parent)
    : QDialog(parent)
    , m_openTabs(openTabs)
    , m_source(source)
    , m_jobs(jobs)
    , m_member(memberFilesOf(&source))
    , m_requests(new QButtonGroup(this))
    , m_keys(new QButtonGroup(this))
    , m_warning(new MessageBar(this))
    , m_status(makeSentences(u"saveSnapshotStatus"_s, this))
    , m_progress(new JobBar(u"saveSnapshotProgress"_s, this))
    , m_message(new MessageBar(this))
    , m_commands(new RestoreCommandsView(openTabs, this))
{
    setObjectName(u"saveSnapshotDialog"_s);
    setWindowTitle(tr("Save as Snapshot"));
    m_choices = buildChoices();
    m_warning->setObjectName(u"saveSnapshotWarning"_s);
    m_warning->setClosable(false);
    m_message->setObjectName(u"saveSnapshotMessage"_s);
    m_message->setClosable(false);
    m_status->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_commands->hide();

    auto *const buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    m_close = buttons->button(QDialogButtonBox::Cancel);
    m_close->setObjectName(u"saveSnapshotClose"_s);
    m_save = buttons->addButton(tr("&Save…"), QDialogButtonBox::AcceptRole);
    m_save->setObjectName(u"saveSnapshotSave"_s);
    m_save->setDefault(true);
    connect(buttons, &QDialogButtonBox::accepted, this, &SaveSnapshotDialog::chooseFile);
    connect(buttons, &QDialogButtonBox::rejected, this, &SaveSnapshotDialog::reject);
    connect(m_progress, &JobBar::progressRefreshed, this, &SaveSnapshotDialog::showStep);
    connect(&source, &SnapshotInfo::checked, this, &SaveSnapshotDialog::showWarning);

    auto *const layout = new QVBoxLayout(this);
    layout->addWidget(m_choices);
    layout->addWidget(m_warning);
    layout->addWidget(m_status);
    layout->addWidget(m_progress);
    layout->addWidget(m_message);
    layout->addWidget(m_commands, 1);
    layout->addStretch();
    layout->addWidget(buttons);
    showWarning();
    m_save->setFocus();
    constexpr int usualWidth = 680;
    resize(usualWidth, layout->totalHeightForWidth(usualWidth) + 3 * fontMetrics().height());
}

SaveSnapshotDialog::~SaveSnapshotDialog()
{
    if (m_saving && m_saving->isActive()) // a running job must stay in m_jobs until it has finished
        connect(m_saving.get(), &Job::finished, m_saving.get(), &QObject::deleteLater);
    else if (m_saving)
        m_saving->deleteLater();
}

/// Makes the dialog taller when a new message needs space. Qt does not do that for text that wraps.
bool SaveSnapshotDialog::event(QEvent *event)
{
    if (event->type() == QEvent::LayoutRequest && m_commands->isHidden()) {
        const int needed =
            std::min(layout()->totalHeightForWidth(width()), screen()->availableSize().height() - 64);
        resize(width(), std::max(height(), needed));
    }
    return QDialog::event(event);
}

QWidget *SaveSnapshotDialog::buildChoices()
{
    auto *const choices = new QWidget(this);
    QVBoxLayout *const layout = newColumn(choices, styleSpacing);
    QLabel *const note = makeSentences(u"saveSnapshotNote"_s, choices);
    note->setText(
        tr("Writes a snapshot from which etcd can restore a cluster, including leases, users and roles. It "
           "contains all values and password hashes, so the file is readable only by you."));
    layout->addWidget(note);
    if (m_member)
        addRequestChoices(*choices);

    const std::optional<DatabaseLoss> &loss = m_source.facts().loss;
    if (loss && loss->uncertainKeys > 0)
        addKeyChoices(*choices);
    return choices;
}

/// Offers certain keys only, or uncertain ones too. Either can lose data, so neither is preselected.
void SaveSnapshotDialog::addKeyChoices(QWidget &choices)
{
    using enum RecoveryChoice::Keys;
    auto *const box = new QGroupBox(tr("Keys to save"), &choices);
    auto *const layout = new QVBoxLayout(box);
    for (const RecoveryChoice::Keys keys : {Certain, Both}) {
        auto *const button = new QRadioButton(box);
        button->setObjectName(keys == Certain ? u"saveSnapshotCertain"_s : u"saveSnapshotUncertain"_s);
        layout->addWidget(button);
        m_keys->addButton(button, int(keys));
    }
    choices.layout()->addWidget(box);
    const auto showCounts = [this] {
        m_keys->button(int(Certain))
            ->setText(tr("Only the &certain keys: %1").arg(formatNumber(salvagedKeyCount(Certain))));
        m_keys->button(int(Both))->setText(
            tr("The certain and the &uncertain keys: %1").arg(formatNumber(salvagedKeyCount(Both))));
    };
    showCounts();
    connect(m_requests, &QButtonGroup::idClicked, this, showCounts);
    connect(m_keys, &QButtonGroup::idClicked, this, &SaveSnapshotDialog::showWarning);
}

/// The number of keys to save. Applying the WAL never changes the number of uncertain keys.
qint64 SaveSnapshotDialog::salvagedKeyCount(RecoveryChoice::Keys keys) const
{
    const DatabaseLoss &loss = *m_source.facts().loss;
    const qint64 all = m_member ? m_member->replay->resultOfApplying(choice().apply).keys
                                : loss.certainKeys + loss.uncertainKeys;
    return keys == RecoveryChoice::Keys::Certain ? all - loss.uncertainKeys : all;
}

void SaveSnapshotDialog::addRequestChoices(QWidget &choices)
{
    using enum RecoveryChoice::Apply;
    const auto add = [&](RecoveryChoice::Apply apply, const QString &text, const QString &name) {
        const LogReplay::Reach reach = m_member->replay->resultOfApplying(apply);
        auto *const button = new QRadioButton(text, &choices);
        button->setObjectName(name);
        QLabel *const gives = makeSentences(name + u"Gives"_s, &choices);
        gives->setText(
            (m_source.facts().loss
                 ? tr("Keys, with any uncertain ones: %1. Revision: %2. Entries from the WAL: %3.")
                 : tr("Keys: %1. Revision: %2. Entries from the WAL: %3."))
                .arg(formatNumber(reach.keys), formatNumber(reach.revision), formatNumber(reach.requests)));
        gives->setIndent(2 * fontMetrics().height());
        button->setAccessibleDescription(gives->text());
        choices.layout()->addWidget(button);
        choices.layout()->addWidget(gives);
        m_requests->addButton(button, int(apply));
        button->setChecked(apply != All || m_source.facts().choice.apply == All);
    };
    add(Agreed,
        m_source.facts().choice.ignoresDatabase ? tr("Rebuilt from the co&mmitted WAL requests")
                                                : tr("With the co&mmitted WAL requests"),
        u"saveSnapshotAgreed"_s);
    if (m_member->replay->resultOfApplying(All).requests >
        m_member->replay->resultOfApplying(Agreed).requests)
        add(All, tr("Also with possibly u&ncommitted requests"), u"saveSnapshotAll"_s);
    connect(m_requests, &QButtonGroup::idClicked, this, &SaveSnapshotDialog::showWarning);
}

RecoveryChoice SaveSnapshotDialog::choice() const
{
    RecoveryChoice chosen = m_source.facts().choice;
    chosen.apply = RecoveryChoice::Apply(std::max(m_requests->checkedId(), 0));
    // With no button checked, save all keys: a checksum mismatch found on rereading leaves none certain.
    chosen.keys =
        m_keys->checkedButton() ? RecoveryChoice::Keys(m_keys->checkedId()) : RecoveryChoice::Keys::Both;
    return chosen;
}

void SaveSnapshotDialog::showWarning()
{
    using enum SnapshotInfo::Checksum;
    using enum RecoveryChoice::Apply;
    const SnapshotFacts &facts = m_source.facts();
    const RecoveryChoice chosen = choice();
    const bool isUndecided = !m_keys->buttons().isEmpty() && !m_keys->checkedButton();
    // If no key of a damaged database is left, refuse to save: restoring that would empty the cluster.
    const bool hasNoKeys = facts.loss && salvagedKeyCount(chosen.keys) == 0;
    QStringList sentences;
    if (hasNoKeys) {
        sentences += LossText::headline(*facts.loss, m_member.get());
        sentences += facts.loss->uncertainKeys > 0
                         ? tr("No key is certain. Without the uncertain keys, there is nothing to save.")
                         : tr("No key could be read, so there is nothing to save.");
    } else if (facts.loss) {
        sentences += LossText::headline(*facts.loss, m_member.get());
        sentences += m_member && m_member->areGapsFilled
                         ? tr("The snapshot has no history.")
                         : tr("Keys may be missing from the snapshot, and it has no history.");
        if (chosen.keys == RecoveryChoice::Keys::Certain)
            sentences +=
                tr("It gets only the certain keys (%1).").arg(formatNumber(salvagedKeyCount(chosen.keys)));
        else if (facts.loss->uncertainKeys > 0)
            sentences +=
                tr("An uncertain key may be outdated or deleted. The snapshot cannot mark these keys.");
        if (isUndecided)
            sentences += tr("Choose which keys to save.");
    } else if (hasCutChecksum(m_source)) {
        sentences += tr("The checksum of this file is truncated, so its values could not be verified. The "
                        "new snapshot gets a new checksum, which hides that.");
    } else if (m_source.checksum() == Differs) {
        sentences += tr("Checksum mismatch: any value in this file may be wrong. The new snapshot gets a new "
                        "checksum, which hides that.");
    }
    if (m_member) {
        if (facts.loss && m_member->canBeRebuilt && !m_member->areGapsFilled)
            sentences += tr("Rebuilding the keys from the WAL may recover more of them.");
        if (m_member->mayHaveV2Keys)
            sentences += tr("This member may have v2 keys. They are not saved in a snapshot, so keep the "
                            "data directory.");
        const LogReplay &replay = *m_member->replay;
        if (chosen.apply != All &&
            replay.resultOfApplying(All).requests > replay.resultOfApplying(chosen.apply).requests)
            sentences += tr("The omitted requests may have been acknowledged to clients.");
        if (chosen.apply == All)
            sentences += tr("The cluster may have dropped the possibly uncommitted requests.");
        if (m_member->mayLackWrites())
            sentences += MemberFilesText::missingWrites(*m_member);
    }
    if (sentences.isEmpty() || m_commands->isVisible())
        m_warning->dismiss();
    else
        m_warning->showMessage(Severity::Warning, joinSentences(sentences));
    // Disable Save until the source's checksum is verified: the new file's checksum would hide a mismatch.
    m_save->setEnabled(m_source.checksum() != Checking && m_choices->isEnabled() && !hasNoKeys &&
                       !isUndecided);
    if (!m_saving)
        m_status->setText(m_source.checksum() == Checking ? tr("Verifying the checksum…") : QString());
}

void SaveSnapshotDialog::chooseFile()
{
    const RecoveryChoice chosen = choice();
    const SnapshotFacts &facts = m_source.facts();
    const qint64 revision =
        m_member ? m_member->replay->resultOfApplying(chosen.apply).revision : facts.position.value;
    const QString kind = !facts.loss ? u"snapshot"_s
                         : m_keys->checkedId() == int(RecoveryChoice::Keys::Both)
                             ? u"salvaged-with-uncertain"_s
                             : u"salvaged"_s;
    QFileDialog *const dialog = newFileDialog(this, tr("Save as Snapshot"), QFileDialog::AnyFile);
    dialog->setDefaultSuffix(u"db"_s);
    dialog->selectFile(u"%1-r%2.db"_s.arg(kind).arg(revision));
    onFileNameChosen(*dialog, this, [this](const QString &path) { save(path); });
    dialog->open();
}

void SaveSnapshotDialog::save(const QString &path)
{
    const SnapshotFacts &facts = m_source.facts();
    QString refusal = recoveredFilesRefusal(facts, path);
    if (refusal.isEmpty())
        refusal = savePathRefusal(m_openTabs, path);
    if (refusal.isEmpty() && QFileInfo(path) == QFileInfo(facts.path))
        refusal = tr("That file is currently open, so choose another name.");
    if (!refusal.isEmpty())
        return m_message->showMessage(Severity::Critical, refusal);

    m_message->dismiss();
    m_path = QFileInfo(path).absoluteFilePath();
    if (m_saving)
        m_saving->deleteLater();
    m_saving = m_jobs.addOwned(std::make_unique<SnapshotSaving>(facts.path, choice(), m_path));
    connect(m_saving.get(), &Job::finished, this, &SaveSnapshotDialog::showOutcome);
    m_progress->setJob(m_saving.get());
    m_close->setFocus();
    m_choices->setEnabled(false);
    m_save->setEnabled(false);
    showStep();
}

void SaveSnapshotDialog::showStep()
{
    if (!m_saving || !m_saving->isActive())
        return;
    const SnapshotSaving::Step step = m_saving->step();
    m_status->setText(step == SnapshotSaving::Step::Reading   ? tr("Reading files…")
                      : step == SnapshotSaving::Step::Writing ? tr("Writing the snapshot…")
                                                              : tr("Checking the snapshot…"));
}

void SaveSnapshotDialog::reject()
{
    if (m_saving && m_saving->state() == Job::State::Running)
        m_saving->stop();
    else
        QDialog::reject();
}

void SaveSnapshotDialog::showOutcome()
{
    if (m_saving->state() == Job::State::Finished)
        return showSaved();

    using enum Severity;
    const SnapshotSaving::Outcome &outcome = m_saving->outcome();
    const QString name = QDir::toNativeSeparators(m_path);
    const bool isWritten = outcome.step == SnapshotSaving::Step::Checking;
    const QString detail = outcome.error ? outcome.error->detail : QString();
    if (m_saving->state() == Job::State::Stopped)
        m_message->showMessage(Note, isWritten ? tr("%1 was written, but not checked.").arg(name)
                                               : tr("Stopped. Nothing was saved."));
    else if (isWritten)
        m_message->showMessage(
            Critical, tr("%1 was written, but fails its check. Do not restore it.").arg(name), detail);
    else if (outcome.error && outcome.error->kind == ErrorKind::Local)
        m_message->showMessage(Critical, tr("%1 cannot be written: %2").arg(name, detail));
    else
        m_message->showMessage(Critical,
                               tr("Nothing was saved, because %1 has changed or cannot be read any more.")
                                   .arg(QDir::toNativeSeparators(m_source.facts().path)),
                               outcome.fault ? outcome.fault->detail : detail);
    m_status->clear();
    m_choices->setEnabled(true);
    m_save->setEnabled(true);
    m_save->setFocus();
}

void SaveSnapshotDialog::showSaved()
{
    const WrittenSnapshot &written = m_saving->outcome().written;
    m_status->setText(SavedSnapshotText::summary(written, m_path));
    QStringList sentences;
    if (const QString exposed = driveRightsWarning(m_path); !exposed.isEmpty())
        sentences += exposed;
    sentences += SavedSnapshotText::notes(written, m_saving->outcome().source, m_member.get());
    if (!sentences.isEmpty())
        m_message->showMessage(Severity::Warning, joinSentences(sentences));

    m_commands->setTask({.members = written.members,
                         .version = written.clusterVersion,
                         .snapshotPath = pathOnMember(m_path)});
    m_choices->hide();
    m_warning->dismiss();
    m_save->hide();
    m_commands->show();
    m_close->setText(tr("Close"));
    m_close->setDefault(true);
    resize(QSize(900, 660).boundedTo(screen()->availableSize() - QSize(32, 64)));
    move(parentWidget()->window()->frameGeometry().center() - rect().center());
}

void saveAsSnapshot(OpenTabs &openTabs, Session &session, QWidget *parent)
{
    auto *dialog = parent->findChild<SaveSnapshotDialog *>(QString(), Qt::FindDirectChildrenOnly);
    if (!dialog) {
        dialog = new SaveSnapshotDialog(openTabs, *session.snapshot(), session.jobs(), parent);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
    }
    dialog->show();
    dialog->raise();
    dialog->activateWindow();
}

} // namespace etcdscope
