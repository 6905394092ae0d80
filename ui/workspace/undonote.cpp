// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/undonote.h"

#include "core/edit/writeaheadlog.h"
#include "ui/text/format.h"

#include <QStringList>

#include <algorithm>
#include <utility>

namespace etcdscope {

UndoNote::UndoNote(Journal &journal, const QString &name, QWidget *parent)
    : NoteLine(Glyph::Warning, name + QLatin1String("UndoNote"), parent)
    , m_journal(journal)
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
            setText(text());
        });
    }
    setText(text());
}

QString UndoNote::text() const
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
    return sentences.join(u' ');
}

} // namespace etcdscope
