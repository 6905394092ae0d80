// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/edit/writes/stage/stagedchange.h"
#include "core/store/entry.h"
#include "ui/widgets/noteline.h"

#include <functional>

namespace etcdscope {

class Journal;
class KeySpace;

/// Warns before a write if the previous values cannot be saved to disk, or if the journal must drop older
/// changes to make room for them. Also says how long undo will work, if the values do not outlive the tab.
/// Hidden otherwise.
class UndoNote final : public NoteLine
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(UndoNote)

public:
    UndoNote(KeySpace &keys, const QString &name, QWidget *parent);

    /// `bytes` is the write's size from Journal::bytesFor(); 0 = no write. A worker checks the free disk
    /// space. `mayBeLarger` means that the write also deletes ranges of unknown size.
    void setWriteSize(qsizetype bytes, bool mayBeLarger = false);
    /// Looks for secrets that are not stored even with a keychain. A worker calls `at` for each of the
    /// `count` values. Call it after setWriteSize().
    void checkValues(quint32 count, const std::function<Entry(quint32)> &at);
    /// Does both for these writes.
    void setChanges(const StagedChanges &changes);

private:
    void refresh();
    [[nodiscard]] QString lifetime() const;

    KeySpace &m_keys;
    Journal &m_journal;
    qsizetype m_bytes = 0;
    bool m_mayBeLarger = false;
    QString m_diskProblem;
    bool m_hasSecret = false;
    Call<void> m_check;
    Call<void> m_secretCheck;
};

} // namespace etcdscope
