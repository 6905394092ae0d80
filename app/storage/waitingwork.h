// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/connectionnames.h"
#include "core/base/result.h"

#include <QDateTime>
#include <QHash>
#include <QString>

namespace etcdscope {

class WorkKeys;

/// Counts the staged changes and unsaved edits in one work file.
struct WaitingWork
{
    QString connection; ///< the connection's ID; see shelfName()
    QString name;       ///< the connection's name or address, as stored in the file
    qsizetype staged = 0;
    qsizetype edited = 0;
    bool isUnreadable = false; ///< the file cannot be read, so the counts are unknown
    QDateTime changed;         ///< the file's modification time
    qint64 size = 0;           ///< the file's size

    [[nodiscard]] bool isEmpty() const { return staged == 0 && edited == 0; }
};

using WorkFiles = QHash<QString, WaitingWork>;

/// Counts the work in all files of `folder`, including those of open tabs. Skips reading a file whose size
/// and time are as in `known`. Needs no encryption key. Blocks.
[[nodiscard]] WorkFiles countWaitingWork(const QString &folder, const WorkFiles &known);

/// Removes the edits and staged changes from the files of a connection. The journal and the templates stay.
/// Fails with ErrorKind::Conflict if such a file is open in a tab, and otherwise with Local. Blocks.
[[nodiscard]] Result<void> discardWaitingWork(const QString &folder, const QString &connection,
                                              WorkKeys &keys);

} // namespace etcdscope
