// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/draft.h"
#include "core/edit/journal.h"
#include "core/edit/stage/stagedchange.h"
#include "core/edit/workkey.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QSet>
#include <QString>

#include <memory>
#include <optional>

namespace etcdscope {

class SecretRules;

/// The work that was left out of a file because it has secrets.
struct WithheldWork
{
    QByteArrayList keys = {}; ///< of drafts and staged changes, sorted; empty key = an unnamed new key
    qint64 changes = 0;       ///< how many were staged; releases up to 1.2.0 stored only this number

    [[nodiscard]] bool isEmpty() const { return keys.isEmpty() && changes == 0; }
};

/// Says which work must stay off the disk: the values of Kubernetes Secrets, and, unless the files are
/// encrypted, every value with a recognised secret. A plain value that a worker can own.
struct SecretFilter
{
    bool keepsAll = false; ///< the user has agreed that secrets are kept on disk
    /// Values, and texts of templates, that are on the disk already. They stay, so that none is lost.
    QSet<QByteArray> stored = {};
    std::shared_ptr<const SecretRules> rules = {}; ///< null = the built-in rules
    std::optional<WorkKey> key = {};               ///< what passes must be encrypted with it

    [[nodiscard]] bool withholds(const QByteArray &name, const QByteArray &value) const;
    [[nodiscard]] bool withholds(const Draft &draft) const;
    [[nodiscard]] bool withholds(const JournalEntry &entry) const;
    [[nodiscard]] bool withholdsTemplate(const QString &text) const;

    /// Returns the changes that may be kept. The halves of a renaming stay or go together.
    [[nodiscard]] StagedChanges passed(const StagedChanges &changes) const;
    /// Returns the run with the entries that may be kept, and the keys of the others in JournalRun::withheld.
    [[nodiscard]] JournalRun passed(const JournalRun &run) const;
};

} // namespace etcdscope
