// SPDX-License-Identifier: Apache-2.0
#include "core/client/v2/v2locks.h"

#include "core/base/async/chained.h"
#include "core/client/v2/v2lockclaim.h"
#include "core/client/v2/v2lockqueue.h"
#include "core/client/v2/v2lockwatch.h"

namespace etcdscope {

namespace {

Position positionOf(const v2::KeysAnswer &answer)
{
    return {answer.headers.etcdIndex};
}

/// Whether to look for the key after a delete that failed. After a timeout or without a leader this is done
/// even if Error::mayHaveHappened() is false: somebody else may have removed the key, which is as good.
bool isWorthALook(const Error &error)
{
    return error.mayHaveHappened() || error.kind == ErrorKind::Timeout ||
           error.kind == ErrorKind::Unavailable;
}

QByteArray withoutLeadingSlash(const QByteArray &name)
{
    return name.startsWith('/') ? name.sliced(1) : name;
}

/// Below a prefix that somebody has typed, there may be any other keys.
bool isOfPythonEtcd(const LockQueue &queue)
{
    return std::ranges::all_of(queue.contenders, [](const Contender &one) {
        return hasShapeOf(LockRecipe::InOrderLock, one.key, 0) && one.token.size() == 32 &&
               QByteArray::fromHex(one.token).toHex() == one.token;
    });
}

} // namespace

V2Locks::V2Locks(v2::KeysApi keys, QByteArray prefix)
    : m_keys(std::move(keys))
    , m_prefix(std::move(prefix))
{
}

V2Locks::~V2Locks() = default;

Locks *V2Locks::candidacies()
{
    if (!m_candidacies)
        m_candidacies = std::make_unique<V2Locks>(m_keys, electionPrefix());
    return m_candidacies.get();
}

Call<std::vector<LockQueue>> V2Locks::all()
{
    return m_keys.get(m_prefix, {.recursive = true, .wantAbsence = true, .isAutomatic = true})
        .transform([prefix = m_prefix](const Result<v2::KeysAnswer> &answer) {
            using Queues = std::vector<LockQueue>;
            if (!answer)
                return Result<Queues>(answer.error());
            Queues queues = queuesOf(answer->node, prefix, positionOf(*answer));
            if (prefix != defaultPrefix() && prefix != electionPrefix())
                std::erase_if(queues, std::not_fn(isOfPythonEtcd));
            return Result<Queues>(std::move(queues));
        });
}

Call<LockQueue> V2Locks::queue(const QByteArray &name)
{
    return m_keys.get(place(name), {.wantAbsence = true})
        .transform([name](const Result<v2::KeysAnswer> &answer) {
            return answer ? Result<LockQueue>(queueOf(answer->node, name, positionOf(*answer)))
                          : Result<LockQueue>(answer.error());
        });
}

std::unique_ptr<LockClaim> V2Locks::acquire(const QByteArray &name, const LockOptions &options)
{
    // What begins with '_' is hidden from those who watch a directory above.
    const bool isHidden = name.startsWith('_') || name.contains("/_");
    return std::make_unique<V2LockClaim>(m_keys, feed(isHidden ? place(name) : m_prefix), place(name),
                                         withoutLeadingSlash(name), options);
}

Call<Position> V2Locks::remove(const Contender &contender)
{
    v2::RemoveOptions options;
    options.previousIndex = contender.modRevision;
    return chained<Position>(
        m_keys.remove(contender.key, options), &m_context,
        [this, key = contender.key](const Result<v2::KeysAnswer> &removed) {
            if (removed)
                return answered<Position>(positionOf(*removed));
            if (!isWorthALook(removed.error()))
                return answered<Position>(removed.error());
            // An in-order key is never made twice. If it is gone, this call or somebody else has removed it.
            return m_keys.get(key, v2::quorumRead(CallOrigin::FollowUp))
                .transform([error = removed.error()](const Result<v2::KeysAnswer> &read) {
                    return read && read->isAbsent ? Result<Position>(positionOf(*read))
                                                  : Result<Position>(error);
                });
        });
}

std::unique_ptr<LockWatch> V2Locks::watch()
{
    auto watch = std::make_unique<LockWatch>();
    const std::shared_ptr<V2LockFeed> shared = feed(m_prefix);
    QObject::connect(shared.get(), &V2LockFeed::happened, watch.get(), &LockWatch::changed);
    QObject::connect(watch.get(), &QObject::destroyed, watch.get(), [shared] {}); // keeps the feed alive
    return watch;
}

std::shared_ptr<V2LockFeed> V2Locks::feed(const QByteArray &directory)
{
    std::erase_if(m_feeds, [](const auto &each) { return each.second.expired(); });
    std::shared_ptr<V2LockFeed> feed = m_feeds[directory].lock();
    if (!feed) {
        feed = V2LockFeed::make(m_keys, directory);
        m_feeds[directory] = feed;
    }
    return feed;
}

void V2Locks::reconnect()
{
    for (const auto &[directory, each] : m_feeds) {
        if (const auto feed = each.lock())
            feed->reconnect();
    }
    if (m_candidacies)
        m_candidacies->reconnect();
}

QString V2Locks::nameProblem(const QByteArray &name) const
{
    if (name.isEmpty())
        return QStringLiteral("empty");
    if (name.endsWith('/'))
        return QStringLiteral("ends with '/'");
    return v2::KeysApi::keyProblem(place(name));
}

QByteArray V2Locks::place(const QByteArray &name) const
{
    return name.isEmpty() ? m_prefix : m_prefix + '/' + withoutLeadingSlash(name);
}

LockRecipe V2Locks::recipe() const
{
    return m_prefix == electionPrefix() ? LockRecipe::InOrderElection : LockRecipe::InOrderLock;
}

std::unique_ptr<Locks> V2Locks::below(const QByteArray &prefix) const
{
    const QByteArray directory = '/' + withoutLeadingSlash(prefix.endsWith('/') ? prefix.chopped(1) : prefix);
    return directory != "/" && v2::KeysApi::keyProblem(directory).isEmpty()
               ? std::make_unique<V2Locks>(m_keys, directory)
               : nullptr;
}

} // namespace etcdscope
