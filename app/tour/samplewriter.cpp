// SPDX-License-Identifier: Apache-2.0
#include "app/tour/samplewriter.h"

#include "core/base/async/foreachcall.h"
#include "core/playground/sampleticks.h"
#include "core/store/lockrecipe.h"

#include <QSet>

#include <chrono>
#include <functional>
#include <utility>

namespace etcdscope {

namespace {

using WriterSteps = std::vector<std::function<Call<void>()>>;

constexpr std::chrono::seconds tickInterval(1);
constexpr std::chrono::seconds clientInterval(5);
constexpr int fillAttempts = 5; // on a busy computer, a leader election can make an attempt fail
constexpr size_t batchesAtOnce = 8;
constexpr qint64 emptyingSecond = 8; // emptiedFolders are deleted at this second, when the tab has loaded

// A transaction is closed at this size, well below etcd's limit, so that it does not delay other writes.
constexpr qsizetype batchBytes = 256 * 1024;

SessionSettings writerSettings(const EndpointSet &endpoints)
{
    SessionSettings settings{{.keepWork = false}, endpoints};
    settings.loadsKeys = false;
    return settings;
}

} // namespace

SampleWriter::SampleWriter(const EndpointSet &endpoints, const std::vector<TourStop> &stops)
    : m_session(writerSettings(endpoints))
{
    for (const TourStop &stop : stops) {
        m_keys.insert(m_keys.end(), stop.keys.begin(), stop.keys.end());
        m_deletedKeys += stop.deletedKeys;
        m_emptiedFolders += stop.emptiedFolders;
        m_v2Keys.insert(m_v2Keys.end(), stop.v2Keys.begin(), stop.v2Keys.end());
        m_accounts.insert(m_accounts.end(), stop.accounts.begin(), stop.accounts.end());
        for (const SampleClient &client : stop.clients)
            m_clients.push_back({client});
    }
    m_tick.setInterval(tickInterval);
    connect(&m_tick, &QTimer::timeout, this, &SampleWriter::writeLiveChanges);
    m_clientTurn.setInterval(clientInterval);
    connect(&m_clientTurn, &QTimer::timeout, this, [this] {
        if (!m_runningClients.isActive())
            m_runningClients =
                runClients().then(this, [](const Result<void> &) {}); // errors are ignored: the timer retries
    });
    for (const auto signal : {&Session::opened, &Session::statusChanged})
        connect(&m_session, signal, this, &SampleWriter::startWritingIfReady, Qt::QueuedConnection);
    m_session.open();
}

SampleWriter::~SampleWriter()
{
    m_session.disconnect(this);
}

void SampleWriter::startWritingIfReady()
{
    if (m_session.firstLink() && !m_session.isLookingForMore() && !std::exchange(m_hasStarted, true))
        writeInitialData(1);
}

void SampleWriter::writeInitialData(int attempt)
{
    const WriterSteps lanes{[this] {
                                return inSequence(this, {[this] { return grantLeasesFor(m_keys); },
                                                         [this] { return writeKeys(); },
                                                         [this] { return deleteKeys(); }});
                            },
                            [this] { return writeV2Keys(); }, [this] { return writeAccounts(); },
                            [this] { return runClients(); }};
    m_writing = forEachCall(lanes.size(), lanes.size(), this, [lanes](size_t lane) { return lanes[lane](); });
    m_writing.then(this, [this, attempt](const Result<void> &written) {
        if (written) {
            m_keys = {};
            m_tick.start();
            m_clientTurn.start();
            writeLiveChanges();
            emit initialDataWritten();
        } else if (written.error().mayPass() && attempt < fillAttempts) {
            QTimer::singleShot(tickInterval, this, [this, attempt] { writeInitialData(attempt + 1); });
        } else {
            emit failed(written.error());
        }
    });
}

Call<void> SampleWriter::grantLeasesFor(const std::vector<SampleKey> &samples)
{
    QSet<int> durations;
    WriterSteps grants;
    for (const SampleKey &sample : samples) {
        const int seconds = sample.leaseSeconds;
        if (seconds == 0 || durations.contains(seconds) || !m_leases.value(seconds).ends.hasExpired())
            continue;
        durations.insert(seconds);
        grants.emplace_back([this, seconds] {
            return withoutValue(link().leases()->grant(seconds), [this, seconds](const LeaseState &lease) {
                m_leases.insert(seconds, {lease.id, QDeadlineTimer((seconds - 1) * 1000)});
            });
        });
    }
    return inSequence(this, grants);
}

/// Writes the sample keys in rounds: round n has the nth value of each key. Its transactions run in parallel.
Call<void> SampleWriter::writeKeys()
{
    const auto maxSteps = size_t(link().keys().store().features().transactionLimit);
    std::vector<std::vector<Transaction>> rounds;
    QHash<QByteArray, size_t> versions;
    qsizetype bytes = 0;
    for (const SampleKey &sample : m_keys) {
        const size_t round = versions[sample.key]++;
        if (round == rounds.size())
            rounds.emplace_back();
        std::vector<Transaction> &batches = rounds[round];
        if (batches.empty() || batches.back().success.size() == maxSteps || bytes >= batchBytes) {
            batches.emplace_back();
            bytes = 0;
        }
        batches.back().success.push_back(putStep(sample));
        bytes += sample.key.size() + sample.value.size();
    }
    const size_t count = rounds.size();
    return forEachCall(count, 1, this, [this, rounds = std::move(rounds)](size_t round) {
        return forEachCall(rounds[round].size(), batchesAtOnce, this,
                           [this, batches = rounds[round]](size_t batch) {
                               return withoutValue(link().keys().store().commit(batches[batch]));
                           });
    });
}

Call<void> SampleWriter::deleteKeys()
{
    Transaction deletion;
    for (const QByteArray &key : std::as_const(m_deletedKeys))
        deletion.success.emplace_back(RemoveStep{.range = KeyRange::single(key)});
    return withoutValue(link().keys().store().commit(deletion));
}

Call<void> SampleWriter::writeV2Keys()
{
    Link *const v2 = m_session.links().back();
    return forEachCall(v2->api() == Api::V2 ? m_v2Keys.size() : 0, 1, this, [this, v2](size_t index) {
        Transaction put;
        put.success.emplace_back(PutStep{
            .key = m_v2Keys[index].key, .value = m_v2Keys[index].value, .timeToLive = TimeToLive::none()});
        return withoutValue(v2->keys().store().commit(put));
    });
}

Call<void> SampleWriter::writeAccounts()
{
    return forEachCall(m_accounts.size(), 1, this, [this](size_t index) {
        return link().access()->change(m_accounts[index]).transform([](const Result<void> &changed) {
            // An earlier attempt may have created this user or role already.
            return !changed && changed.error().kind == ErrorKind::AlreadyExists ? Result<void>() : changed;
        });
    });
}

/// Renews each simulated client's lease and writes its keys. A client whose lease was revoked skips one run.
Call<void> SampleWriter::runClients()
{
    return forEachCall(m_clients.size(), 1, this, [this](size_t index) {
        Client &client = m_clients[index];
        return inSequence(this, {[this, &client] { return grantOrRenewLease(client); },
                                 [this, &client] { return createKeys(client); }});
    });
}

Call<void> SampleWriter::grantOrRenewLease(Client &client)
{
    Leases &leases = *link().leases();
    if (client.lease == 0)
        return withoutValue(leases.grant(client.sample.leaseSeconds),
                            [&client](const LeaseState &lease) { client.lease = lease.id; });
    return leases.renew(client.lease).transform([&client](const Result<LeaseState> &renewed) -> Result<void> {
        if (!renewed && renewed.error().kind != ErrorKind::NotFound)
            return renewed.error();
        if (!renewed)
            client.lease = 0;
        return {};
    });
}

Call<void> SampleWriter::createKeys(const Client &client)
{
    return forEachCall(
        client.lease == 0 ? 0 : client.sample.keys.size(), 1, this, [this, &client](size_t index) {
            const SampleClient::Key &sample = client.sample.keys[index];
            const QByteArray key = sample.isQueue ? etcdLockKey(sample.name, client.lease) : sample.name;
            const LeaseChoice lease = LeaseChoice::attach(client.lease);
            Transaction create{sample.conditions, {PutStep{key, sample.value, lease}}, {}};
            if (sample.conditions.empty())
                create.conditions.push_back(Condition::absent(key));
            else
                create.failure.emplace_back(PutStep{key, sample.otherValue, lease});
            // NOSPACE is ignored here, because the other clients must still renew their leases.
            return link().keys().store().commit(create).transform(
                [](const Result<TransactionResult> &created) {
                    return created || created.error().kind == ErrorKind::NoSpace
                               ? Result<void>()
                               : Result<void>(created.error());
                });
        });
}

void SampleWriter::writeLiveChanges()
{
    if (m_writing.isActive())
        return; // the previous write is still running, so this tick is skipped
    const SampleTick now = sampleTick(m_second);
    const auto commit = [this, now] {
        Transaction change;
        for (const SampleKey &put : now.puts)
            change.success.push_back(putStep(put));
        for (const QByteArray &key : now.deletes)
            change.success.emplace_back(RemoveStep{.range = KeyRange::single(key)});
        return withoutValue(link().keys().store().commit(change));
    };
    const auto emptyFolders = [this] {
        Transaction deletion;
        for (const QByteArray &folder : std::as_const(m_emptiedFolders))
            deletion.success.emplace_back(RemoveStep{.range = KeyRange::prefix(folder)});
        return withoutValue(link().keys().store().commit(deletion));
    };
    const auto grant = [this, now] { return grantLeasesFor(now.puts); };
    m_writing = m_second == emptyingSecond ? inSequence(this, {grant, commit, emptyFolders})
                                           : inSequence(this, {grant, commit});
    m_writing.then(this, [this](const Result<void> &written) {
        if (written) {
            ++m_second;
            emit liveChangesWritten();
        } else if (written.error().kind == ErrorKind::NotFound) { // the user has revoked a lease
            m_leases.clear();
        } else if (written.error().kind == ErrorKind::Unauthenticated && m_session.user().isEmpty()) {
            // The user has turned authentication on.
            m_session.setLogin(
                {.user = QString::fromLatin1(rootName), .password = QLatin1String(samplePassword)});
        }
    });
}

Step SampleWriter::putStep(const SampleKey &sample) const
{
    const qint64 lease = m_leases.value(sample.leaseSeconds).id;
    return PutStep{.key = sample.key,
                   .value = sample.value,
                   .lease = lease ? LeaseChoice::attach(lease) : LeaseChoice::detach()};
}

} // namespace etcdscope
