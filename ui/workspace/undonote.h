// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "ui/widgets/noteline.h"

namespace etcdscope {

class Journal;

/// Warns before a write if the previous values cannot be saved to disk, or if the journal must drop older
/// changes to make room for them. Hidden otherwise.
class UndoNote final : public NoteLine
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(UndoNote)

public:
    UndoNote(Journal &journal, const QString &name, QWidget *parent);

    /// `bytes` is the write's size from Journal::bytesFor(); 0 = no write. A worker checks the free disk
    /// space. `mayBeLarger` means that the write also deletes ranges of unknown size.
    void setWriteSize(qsizetype bytes, bool mayBeLarger = false);

private:
    [[nodiscard]] QString text() const;

    Journal &m_journal;
    qsizetype m_bytes = 0;
    bool m_mayBeLarger = false;
    QString m_diskProblem;
    Call<void> m_check;
};

} // namespace etcdscope
