// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/foreachcall.h"
#include "core/client/net/networkaccess.h"
#include "core/client/net/operation.h"
#include "core/connections/session/link.h"
#include "core/connections/session/session.h"
#include "tests/integration/slowlink/slowlink.h"
#include "tests/support/otherclient.h"
#include "tests/support/seeds.h"
#include "tests/support/tcprelay.h"

#include <QRandomGenerator>

#include <functional>
#include <memory>

namespace etcdscope {

/// A real server with two sessions: one beside it that prepares data, and one behind a slow link.
class RemoteCluster final
{
public:
    [[nodiscard]] bool start()
    {
        if (!server.start())
            return false;
        m_local = sessionAt(server.url(), false);
        return open(*m_local);
    }

    /// Creates the link and the session behind it, which is not open yet.
    [[nodiscard]] bool prepareRemote(int roundTrip, double megabits, bool loadsKeys)
    {
        relay = std::make_unique<TcpRelay>(server.port());
        link = std::make_unique<SlowLink>(breaksLater ? relay->port() : server.port(), roundTrip, megabits);
        session = sessionAt(link->url(), loadsKeys);
        return link->isListening();
    }

    /// Also waits until the session has its keys, if it loads them, and knows that the link is remote.
    [[nodiscard]] bool connectRemote(int roundTrip, double megabits, bool loadsKeys = true)
    {
        const auto isReady = [&] {
            return store().linkSpeed().isRemote && remote().pulse().status() &&
                   (!loadsKeys || keys().feed().state() == LiveFeed::State::Live);
        };
        return prepareRemote(roundTrip, megabits, loadsKeys) && open(*session) &&
               QTest::qWaitFor(isReady, 120'000);
    }

    [[nodiscard]] Link &local() const { return *m_local->firstLink(); }
    [[nodiscard]] Link &remote() const { return *session->firstLink(); }
    [[nodiscard]] KeySpace &keys() const { return remote().keys(); }
    [[nodiscard]] KeyStore &store() const { return keys().store(); }

    [[nodiscard]] static QByteArray name(const QByteArray &prefix, int number)
    {
        return prefix + QByteArray::number(number).rightJustified(6, '0');
    }

    /// Bytes that do not compress.
    [[nodiscard]] static QByteArray noise(int bytes, int seed)
    {
        QRandomGenerator random{testSeed(seed)};
        QByteArray value(bytes, Qt::Uninitialized);
        for (char &byte : value)
            byte = char(random.generate());
        return value;
    }

    /// Puts `count` keys, named by name(), with values of noise().
    [[nodiscard]] bool fill(const QByteArray &prefix, int count, int valueBytes) const
    {
        const int batch = std::clamp(1'000'000 / (valueBytes + 1), 1, 125);
        return inParallel((count + batch - 1) / batch, [&](int number) {
            Transaction puts;
            for (int i = number * batch; i < std::min(count, (number + 1) * batch); ++i)
                puts.success.emplace_back(PutStep{
                    .key = name(prefix, i), .value = noise(valueBytes, i), .lease = LeaseChoice::detach()});
            return withoutValue(local().keys().store().commit(puts));
        });
    }

    [[nodiscard]] bool inParallel(int count, const std::function<Call<void>(int)> &start) const
    {
        return awaited(forEachCall(size_t(count), 16, &local(), [&](size_t i) { return start(int(i)); }))
            .ok();
    }

    EtcdServer server;
    bool breaksLater = false; ///< puts `relay` behind the link; set it before connecting
    std::unique_ptr<TcpRelay> relay;
    std::unique_ptr<SlowLink> link;
    std::unique_ptr<Session> session;

private:
    [[nodiscard]] static std::unique_ptr<Session> sessionAt(const QUrl &url, bool loadsKeys)
    {
        SessionSettings settings;
        settings.endpoints.add(url);
        settings.api = Profile::ApiChoice::V3;
        settings.callTimeout = 60'000;
        settings.keepWork = false;
        settings.loadsKeys = loadsKeys;
        return std::make_unique<Session>(std::move(settings));
    }

    [[nodiscard]] static bool open(Session &session)
    {
        session.open();
        return QTest::qWaitFor([&session] { return session.state() == Session::State::Open; }, 60'000);
    }

    std::unique_ptr<Session> m_local;
};

/// Records some of a session's requests. A request is in the wave after the latest wave that had an answer
/// when it was sent. So the number of waves is that of the round trips, however busy the machine is.
class RequestWaves final : public QObject
{
public:
    /// Takes the requests whose method ends with one of `methods`.
    RequestWaves(Session &session, const QByteArrayList &methods)
    {
        connect(&session.network(), &NetworkAccess::operationStarted, this,
                [this, methods](const Operation &request) {
                    if (std::ranges::none_of(
                            methods, [&](const QByteArray &one) { return request.method.endsWith(one); }))
                        return;
                    m_open[request.id] = m_answered + 1;
                    waves = std::max(waves, m_answered + 1);
                    maxOpen = std::max(maxOpen, int(m_open.size()));
                    ++sent;
                });
        connect(&session.network(), &NetworkAccess::operationFinished, this,
                [this](const Operation &request) {
                    if (!m_open.contains(request.id))
                        return;
                    m_answered = std::max(m_answered, m_open.take(request.id));
                    failed += request.cancelled || request.error;
                });
    }

    int waves = 0;
    int sent = 0;
    int failed = 0; ///< or cancelled
    int maxOpen = 0;

private:
    QHash<quint64, int> m_open; // the wave of each request
    int m_answered = 0;
};

} // namespace etcdscope
