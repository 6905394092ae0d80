// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/stage/stagedchange.h"
#include "core/values/encoding.h"

#include <QAbstractTableModel>
#include <QList>
#include <QModelIndex>
#include <QObject>
#include <QVariant>

#include <functional>

namespace etcdscope {

class LineCache;
class Preferences;

/// What restoring changes, one key in each row, with a tick. Deletions are not ticked at first. What the
/// person has left out stays out at the next comparison.
class RestoreModel final : public QAbstractTableModel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RestoreModel)

public:
    enum Column { KeyColumn, ThenColumn, NowColumn, ColumnCount };

    /// `preferences` are borrowed.
    RestoreModel(const Preferences &preferences, QObject *parent);

    [[nodiscard]] Encoding encodingOf(const QByteArray &key) const;
    void setChanges(const StagedChanges &changes);
    [[nodiscard]] const StagedChanges &changes() const { return m_changes; }
    [[nodiscard]] StagedChanges ticked() const;
    void tickIf(const std::function<bool(const Write &)> &test);
    /// "+ would be restored", "~ would change", "− would be deleted".
    [[nodiscard]] static QString markOf(const Write &write);
    /// The same for a row of the tree; for a folder, how many of its keys differ. Empty = no difference.
    [[nodiscard]] QString markOf(const QByteArray &key, bool isFolder) const;

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override
    {
        return parent.isValid() ? 0 : int(m_changes.size());
    }
    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override
    {
        return parent.isValid() ? 0 : ColumnCount;
    }
    [[nodiscard]] Qt::ItemFlags flags(const QModelIndex &index) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    bool setData(const QModelIndex &index, const QVariant &value, int role) override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    [[nodiscard]] QString valueText(const Write &write, bool isThen) const;

    const Preferences &m_preferences;
    LineCache *m_lines;
    StagedChanges m_changes;
    QList<bool> m_ticks;
    std::function<bool(const Write &)> m_rule = [](const Write &) { return true; };
    QHash<QByteArray, bool> m_byHand; // by key
};

} // namespace etcdscope
