// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/tour/tourstop.h"
#include "core/base/async/call.h"
#include "core/client/net/endpoints/endpointset.h"
#include "core/connections/session/session.h"

#include <QDeadlineTimer>
#include <QHash>
#include <QObject>
#include <QTimer>

#include <optional>
#include <vector>

namespace etcdscope {

/// Writes all sample data of the playground: the initial keys, a few changes every second, and the keys of
/// the sample clients. It has its own session, so the user's tab logs none of these requests, and the tab's
/// read-only switch does not stop them. Destroying the writer ends all writing.
class SampleWriter final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SampleWriter)

public:
    /// Starts at once. initialDataWritten() or failed() follows.
    SampleWriter(const EndpointSet &endpoints, const std::vector<TourStop> &stops);
    ~SampleWriter() override;

    /// The writer's own connection, for other playground requests. Valid only after initialDataWritten().
    [[nodiscard]] Link &link() const { return *m_session.firstLink(); }

signals:
    void initialDataWritten();
    void failed(const etcdscope::Error &error);
    /// Emitted each second, when that second's sample changes have been written.
    void liveChangesWritten();

private:
    struct Client
    {
        SampleClient sample;
        qint64 lease = 0; ///< 0 = none
    };
    struct SharedLease
    {
        qint64 id = 0;
        QDeadlineTimer ends;
    };

    void startWritingIfReady();
    void writeInitialData(int attempt);
    [[nodiscard]] Call<void> grantLeasesFor(const std::vector<SampleKey> &samples);
    [[nodiscard]] Call<void> writeKeys();
    [[nodiscard]] Call<void> deleteKeys();
    [[nodiscard]] Call<void> writeV2Keys();
    [[nodiscard]] Call<void> writeAccounts();
    [[nodiscard]] Call<void> runClients();
    [[nodiscard]] Call<void> grantOrRenewLease(Client &client);
    [[nodiscard]] Call<void> createKeys(const Client &client);
    void writeLiveChanges();
    [[nodiscard]] Step putStep(const SampleKey &sample) const;

    Session m_session;
    std::vector<SampleKey> m_keys;
    QByteArrayList m_deletedKeys;
    QByteArrayList m_emptiedFolders;
    std::vector<SampleKey> m_v2Keys;
    AccountChanges m_accounts;
    std::vector<Client> m_clients;
    QHash<int, SharedLease> m_leases; // by SampleKey::leaseSeconds
    bool m_hasStarted = false;
    qint64 m_second = 0;
    QTimer m_tick;
    QTimer m_clientTurn;
    Call<void> m_writing;
    Call<void> m_runningClients;
};

} // namespace etcdscope
