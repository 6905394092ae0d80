// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/kubernetes/namespaceplan.h"
#include "ui/widgets/lists/listcell.h"

#include <QAbstractItemModel>
#include <QBitArray>
#include <QHash>
#include <QString>

#include <optional>
#include <utility>
#include <vector>

namespace etcdscope {

struct PlanRange
{
    qsizetype first = 0;
    qsizetype count = 0;

    bool operator==(const PlanRange &) const = default;
};

/// The objects of a restore plan, grouped by kind, each with a check box. The kinds are listed under the
/// headings "To restore" and "Not needed", which cannot be selected. Checking an object moves no row.
class PlanModel final : public QAbstractItemModel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(PlanModel)

public:
    enum Column { NameColumn, CountColumn, RemarkColumn, ColumnCount };

    explicit PlanModel(QObject *parent = nullptr);

    /// Checks the objects that should be restored, except those that `cluster` still has according to
    /// `existing`. CRDs are checked only if `isCompared` says that `existing` is reliable. The user's own
    /// checks are kept until a plan for another namespace is set. A null plan gives no rows.
    void setPlan(SharedPlan plan, const QBitArray &existing, const QString &cluster, bool isCompared);
    [[nodiscard]] const SharedPlan &plan() const { return m_plan; }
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
    /// A click on a kind's row unchecks its objects if all checkable ones are checked, whatever `value` is.
    bool setData(const QModelIndex &index, const QVariant &value, int role) override;

signals:
    void tickedChanged();

private:
    /// A top-level row: a Kubernetes kind, or a heading if `objects` is empty.
    struct TopRow
    {
        QString title;
        ListCell remark = {};
        PlanRange objects = {};
        qsizetype possible = 0; // how many of `objects` can be restored, and so checked
        qsizetype ticked = 0;
    };

    /// The user's checks within one kind. A click on the kind's row is stored only once, in `ofAll`.
    struct Choices
    {
        std::optional<bool> ofAll = {};
        QHash<QByteArray, bool> byKey = {}; // clicks on single objects after `ofAll` was set
    };

    void addKinds();
    [[nodiscard]] const PlannedObject &object(qsizetype index) const
    {
        return m_plan->objects[size_t(index)];
    }
    [[nodiscard]] bool canRestore(qsizetype index) const;
    [[nodiscard]] ListCell remarkOf(qsizetype index) const;
    [[nodiscard]] ListCell remarkOf(PlanRange kind) const;

    SharedPlan m_plan;
    QBitArray m_existing;
    bool m_isCompared = false;
    QBitArray m_ticked;
    QString m_cluster;
    std::vector<TopRow> m_rows;
    QByteArray m_name;                                           // the namespace of the last plan
    QHash<std::pair<QByteArray, QByteArray>, Choices> m_choices; // by Kubernetes kind and API group
};

} // namespace etcdscope
