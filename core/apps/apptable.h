// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/appanalysis.h"
#include "core/tables/tablecontents.h"

namespace etcdscope {

struct AppCell
{
    QByteArray text = {};             ///< the values, joined by commas, with secrets masked
    QString shown = {};               ///< `text` in one line, cut, and with whitespace marks
    std::vector<CellSpan> spans = {}; ///< the links and problems in `shown`
    AppSpot spot = {};                ///< where an edit goes; the key is empty if the cell is not editable
    bool isStaged = false;
};

struct AppRow
{
    const AppObject *object = nullptr;
    std::vector<AppCell> cells = {};
    const Problem *problem = nullptr; ///< the object's first problem; null = none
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
    QHash<QByteArray, int> places = {}; ///< the index in `rows` for each AppObject::path
    std::vector<bool> isNumeric = {};   ///< for each column
    /// The problems of the table's objects, or of all objects if the folder is the app's root. Problems that
    /// staged values introduce are left out, as the stage lists them. Fixes have offsets in the raw value.
    ProblemReport report = {};

    // These counts ignore the filter.
    qint64 objects = 0;
    qint64 problems = 0;
    qint64 unchecked = 0; ///< references and values that could not be checked
    qint64 stagedKeys = 0;

    /// Call it on a worker. The result is useless once `isCancelled` is true.
    [[nodiscard]] static std::shared_ptr<const AppTable>
    of(const Source &source, const std::shared_ptr<std::atomic<bool>> &isCancelled);

    /// The entry that an edit of this key is based on. It has no revision if the key is only staged.
    [[nodiscard]] Entry storedEntry(const QByteArray &key) const;
    /// Returns the selected rows as tab-separated text, with secrets masked. Call it on a worker.
    [[nodiscard]] QString text(const std::vector<int> &selected) const;
};

using SharedAppTable = std::shared_ptr<const AppTable>;

} // namespace etcdscope
