// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/draft.h"
#include "core/edit/journal.h"
#include "core/edit/stage/stagedchange.h"

#include <QByteArray>
#include <QSet>
#include <QString>

namespace etcdscope {

/// Says which work must stay off the disk, because it has the values of a Kubernetes Secret in the clear. A
/// plain value that a worker can own.
struct SecretFilter
{
    bool keepsAll = false; ///< the user has agreed that Secrets are kept on disk
    /// Values, and texts of templates, that are on the disk already. They stay, so that none is lost.
    QSet<QByteArray> stored = {};

    [[nodiscard]] bool withholds(const QByteArray &key, const QByteArray &value) const;
    [[nodiscard]] bool withholds(const Draft &draft) const;
    [[nodiscard]] bool withholds(const JournalEntry &entry) const;
    [[nodiscard]] bool withholdsTemplate(const QString &text) const;

    /// Returns the changes that may be kept. The halves of a renaming stay or go together.
    [[nodiscard]] StagedChanges passed(const StagedChanges &changes) const;
    /// Returns the run with the entries that may be kept, and the keys of the others in JournalRun::withheld.
    [[nodiscard]] JournalRun passed(const JournalRun &run) const;
};

} // namespace etcdscope
