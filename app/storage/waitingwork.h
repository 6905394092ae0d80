// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/common/connectionnames.h"
#include "core/base/result.h"

#include <QDateTime>
#include <QHash>
#include <QString>

namespace etcdscope {

class WorkKeys;

/// The work in one file that its cluster does not have yet.
struct WaitingWork
{
    QString connection; ///< see shelfName()
    QString name;       ///< see WorkOrigin::connection
    qsizetype staged = 0;
    qsizetype edited = 0;
    bool isUnreadable = false; ///< so it may have any work
    QDateTime changed;         ///< of the file
    qint64 size = 0;           ///< of the file

    [[nodiscard]] bool isEmpty() const { return staged == 0 && edited == 0; }
};

/// By the path of the file.
using WorkFiles = QHash<QString, WaitingWork>;

/// Counts the work in all files of `folder`, also in those of open tabs. Reads only the files that differ
/// from `known`, and needs no key. Blocks.
[[nodiscard]] WorkFiles countWaitingWork(const QString &folder, const WorkFiles &known);

/// Removes the edits and staged changes from the files of a connection. The journal and the templates stay.
/// An error of kind Conflict if a tab has such a file, else of kind Local. Blocks.
[[nodiscard]] Result<void> discardWaitingWork(const QString &folder, const QString &connection,
                                              WorkKeys &keys);

} // namespace etcdscope
