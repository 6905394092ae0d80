// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/keymatcher.h"
#include "core/models/markedtext.h"
#include "core/query/querysearch.h"
#include "core/store/keystore.h"

#include <QAbstractTableModel>
#include <QByteArray>
#include <QList>
#include <QSet>

#include <optional>
#include <utility>
#include <vector>

namespace etcdscope {

class RevisionClock;
class ConditionSearch;

/// The results of a condition as a table: the key, then the chosen columns. Each group has a row as its head,
/// and can be folded. The groups of many results start folded.
///
/// A million rows cannot be compared at each change. So rows only come and go at the end, and all others get
/// new contents. A view keeps its place with markOf() and rowOf(), between aboutToChange() and changed().
///
/// Roles: KeyTreeModel::KeyBytesRole, SearchResults::MarksRole, and those below.
class ResultModel final : public QAbstractTableModel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ResultModel)

public:
    enum Role {
        MutedLengthRole = Qt::UserRole + 200, ///< int: of the folder that all keys have in common
        GroupNameRole,                        ///< of a head
        GroupFactsRole,                       ///< of a head: "5 keys · 12 KiB"
    };
    /// What a row is about, wherever it stands.
    struct Mark
    {
        QByteArray id = {}; ///< a key, or the id of a group; empty = no row
        bool isHead = false;

        bool operator==(const Mark &) const = default;
    };

    /// `search` is borrowed.
    ResultModel(ConditionSearch &search, const StoreFeatures &features, char separator, QObject *parent,
                const RevisionClock *clock = nullptr);

    [[nodiscard]] Mark markOf(int row) const;
    [[nodiscard]] int rowOf(const Mark &mark) const; ///< -1 = it is gone or folded away
    [[nodiscard]] bool isHead(int row) const;
    [[nodiscard]] int headsIn(int first, int last) const;
    [[nodiscard]] QByteArray keyAt(int row) const; ///< empty for a head
    [[nodiscard]] qint64 revisionAt(int row) const;
    [[nodiscard]] QuerySubject subjectAt(int column) const;
    [[nodiscard]] bool isFolded(int head) const;
    void setFolded(int head, bool isFolded);
    /// Reads the cells of these rows.
    void showRows(int first, int last);

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

signals:
    void aboutToChange();
    /// Also emitted by itself, when only cells have changed.
    void changed();

private:
    void restart();
    void update();
    void resetFolding();
    void chooseFolding();
    void updateColumns();
    void findCommonFolder();
    void findNumberColumns();
    void collectMarkers(const QueryNode &node);
    [[nodiscard]] bool isGroupFolded(const QueryGroup &group) const;
    [[nodiscard]] qsizetype groupAt(int row) const;
    [[nodiscard]] qint64 resultAt(int row) const;
    [[nodiscard]] QVariant headData(int row, int role) const;
    [[nodiscard]] MarkedText textOf(const QueryRow &row, int column, bool withMarks) const;

    QuerySearch &m_search;
    const StoreFeatures m_features;
    const char m_separator;
    const RevisionClock *const m_clock;  // for the tooltips of revisions
    QList<QuerySubject> m_columns;       // after the key
    QList<QuerySubject> m_numberColumns; // fields whose headings stand above numbers
    std::optional<QuerySubject> m_groupedBy;
    std::vector<int> m_heads;   // the row of each group
    QSet<QByteArray> m_toggled; // the groups that are not as m_startsFolded says
    bool m_startsFolded = false;
    bool m_isFoldingChosen = false;
    std::vector<std::pair<QuerySubject, KeyMatcher>> m_markers;
    QByteArray m_commonFolder;
    int m_rows = 0;
};

} // namespace etcdscope
