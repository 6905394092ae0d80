// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QAbstractTableModel>
#include <QByteArray>

class QMenu;

namespace etcdscope {

class ColumnPolicy;
class KeySpace;

/// The base class of a ResultTable's models. Column 0 is the key. Rows may be grouped, and each group then
/// has a header row, its *head*.
///
/// Comparing a million rows at each change is too slow. So rows are only inserted and removed at the end, and
/// all rows get dataChanged(). A view calls rowIdentityAt() at aboutToChange(), and rowOf() at changed() to
/// restore its selection. The model also has KeyBytesRole, DraftRole, StagedRole and RecentRole of
/// KeyTreeModel.
class ResultModel : public QAbstractTableModel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ResultModel)

public:
    enum Role {
        MarksRole = Qt::UserRole + 200, ///< QList<TextRange>: the parts of the cell that match
        MutedLengthRole,                ///< int: how many leading characters are greyed out
        GroupNameRole,                  ///< QString: a group header's name
        GroupFactsRole,                 ///< QString: a group header's totals, "5 keys · 12 KiB"
    };
    /// Identifies a row by its key or group, so that the row can be found again after it has moved.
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

    [[nodiscard]] virtual QByteArray keyAt(int row) const = 0; ///< empty for a group header
    [[nodiscard]] virtual Mark rowIdentityAt(int row) const { return {keyAt(row)}; }
    [[nodiscard]] virtual int rowOf(const Mark &mark) const = 0; ///< -1 = gone, or in a folded group
    /// Tells the model which rows are on screen, so that it reads their cells.
    virtual void setVisibleRows(int first, int last) = 0;

    [[nodiscard]] virtual bool isGroupHeader(int /*row*/) const { return false; }
    [[nodiscard]] virtual int countGroupHeaders(int /*first*/, int /*last*/) const { return 0; }
    [[nodiscard]] virtual bool isFolded(int /*head*/) const { return false; }
    virtual void setFolded(int /*head*/, bool /*isFolded*/) {}

    [[nodiscard]] virtual bool showsValues() const { return true; }
    [[nodiscard]] virtual Order sortOrder() const = 0;
    /// Sorts in ascending order. The same column again reverses the order.
    virtual void sortBy(int column) = 0;
    /// Adds "Sort By", which does by keyboard what a click on a header does.
    void addSortMenu(QMenu &menu);
    /// Sets the widths and priorities of the columns. `width` is the table's width, measured in digits.
    virtual void setColumnRules(ColumnPolicy &columns, int width) const = 0;

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;

signals:
    /// Another search has begun, so the view should drop its selection and scroll position.
    void searchRestarted();
    void aboutToChange();
    /// Follows aboutToChange(). It also comes without that signal if only the contents of cells have changed.
    void changed();

protected:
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
