// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/ignore/ruledcomparison.h"
#include "ui/review/reviewitem.h"

#include <QAbstractTableModel>
#include <QHash>
#include <QSet>

#include <array>
#include <memory>
#include <vector>

namespace etcdscope {

class LineCache;

/// A comparison, and which of its keys the user has checked. A copy of this struct can be used on any thread.
struct CheckedComparison
{
    /// A compact copy of what filtering and counting need. Scanning 100,000 ComparedKeys would stall the UI.
    struct State
    {
        ComparedKey::Kind kind = ComparedKey::Kind::Same;
        bool hasChange = false;
        bool isChecked = false;
    };

    std::shared_ptr<const RuledComparison> result = {};
    std::vector<State> states = {}; ///< one for each of RuledComparison::keys()

    /// Checks the box of each key that can be staged, except deletions and keys unchecked in `former`.
    [[nodiscard]] static CheckedComparison of(const std::shared_ptr<const RuledComparison> &result,
                                              const CheckedComparison &former);
};

/// What is staged or edited in the target for the keys of a comparison.
struct PendingInTarget
{
    enum class State { None, Staged, OtherChange, Edited };

    std::vector<State> states = {};              ///< one for each of RuledComparison::keys()
    QHash<QByteArray, PromotedValue> edits = {}; ///< the user's edits of refused values, by key name
    QSet<QByteArray> unfilled = {};              ///< staged keys in which an ignored field is still empty

    /// `drafts` has the unsaved values by key. Call it on a worker.
    [[nodiscard]] static PendingInTarget of(const RuledComparison &result, const StagedChanges &stage,
                                            const QHash<QByteArray, QByteArray> &drafts);
};

/// The names and formats for displaying the sides of a comparison, and whether the target is writable.
struct ComparisonLook
{
    QString source = {};
    QString target = {};
    std::array<FormatRules, 2> formats = {}; ///< for the survey's source, then its destination
    bool isTargetWritable = false;
};

/// The keys of a comparison that pass its filters, each with a check box and its change.
class DifferenceModel final : public QAbstractTableModel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(DifferenceModel)

public:
    enum Column { KeyColumn, ChangeColumn };
    using Kinds = std::array<bool, ComparedKey::kindCount>;

    struct Tally
    {
        qint64 stageable = 0;
        qint64 checked = 0;
    };

    explicit DifferenceModel(QObject *parent);
    ~DifferenceModel() override;

    void setComparison(CheckedComparison comparison);
    [[nodiscard]] const CheckedComparison &comparison() const { return m_comparison; }
    /// `pending` must have been made for the current comparison.
    void setPending(PendingInTarget pending);
    [[nodiscard]] const PendingInTarget &pendingChangesInTarget() const { return m_pending; }
    /// The value that the target would get: the user's edit if there is one, or else ComparedKey::promoted.
    [[nodiscard]] PromotedValue valueForTarget(const ComparedKey &key) const;
    void setDisplaySettings(const ComparisonLook &look);
    [[nodiscard]] const ComparisonLook &displaySettings() const { return m_look; }
    void setShownKinds(const Kinds &kinds);

    /// The index of a row's key in RuledComparison::keys(), which filtering and sorting do not change.
    [[nodiscard]] size_t keyIndexOfRow(int row) const { return m_shown[size_t(row)]; }
    [[nodiscard]] int rowOfKeyIndex(size_t place) const; ///< -1 if the key is filtered out
    [[nodiscard]] const ComparedKey &keyAt(int row) const
    {
        return m_comparison.result->keys()[keyIndexOfRow(row)];
    }
    [[nodiscard]] ListCell changeCell(int row) const;
    /// The text of the key's edit link, such as "Edit for production…"; empty if the key cannot be edited.
    [[nodiscard]] QString editLinkText(const ComparedKey &key) const;
    /// Returns the key's diff for the review pane, without buttons. The key's kind must not be Same.
    [[nodiscard]] ReviewItem reviewItem(const RuledComparison &result, const ComparedKey &key) const;

    /// Checks the stageable rows among `rows`, or unchecks them if all are checked. `rows` must be ascending.
    void toggleChecks(const std::vector<int> &rows);
    void toggleAllChecks();
    [[nodiscard]] Tally checkCounts() const { return m_tally; } ///< counts only the shown rows
    /// The changes of the rows that are shown and checked, in no particular order.
    [[nodiscard]] StagedChanges checkedChanges() const;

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

private:
    [[nodiscard]] bool canStage(size_t place) const
    {
        return m_look.isTargetWritable && m_comparison.states[place].hasChange &&
               m_pending.states[place] != PendingInTarget::State::Staged;
    }
    [[nodiscard]] ListCell comparedCell(int row) const;
    [[nodiscard]] QString differenceText(const ComparedKey &key) const;
    [[nodiscard]] static QString refusalText(const PromotionRefusal &refusal);
    void listRows();
    void countChecks();

    CheckedComparison m_comparison;
    PendingInTarget m_pending;
    ComparisonLook m_look;
    Kinds m_kinds = {true, true, true, false};
    int m_sortColumn = KeyColumn;
    Qt::SortOrder m_order = Qt::AscendingOrder;
    std::vector<size_t> m_shown;
    Tally m_tally;
    LineCache *m_lines;
};

} // namespace etcdscope
