// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/edit/writes/bulk/bulkcopy.h"
#include "core/edit/writes/writebatch.h"
#include "core/store/change.h"
#include "core/store/keystore.h"
#include "core/store/listedpage.h"

#include <QObject>
#include <QSet>

#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

/// Finds out which new names of the keys of a plan exist already, and how many transactions a copy or a
/// renaming will take. The caller owns this object, and destroying it cancels the requests.
///
/// On a remote link it first lists the range that has all new names, which takes one round trip. If that
/// range has too many other keys, or may not be read, the names are read one by one as on any other link.
class BulkTargets final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(BulkTargets)

public:
    BulkTargets(KeyStore &store, std::shared_ptr<const BulkPlan> plan, BulkMapping mapping,
                QObject *parent = nullptr);

    void start();

    [[nodiscard]] quint32 checked() const { return m_checked; }
    [[nodiscard]] const std::optional<Error> &error() const { return m_error; }
    /// The numbers of the keys that cannot get their new name: it exists, it equals the old name, or another
    /// key of the plan gets it. In ascending order once finished() was emitted.
    [[nodiscard]] const std::vector<quint32> &occupied() const { return m_occupied; }
    /// The number of transactions for all keys that are not occupied; 1 = all change at once. If the plan has
    /// no values, there can be more.
    [[nodiscard]] int steps() const { return m_steps; }

signals:
    void progressed();
    /// Emitted once, as the last signal.
    void finished();

private:
    [[nodiscard]] KeyRange rangeOfNames() const;
    void pump();
    void answered(const std::vector<quint32> &keys, const Result<TransactionResult> &result);
    void startOver();
    void end(const std::optional<Error> &error);

    KeyStore &m_store;
    const std::shared_ptr<const BulkPlan> m_plan;
    const BulkMapping m_mapping;
    const CopyWrites m_writes;
    TransactionRoom m_step;                               // of the last transaction that is counted
    std::map<quint32, Call<TransactionResult>> m_flights; // by the number of their first key
    Call<ListedPage> m_listing;
    std::optional<EntryBatch> m_existing; // all keys of rangeOfNames(), if they were listed
    std::vector<quint32> m_occupied;
    QSet<QByteArray> m_names; // only if BulkMapping::canMeet()
    std::optional<Error> m_error;
    quint32 m_next = 0;
    quint32 m_checked = 0;
    int m_steps = 0;
    bool m_ended = false;
};

} // namespace etcdscope
