// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/store/entry.h"
#include "core/store/lockrecipe.h"

#include <QByteArray>
#include <QObject>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

/// A client that holds a lock or waits for it.
struct Contender
{
    QByteArray key;
    QByteArray token; ///< the value of `key`, which identifies the client
    qint64 createRevision = 0;
    qint64 modRevision = 0;
    std::optional<qint64> timeToLive = {}; ///< seconds left at the time of reading; absent = until released
    qint64 lease = 0; ///< if not 0, the key ends with this lease, and `timeToLive` is absent
    /// The key is no client of this lock, but lies below its name. LockRecipe::Etcd waits for such a key too.
    bool isForeign = false;
    /// What a Kubernetes lease says, in milliseconds since 1970 by its holder's clock; 0 = not said. Its
    /// `timeToLive` counts from `renewTime`.
    qint64 acquireTime = 0;
    qint64 renewTime = 0;
};

struct LockQueue
{
    QByteArray name;
    std::vector<Contender> contenders; ///< the first one holds the lock, the others wait in this order
    Position position = {};
};

struct LockOptions
{
    std::optional<qint64> timeToLive = 60; ///< seconds; absent = until released, even if this program dies
    int patience = 0;                      ///< how long to wait for the lock, in milliseconds; 0 = no limit
    bool renewing = true;                  ///< renew the time to live as long as the claim exists
    QByteArray token = {}; ///< identifies the claim; a place that has it is taken over; empty = a new one
};

/// An attempt to get a lock, and then the lock. The caller owns the claim. Destroying it does not release the
/// lock: its key remains until its time to live ends.
///
/// - State::Held is certain. If no renewal was answered for a whole time to live, the claim becomes Lost
///   here, perhaps before the server deletes the key.
/// - A renewal never creates the key again.
/// - A claim that was made while writing was allowed goes on in a read-only session (see CallPermit): it is
///   renewed, and it can be released.
class LockClaim : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LockClaim)

public:
    enum class State {
        Waiting, ///< others are first, see ahead()
        Held,
        Lost,     ///< after Waiting or Held: the key expired, was deleted by somebody, or may be gone
        Released, ///< by release(), or because LockOptions::patience was over (error(): Timeout)
        Failed,   ///< see error(); if its fate is MaybeSent, the key may exist or still appear
    };
    Q_ENUM(State)

    LockClaim(QByteArray name, LockOptions options)
        : m_name(std::move(name))
        , m_options(std::move(options))
    {
    }

    [[nodiscard]] QByteArray name() const { return m_name; }
    [[nodiscard]] State state() const { return m_state; }
    [[nodiscard]] int ahead() const { return m_ahead; } ///< how many others are first, while Waiting
    [[nodiscard]] virtual QByteArray key() const = 0;   ///< the claim's own key; empty until it is written
    [[nodiscard]] QByteArray token() const { return m_options.token; }
    /// In seconds; absent = until released.
    [[nodiscard]] std::optional<qint64> timeToLive() const { return m_options.timeToLive; }
    /// Why the claim has Failed, or the error of the last call, which is being repeated.
    [[nodiscard]] const std::optional<Error> &error() const { return m_error; }
    /// The claim is being released or is giving up, but this is not confirmed yet.
    [[nodiscard]] bool isReleasing() const { return m_isReleasing; }
    virtual void renew() = 0;   ///< restores the full time to live now
    virtual void release() = 0; ///< releases the lock, or stops waiting for it
    /// Changes the value of the claim's key while it is Held, as the leader of an election does. Conflict if
    /// it is not held. Only LockRecipe::Etcd can do this.
    [[nodiscard]] virtual Call<Position> proclaim(const QByteArray &)
    {
        return answered<Position>(Error{.kind = ErrorKind::Unsupported});
    }

signals:
    void changed(); ///< the result of any function above has changed

protected:
    [[nodiscard]] bool hasEnded() const { return m_state != State::Waiting && m_state != State::Held; }

    const QByteArray m_name;
    LockOptions m_options;
    State m_state = State::Waiting;
    int m_ahead = 0;
    std::optional<Error> m_error;
    bool m_isReleasing = false;
};

/// Reports when somebody takes, releases or waits for a lock. The caller owns the watch, and destroying it
/// ends it. It may leave out renewals.
class LockWatch : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LockWatch)

public:
    explicit LockWatch(QObject *parent = nullptr)
        : QObject(parent)
    {
    }

signals:
    /// Read the locks again. Also emitted when the watch may have missed something.
    void changed();
};

/// The locks of one recipe in one key space.
class Locks
{
public:
    virtual ~Locks() = default;

    [[nodiscard]] virtual LockRecipe recipe() const = 0;
    /// Returns the queues of all locks that somebody holds or waits for, by name.
    [[nodiscard]] virtual Call<std::vector<LockQueue>> all() = 0;
    [[nodiscard]] virtual std::unique_ptr<LockClaim> acquire(const QByteArray &name,
                                                             const LockOptions &options) = 0;
    /// Deletes a contender's key if it has not changed since it was read, so that the contender loses its
    /// lock or its place. Otherwise ErrorKind::Conflict.
    [[nodiscard]] virtual Call<Position> remove(const Contender &contender) = 0;
    [[nodiscard]] virtual std::unique_ptr<LockWatch> watch() = 0;
    /// Call this when connections may be broken (silence, sleep, another endpoint). Claims and watches, those
    /// of candidacies() too, connect again and read the locks again.
    virtual void reconnect() = 0;
    /// Returns why a lock cannot have this name (technical text); empty when it can.
    [[nodiscard]] virtual QString nameProblem(const QByteArray &name) const = 0;
    /// Returns the key of the directory that contains the lock's queue. For an empty name, the directory of
    /// all locks.
    [[nodiscard]] virtual QByteArray place(const QByteArray &name) const = 0;
    /// The queues of candidates in elections. They have the layout of locks, and the holder is the leader.
    /// Null when the key space has no elections. Owned by this object.
    [[nodiscard]] virtual Locks *candidacies() { return nullptr; }
    /// Returns the locks of the same recipe below another prefix, such as "/my/locks". Null if the recipe has
    /// no such choice.
    [[nodiscard]] virtual std::unique_ptr<Locks> below(const QByteArray &) const { return nullptr; }
};

/// Takes locks that are made of keys with leases. They can lie anywhere, so the store cannot list them:
/// IndexedLocks finds them among the loaded keys.
class LeaseLocks
{
public:
    virtual ~LeaseLocks() = default;

    /// `recipe` is Etcd or SingleKey. The claim gets a lease of its own, so `options` need a time to live.
    /// With Etcd, a token makes the claim a candidate in an election. The claim must not outlive this object.
    [[nodiscard]] virtual std::unique_ptr<LockClaim> acquire(LockRecipe recipe, const QByteArray &name,
                                                             const LockOptions &options) = 0;
    /// As Locks::reconnect().
    virtual void reconnect() = 0;
};

} // namespace etcdscope
