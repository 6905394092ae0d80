// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/usage/usagereport.h"
#include "core/usage/writerates.h"
#include "ui/usage/usagenode.h"

#include <QAbstractItemModel>
#include <QByteArrayList>
#include <QHash>
#include <QList>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

/// The rows of a report with their rates, and rows for what is written now but is not in the report. Only
/// the rows that somebody asks for are made, so a large report costs no more than a small one.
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
    /// Takes the rates of this moment. No dataChanged() is emitted: the view repaints. Only the rows around
    /// `onScreen` are sorted again. The row `kept` stays, even if it is no longer written.
    void tick(const QModelIndexList &onScreen, const QModelIndex &kept);
    /// While it is held, rows neither change places nor leave, except by sort().
    void holdOrder(bool isHeld);

    /// An invalid index is the root.
    [[nodiscard]] UsageNode &nodeAt(const QModelIndex &index) const;
    [[nodiscard]] QModelIndex indexOf(const UsageNode &node) const;
    [[nodiscard]] const std::vector<std::unique_ptr<UsageNode>> &childrenOf(UsageNode &node) const;
    /// Empty if it is not known.
    [[nodiscard]] const std::optional<WriteRate> &rateOf(UsageNode &node) const;
    [[nodiscard]] const WriteRate &totalRate() const { return m_total; }
    /// The row of a key or folder, or else the deepest folder that contains it.
    [[nodiscard]] UsageNode &nearest(const QByteArray &name, bool isFolder) const;
    /// The ids from the top down to a row. They find it, or what is nearest to it, in another report.
    [[nodiscard]] static QByteArrayList pathOf(const UsageNode &node);
    [[nodiscard]] UsageNode &nodeOn(const QByteArrayList &path) const;

    [[nodiscard]] QModelIndex index(int row, int column, const QModelIndex &parent = {}) const override;
    [[nodiscard]] QModelIndex parent(const QModelIndex &index) const override;
    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex & = {}) const override { return usageColumnCount; }
    [[nodiscard]] bool hasChildren(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    /// The column -1 is the whole size, the largest first. The rests always stand last.
    void sort(int column, Qt::SortOrder order) override;
    [[nodiscard]] int sortColumn() const { return m_sortColumn; }

private:
    [[nodiscard]] std::optional<WriteRate> rateOfRest(UsageNode &rest) const;
    [[nodiscard]] bool isBefore(UsageNode &one, UsageNode &other) const;
    void order(UsageNode &parent) const;
    void reorder(const QList<UsageNode *> &parents);
    [[nodiscard]] QList<UsageNode *> filledNodes() const;
    void followLeaders(const UsageNode *kept);
    void addUnlisted(const QByteArray &name, bool isFolder, bool signalsIt);

    std::shared_ptr<const UsageReport> m_report;
    const WriteRates *m_rates = nullptr;
    std::unique_ptr<UsageNode> m_root;
    QList<UsageNode *> m_unlisted; // a folder before its rows
    WriteRate m_total;
    qint64 m_now = 0;
    qint64 m_tick = 0;
    int m_sortColumn = -1;
    Qt::SortOrder m_sortOrder = Qt::DescendingOrder;
    bool m_isHeld = false;
    QHash<QByteArray, int> m_heldPositions; // by id, from the report before
};

} // namespace etcdscope
