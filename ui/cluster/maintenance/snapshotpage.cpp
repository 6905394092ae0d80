// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/maintenance/snapshotpage.h"

#include "ui/widgets/format.h"
#include "ui/widgets/palette.h"
#include "ui/workspace/errortext.h"

#include <QFrame>
#include <QPlainTextEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QTimer>

namespace etcdscope {

SnapshotPage::SnapshotPage(std::unique_ptr<SnapshotSave> save, const QString &source,
                           const QString &restoring, const ClusterActions &actions)
    : ToolPage(QStringLiteral("snapshot"), actions.showBoard)
    , m_save(std::move(save))
    , m_source(source)
    , m_progress(addProgress())
    , m_command(new QPlainTextEdit(restoring, this))
{
    m_command->setObjectName(QStringLiteral("snapshotCommand"));
    m_command->setAccessibleName(tr("Commands that restore the snapshot"));
    m_command->setFont(monospaceFont());
    m_command->setFrameShape(QFrame::NoFrame);
    m_command->document()->setDocumentMargin(16);
    m_command->setReadOnly(true);
    body().addWidget(m_command, 1);
    body().addStretch();
    m_again = addButton(actions.snapshot);
    m_cancel = addButton(tr("Cancel"), "snapshotCancel", [this] { m_save->cancel(); });
    m_open =
        addButton(tr("Open the Snapshot"), "snapshotOpen", [this] { emit openRequested(m_save->path()); });
    m_copy = addButton(tr("Copy the Commands"), "snapshotCopy",
                       [this, restoring] { emit copyRequested(restoring); });

    m_clock.start();
    auto *const ticks = new QTimer(this);
    ticks->start(200);
    connect(ticks, &QTimer::timeout, this, &SnapshotPage::refresh);
    connect(m_save.get(), &SnapshotSave::finished, ticks, &QTimer::stop);
    connect(m_save.get(), &SnapshotSave::finished, this, &SnapshotPage::refresh);
    refresh();
}

void SnapshotPage::refresh()
{
    const bool isSaved = m_save->state() == SnapshotSave::State::Saved;
    say(headline(), m_save->isActive() || isSaved
                        ? m_source + u'\n' + explanation()
                        : explanation() + u'\n' + tr("%1 was neither made nor changed.").arg(m_save->path()));
    m_progress->setValue(int(m_save->received() * 1'000 / std::max<qint64>(m_save->total(), 1)));
    m_progress->setVisible(m_save->isActive());
    m_cancel->setVisible(m_save->isActive());
    m_again->setVisible(!m_save->isActive());
    m_command->setVisible(isSaved);
    m_open->setVisible(isSaved);
    m_copy->setVisible(isSaved);
}

QString SnapshotPage::headline() const
{
    return m_save->isActive()                              ? tr("A snapshot is being saved")
           : m_save->state() == SnapshotSave::State::Saved ? tr("The snapshot is saved")
                                                           : tr("No snapshot was saved");
}

QString SnapshotPage::explanation() const
{
    using enum SnapshotSave::State;
    const QString total = formatSize(m_save->total());
    const QString rate = formatSize(m_save->received() * 1'000 / std::max<qint64>(m_clock.elapsed(), 1));
    switch (m_save->state()) {
    case Receiving:
        return m_save->total() == 0
                   ? tr("Waiting for the member…")
                   : tr("%1 of %2, at %3/s").arg(formatSize(m_save->received()), total, rate);
    case Flushing:
    case Naming:
        return tr("The checksum fits. Waiting for the disk…");
    case Saved:
        return tr("%1 has %2, which came at %3/s. Its SHA-256 checksum fits. The file holds every v3 key and "
                  "the hashes of all passwords, so only you may read it.\n\nTo restore it, stop all members. "
                  "Run the command for each member on its host, and start it with the new data directory.")
            .arg(m_save->path(), total, rate);
    case Cancelled:
        return tr("You cancelled it.");
    case NotReceived:
        return m_save->received() == 0
                   ? changeFailureText(m_save->error())
                   : tr("It broke off after %1 of %2. %3")
                         .arg(formatSize(m_save->received()), total, errorSentence(m_save->error()));
    case Damaged:
        return tr("It arrived damaged: its SHA-256 checksum is missing or does not fit.");
    case DiskFull:
        return tr("The disk is full, or takes no file this large. The snapshot needs %1.").arg(total);
    case NotWritten:
        break;
    }
    return tr("The file cannot be written: %1").arg(m_save->error().detail);
}

} // namespace etcdscope
