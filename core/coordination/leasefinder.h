// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/slicer.h"
#include "core/keys/index/keyindex.h"
#include "core/store/keystore.h"
#include "core/store/leases.h"

#include <QObject>
#include <QTimer>

#include <functional>
#include <optional>
#include <vector>

namespace etcdscope {

/// Adds the missing leases to an index, because etcd 3.7 omits them from keys-only listings. After such a
/// listing, it requests each lease's keys: 2,000 leases without a pause, then up to 2,000 a second.
///
/// If the user may not do that, the finder reads the keys that look like locks. Other leases stay unknown.
class LeaseFinder final : public QObject, private KeyListener
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LeaseFinder)

public:
    enum class State {
        Known,     ///< the index has the lease of every key
        Finding,   ///< includes waiting to retry after a temporary error
        OnlyLocks, ///< only the leases of locks and of keys written since the listing are known
    };

    /// If `leases` is null, only the keys that look like locks are read.
    LeaseFinder(Leases *leases, KeyStore &store, KeyIndex &index);
    ~LeaseFinder() override;

    [[nodiscard]] State state() const { return m_state; }
    /// Asks again after a refusal, for example because another user has signed in.
    void retry();

signals:
    /// Emitted from the event loop when state() has become Known or OnlyLocks.
    void leaseSearchFinished();

private:
    void keyChanged(const Change &change) override;
    void keysForgotten() override;
    void startSoon(int milliseconds);
    void startLeaseSearch();
    void requestKeysOfLeases(size_t count);
    void addLeasesToIndex();
    void readLocks();
    void restartAfterError(const Error &error);
    void finishLeaseSearch();
    void runInSlices(std::function<bool()> step, std::function<void()> then);

    Leases *const m_leases;
    KeyStore &m_store;
    KeyIndex &m_index;
    State m_state = State::Known;
    bool m_isRefused = false;
    bool m_hasNewKeys = false; // a key with an unknown lease has come since startLeaseSearch()
    qint64 m_revision = 0;     // the store's revision just before the leases were listed
    std::vector<qint64> m_toAsk;
    std::vector<LeaseState> m_answers;
    Call<void> m_call;
    Slicer m_slicer;
    std::function<void()> m_afterSlices;
    QTimer m_start;
    QTimer m_pause;
};

} // namespace etcdscope
