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

/// A comparison with the keys that the user has checked. A copy can be used on any thread.
struct CheckedComparison
{
    /// All that filtering and counting need. Reading 100,000 whole keys instead would stall the window.
    struct State
    {
        ComparedKey::Kind kind = ComparedKey::Kind::Same;
        bool hasChange = false;
        bool isChecked = false;
    };

    std::shared_ptr<const RuledComparison> result = {};
    std::vector<State> states = {}; ///< by RuledComparison::keys()

    /// Checks all that can be staged, except deletions and the keys that the user has unchecked in `former`.
    [[nodiscard]] static CheckedComparison of(const std::shared_ptr<const RuledComparison> &result,
                                              const CheckedComparison &former);
};

/// What is staged or edited in the target for the keys of a comparison.
struct PendingInTarget
{
    enum class State { None, Staged, OtherChange, Edited };

    std::vector<State> states = {};              ///< by RuledComparison::keys()
    QHash<QByteArray, PromotedValue> edits = {}; ///< by ComparedKey::name; see RuledComparison::checkEdit()
    QSet<QByteArray> unfilled = {};              ///< the staged keys that still need a value

    /// `drafts` has the unsaved values by key. Call it on a worker.
    [[nodiscard]] static PendingInTarget of(const RuledComparison &result, const StagedChanges &stage,
                                            const QHash<QByteArray, QByteArray> &drafts);
};

/// How the keys of a comparison are put into words. Only the target can change.
struct ComparisonLook
{
    QString source = {};
    QString target = {};
    std::array<FormatRules, 2> formats = {}; ///< of the survey's source and destination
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
    /// It must have been made for the present comparison.
    void setPending(PendingInTarget pending);
    [[nodiscard]] const PendingInTarget &pending() const { return m_pending; }
    /// The user's edit of the key in the target, or else ComparedKey::promoted.
    [[nodiscard]] PromotedValue promotedOf(const ComparedKey &key) const;
    void setLook(const ComparisonLook &look);
    [[nodiscard]] const ComparisonLook &look() const { return m_look; }
    void setShownKinds(const Kinds &kinds);

    /// The place of a row's key in RuledComparison::keys(). It does not depend on the filters and the order.
    [[nodiscard]] size_t placeOfRow(int row) const { return m_shown[size_t(row)]; }
    [[nodiscard]] int rowOfPlace(size_t place) const; ///< -1 if it is not shown
    [[nodiscard]] const ComparedKey &keyAt(int row) const
    {
        return m_comparison.result->keys()[placeOfRow(row)];
    }
    [[nodiscard]] ListCell changeCell(int row) const;
    /// "Edit for production…"; empty if the key cannot be opened as an edit.
    [[nodiscard]] QString editText(const ComparedKey &key) const;
    /// Returns the key without actions. It must not be of the kind Same.
    [[nodiscard]] ReviewItem reviewItem(const RuledComparison &result, const ComparedKey &key) const;

    /// Checks those of the rows that can be staged, or unchecks them if they are all checked. `rows` ascend.
    void toggleChecks(const std::vector<int> &rows);
    void toggleAllChecks();
    [[nodiscard]] Tally tally() const { return m_tally; } ///< of the shown rows
    /// Of the shown rows, in no particular order.
    [[nodiscard]] StagedChanges checkedChanges() const;

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    [[nodiscard]] Qt::ItemFlags flags(const QModelIndex &index) const override;
    bool setData(const QModelIndex &index, const QVariant &value, int role) override;
    /// The column Change groups the keys by their kind.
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
