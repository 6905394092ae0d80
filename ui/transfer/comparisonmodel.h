// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/ignore/ruledcomparison.h"
#include "ui/edit/review/differencemodel.h"

#include <QHash>
#include <QSet>

#include <array>
#include <functional>
#include <memory>
#include <vector>

namespace etcdscope {

/// A comparison, and which of its keys the user has checked. A copy of this struct can be used on any thread.
struct CheckedComparison
{
    std::shared_ptr<const RuledComparison> result = {};
    std::vector<DifferenceModel::State> states = {}; ///< one for each of RuledComparison::keys()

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

/// Describes the keys of a comparison. Its items are RuledComparison::keys().
class ComparisonModel final : public DifferenceModel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ComparisonModel)

public:
    explicit ComparisonModel(QObject *parent);
    ~ComparisonModel() override;

    void setComparison(CheckedComparison comparison);
    [[nodiscard]] const std::shared_ptr<const RuledComparison> &result() const { return m_result; }
    /// `pending` must have been made for the current comparison.
    void setPending(PendingInTarget pending);
    [[nodiscard]] const PendingInTarget &pendingChangesInTarget() const { return m_pending; }
    /// The value that the target would get: the user's edit if there is one, or else ComparedKey::promoted.
    [[nodiscard]] PromotedValue valueForTarget(const ComparedKey &key) const;
    void setDisplaySettings(const ComparisonLook &look);

    [[nodiscard]] const ComparedKey &keyOf(size_t item) const { return m_result->keys()[item]; }
    /// The changes of the rows that are shown and checked, in no particular order.
    [[nodiscard]] StagedChanges checkedChanges() const;

    [[nodiscard]] QByteArray nameOf(size_t item) const override { return keyOf(item).name; }
    [[nodiscard]] ListCell changeOf(size_t item) const override;
    [[nodiscard]] QString linkOf(size_t item) const override;
    [[nodiscard]] std::function<ReviewItem(size_t)> reviewItems() const override;

protected:
    [[nodiscard]] bool canCheck(size_t item) const override;

private:
    [[nodiscard]] ListCell comparedCell(size_t item) const;
    [[nodiscard]] QString differenceText(const ComparedKey &key) const;
    [[nodiscard]] static QString refusalText(const PromotionRefusal &refusal);
    [[nodiscard]] ReviewItem reviewItem(const RuledComparison &result, const ComparedKey &key) const;

    std::shared_ptr<const RuledComparison> m_result;
    PendingInTarget m_pending;
    ComparisonLook m_look;
};

} // namespace etcdscope
