// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/edit/draft.h"
#include "core/edit/journal.h"
#include "core/edit/stage/stage.h"
#include "core/edit/templatestore.h"

#include <QList>

#include <vector>

namespace etcdscope {

/// The person's work on a key space, as it is saved in a file. This is plain data, so that a worker thread
/// can own it.
struct SavedWork
{
    static constexpr qsizetype mostDraftBytes = 64 * 1024 * 1024;

    QList<Draft> drafts;
    std::vector<JournalRun> runs; ///< oldest first
    StagedChanges staged;         ///< their conflicts are not saved, but found again
    TemplateStore::Texts templates;
    qsizetype draftsLeftOut = 0; ///< drafts that did not fit; this number is not saved

    /// Whether there is work that the cluster does not have.
    [[nodiscard]] bool hasUnwritten() const { return !drafts.isEmpty() || !staged.isEmpty(); }
    [[nodiscard]] bool isEmpty() const { return !hasUnwritten() && runs.empty() && templates.isEmpty(); }
    /// Returns the contents of the file, with a version and a checksum.
    [[nodiscard]] QByteArray toBytes() const;
    /// Returns an error of kind Local if the bytes are damaged, of a later version, or of another file.
    [[nodiscard]] static Result<SavedWork> fromBytes(const QByteArray &bytes);
};

/// Collects the work without copying keys or values. Takes about 1 ms at most.
[[nodiscard]] SavedWork workOf(const DraftStore &drafts, const Journal &journal, const Stage &stage,
                               const TemplateStore &templates);

} // namespace etcdscope
