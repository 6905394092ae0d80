// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/tables/tableexpiries.h"
#include "core/apps/tables/tablelayout.h"
#include "core/base/async/stoptoken.h"
#include "core/edit/writes/stage/stagedchange.h"
#include "core/keys/query/filtermatcher.h"

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace etcdscope {

struct TableCell
{
    static constexpr qsizetype mostBytes = 200;

    std::string text = {};                ///< see fieldText()
    std::optional<Datum::Kind> kind = {}; ///< empty = the value has no such field
    bool isWhole = true;   ///< `text` has no cut, mask or control character, so a line edit can hold it
    bool isStaged = false; ///< it differs from the cluster
    bool isString = false; ///< a Text in a format that has other types too
};

/// A part of a cell's text that is a link, or that has a problem.
struct CellSpan
{
    qsizetype begin = 0;
    qsizetype end = 0;
    QByteArray target = {}; ///< a key or a folder

    [[nodiscard]] bool isFault() const { return target.isEmpty(); }
};

/// The text of a cell, or what its tag stands for.
[[nodiscard]] QString cellMeaning(const TableCell &cell);
/// cellMeaning() in one line, with masks, quotes and whitespace marks. It is only for the screen. `path` is
/// that of the cell's column.
[[nodiscard]] QString shownCellText(const TableCell &cell, const QByteArray &key, const FieldPath &path,
                                    const FormatRules &rules);

/// A row never changes, so threads can share it.
struct TableRow
{
    Entry entry; ///< as the cluster has it; modRevision is 0 for a key that is only staged
    SharedChange staged = {};
    std::vector<TableCell> cells =
        {}; ///< for TableLayout::fields; none after a problem, or for a folder without them
    std::optional<DecodingProblem> problem = {};
    QString problemDetail = {}; ///< as DecodingError::step; for Encrypted as DecodingError::detail
    bool hasSyntaxError = false;
    FilterVerdict verdict = {QueryVerdict::Yes};
    std::vector<Entry> subfolderKeys = {}; ///< the cells of a folder, see subfolderrows.h

    /// The one of `subfolderKeys` that this column shows; null if there is none.
    [[nodiscard]] const Entry *keyOfColumn(const FieldPath &path) const;
    [[nodiscard]] bool isFolder() const { return entry.kind == Entry::Kind::Directory; }
    [[nodiscard]] bool isDeleted() const { return staged && staged->write.wanted == Write::Wanted::Gone; }
    /// The staged value, or else that of the cluster.
    [[nodiscard]] const QByteArray &value() const
    {
        return staged && staged->write.wanted == Write::Wanted::Value ? staged->write.value : entry.value;
    }
};

using SharedRow = std::shared_ptr<const TableRow>;

/// Which rows are shown, and in what order.
struct TableQuery
{
    QueryText filter = {}; ///< as typed; see queryOfTable()
    TableColumn sorted = {};
    bool isDescending = false;

    bool operator==(const TableQuery &) const = default;
};

/// A table at one moment. A worker makes each from the one before.
struct TableContents
{
    /// All that has happened since.
    struct Update
    {
        std::vector<RangeContents> read = {};
        StagedChanges staged = {};
        TableChoices choices = {};
        TableQuery query = {};
        char separator = '/';
        std::shared_ptr<const TableExpiries> expiries = {};
    };

    TableLayout layout = {};
    TableChoices choices = {};
    TableQuery query = {};
    std::vector<SharedRow> rows = {}; ///< in byte order
    std::vector<int> shown = {};      ///< indexes of `rows`, subfolders first
    std::vector<int> places = {};     ///< for each of `rows` its index in `shown`; -1 = it does not match
    bool keepsPlaces = true;          ///< all rows that were shown before stand where they stood
    bool isSettled = false;           ///< the layout comes from a full sample
    FieldCatalog catalog = {};        ///< of that sample
    FilterOutcome outcome = {};
    // Only for a filter on @ttl.
    std::vector<qint64> leases = {};                    ///< of the rows, ascending
    std::shared_ptr<const TableExpiries> expiries = {}; ///< by which the rows were judged

    // Of the keys that were read.
    qint64 keys = 0;
    qint64 bytes = 0; ///< of their values
    qint64 leased = 0;
    qint64 newest = 0; ///< revision
    qint64 folders = 0;
    qint64 unsearchedFolders = 0; ///< the filter has seen only their names
    qint64 stagedRows = 0;

    /// Decodes only the rows that have changed, unless layout or filter have. The result is useless once
    /// `stop` is set.
    [[nodiscard]] TableContents updated(const Update &update, const StopToken &stop) const;
    /// The index in `shown`; -1 if the key is not shown.
    [[nodiscard]] int placeOf(const QByteArray &key) const;
};

} // namespace etcdscope
