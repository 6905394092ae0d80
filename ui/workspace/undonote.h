// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "ui/widgets/noteline.h"

namespace etcdscope {

class Journal;

/// Warns before a write if its former values will not reach the disk, or if the journal will forget older
/// changes to make room for them. Hidden otherwise.
class UndoNote final : public NoteLine
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(UndoNote)

public:
    /// `journal` is borrowed. The object name of the text is `name` + "UndoNote".
    UndoNote(Journal &journal, const QString &name, QWidget *parent);

    /// Says how large the write is, as Journal::bytesFor(); 0 = there is none. A worker asks the disk.
    /// `mayBeLarger`: it also deletes ranges of unknown size.
    void expect(qsizetype bytes, bool mayBeLarger = false);

private:
    [[nodiscard]] QString text() const;

    Journal &m_journal;
    qsizetype m_bytes = 0;
    bool m_mayBeLarger = false;
    QString m_diskProblem;
    Call<void> m_check;
};

} // namespace etcdscope
