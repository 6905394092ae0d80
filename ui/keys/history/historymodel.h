// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/deletioncauses.h"
#include "core/values/content/encoding.h"
#include "ui/keys/history/changesource.h"

#include <QAbstractTableModel>

#include <map>
#include <set>
#include <utility>
#include <vector>

namespace etcdscope {

class LineCache;

/// The rows of a History: one for each change, newest first. Several changes of one revision stand below a
/// heading. Values are read only for the rows that are asked for.
class HistoryModel final : public QAbstractTableModel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(HistoryModel)

public:
    enum Column { RevisionColumn, TimeColumn, KeyColumn, EventColumn, ChangeColumn, ColumnCount };
    /// The end of the text of a Change cell that is no part of a value, with its separator.
    static constexpr int NotesRole = Qt::UserRole + 100;

    /// A change of the source.
    struct Change
    {
        quint32 place = 0;
        bool beginsMatch = false; ///< see ChangeSearch::Match
        bool endsMatch = false;
    };
    /// Names a row, also after the source has replaced its changes.
    using RowId = std::pair<qint64, QByteArray>;

    HistoryModel(KeySpace &keys, QObject *parent);

    /// Removes all rows and values. `source` is borrowed, and may be null.
    void setSource(const ChangeSource *source);
    [[nodiscard]] const ChangeSource *source() const { return m_source; }
    [[nodiscard]] bool isOfOneKey() const { return m_source && m_source->scope().isKey; }
    /// Both take the oldest first. Call setChanges() as soon as the source has replaced its changes.
    /// addNewer() takes whole revisions.
    void setChanges(const std::vector<Change> &changes);
    void addNewer(const std::vector<Change> &changes);

    /// For a heading, these give the first change below it.
    [[nodiscard]] size_t placeOf(int row) const { return rowAt(row).change.place; }
    [[nodiscard]] const KeyVersion &versionAt(int row) const { return m_source->changes()[placeOf(row)]; }
    /// The number of rows below a heading; 0 for other rows.
    [[nodiscard]] int headedRows(int row) const { return rowAt(row).headed; }
    [[nodiscard]] bool isHeading(int row) const { return headedRows(row) > 0; }
    [[nodiscard]] RowId idOf(int row) const;
    /// While a result is Loading, valuesRead() follows.
    [[nodiscard]] PastValue valueAfter(int row) const { return valueOf(versionAt(row)); }
    [[nodiscard]] PastValue valueBefore(int row) const;
    [[nodiscard]] Encoding encodingOf(const QByteArray &key) const;
    /// A sentence on why the key in `row` was deleted; empty if there is nothing to add to its event.
    [[nodiscard]] QString causeText(int row) const;
    /// Asks whether the lease of a deleted key is still alive. If so, valuesRead() follows.
    void askForCause(int row);

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

signals:
    void valuesRead();

private:
    struct Row
    {
        Change change;
        int headed = 0;
    };
    struct LoggedValue
    {
        PastValue value;
        Call<std::optional<QByteArray>> reading;
    };

    [[nodiscard]] const Row &rowAt(int row) const { return m_rows[m_rows.size() - 1 - size_t(row)]; }
    [[nodiscard]] std::vector<Row> withHeadings(const std::vector<Change> &changes) const;
    [[nodiscard]] PastValue valueOf(const KeyVersion &version) const;
    void updateCells();
    [[nodiscard]] PastValue loggedValue(const KeyVersion &version) const;
    [[nodiscard]] bool isGrouped(int row) const;
    [[nodiscard]] QString cellText(int row, int column) const;
    [[nodiscard]] QString timeText(const KeyVersion &version, bool isExact = false) const;
    [[nodiscard]] QString eventText(int row) const;
    [[nodiscard]] QString changeText(int row) const;
    [[nodiscard]] QString notesText(int row) const;
    [[nodiscard]] DeletionCause causeOf(int row) const;

    KeySpace &m_keys;
    const ChangeSource *m_source = nullptr;
    std::vector<Row> m_rows; // oldest first, so that new ones are cheap to add
    PastValues *m_values;
    LineCache *m_lines;
    std::map<std::pair<qint64, qint64>, Call<DeletionCause>> m_questions; // by revision and lease
    std::set<std::pair<qint64, qint64>> m_outlived;    // the deletions whose lease was alive afterwards
    mutable std::map<qsizetype, LoggedValue> m_logged; // by KeyVersion::logStep
};

} // namespace etcdscope
