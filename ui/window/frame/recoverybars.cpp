// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/recoverybars.h"

#include "core/analysis/datadir/lonefile.h"
#include "core/analysis/datadir/memberfiles.h"
#include "core/base/async/background.h"
#include "core/store/snapshotinfo.h"
#include "ui/text/datadir/losstext.h"
#include "ui/text/datadir/membertext.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/opentabs.h"

#include <QBoxLayout>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>

#include <memory>

namespace etcdscope {

Alert alertOfFiles(const SnapshotInfo &files)
{
    const std::shared_ptr<const MemberFiles> member = memberFilesOf(&files);
    const MemberFaultText verdict = member ? MemberFilesText::verdict(*member) : MemberFaultText();
    const std::optional<DatabaseLoss> &loss = files.facts().loss;
    const bool isCritical = verdict.severity == Severity::Critical;
    const bool lacksDatabase =
        member && member->databaseName.isEmpty() && member->has(MemberFault::Kind::NoDatabase);
    if (loss && !isCritical && lacksDatabase)
        return {.severity = Severity::Critical,
                .word = RecoveryBars::tr("No database"),
                .summary = RecoveryBars::tr("No database"),
                .detail = LossText::headline(*loss, member.get())};
    if (loss && !isCritical)
        return {.severity = Severity::Critical,
                .word = RecoveryBars::tr("Damaged"),
                .summary = RecoveryBars::tr("Damaged database"),
                .detail = LossText::headline(*loss)};
    if (hasCutChecksum(files))
        return {.severity = Severity::Warning,
                .word = RecoveryBars::tr("Not verified"),
                .summary = RecoveryBars::tr("Not verified"),
                .detail = LossText::cutChecksum()};
    if (!member || verdict.severity == Severity::Note)
        return {};
    const MemberFault::Kind worst = member->faults.front().kind;
    const bool isDamage = worst == MemberFault::Kind::Log || worst == MemberFault::Kind::DatabaseDamaged;
    return {.severity = isCritical ? Severity::Critical : Severity::Warning,
            .word = isDamage && isCritical ? RecoveryBars::tr("Damaged") : verdict.word,
            .summary = verdict.word,
            .detail = verdict.headline};
}

RecoveryBars::RecoveryBars(OpenTabs &openTabs, const SnapshotInfo &files, QWidget *parent)
    : QWidget(parent)
    , m_openTabs(openTabs)
    , m_reading(new QWidget(this))
    , m_progress(new QProgressBar(m_reading))
{
    setObjectName(QStringLiteral("session.recovery"));
    newColumn(this);
    const SnapshotFacts &facts = files.facts();
    const std::shared_ptr<const MemberFiles> member = memberFilesOf(&files);
    if (facts.loss)
        addSalvageBar(facts, member.get());
    if (hasCutChecksum(files))
        addBar("session.cutChecksum", Severity::Warning, LossText::cutChecksum());
    if (const qint64 extra = bytesAfterChecksum(files); extra > 0)
        addBar("session.extraBytes", Severity::Warning, LossText::extraBytes(extra));
    if (member) {
        addWalBars(facts, *member);
        if (member->isInUse)
            addReopenButton(addBar("session.inUse", Severity::Warning, MemberFilesText::inUse(*member)),
                            tr("Reload"), "session.readAgain", facts.choice);
        if (member->hasV2Keys)
            addBar("session.v2Keys", Severity::Note, MemberFilesText::v2Keys(*member));
    } else {
        addBarIfWalExists(facts.path);
    }
    addProgress();
}

void RecoveryBars::addBarIfWalExists(const QString &database)
{
    inBackground(
        this, [database] { return dataDirectoryOfDatabase(database); },
        [this](const QString &folder) {
            if (folder.isEmpty())
                return;
            MessageBar &bar = addBar("session.logBeside", Severity::Note, LossText::logBeside());
            connect(bar.addButton(tr("Open Data Directory"), QStringLiteral("session.openDataDirectory")),
                    &QPushButton::clicked, this, [this, folder] { m_openTabs.openAsTab(folder); });
        });
}

void RecoveryBars::addSalvageBar(const SnapshotFacts &facts, const MemberFiles *member)
{
    const DatabaseLoss &loss = *facts.loss;
    const bool hasPages = !member || !member->databaseName.isEmpty();
    MessageBar &bar = addBar("session.salvaged", Severity::Warning,
                             LossText::headline(loss, member) + u' ' + LossText::shownKeys(loss),
                             hasPages ? LossText::keyCertaintyExplanation(loss) + u'\n' +
                                            LossText::details(loss).join(u'\n')
                                      : QString());
    bar.setClosable(false);
    if (!hasPages)
        return;
    const bool isUncertain = facts.completeness() == Completeness::Uncertain;
    if ((isUncertain ? loss.certainKeys : loss.uncertainKeys) > 0) {
        RecoveryChoice other = facts.choice;
        other.keys = isUncertain ? RecoveryChoice::Keys::Certain : RecoveryChoice::Keys::Uncertain;
        addReopenButton(bar, isUncertain ? tr("Show Certain Keys") : tr("Show Uncertain Keys"),
                        "session.otherKeys", other);
    }
    RecoveryChoice searching = facts.choice;
    searching.readsLoosePages = !facts.choice.readsLoosePages;
    addReopenButton(bar, searching.readsLoosePages ? tr("Search Unused Pages") : tr("Exclude Unused Pages"),
                    "session.unusedPages", searching);
}

void RecoveryBars::addWalBars(const SnapshotFacts &facts, const MemberFiles &member)
{
    using Apply = RecoveryChoice::Apply;
    if (member.mayLackWrites())
        addBar("session.missingWrites", Severity::Warning, MemberFilesText::missingWrites(member))
            .setClosable(false);
    if (member.canBeRebuilt && !facts.choice.ignoresDatabase)
        addReopenButton(
            addBar("session.rebuildable", Severity::Note,
                   tr("The WAL starts at its first entry, so the keys can be rebuilt from it as far as it "
                      "can be replayed.")),
            tr("Rebuild from WAL"), "session.rebuild", {.ignoresDatabase = true});
    RecoveryChoice other = facts.choice;
    other.apply = Apply::All;
    if (const QString omitted = MemberFilesText::omittedRequests(member); !omitted.isEmpty())
        addReopenButton(addBar("session.omitted", Severity::Warning, omitted), tr("Include Requests"),
                        "session.includeOmitted", other);
    const bool hasUnagreed = facts.appliedRequests > member.replay->resultOfApplying(Apply::Agreed).requests;
    if (!hasUnagreed && !facts.choice.ignoresDatabase)
        return;
    MessageBar &bar = addBar("session.applied", hasUnagreed ? Severity::Warning : Severity::Note,
                             LossText::appliedWalRequestsNote(facts));
    bar.setClosable(false);
    other.apply = Apply::Agreed;
    other.ignoresDatabase = hasUnagreed && facts.choice.ignoresDatabase;
    addReopenButton(bar, hasUnagreed ? tr("Show Committed Only") : tr("Use Database"), "session.undoChoice",
                    other);
}

void RecoveryBars::addProgress()
{
    const QString text = tr("Reloading files…");
    m_progress->setObjectName(QStringLiteral("session.readingProgress"));
    m_progress->setAccessibleName(text);
    m_progress->setTextVisible(false);
    m_progress->setFixedHeight(4);
    auto *const cancel = new QPushButton(tr("Cancel"), m_reading);
    cancel->setObjectName(QStringLiteral("session.cancelReading"));
    cancel->setAutoDefault(true); // Enter presses it while it has the focus
    connect(cancel, &QPushButton::clicked, this, &RecoveryBars::cancelRequested);
    auto *const row = new QHBoxLayout(m_reading);
    row->setContentsMargins(16, 4, 12, 4);
    row->setSpacing(12);
    row->addWidget(plainLabel(text, m_reading));
    row->addWidget(m_progress, 1);
    row->addWidget(cancel);
    layout()->addWidget(m_reading);
    m_reading->hide();
}

void RecoveryBars::setProgress(std::optional<double> progress)
{
    m_progress->setValue(int(progress.value_or(0) * m_progress->maximum()));
    m_reading->setVisible(progress.has_value());
}

MessageBar &RecoveryBars::addBar(const char *name, Severity severity, const QString &text,
                                 const QString &details)
{
    auto *const bar = new MessageBar(this);
    bar->setObjectName(QLatin1String(name));
    layout()->addWidget(bar);
    bar->showMessage(severity, text, details);
    return *bar;
}

void RecoveryBars::addReopenButton(MessageBar &bar, const QString &text, const char *name,
                                   const RecoveryChoice &choice)
{
    connect(bar.addButton(text, QLatin1String(name)), &QPushButton::clicked, this,
            [this, choice] { m_openTabs.reopenFiles(*this, choice); });
}

} // namespace etcdscope
