// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/draft.h"
#include "core/edit/writes/journal.h"
#include "core/edit/writes/stage/stagedchange.h"
#include "core/edit/writes/storage/workkey.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QSet>
#include <QString>

#include <functional>
#include <memory>
#include <optional>

namespace etcdscope {

class KeptMasks;
class SecretRules;

/// The work that was left out of a file because it has secrets.
struct WithheldWork
{
    QByteArrayList keys = {}; ///< of withheld drafts and staged changes, sorted; "" = an unnamed new key
    qint64 changes = 0;       ///< number of withheld staged changes; files up to 1.2.0 lack `keys`

    [[nodiscard]] bool isEmpty() const { return keys.isEmpty() && changes == 0; }
};

/// A run, and what SecretFilter::withoutSecrets() has made of it.
struct FilteredRun
{
    JournalRun whole = {};
    JournalRun storable = {};
};

[[nodiscard]] bool hasValues(const JournalEntry &entry);
/// Empties the values and sets JournalEntry::lacksValues, unless they are empty anyway.
void dropValues(JournalEntry &entry);
/// Returns the run after dropValues() for the chosen entries.
[[nodiscard]] JournalRun withoutValues(const JournalRun &run,
                                       const std::function<bool(const JournalEntry &)> &isChosen = hasValues);

/// Decides which work must not be stored on disk: Kubernetes Secrets always, and whatever mayHaveSecret()
/// finds if the files are not encrypted. It can be copied to a worker.
struct SecretFilter
{
    bool keepsAll = false; ///< the user has agreed that secrets are kept on disk
    /// Values and template texts that are on disk already. They are never withheld, so that none is lost.
    QSet<QByteArray> stored = {};
    std::shared_ptr<const SecretRules> rules = {}; ///< null = the built-in rules
    std::optional<WorkKey> key = {};               ///< if set, the caller must encrypt the file with it
    std::shared_ptr<const KeptMasks> masks = {}; ///< every value of a key that has had one counts as a secret

    [[nodiscard]] bool withholds(const QByteArray &name, const QByteArray &value) const;
    [[nodiscard]] bool withholds(const Draft &draft) const;
    [[nodiscard]] bool withholds(const NewKeyDraft &form) const;
    [[nodiscard]] bool withholds(const JournalEntry &entry) const;
    [[nodiscard]] bool withholdsTemplate(const QString &text) const;

    /// Returns the changes that may be stored. Both halves of a rename are kept or dropped together.
    [[nodiscard]] StagedChanges withoutSecrets(const StagedChanges &changes) const;
    /// Returns the run without the values of entries that have a secret, and of their partners in a rename.
    /// Entries that are as in `former`, an earlier result of this filter, are not scanned again.
    [[nodiscard]] JournalRun withoutSecrets(const JournalRun &run, const FilteredRun &former = {}) const;
};

} // namespace etcdscope
