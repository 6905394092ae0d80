// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/edit/review/reviewitem.h"
#include "ui/edit/values/linecache.h"

#include <QAbstractTableModel>

#include <array>
#include <functional>
#include <vector>

namespace etcdscope {

/// The keys in which a source and a target differ, each with a check box and its change. It filters, sorts
/// and checks them. A subclass says what the keys are: those of a comparison, a copy or a restore.
///
/// An "item" is a key's index in the subclass's own list. Filtering and sorting change rows, but not items.
class DifferenceModel : public QAbstractTableModel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(DifferenceModel)

public:
    enum Column { KeyColumn, ChangeColumn, TimeColumn };
    enum class Kind : quint8 { Different, OnlyInSource, OnlyInTarget, Same };
    static constexpr size_t kindCount = 4;
    using Kinds = std::array<bool, kindCount>;

    /// All that filtering and counting need. It is small, so that scanning 100,000 does not stall the UI.
    struct State
    {
        Kind kind = Kind::Same;
        bool hasChange = false; ///< there is something to write for this key
        bool isChecked = false;
        bool isRisky = false;  ///< checking all keys at once leaves it unchecked
        bool isHidden = false; ///< by a filter of the subclass
    };
    struct Tally
    {
        qint64 checked = 0;
        qint64 unchecked = 0; ///< without the risky ones
        qint64 checkable = 0;
    };

    [[nodiscard]] const std::vector<State> &states() const { return m_states; }
    /// Changes whenever the items are replaced.
    [[nodiscard]] quint64 generation() const { return m_generation; }
    [[nodiscard]] size_t itemOfRow(int row) const { return m_shown[size_t(row)]; }
    [[nodiscard]] int rowOfItem(size_t item) const; ///< -1 if it is filtered out
    void setShownKinds(const Kinds &kinds);
    /// Shows only the keys whose names match, also among later items. Null shows all.
    void setNameFilter(std::function<bool(const QByteArray &)> matches);
    /// True if the items are only the start of a longer list. Checks and filters cannot be changed then.
    [[nodiscard]] virtual bool isLocked() const { return false; }

    /// Checks the rows that can be checked, or unchecks them if all are. `rows` must be ascending.
    void toggleChecks(const std::vector<int> &rows);
    void toggleAllChecks();
    [[nodiscard]] Tally checkCounts() const { return m_tally; } ///< counts only the shown rows
    [[nodiscard]] bool isShown(size_t item) const;
    /// Whether the key is shown and checked. Hidden keys are never written.
    [[nodiscard]] bool isChosen(size_t item) const;

    [[nodiscard]] virtual QByteArray nameOf(size_t item) const = 0;
    [[nodiscard]] virtual ListCell changeOf(size_t item) const = 0;
    /// The text of a link at the end of the row, such as "Edit for production…". Empty if there is none.
    [[nodiscard]] virtual QString linkOf(size_t /*item*/) const { return {}; }
    /// Returns a function that makes an item's diff. It stays valid after the items are replaced, and is
    /// never called for Kind::Same.
    [[nodiscard]] virtual std::function<ReviewItem(size_t)> reviewItems() const = 0;

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    [[nodiscard]] Qt::ItemFlags flags(const QModelIndex &index) const override;
    bool setData(const QModelIndex &index, const QVariant &value, int role) override;
    /// Sorting by the Change column groups the keys by their kind.
    void sort(int column, Qt::SortOrder order) override;

signals:
    void checksChanged();
    /// The diffs of the same items look different now.
    void reviewItemsChanged();

protected:
    /// With a `timeTitle`, there is a TimeColumn.
    explicit DifferenceModel(QObject *parent, QString timeTitle = {});

    /// Call it right after the subclass has replaced its keys.
    void setItems(std::vector<State> states);
    /// Gives the same items other states. Call it also when canCheck() or changeOf() have changed.
    void updateStates(std::vector<State> states);
    [[nodiscard]] virtual bool canCheck(size_t item) const { return m_states[item].hasChange; }
    [[nodiscard]] virtual QString timeTextOf(size_t /*item*/) const { return {}; }
    /// Orders the TimeColumn.
    [[nodiscard]] virtual qint64 revisionOf(size_t /*item*/) const { return 0; }
    /// Returns a text such as "port: 80 → 81". Empty if the values are equal.
    [[nodiscard]] QString valueChangeText(const LineCache::Row &row) const;

private:
    void matchNames();
    void listRows();
    void countChecks();
    void announceChecks();

    const QString m_timeTitle;
    std::vector<State> m_states;
    quint64 m_generation = 0;
    Kinds m_kinds = {true, true, true, false};
    std::function<bool(const QByteArray &)> m_nameFilter;
    std::vector<bool> m_hasOtherName; // by item: m_nameFilter hides it
    int m_sortColumn = KeyColumn;
    Qt::SortOrder m_order = Qt::AscendingOrder;
    std::vector<size_t> m_shown;
    Tally m_tally;
    LineCache *m_lines;
};

} // namespace etcdscope
