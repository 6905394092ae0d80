// SPDX-License-Identifier: Apache-2.0
#include "core/client/v3/v3leases.h"

#include "core/base/async/chained.h"
#include "core/client/net/callpermit.h"
#include "core/client/rpc/fieldscanner.h"
#include "core/client/rpc/methods.h"
#include "core/client/v3/v3keepalive.h"
#include "core/client/v3/v3messages.h"

#include <QPointer>
#include <QRandomGenerator>

#include <algorithm>

namespace etcdscope {

qint64 boundedSeconds(qint64 seconds)
{
    constexpr qint64 longest = 9'000'000'000;
    return std::clamp(seconds, -longest, longest);
}

Call<LeaseState> V3Leases::grant(qint64 seconds, qint64 id)
{
    using Response = etcdserverpb::LeaseGrantResponse;
    // A lease with a random id can only be ours. A lease with a chosen id may have been there before.
    const bool isRandom = id == 0;
    if (isRandom)
        id = qint64(QRandomGenerator::system()->generate64() >> 2 | quint64(1) << 62);
    etcdserverpb::LeaseGrantRequest request;
    request.set_ttl(seconds);
    request.set_id(id);
    return chained<LeaseState>(
        m_channel->call<Response>(methods::leaseGrant, request), this,
        [this, id, isRandom](const Result<Response> &response) {
            if (response) {
                const qint64 granted = boundedSeconds(response->ttl());
                return answered<LeaseState>(LeaseState{.id = id, .granted = granted, .left = granted});
            }
            if (!isRandom || !response.error().mayHaveHappened())
                return answered<LeaseState>(response.error());
            return state(id, false).transform([error = response.error()](const Result<LeaseState> &now) {
                return now && now->exists() ? now : Result<LeaseState>(error);
            });
        });
}

Call<qint64> V3Leases::revoke(qint64 id, std::shared_ptr<const CallPermit> permit)
{
    using Response = etcdserverpb::LeaseRevokeResponse;
    etcdserverpb::LeaseRevokeRequest request;
    request.set_id(id);
    CallOptions options;
    options.lease = id;
    options.isAutomatic = permit != nullptr; // a lock cleans up after itself
    options.permit = std::move(permit);
    return chained<qint64>(
        m_channel->call<Response>(methods::leaseRevoke, request, options), this,
        [this, id](const Result<Response> &response) {
            if (response)
                return answered<qint64>(response->header().revision());
            if (!response.error().mayHaveHappened())
                return answered<qint64>(response.error());
            return state(id, false).transform([error = response.error()](const Result<LeaseState> &now) {
                return now && !now->exists() ? Result<qint64>(0) : Result<qint64>(error);
            });
        });
}

Call<LeaseState> V3Leases::state(qint64 id, bool withKeys)
{
    using Response = etcdserverpb::LeaseTimeToLiveResponse;
    etcdserverpb::LeaseTimeToLiveRequest request;
    request.set_id(id);
    request.set_keys(withKeys);
    return m_channel->call<Response>(methods::leaseTimeToLive, request)
        .transform([id, leases = QPointer(this)](const Result<Response> &response) -> Result<LeaseState> {
            if (!response && response.error().serverMessage.contains(u"lease not found")) { // etcd 3.1
                const LeaseState gone{.id = id, .left = -1};
                if (leases)
                    emit leases->observed(gone);
                return gone;
            }
            if (!response)
                return response.error();
            if (!response->has_header()) // an empty message would mean that the lease is gone
                return v3messages::incomplete(RequestFate::Answered);
            LeaseState state{.id = id,
                             .granted = boundedSeconds(response->grantedttl()),
                             .left = boundedSeconds(response->ttl()),
                             .position = {response->header().revision()},
                             .term = response->header().raft_term()};
            for (const std::string &key : response->keys())
                state.keys.push_back(QByteArray::fromStdString(key));
            if (leases)
                emit leases->observed(state);
            return state;
        });
}

Call<std::vector<qint64>> V3Leases::list()
{
    // The generated message allocates an object for each lease, which stalls the window at a million.
    struct Response
    {
        bool ParseFromArray(const char *data, int size)
        {
            const auto scan = [](QByteArrayView message, auto element, auto number) {
                FieldScanner scanner;
                scanner.start(message.size());
                const auto problem = scanner.feed(
                    message, [](quint32) { return true; }, element, number);
                return problem ? problem : scanner.finish();
            };
            const auto skip = [](auto...) { return std::optional<QString>(); };
            const auto takeId = [this](quint32 field, quint64 id) {
                ids.back() = field == 1 ? qint64(id) : ids.back();
            };
            const auto take = [&](quint32 field, QByteArrayView bytes) {
                hasHeader = hasHeader || field == 1;
                if (field != 2)
                    return skip();
                ids.push_back(0);
                return scan(bytes, skip, takeId);
            };
            return !scan({data, size}, take, skip);
        }

        bool hasHeader = false;
        std::vector<qint64> ids;
    };
    CallOptions options;
    options.isAutomatic = true;
    return m_channel->call<Response>(methods::leaseLeases, etcdserverpb::LeaseLeasesRequest(), options)
        .transform([](Result<Response> response) -> Result<std::vector<qint64>> {
            if (!response)
                return response.error();
            if (!response->hasHeader)
                return v3messages::incomplete(RequestFate::Answered);
            return std::move(response->ids);
        });
}

Call<LeaseState> V3Leases::renew(qint64 id)
{
    auto *const once = new V3KeepAlive(*this, id, nullptr, V3KeepAlive::Mode::OnRequest);
    once->setParent(this);
    const Promise<LeaseState> promise;
    promise.onCancel([stream = QPointer(once)] {
        if (stream)
            stream->deleteLater();
    });
    const auto finish = [promise, once](Result<LeaseState> result) {
        once->stop();
        once->deleteLater();
        promise.finish(std::move(result));
    };
    connect(once, &LeaseKeepAlive::renewed, this, finish);
    connect(once, &LeaseKeepAlive::troubled, this, finish);
    connect(once, &LeaseKeepAlive::ended, this, finish);
    once->renew();
    return promise.call();
}

std::unique_ptr<LeaseKeepAlive> V3Leases::keepAlive(qint64 id)
{
    const std::shared_ptr<CallPermit> permit = m_channel->permit();
    if (permit)
        permit->setLease(id);
    return std::make_unique<V3KeepAlive>(*this, id, permit, V3KeepAlive::Mode::Regularly);
}

} // namespace etcdscope
