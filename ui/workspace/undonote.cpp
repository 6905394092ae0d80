// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/undonote.h"

#include "core/base/async/onworker.h"
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/storage/writeaheadlog.h"
#include "ui/text/format.h"

#include <QStringList>

#include <algorithm>
#include <utility>

namespace etcdscope {

UndoNote::UndoNote(KeySpace &keys, const QString &name, QWidget *parent)
    : NoteLine(Glyph::Warning, name + QLatin1String("UndoNote"), parent)
    , m_keys(keys)
    , m_journal(keys.journal())
{
}

void UndoNote::setWriteSize(qsizetype bytes, bool mayBeLarger)
{
    m_mayBeLarger = mayBeLarger && bytes > 0;
    const bool isSame = std::exchange(m_bytes, bytes) == bytes;
    if (bytes == 0 || !m_journal.log()) {
        m_check.cancel();
        m_diskProblem.clear();
    } else if (!isSame || !m_check.isActive()) {
        m_check = m_journal.log()->checkDiskSpace(std::min(bytes, m_journal.byteLimit()));
        m_check.then(this, [this](const Result<void> &room) {
            m_diskProblem = room ? QString() : room.error().detail;
            refresh();
        });
    }
    refresh();
}

void UndoNote::setChanges(const StagedChanges &changes)
{
    qsizetype bytes = 0;
    for (const SharedChange &change : changes) {
        const Write &write = change->write;
        const qsizetype before = write.expected ? write.expected->value.size() : 0;
        bytes += Journal::bytesFor(write.key.size(), before,
                                   write.wanted == Write::Wanted::Unchanged ? before : write.value.size());
    }
    setWriteSize(bytes);
    checkValues(2 * quint32(changes.size()), [changes](quint32 i) {
        const Write &write = changes[i / 2]->write;
        return Entry{write.key, i % 2 == 0 && write.expected ? write.expected->value : write.value};
    });
}

void UndoNote::checkValues(quint32 count, const std::function<Entry(quint32)> &at)
{
    const WorkKeeper *const keeper = m_keys.workKeeper();
    if (!keeper || !keeper->secrets().key)
        return;
    const auto hasSecret = [count, at, secrets = keeper->secrets()] {
        for (quint32 i = 0; i < count; ++i) {
            if (const Entry entry = at(i); secrets.withholds(entry.key, entry.value))
                return true;
        }
        return false;
    };
    m_secretCheck = onWorker(this, hasSecret, [this](bool isFound) {
        m_hasSecret = isFound;
        refresh();
    });
}

QString UndoNote::lifetime() const
{
    const WorkKeeper *const keeper = m_keys.workKeeper();
    if (m_bytes == 0 || !keeper || m_keys.workPath().isEmpty() || keeper->secrets().keepsAll ||
        (keeper->secrets().key && !m_hasSecret))
        return {};
    const QString reason = keeper->secrets().key
                               ? tr("Kubernetes Secrets are not stored.")
                               : tr("Without a keychain, previous values are not stored permanently.");
    return m_keys.store().features().history
               ? tr("%1 After this tab is closed, undo works until etcd compacts its history.").arg(reason)
               : tr("%1 Undo works until this tab is closed.").arg(reason);
}

void UndoNote::refresh()
{
    QStringList sentences;
    if (!m_diskProblem.isEmpty())
        sentences += tr("The previous values cannot be saved to disk (%1). You can continue, but undo is "
                        "lost when this tab is closed.")
                         .arg(m_diskProblem);
    if (const qint64 runs = m_bytes > 0 ? m_journal.runsDisplacedBy(m_bytes) : 0; runs > 0)
        sentences += tr("To make room for this change, Change History drops its oldest %Ln change(s).",
                        nullptr, int(runs));
    else if (m_mayBeLarger && !m_journal.runs().empty())
        sentences += tr("If the deleted keys take more than %1, Change History drops its oldest changes.")
                         .arg(formatSize(m_journal.byteLimit() - m_journal.byteSize()));
    setGlyph(sentences.isEmpty() ? Glyph::Information : Glyph::Warning);
    if (const QString howLong = lifetime(); !howLong.isEmpty() && m_diskProblem.isEmpty())
        sentences += howLong;
    setText(sentences.join(u' '));
}

} // namespace etcdscope
