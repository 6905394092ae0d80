// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/timeline/clusterobserver.h"
#include "core/cluster/health/polling/clustermonitor.h"

#include <QString>

#include <algorithm>
#include <deque>
#include <memory>

namespace etcdscope {

/// A cluster as the monitor of a tab in the background shows it to an observer, in simulated time. Change the
/// public fields, and let rounds pass. The members are "m1", "m2" and so on, with the ids 1, 2 and so on.
class SimulatedCluster final
{
public:
    struct Server
    {
        Member member = {};
        bool answers = true;
        bool hasMetrics = true;
        QByteArray version = "3.5.21";
        double startTime = 1'000;
        double calls = 0;
        qint64 size = 100'000;
    };

    explicit SimulatedCluster(int size = 3)
    {
        while (int(servers.size()) < size)
            add();
    }

    Server &add()
    {
        Server &server = servers.emplace_back();
        server.member.id = ++m_lastId;
        server.member.name = QStringLiteral("m%1").arg(m_lastId);
        server.member.peerUrls = QStringList{QStringLiteral("http://") + server.member.name};
        return server;
    }
    void restart(Server &server) const
    {
        server.answers = true;
        server.startTime = double(now.steady) / 1'000;
        server.calls = 0;
    }
    void elect(quint64 id)
    {
        leaderId = id;
        ++term;
    }
    void pass(qint64 milliseconds) { now = {now.wall + milliseconds, now.steady + milliseconds}; }

    /// Rounds of five seconds. An observer that is in doubt gets further answers, as from a recorder.
    void run(int rounds = 1)
    {
        for (int i = 0; i < rounds; ++i) {
            const qint64 end = now.steady + ClusterMonitor::readingInterval;
            ask(true);
            while (observer->needsConfirmingPoll() && now.steady + 800 < end)
                ask(false);
            pass(end - now.steady);
        }
    }

    /// Asks everybody once, which takes 0.8 s.
    void ask(bool records)
    {
        ++questions;
        const qint64 sentAt = now.steady;
        pass(2);
        std::erase_if(state.members, [this](const MemberState &one) {
            return std::ranges::none_of(servers,
                                        [&](const Server &s) { return s.member.id == one.member.id; });
        });
        for (Server &server : servers)
            answer(server, sentAt, records);
        const bool isReached = std::ranges::any_of(servers, &Server::answers);
        state.isListed = true;
        state.listedAt = isReached ? sentAt : state.listedAt;
        state.leaderId = isReached ? leaderId : 0;
        pass(598);
        for (MemberState &one : state.members) {
            if (records)
                one.record(now.steady, false);
            while (!one.history.empty() &&
                   one.history.front().time < now.steady - ClusterMonitor::historySpan)
                one.history.pop_front();
        }
        observer->addState(state, now, {.answers = isReached, .revision = 0});
        pass(200);
    }

    ClusterObserver::Moment now{.wall = 1'760'000'000'000, .steady = 10'000'000};
    std::deque<Server> servers;
    quint64 clusterId = 0xc1;
    quint64 leaderId = 1;
    quint64 term = 2;
    qint64 revision = 100;
    qint64 raftIndex = 200;
    qint64 quota = 1'000'000;
    std::vector<Alarm> alarms;
    int questions = 0;

    ClusterState state;
    std::unique_ptr<Timeline> timeline = std::make_unique<Timeline>();
    std::unique_ptr<ClusterObserver> observer = std::make_unique<ClusterObserver>(*timeline);

private:
    void answer(Server &server, qint64 sentAt, bool records)
    {
        MemberState *const known = state.find(server.member.id);
        MemberState &one = known ? *known : state.members.emplace_back();
        one.member = server.member;
        const bool wasAway = !one.answers();
        if (!server.answers) {
            one.reach =
                server.member.name.isEmpty() ? MemberState::Reach::NeverStarted : MemberState::Reach::Down;
            one.unansweredAt = sentAt;
            return one.forgetActivity();
        }
        one.reach = MemberState::Reach::Answers;
        one.answeredAt = now.steady;
        MemberStatus &status = one.status.emplace();
        status.version = server.version;
        status.clusterId = clusterId;
        status.memberId = server.member.id;
        status.leaderId = leaderId;
        status.position = {revision};
        status.databaseSize = status.databaseInUse = server.size;
        status.term = term;
        status.raftIndex = status.appliedIndex = raftIndex;
        status.alarms = alarms;
        one.now[Figure::RoundTrip] = 0.002;
        one.now[Figure::DatabaseSize] = double(server.size);
        if (!server.hasMetrics)
            return one.forgetMetrics();
        if (!records && !wasAway)
            return;
        Metrics metrics;
        metrics.memberId = server.member.id;
        metrics.startTime = server.startTime;
        metrics.calls = server.calls += 5;
        metrics.quota = double(quota);
        metrics.memory = 5e7;
        metrics.logSync.buckets = metrics.commit.buckets = {{0.001, server.calls}, {qInf(), server.calls}};
        one.takeMetrics(std::move(metrics), now.steady);
    }

    quint64 m_lastId = 0;
};

} // namespace etcdscope
