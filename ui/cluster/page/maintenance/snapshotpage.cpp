// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/page/maintenance/snapshotpage.h"

#include "core/edit/writes/keyspace.h"
#include "ui/analysis/datadir/restorecommandsview.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/widgets/jobbar.h"
#include "ui/widgets/messagebar.h"
#include "ui/workspace/driverights.h"
#include "ui/workspace/transferrequest.h"
#include "ui/workspace/workspace.h"

#include <QDir>
#include <QPushButton>

namespace etcdscope {

SnapshotPage::SnapshotPage(OpenTabs &openTabs, SnapshotSave &save, const QString &source,
                           const RestoreTask &task, const ClusterActions &actions)
    : ToolPage(QStringLiteral("snapshot"), actions.showBoard)
    , m_save(&save)
    , m_source(source)
    , m_command(new RestoreCommandsView(openTabs, this))
{
    m_command->setContentsMargins(16, 0, 16, 0);
    m_command->setTask(task);
    m_command->hide();
    body().addWidget(m_command, 1);
    body().addStretch();
    m_again = addButton(actions.snapshot);
    m_cancel = addButton(tr("Cancel"), "snapshotCancel", [this] { m_save->stop(); });
    m_restore = addButton(tr("Show Restore Steps"), "snapshotRestore", [this] {
        m_command->show();
        m_restore->hide();
    });
    m_open = addButton(tr("Open Snapshot"), "snapshotOpen", [this] { emit openRequested(m_save->path()); });

    m_clock.start();
    JobBar *const progress = addProgress();
    progress->setJob(&save);
    connect(progress, &JobBar::progressRefreshed, this, &SnapshotPage::refresh);
    connect(&save, &Job::finished, this, &SnapshotPage::refresh);
    refresh();
}

void SnapshotPage::tellOfV2(KeySpace &keys)
{
    notice().setObjectName(QStringLiteral("snapshotV2"));
    const auto exportKeys = [this, &keys] {
        const ExportRequest request{{.keys = &keys}};
        Workspace::lead(this, ToTransfer{std::make_shared<TransferRequest>(request), Api::V2});
    };
    const auto show = [this, exportKeys, &feed = keys.feed()] {
        const bool isCounted = feed.isComplete() && feed.ranges() == KeyRanges::prefixes({});
        const bool hasNone = isCounted && feed.loadedKeys() == 0;
        const QString text = hasNone ? tr("A snapshot includes no v2 keys. This cluster lists none.")
                             : isCounted
                                 ? tr("The snapshot does not include the %Ln v2 key(s) of this cluster.",
                                      nullptr, int(feed.loadedKeys()))
                                 : tr("The snapshot does not include the v2 keys of this cluster.");
        if (text == notice().text())
            return;
        notice().showMessage(hasNone ? Severity::Note : Severity::Warning, text);
        if (!hasNone)
            connect(notice().addButton(tr("Export v2 Keys…"), QStringLiteral("snapshotV2Link")),
                    &QPushButton::clicked, this, exportKeys);
    };
    show();
    connect(&keys.feed(), &LiveFeed::stateChanged, this, show);
}

void SnapshotPage::refresh()
{
    const bool isSaved = m_save->state() == Job::State::Finished;
    say(headline(), m_save->isActive() || isSaved
                        ? m_source + u'\n' + explanation()
                        : explanation() + u'\n' +
                              tr("Nothing was written to %1.").arg(QDir::toNativeSeparators(m_save->path())));
    m_cancel->setVisible(m_save->isActive());
    m_again->setVisible(!m_save->isActive());
    m_restore->setVisible(isSaved && m_command->isHidden());
    m_open->setVisible(isSaved);
}

QString SnapshotPage::headline() const
{
    return m_save->isActive()                        ? tr("Saving snapshot")
           : m_save->state() == Job::State::Finished ? tr("Snapshot saved")
                                                     : tr("Snapshot not saved");
}

QString SnapshotPage::explanation() const
{
    using enum SnapshotSave::Failure;
    const QString total = formatSize(m_save->total());
    const QString rate = formatSize(m_save->progress() * 1'000 / std::max<qint64>(m_clock.elapsed(), 1));
    if (m_save->isActive() && !m_save->isChecked())
        return m_save->total() == 0
                   ? tr("Waiting for the member…")
                   : tr("%1 of %2, at %3/s").arg(formatSize(m_save->progress()), total, rate);
    if (m_save->isActive())
        return tr("The checksum matches. Syncing to disk…");
    const QString exposed =
        m_save->state() == Job::State::Finished ? driveRightsWarning(m_save->path()) : QString();
    if (!exposed.isEmpty())
        return tr("Saved %2 to %1, at %3/s. Its SHA-256 checksum matches. The file holds every v3 key and "
                  "the hashes of all passwords. %4")
            .arg(QDir::toNativeSeparators(m_save->path()), total, rate, exposed);
    if (m_save->state() == Job::State::Finished)
        return tr("Saved %2 to %1, at %3/s. Its SHA-256 checksum matches. The file holds every v3 key and "
                  "the hashes of all passwords, so only you may read it.")
            .arg(QDir::toNativeSeparators(m_save->path()), total, rate);
    if (m_save->state() == Job::State::Stopped)
        return tr("Canceled.");
    switch (m_save->failure()) {
    case NotReceived:
        return m_save->progress() == 0
                   ? changeFailureText(m_save->error())
                   : tr("The transfer failed after %1 of %2. %3")
                         .arg(formatSize(m_save->progress()), total, errorSentence(m_save->error()));
    case Damaged:
        return tr("It arrived damaged: its SHA-256 checksum is missing or does not match.");
    case DiskFull:
        return tr("The disk is full, or does not allow a file this large. The snapshot needs %1.").arg(total);
    case NotWritten:
        break;
    }
    return withRawError(tr("The file cannot be written."), m_save->error().detail);
}

} // namespace etcdscope
