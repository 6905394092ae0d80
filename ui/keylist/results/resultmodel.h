// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QAbstractTableModel>
#include <QByteArray>

class QMenu;

namespace etcdscope {

class ColumnPolicy;
class KeySpace;

/// The rows of a ResultTable: the key, and then further columns. A model may have groups, each with a row as
/// its head.
///
/// A million rows cannot be compared at each change. So rows only come and go at the end, and all others get
/// new contents. A view keeps its place with markOf() and rowOf(), between aboutToChange() and changed().
///
/// Roles: those below, and KeyBytesRole, DraftRole, StagedRole and RecentRole of KeyTreeModel.
class ResultModel : public QAbstractTableModel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ResultModel)

public:
    enum Role {
        MarksRole = Qt::UserRole + 200, ///< QList<TextRange>: the parts of the cell that match
        MutedLengthRole,                ///< int: of the beginning of the cell that matters less
        GroupNameRole,                  ///< of a head
        GroupFactsRole,                 ///< of a head: "5 keys · 12 KiB"
    };
    /// What a row is about, wherever it stands.
    struct Mark
    {
        QByteArray id = {}; ///< a key, or the id of a group; empty = no row
        bool isHead = false;

        bool operator==(const Mark &) const = default;
    };
    struct Order
    {
        int column = -1; ///< -1 = the rows are in the order in which they were found
        bool isDescending = false;
    };

    [[nodiscard]] virtual QByteArray keyAt(int row) const = 0; ///< empty for a head
    [[nodiscard]] virtual Mark markOf(int row) const { return {keyAt(row)}; }
    [[nodiscard]] virtual int rowOf(const Mark &mark) const = 0; ///< -1 = it is gone or folded away
    /// Reads the cells of these rows.
    virtual void showRows(int first, int last) = 0;

    [[nodiscard]] virtual bool isHead(int /*row*/) const { return false; }
    [[nodiscard]] virtual int headsIn(int /*first*/, int /*last*/) const { return 0; }
    [[nodiscard]] virtual bool isFolded(int /*head*/) const { return false; }
    virtual void setFolded(int /*head*/, bool /*isFolded*/) {}

    [[nodiscard]] virtual Order order() const = 0;
    /// Sorts in ascending order. The same column again reverses the order.
    virtual void sortBy(int column) = 0;
    /// Adds "Sort By", which does by keyboard what a click on a header does.
    void addSortMenu(QMenu &menu);
    /// Sets the rules for a table that is `width` digits wide.
    virtual void arrangeColumns(ColumnPolicy &columns, int width) const = 0;

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;

signals:
    /// Another search has begun, so the user's place means nothing any more.
    void restarted();
    void aboutToChange();
    /// Also emitted by itself, when only cells have changed.
    void changed();

protected:
    /// `keys` is borrowed.
    ResultModel(KeySpace &keys, QObject *parent);

    [[nodiscard]] KeySpace &keys() const { return m_keys; }
    void setRowCount(int rows);
    void emitChanged();
    /// Answers the roles of KeyTreeModel, and the accessible description.
    [[nodiscard]] QVariant keyData(const QModelIndex &index, int role) const;
    [[nodiscard]] QString withSortArrow(const QString &title, int column) const;

private:
    KeySpace &m_keys;
    int m_rows = 0;
};

} // namespace etcdscope
