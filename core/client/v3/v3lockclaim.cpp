// SPDX-License-Identifier: Apache-2.0
#include "core/client/v3/v3lockclaim.h"

#include "core/base/async/chained.h"
#include "core/base/steadytime.h"
#include "core/client/net/callpermit.h"
#include "core/client/v3/v3messages.h"
#include "core/client/v3/v3streams.h"

#include <QUuid>

namespace etcdscope {

namespace {
constexpr int attemptsToRelease = 7; // some 15 s
constexpr int mostCounted = 1'000;   // keys ahead
// Milliseconds between two looks. Through the gateway, a watch for each claim would use up the six
// connections that HTTP/1.1 gets, and the renewals would starve.
constexpr int lookBesideWatch = 10'000;
constexpr int lookWithoutWatch = 400;
} // namespace

V3LockClaim::V3LockClaim(V3Leases &leases, LockRecipe recipe, QByteArray name, LockOptions options)
    : LockClaim(std::move(name), std::move(options))
    , m_leases(leases)
    , m_recipe(recipe)
    , m_permit(leases.channel().permit())
    , m_begun(steadyNow())
{
    if (recipe == LockRecipe::SingleKey)
        m_options.token = QUuid::createUuid().toRfc4122();
    m_again.setSingleShot(true);
    connect(&m_again, &QTimer::timeout, this, [this] { m_isReleasing ? giveBack() : look(); });
    connect(&m_tick, &QTimer::timeout, this, &V3LockClaim::tick);

    const bool isValid = !m_name.isEmpty() && m_options.timeToLive.value_or(0) > 0;
    m_granting = isValid ? m_leases.grant(*m_options.timeToLive)
                         : answered<LeaseState>(Error::local(
                               QStringLiteral("a lock needs a name and a time to live of 1 or more")));
    m_granting.then(this, [this](const Result<LeaseState> &lease) { granted(lease); });
}

void V3LockClaim::granted(const Result<LeaseState> &lease)
{
    if (!lease) // whatever became of the lease, there is no key
        return end(State::Failed, notSent(lease.error()));
    m_lease = lease->id;
    m_options.timeToLive = lease->granted;
    m_key = m_recipe == LockRecipe::Etcd ? etcdLockKey(m_name, m_lease)
                                         : usualPrefix(m_recipe).toByteArray() + m_name;
    if (m_permit) {
        m_permit->setLease(m_lease);
        m_permit->setKey(m_key);
    }
    if (m_isReleasing)
        return giveBack();

    m_keepAlive = std::make_unique<V3KeepAlive>(m_leases, m_lease, m_permit,
                                                m_options.renewing ? V3KeepAlive::Mode::Regularly
                                                                   : V3KeepAlive::Mode::OnRequest);
    connect(m_keepAlive.get(), &LeaseKeepAlive::renewed, this, [this] { meet(std::nullopt); });
    connect(m_keepAlive.get(), &LeaseKeepAlive::troubled, this, &V3LockClaim::meet);
    connect(m_keepAlive.get(), &LeaseKeepAlive::ended, this, [this](const Error &error) {
        end(State::Lost, error.kind == ErrorKind::NotFound ? std::nullopt : std::optional(error));
    });
    m_tick.start(100);
    write();
}

Call<TransactionResult> V3LockClaim::commit(const Transaction &transaction) const
{
    return v3::Kv(m_leases.channel())
        .commit(transaction, m_permit)
        .transform([transaction](const Result<v3::TxnAnswer> &response) {
            return response ? v3messages::result(**response, transaction)
                            : Result<TransactionResult>(response.error());
        });
}

void V3LockClaim::write()
{
    m_writing = commit(
        {.conditions = {Condition::absent(m_key)},
         .success = {PutStep{.key = m_key, .value = m_options.token, .lease = LeaseChoice::attach(m_lease)}},
         .failure = {},
         .isAutomatic = m_ahead > 0}); // the lock has become free after a wait
    m_writing.then(this, [this](const Result<TransactionResult> &result) {
        if (result) {
            m_created = result->succeeded ? result->position.value : 0;
            look();
        } else if (result.error().mayPass()) {
            m_again.start(m_backoff.next());
            meet(result.error());
        } else {
            end(State::Failed, result.error());
        }
    });
}

Call<V3LockClaim::Sighting> V3LockClaim::read() const
{
    etcdserverpb::TxnRequest txn;
    v3messages::fill(*txn.add_success()->mutable_request_range(), {.range = KeyRange::single(m_key)});
    if (m_recipe == LockRecipe::Etcd && m_created != 0) {
        etcdserverpb::RangeRequest &earlier = *txn.add_success()->mutable_request_range();
        v3messages::fill(earlier,
                         {.range = KeyRange::prefix(m_name + '/'), .limit = mostCounted, .keysOnly = true});
        earlier.set_max_create_revision(m_created - 1);
    }
    CallOptions options;
    options.isAutomatic = true;
    return v3::Kv(m_leases.channel())
        .txn(txn, options)
        .transform([steps = txn.success_size()](const Result<v3::TxnAnswer> &answer) -> Result<Sighting> {
            if (!answer)
                return answer.error();
            const v3::TxnAnswer &response = *answer;
            if (response->responses_size() != steps)
                return v3messages::incomplete(RequestFate::Answered);
            const auto &own = response->responses(0).response_range().kvs();
            return Sighting{.entry = own.empty() ? std::nullopt : std::optional(v3messages::entry(own[0])),
                            .older = steps > 1 ? response->responses(1).response_range().kvs_size() : 0,
                            .position = {response->header().revision()}};
        });
}

void V3LockClaim::look()
{
    if (hasEnded() || m_isReleasing || m_lease == 0 || m_writing.isActive())
        return;
    m_again.stop();
    m_watch.reset(); // the next watch begins where this read ends
    m_looking = read();
    m_looking.then(this, [this](const Result<Sighting> &sighting) { looked(sighting); });
}

void V3LockClaim::looked(const Result<Sighting> &sighting)
{
    if (!sighting) {
        if (!sighting.error().mayPass() && m_state == State::Waiting)
            return end(State::Failed, sighting.error());
        m_again.start(m_backoff.next());
        return meet(sighting.error());
    }
    const std::optional<Entry> &entry = sighting->entry;
    const bool isOurs = entry && entry->lease == m_lease;
    if (m_created != 0) {
        if (!isOurs || entry->createRevision != m_created)
            return end(State::Lost);
        m_options.token = entry->value;
        takePlace(sighting->older, sighting->position);
    } else if (isOurs) { // the answer to the write was lost
        m_created = entry->createRevision;
        look();
    } else if (entry) {
        takePlace(1, sighting->position);
    } else {
        write();
    }
}

void V3LockClaim::takePlace(int ahead, Position position)
{
    m_backoff.reset();
    if (ahead == 0 && !isConfirmed()) // the lease may end at any moment
        return m_again.start(lookWithoutWatch);
    const State state = ahead == 0 ? State::Held : State::Waiting;
    const bool isNew = state != m_state || ahead != m_ahead || m_error;
    m_state = state;
    m_ahead = ahead;
    m_error.reset();
    watchFrom(position);
    if (isNew)
        emit changed();
}

void V3LockClaim::watchFrom(Position position)
{
    if (!m_leases.channel().isIncremental())
        return m_again.start(lookWithoutWatch);
    m_again.start(lookBesideWatch);
    const bool isInQueue = m_recipe == LockRecipe::Etcd && m_state == State::Waiting;
    m_watch = std::make_unique<V3ChangeStream>(
        m_leases.channel(),
        WatchQuery{.range = isInQueue ? KeyRange::prefix(m_name + '/') : KeyRange::single(m_key),
                   .since = position,
                   .valueBytes = 0,
                   .puts = !isInQueue});
    connect(m_watch.get(), &ChangeStream::received, this, [this] { m_again.start(0); });
    connect(m_watch.get(), &ChangeStream::finished, this, [this] { m_again.start(lookWithoutWatch); });
}

/// The lease certainly lives until after the next tick.
bool V3LockClaim::isConfirmed() const
{
    return steadyNow() + m_tick.interval() <
           std::max(m_begun + *m_options.timeToLive * 1'000, m_keepAlive->confirmedUntil());
}

void V3LockClaim::tick()
{
    // A waiting claim promises nothing, so it may go on: a new leader extends all leases.
    if (!isConfirmed() && (m_state == State::Held || !m_options.renewing))
        return end(State::Lost, m_error);
    const bool hasToWait = m_state == State::Waiting && (m_ahead > 0 || m_error);
    if (hasToWait && m_options.patience > 0 && steadyNow() >= m_begun + m_options.patience) {
        m_isOutOfPatience = true;
        release();
    }
}

void V3LockClaim::renew()
{
    if (m_keepAlive)
        m_keepAlive->renew();
}

Call<Position> V3LockClaim::proclaim(const QByteArray &value)
{
    const Error notLeader{.kind = ErrorKind::Conflict, .detail = QStringLiteral("not the leader")};
    if (m_recipe != LockRecipe::Etcd || m_state != State::Held)
        return answered<Position>(notLeader);
    auto writing = commit(
        {.conditions = {{.key = m_key, .target = Condition::Target::CreateRevision, .number = m_created}},
         .success = {PutStep{.key = m_key, .value = value, .lease = LeaseChoice::attach(m_lease)}},
         .failure = {}});
    return chained<Position>(
        std::move(writing), this, [this, value, notLeader](const Result<TransactionResult> &result) {
            if (result)
                return result->succeeded ? answered<Position>(result->position)
                                         : answered<Position>(notLeader);
            if (!result.error().mayHaveHappened())
                return answered<Position>(result.error());
            return read().transform([value, error = result.error()](const Result<Sighting> &now) {
                return now && now->entry && now->entry->value == value ? Result<Position>(now->position)
                                                                       : Result<Position>(error);
            });
        });
}

void V3LockClaim::release()
{
    if (hasEnded() || m_isReleasing)
        return;
    m_isReleasing = true;
    m_tick.stop();
    m_again.stop();
    m_looking.cancel();
    m_watch.reset();
    m_backoff.reset();
    if (m_keepAlive) {
        m_keepAlive->stop();
        giveBack();
    }
    emit changed();
}

/// Both steps may be repeated. Without the lease, a write that is still on its way cannot succeed any more.
void V3LockClaim::giveBack()
{
    // Before etcd 3.3 a comparison of the lease always holds, so it would delete the lock of another client.
    m_writing = chained<TransactionResult>(read(), this, [this](const Result<Sighting> &now) {
        if (!now || !now->entry || now->entry->lease != m_lease)
            return answered<TransactionResult>(TransactionResult());
        return commit({.conditions = {Condition::unchangedSince(m_key, now->entry->modRevision)},
                       .success = {RemoveStep{.range = KeyRange::single(m_key)}},
                       .failure = {},
                       .isAutomatic = m_isOutOfPatience});
    });
    m_writing.then(this, [this](const Result<TransactionResult> &removal) {
        m_revoking = revokeLease();
        m_revoking.then(
            this, [this, isRemoved = removal && removal->succeeded](const Result<qint64> &result) {
                if (isRemoved || result || result.error().kind == ErrorKind::NotFound)
                    return end(State::Released);
                if (!result.error().mayPass() || m_backoff.pauses() + 1 >= attemptsToRelease)
                    return end(State::Lost, result.error()); // nothing renews the lease, so it expires
                m_again.start(m_backoff.next());
                meet(result.error());
            });
    });
}

/// Anybody can attach other keys to the lease. Then it is left to expire, and the call fails with Conflict.
/// The call may outlive the claim.
Call<qint64> V3LockClaim::revokeLease() const
{
    return chained<qint64>(
        m_leases.state(m_lease, true), &m_leases,
        [&leases = m_leases, key = m_key, permit = m_permit](const Result<LeaseState> &lease) {
            if (!lease)
                return answered<qint64>(lease.error());
            if (std::ranges::count(lease->keys, key) != std::ssize(lease->keys))
                return answered<qint64>(
                    Error{.kind = ErrorKind::Conflict, .detail = QStringLiteral("the lease has other keys")});
            return leases.revoke(lease->id, permit);
        });
}

void V3LockClaim::meet(const std::optional<Error> &error)
{
    const bool isNew = error && m_error ? error->kind != m_error->kind : error || m_error;
    m_error = error;
    if (isNew)
        emit changed();
}

void V3LockClaim::end(State state, std::optional<Error> error)
{
    m_tick.stop();
    m_again.stop();
    m_writing.cancel();
    m_looking.cancel();
    m_watch.reset();
    if (m_keepAlive)
        m_keepAlive->stop();
    if (m_lease != 0 && !m_isReleasing) // so that others need not wait until it expires
        letFinish(revokeLease(), &m_leases);
    if (state == State::Released && m_isOutOfPatience)
        error = Error{.kind = ErrorKind::Timeout,
                      .fate = RequestFate::Answered,
                      .detail = QStringLiteral("the time to wait is over")};
    m_state = state;
    m_error = std::move(error);
    m_isReleasing = false;
    emit changed();
}

std::unique_ptr<LockClaim> V3LeaseLocks::acquire(LockRecipe recipe, const QByteArray &name,
                                                 const LockOptions &options)
{
    auto claim = std::make_unique<V3LockClaim>(m_leases, recipe, name, options);
    m_claims.removeAll(nullptr);
    m_claims.append(claim.get());
    return claim;
}

void V3LeaseLocks::reconnect()
{
    m_claims.removeAll(nullptr);
    for (V3LockClaim *claim : std::as_const(m_claims))
        claim->look();
}

} // namespace etcdscope
