// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/objects/namespaceplan.h"
#include "ui/widgets/listcell.h"

#include <QAbstractItemModel>
#include <QBitArray>
#include <QHash>
#include <QString>

#include <optional>
#include <utility>
#include <vector>

namespace etcdscope {

/// Objects that stand together in a plan.
struct PlanRange
{
    qsizetype first = 0;
    qsizetype count = 0;

    bool operator==(const PlanRange &) const = default;
};

/// The objects of a plan below their kinds, each with a tick. The kinds stand under the headings "To restore"
/// and "Not needed", which are rows that cannot be selected. Ticking moves no row.
class PlanModel final : public QAbstractItemModel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(PlanModel)

public:
    enum Column { NameColumn, CountColumn, RemarkColumn, ColumnCount };

    explicit PlanModel(QObject *parent = nullptr);

    /// Ticks what is advised, unless its bit in `existing` says that `cluster` still has it. The user's own
    /// ticks hold until a plan of another namespace comes. Null = no rows. CRDs are ticked only if
    /// `isCompared` says that `existing` is known.
    void setPlan(SharedPlan plan, const QBitArray &existing, const QString &cluster, bool isCompared);
    [[nodiscard]] const SharedPlan &plan() const { return m_plan; }
    /// A bit for each object of the plan.
    [[nodiscard]] const QBitArray &ticked() const { return m_ticked; }

    [[nodiscard]] bool isHeading(const QModelIndex &index) const;
    /// Empty for a heading.
    [[nodiscard]] PlanRange objectsAt(const QModelIndex &index) const;
    /// Invalid if the plan has no object with this key.
    [[nodiscard]] QModelIndex indexOf(const QByteArray &key) const;
    [[nodiscard]] ListCell cell(const QModelIndex &index) const;

    [[nodiscard]] QModelIndex index(int row, int column, const QModelIndex &parent = {}) const override;
    [[nodiscard]] QModelIndex parent(const QModelIndex &child) const override;
    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex & = {}) const override { return ColumnCount; }
    [[nodiscard]] Qt::ItemFlags flags(const QModelIndex &index) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    /// A kind that has all the ticks that it can have loses them, whatever `value` is.
    bool setData(const QModelIndex &index, const QVariant &value, int role) override;

signals:
    void tickedChanged();

private:
    /// A kind, or a heading if it has no objects.
    struct TopRow
    {
        QString title;
        ListCell remark = {};
        PlanRange objects = {};
        qsizetype possible = 0; // how many can be ticked
        qsizetype ticked = 0;
    };

    /// What the user has ticked of one kind. A click on the kind costs no entry for each of its objects.
    struct Choices
    {
        std::optional<bool> ofAll = {};
        QHash<QByteArray, bool> byKey = {}; // since then
    };

    void addKinds();
    [[nodiscard]] const PlannedObject &object(qsizetype index) const
    {
        return m_plan->objects[size_t(index)];
    }
    [[nodiscard]] bool isPossible(qsizetype index) const;
    [[nodiscard]] bool isPreselected(qsizetype index) const;
    [[nodiscard]] ListCell remarkOf(qsizetype index) const;
    [[nodiscard]] ListCell remarkOf(PlanRange kind) const;

    SharedPlan m_plan;
    QBitArray m_existing;
    bool m_isCompared = false;
    QBitArray m_ticked;
    QString m_cluster;
    std::vector<TopRow> m_rows;
    QByteArray m_name;                                           // of the last plan
    QHash<std::pair<QByteArray, QByteArray>, Choices> m_choices; // by kind and group
};

} // namespace etcdscope
