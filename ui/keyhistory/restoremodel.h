// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/pastchange.h"
#include "core/keys/textfilter.h"
#include "core/values/encoding.h"

#include <QAbstractTableModel>
#include <QList>
#include <QModelIndex>
#include <QObject>
#include <QSet>
#include <QVariant>

namespace etcdscope {

class LineCache;
class Preferences;
class RevisionClock;

/// The keys that differ from an earlier state, one in each row, with a tick if it can be rolled back. What
/// would delete a key is not ticked at first. What the person has left out stays out at the next comparison.
class RestoreModel final : public QAbstractTableModel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RestoreModel)

public:
    enum Column { KeyColumn, ThenColumn, NowColumn, WrittenColumn };

    /// `preferences` and `clock` are borrowed.
    RestoreModel(const Preferences &preferences, const RevisionClock &clock, QObject *parent);

    [[nodiscard]] Encoding encodingOf(const QByteArray &key) const;
    void setChanges(const QList<PastChange> &changes);
    /// Shows only the keys that match. Hidden rows are not staged.
    void setFilter(const TextFilter &filter, bool showsLeased);
    /// Whether the filter has a text.
    [[nodiscard]] bool isFiltered() const { return !m_filter.isEmpty(); }
    /// Those that have a row.
    [[nodiscard]] const QList<PastChange> &changes() const { return m_changes; }
    /// How many rows tickAll() can tick.
    [[nodiscard]] qsizetype tickableCount() const;
    [[nodiscard]] StagedChanges ticked() const;
    /// A key that may have existed before is deleted only by its own tick.
    void tickAll(bool isOn);
    /// "+ created", "~ changed", "− deleted", and what is not known.
    [[nodiscard]] static QString markOf(const PastChange &change);

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override
    {
        return parent.isValid() ? 0 : int(m_changes.size());
    }
    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override
    {
        return parent.isValid() ? 0 : WrittenColumn + 1;
    }
    [[nodiscard]] Qt::ItemFlags flags(const QModelIndex &index) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    bool setData(const QModelIndex &index, const QVariant &value, int role) override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    void showRows();
    [[nodiscard]] QString cellText(const PastChange &change, int column) const;
    [[nodiscard]] QString valueText(const PastChange &change, bool isThen) const;

    const Preferences &m_preferences;
    const RevisionClock &m_clock;
    LineCache *m_lines;
    QList<PastChange> m_all;
    QList<PastChange> m_changes; // of m_all
    QSet<QByteArray> m_ticked;
    TextFilter m_filter;
    bool m_showsLeased = true;
    bool m_ticksAll = true;
    QHash<QByteArray, bool> m_byHand; // by key
};

} // namespace etcdscope
