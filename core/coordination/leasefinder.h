// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/slicer.h"
#include "core/keys/keyindex.h"
#include "core/store/keystore.h"
#include "core/store/leases.h"

#include <QObject>
#include <QTimer>

#include <functional>
#include <optional>
#include <vector>

namespace etcdscope {

/// Gives an index the leases that its listings have left out (etcd 3.7). It starts by itself when such a
/// listing has ended, and asks each lease for its keys: 2,000 leases at once, then 2,000 a second at most.
///
/// The store may refuse that to a user with few rights. Then the finder reads the keys that look like locks,
/// and the leases of all other keys stay unknown.
class LeaseFinder final : public QObject, private KeyListener
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LeaseFinder)

public:
    enum class State {
        Known,     ///< the index has the lease of every key
        Finding,   ///< also while it waits to try again after a fault that may pass
        OnlyLocks, ///< it has the leases of locks, and of keys that were written since the listing
    };

    /// All are borrowed. Without `leases`, only the keys that look like locks are read.
    LeaseFinder(Leases *leases, KeyStore &store, KeyIndex &index);
    ~LeaseFinder() override;

    [[nodiscard]] State state() const { return m_state; }
    /// Asks again after a refusal, for example because another user has signed in.
    void retry();

signals:
    /// Emitted from the event loop when state() has become Known or OnlyLocks.
    void finished();

private:
    void keyChanged(const Change &change) override;
    void keysForgotten() override;
    void startSoon(int milliseconds);
    void start();
    void askSome(size_t count);
    void fileAnswers();
    void readLocks();
    void fail(const Error &error);
    void finish();
    void slice(std::function<bool()> step, std::function<void()> then);

    Leases *const m_leases;
    KeyStore &m_store;
    KeyIndex &m_index;
    State m_state = State::Known;
    bool m_isRefused = false;
    bool m_hasNewKeys = false; // a key with an unknown lease has come since start()
    qint64 m_revision = 0;     // the store had reached it before the leases were listed
    std::vector<qint64> m_toAsk;
    std::vector<LeaseState> m_answers;
    Call<void> m_call;
    Slicer m_slicer;
    std::function<void()> m_afterSlices;
    QTimer m_start;
    QTimer m_pause;
};

} // namespace etcdscope
