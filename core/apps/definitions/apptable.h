// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/definitions/appanalysis.h"
#include "core/apps/tables/tablecontents.h"
#include "core/base/async/stoptoken.h"

namespace etcdscope {

struct AppCell
{
    QByteArray text = {};             ///< the values, joined by commas, with secrets masked
    QString shown = {};               ///< `text` for display: one line, truncated, whitespace made visible
    std::vector<CellSpan> spans = {}; ///< the links and problems in `shown`
    AppSpot spot = {};                ///< the field that editing the cell changes; empty key = not editable
    bool isStaged = false;
};

struct AppRow
{
    const AppObject *object = nullptr;
    std::vector<AppCell> cells = {};
    const Problem *problem = nullptr; ///< the object's first problem other than NotChecked; null = none
    bool isStaged = false;
};

/// The objects of one type below a folder, filtered and sorted. It never changes, so threads share it.
struct AppTable
{
    struct Source
    {
        SharedAnalysis analysis = {}; ///< the app with the staged changes applied
        SharedAnalysis stored = {};
        StagedChanges staged = {};
        FormatRules rules = {};
        const AppObjectType *type = nullptr;
        QByteArray folder = {};
        Query filter = {};
        int sortedColumn = -1; ///< -1 = the rows are in key order
        bool isDescending = false;
    };

    Source source = {};
    std::vector<AppRow> rows = {};
    QHash<QByteArray, int> places = {}; ///< the index in `rows` for each AppObject::path
    std::vector<bool> isNumeric = {};   ///< for each column, whether its cells hold only numbers
    /// First the problems of the app as a whole, without a key. Then those of the table's objects, or of all
    /// objects if `source.folder` is the app's folder. It omits problems that staged values introduce, which
    /// the list of staged changes shows. The offsets of a fix refer to the stored value.
    ProblemReport report = {};

    // These counts ignore the filter.
    qint64 objects = 0;
    qint64 problems = 0;
    qint64 unchecked = 0; ///< references and values that could not be checked
    qint64 stagedKeys = 0;
    bool isChecked = false; ///< see AppAnalysis::hasChecked()

    /// Call it on a worker. The result is useless once `stop` is set.
    [[nodiscard]] static std::shared_ptr<const AppTable> of(const Source &source, const StopToken &stop);

    /// The key as it is in etcd, as the base of an edit. A new key that is only staged has no revision.
    [[nodiscard]] Entry storedEntry(const QByteArray &key) const;
    /// Returns the selected rows as tab-separated text, with secrets masked. Call it on a worker.
    [[nodiscard]] QString text(const std::vector<int> &selected) const;
};

using SharedAppTable = std::shared_ptr<const AppTable>;

} // namespace etcdscope
