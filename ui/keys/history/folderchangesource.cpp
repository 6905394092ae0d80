// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/history/folderchangesource.h"

#include "core/connections/session/link.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/revisiontext.h"

#include <algorithm>

namespace etcdscope {

FolderChangeSource::FolderChangeSource(Link &link, const QByteArray &folder)
    : ChangeSource(link.keys(), {.name = folder})
    , m_link(link)
{
    // Queued, so that the feed has begun to load anew.
    connect(&m_keys.feed(), &LiveFeed::historyReplaced, this, &FolderChangeSource::start,
            Qt::QueuedConnection);
    start();
}

void FolderChangeSource::start()
{
    const std::optional<MemberStatus> &status = m_link.pulse().status();
    m_history = std::make_unique<FolderHistory>(m_keys, scope().name, status ? status->databaseInUse : 0);
    m_hasReadFurther = false;
    connect(m_history.get(), &FolderHistory::changesAppended, this, &ChangeSource::changesAppended);
    connect(m_history.get(), &FolderHistory::changesReplaced, this, &ChangeSource::changesReplaced);
    connect(m_history.get(), &FolderHistory::stateChanged, this, &ChangeSource::stateChanged);
    emit changesReplaced();
}

qint64 FolderChangeSource::startRevision() const
{
    return std::max(m_history->replayedAfter(), m_history->droppedUpTo());
}

/// The revision back to which Read Further goes: the one that the user is after, or five times as far.
qint64 FolderChangeSource::nextStart(const Wanted &wanted) const
{
    constexpr qint64 leastStep = 100;
    const qint64 reached = m_history->replayedAfter();
    const qint64 asked = wanted.after > 0 ? wanted.after : wanted.selected - 1;
    const qint64 step = std::max(4 * (span().newest - reached), leastStep);
    const qint64 stepsFrom = wanted.upTo > 0 ? std::min(reached, wanted.upTo) : reached;
    return std::max(span().oldest, asked > 0 && asked < reached ? asked : stepsFrom - step);
}

void FolderChangeSource::followLink(const Wanted &wanted)
{
    if (isReading())
        return m_history->stopReading();
    if (m_history->hasGap() || span().newest == 0)
        return start();
    m_hasReadFurther = true;
    m_history->readBackTo(nextStart(wanted));
}

ChangeSource::Status FolderChangeSource::status(const Wanted &wanted) const
{
    const FolderHistory &history = *m_history;
    const LiveFeed &feed = m_keys.feed();
    const StoreFeatures features = m_keys.store().features();
    const qint64 oldest = history.span().oldest;
    QStringList notes;
    QString link;
    if (!features.history) {
        notes += tr("The v2 API has no history. These are the changes that this tab has seen.");
    } else if (history.isReading()) {
        notes += tr("Reading the history…");
        link = tr("Stop");
    } else if (history.error() || history.span().newest == 0) {
        notes +=
            tr("The history was not read. %1").arg(history.error() ? errorText(*history.error()) : QString());
        link = tr("Retry");
    } else if (history.hasGap()) {
        notes += tr("Changes may be missing, because the keys had to be loaded again.");
        link = tr("Reload");
    } else if (history.droppedUpTo() > wanted.after) {
        notes +=
            tr("Only the newest %1 changes are kept. Those up to %2 were dropped.")
                .arg(formatNumber(qint64(FolderHistory::maxChanges)), revisionText(history.droppedUpTo()));
    } else if (history.replayedAfter() > std::max(oldest, wanted.after)) {
        notes += tr("Changes up to %1 may be missing.").arg(revisionText(history.replayedAfter()));
        if (features.changes)
            notes += tr("Reading back to %1 can delay other clients' writes.")
                         .arg(revisionText(nextStart(wanted)));
        link = tr("Read Further");
    }
    const bool isCompacted = link.isEmpty() && notes.isEmpty() && oldest > std::max<qint64>(wanted.after, 1);
    if (isCompacted)
        notes += tr("The history before %1 was compacted.").arg(revisionText(oldest));
    if (history.isEndInDoubt())
        notes += tr("etcd does not confirm that it has sent all changes.");
    if (features.changes && feed.state() != LiveFeed::State::Live)
        notes += tr("The connection is not live, so new changes may be missing.");
    return {notes, link};
}

} // namespace etcdscope
