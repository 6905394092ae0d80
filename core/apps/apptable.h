// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/appanalysis.h"
#include "core/tables/tablecontents.h"

namespace etcdscope {

struct AppCell
{
    QByteArray text = {};             ///< the values with masks, joined by commas
    QString shown = {};               ///< `text` in one line, cut, and with whitespace marks
    std::vector<CellSpan> spans = {}; ///< of `shown`
    AppSpot spot = {};                ///< has a key only if the cell is one stored scalar that can be edited
    bool isStaged = false;
};

struct AppRow
{
    const AppObject *object = nullptr;
    std::vector<AppCell> cells = {};
    const Problem *problem = nullptr; ///< the first one
    bool isStaged = false;
};

/// The objects of one type below a folder, filtered and sorted. It never changes, so threads share it.
struct AppTable
{
    struct Source
    {
        SharedAnalysis analysis = {}; ///< with the staged changes
        SharedAnalysis stored = {};
        StagedChanges staged = {};
        FormatRules rules = {};
        const AppObjectType *type = nullptr;
        QByteArray folder = {};
        Query filter = {};
        int sortedColumn = -1; ///< -1 = by key
        bool isDescending = false;
    };

    Source source = {};
    std::vector<AppRow> rows = {};
    QHash<QByteArray, int> places = {}; ///< in `rows`, by AppObject::path
    std::vector<bool> isNumeric = {};   ///< for each column
    /// Of the table's objects, or of all objects in the app's own folder. It leaves out the problems that the
    /// staged values introduce, because the stage lists those. A fix applies to the key's whole value.
    ProblemReport report = {};

    // These ignore the filter.
    qint64 objects = 0;
    qint64 problems = 0;
    qint64 unchecked = 0; ///< references and values
    qint64 stagedKeys = 0;

    /// Call it on a worker. The result is useless once `isCancelled` is true.
    [[nodiscard]] static std::shared_ptr<const AppTable>
    of(const Source &source, const std::shared_ptr<std::atomic<bool>> &isCancelled);

    /// The entry that an edit of this key is based on. It has no revision if the key is only staged.
    [[nodiscard]] Entry storedEntry(const QByteArray &key) const;
    /// These rows for a spreadsheet, with masks for secrets. Call it on a worker.
    [[nodiscard]] QString text(const std::vector<int> &selected) const;
};

using SharedAppTable = std::shared_ptr<const AppTable>;

} // namespace etcdscope
