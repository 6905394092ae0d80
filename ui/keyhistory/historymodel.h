// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/deletioncauses.h"
#include "core/history/keytimeline.h"
#include "core/history/pastvalues.h"
#include "core/values/encoding.h"

#include <QAbstractTableModel>

#include <deque>
#include <functional>
#include <map>
#include <vector>

namespace etcdscope {

using VersionRefs = std::vector<std::reference_wrapper<const KeyVersion>>;

class KeySpace;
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
    enum class Scope { OneKey, Folder };
    /// Reads the value of a request in a write-ahead log. The result is empty if the file has changed.
    using LogReader = std::function<Call<std::optional<QByteArray>>(const KeyVersion &)>;

    HistoryModel(KeySpace &keys, Scope scope, QObject *parent);

    [[nodiscard]] Scope scope() const { return m_scope; }
    /// Removes all rows and values. Keys are shown without `folder`.
    void reset(const QByteArray &folder = {}, LogReader readLog = {});
    /// Both take the oldest first, and copy them. addNewer() takes whole revisions.
    void setVersions(const VersionRefs &versions);
    void addNewer(const VersionRefs &versions);

    /// A heading has no key. Its `version` is the number of rows below it.
    [[nodiscard]] const KeyVersion &versionAt(int row) const
    {
        return m_rows[m_rows.size() - 1 - size_t(row)];
    }
    [[nodiscard]] bool isHeading(int row) const { return versionAt(row).key.isEmpty(); }
    /// Returns the row of the same change, or -1.
    [[nodiscard]] int rowOf(const KeyVersion &version) const;
    /// Returns the row whose value the change in `row` has replaced, or -1 if none is listed.
    [[nodiscard]] int rowBefore(int row) const;
    /// While a result is Loading, valuesRead() follows.
    [[nodiscard]] PastValue valueAfter(int row) const;
    [[nodiscard]] PastValue valueBefore(int row) const;
    [[nodiscard]] Encoding encodingOf(const QByteArray &key) const;
    /// A sentence on why the key in `row` was deleted; empty if there is nothing to add to its event.
    [[nodiscard]] QString causeText(int row) const;

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

signals:
    void valuesRead();

private:
    struct LoggedValue
    {
        PastValue value;
        Call<std::optional<QByteArray>> reading;
    };

    [[nodiscard]] std::deque<KeyVersion> withHeadings(const VersionRefs &versions) const;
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
    const Scope m_scope;
    QByteArray m_folder;
    std::deque<KeyVersion> m_rows; // oldest first, so that new ones are cheap to add
    PastValues *m_values;
    LineCache *m_lines;
    LogReader m_readLog;
    mutable std::map<qsizetype, LoggedValue> m_logged; // by KeyVersion::logStep
};

} // namespace etcdscope
