// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/feed/leasetimes.h"
#include "core/keys/feed/valuepreviews.h"

#include <QObject>
#include <QTimer>

#include <functional>
#include <memory>
#include <vector>

namespace etcdscope {

/// Reads what a list of keys shows but a KeyIndex does not have: values, and when leases end. Both are read
/// only for the rows on screen, and only after these have stayed there for a moment. So scrolling through a
/// million keys reads nothing.
class RowDetails final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RowDetails)

public:
    /// How long rows stay on screen before anything is read for them, in milliseconds.
    static constexpr int restTime = 150;

    /// Store, leases and index are borrowed; `leases` is null where the API has none. `onScreen` returns the
    /// rows that are on screen now.
    RowDetails(KeyStore &store, Leases *leases, const KeyIndex &index,
               std::function<std::vector<RowSpan>()> onScreen, QObject *parent = nullptr);
    ~RowDetails() override;

    /// Call this when the user scrolls. Cancels reading until the rows stay on screen.
    void scrolled();
    /// Call this when rows have changed, or came on screen without scrolling. Frequent calls do not delay
    /// reading.
    void look();
    /// Takes the values of rows on screen from the changes [first, last) of a watch.
    void take(const EntryBatch &changes, qsizetype first, qsizetype last);
    /// Whether the list is visible; true at first. Nothing is read for a hidden list.
    void setVisible(bool visible);
    /// Whether to read values; true at first. False forgets the values that were read. They are still
    /// read where they are needed for the lease.
    void setValuesWanted(bool wanted);
    /// The values on screen are read again for it.
    void setLineMaker(const ValuePreviews::LineMaker &maker)
    {
        m_values.setLineMaker(maker);
        look();
    }
    /// Call this when the store has another history, in which a revision can have another value.
    void forget() { m_values.clear(); }

    /// Null while the value is unknown.
    [[nodiscard]] const ValuePreviews::Preview *value(const QByteArray &key) const
    {
        return m_values.find(key);
    }
    /// The lease of a row. Where the index does not know it, it comes with the value.
    [[nodiscard]] KeyLease lease(RowRef at) const;
    [[nodiscard]] const LeaseCountdown *leaseTime(qint64 lease) const
    {
        return m_leases ? m_leases->find(lease) : nullptr;
    }
    /// Whether a key on screen had a time to live, or a lease that counts down, at the last rested().
    [[nodiscard]] bool hasExpiring() const { return m_hasExpiring; }

signals:
    /// The rows on screen have stayed there for a moment.
    void rested();
    void valuesArrived(const QByteArrayList &keys);
    /// The end of this lease has changed. 0 = keys without a lease may have been taken for unknown ones.
    void leaseChanged(qint64 lease);

private:
    void rest();

    const KeyIndex &m_index;
    const std::function<std::vector<RowSpan>()> m_onScreen;
    ValuePreviews m_values;
    std::unique_ptr<LeaseTimes> m_leases;
    QTimer m_rest;
    QTimer m_unknownLeases; // runs while some are on screen
    bool m_isVisible = true;
    bool m_wantsValues = true;
    bool m_hasExpiring = false;
};

} // namespace etcdscope
