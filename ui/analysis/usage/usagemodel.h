// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/usage/usagereport.h"
#include "core/analysis/usage/writerates.h"
#include "ui/analysis/usage/usagenode.h"

#include <QAbstractItemModel>
#include <QByteArrayList>
#include <QHash>
#include <QList>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

/// The rows of a report with their write rates, plus rows for busy keys and folders that the report does not
/// list. Nodes are created on demand, so a large report costs no more than a small one.
class UsageModel final : public QAbstractItemModel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(UsageModel)

public:
    explicit UsageModel(QObject *parent);
    ~UsageModel() override;

    /// Resets the model. `rates` is borrowed; null = there are none.
    void setReport(std::shared_ptr<const UsageReport> report, const WriteRates *rates);
    [[nodiscard]] const UsageReport &report() const { return *m_report; }
    [[nodiscard]] bool hasRates() const { return m_rates != nullptr; }
    /// Updates the rates without emitting dataChanged(), so the view must repaint. Only the siblings and
    /// ancestors of `onScreen` are re-sorted. The row `kept` is not removed, even if its writes have stopped.
    void updateWriteRates(const QModelIndexList &onScreen, const QModelIndex &kept);
    /// While `isHeld` is true, rows are neither moved nor removed, except by sort().
    void holdOrder(bool isHeld);

    /// An invalid index is the root.
    [[nodiscard]] UsageNode &nodeAt(const QModelIndex &index) const;
    [[nodiscard]] QModelIndex indexOf(const UsageNode &node) const;
    [[nodiscard]] const std::vector<std::unique_ptr<UsageNode>> &childrenOf(UsageNode &node) const;
    [[nodiscard]] const std::optional<WriteRate> &rateOf(UsageNode &node) const;
    [[nodiscard]] const WriteRate &totalRate() const { return m_total; }
    /// The row of a key or folder, or else the deepest folder that contains it.
    [[nodiscard]] UsageNode &nearestNode(const QByteArray &name, bool isFolder) const;
    /// Returns the row ids from the top down to `node`. With them, nodeAtPath() finds it in another report.
    [[nodiscard]] static QByteArrayList pathOf(const UsageNode &node);
    [[nodiscard]] UsageNode &nodeAtPath(const QByteArrayList &path) const;

    [[nodiscard]] QModelIndex index(int row, int column, const QModelIndex &parent = {}) const override;
    [[nodiscard]] QModelIndex parent(const QModelIndex &index) const override;
    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex & = {}) const override { return usageColumnCount; }
    [[nodiscard]] bool hasChildren(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    /// Column -1 sorts by total size, the largest first. Remainder rows always come last.
    void sort(int column, Qt::SortOrder order) override;
    [[nodiscard]] int sortColumn() const { return m_sortColumn; }

private:
    [[nodiscard]] std::optional<WriteRate> writeRateOfRemainderRow(UsageNode &rest) const;
    [[nodiscard]] bool isBefore(UsageNode &one, UsageNode &other) const;
    void sortChildren(UsageNode &parent) const;
    void reorder(const QList<UsageNode *> &parents);
    [[nodiscard]] QList<UsageNode *> instantiatedNodes() const;
    void updateUnlistedRows(const UsageNode *kept);
    void addRowMissingFromReport(const QByteArray &name, bool isFolder, bool signalsIt);

    std::shared_ptr<const UsageReport> m_report;
    const WriteRates *m_rates = nullptr;
    std::unique_ptr<UsageNode> m_root;
    QList<UsageNode *> m_unlisted; // rows that the report lacks; a folder comes before its children
    WriteRate m_total;
    qint64 m_now = 0;
    qint64 m_tick = 0;
    int m_sortColumn = -1;
    Qt::SortOrder m_sortOrder = Qt::DescendingOrder;
    bool m_isHeld = false;
    QHash<QByteArray, int> m_heldPositions; // each row's position in the previous report, by id
};

} // namespace etcdscope
