// SPDX-License-Identifier: Apache-2.0
#include "core/kubernetes/objectcheck.h"

#include "core/base/async/onworker.h"
#include "core/edit/writes/keyspace.h"
#include "core/kubernetes/objectjudge.h"
#include "core/kubernetes/objecttally.h"
#include "core/values/kubernetes/knownkeys.h"

#include <QDateTime>
#include <QThread>

#include <algorithm>
#include <utility>
#include <vector>

namespace etcdscope {

QByteArray objectCheckId(ObjectFault fault)
{
    static constexpr std::array<const char *, objectFaultCount> ids{
        "undecodable", "wrong-kind", "invalid-quantity", "not-decryptable", "removed-version",
        "misnamed",    "stuck",      "missing-namespace"};
    return QByteArray("kubernetes-") + ids.at(size_t(fault));
}

ObjectCheck::ObjectCheck(KeySpace &keys, const Options &options)
    : ObjectCheck(Source{[&keys](const KeyRanges &ranges, Position at) {
                             return KeySource::open({.ranges = ranges, .at = at}, &keys);
                         },
                         keys.feed().ranges(),
                         keys.store().features().completeness != Completeness::Complete},
                  options)
{
    for (const QByteArray &prefix : options.prefixes)
        m_expected += estimatedKeys(keys, prefix);
    connect(&keys, &KeySpace::closing, this, [this] {
        if (isActive())
            fail({TransferFailure::Cause::Closed});
    });
}

ObjectCheck::ObjectCheck(const Source &source, const Options &options)
    : Job(Type::ObjectCheck, State::Running)
    , m_keys(source)
    , m_context(std::make_shared<CheckContext>(
          CheckContext{.prefixes = options.prefixes,
                       .encryptionKeys = options.encryptionKeys,
                       .stuckBefore = (options.now != 0 ? options.now : QDateTime::currentSecsSinceEpoch()) -
                                      stuckAfterSeconds,
                       .limits = {.stop = m_stopSource.token()}}))
    , m_tally(std::make_unique<ObjectTally>())
{
    std::vector<KeyRange> all;
    std::vector<KeyRange> containers;
    for (const QByteArray &prefix : options.prefixes) {
        all.push_back(KeyRange::prefix(prefix));
        containers.push_back(KeyRange::prefix(namespacesOf(prefix)));
        containers.push_back(KeyRange::prefix(definitionsOf(prefix)));
    }
    const KeyRanges wanted(std::move(all));
    m_readable = wanted.within(source.readable);
    m_unread = wanted.minus(m_readable);
    // Read the Namespaces and CRDs first. A worker can then check each other object's namespace at once, and
    // need not keep the object.
    m_containers = m_readable.within(KeyRanges(std::move(containers)));
    open(m_containers);
}

ObjectCheck::~ObjectCheck() = default;

void ObjectCheck::stop()
{
    if (isActive())
        end(State::Stopped);
}

void ObjectCheck::open(const KeyRanges &ranges)
{
    m_source = m_keys.open(ranges, m_at);
    m_isRead = false;
    readNextPart();
}

void ObjectCheck::readNextPart()
{
    const auto maxTurns = size_t(std::clamp(QThread::idealThreadCount(), 2, 4));
    if (m_isRead || m_reading.isActive() || m_turns.size() >= maxTurns)
        return;
    m_reading = m_source->next();
    m_reading.then(this, [this](const Result<SharedPart> &part) {
        if (!part)
            return fail(m_source->failure());
        m_at = m_source->facts().position;
        m_isRead = !*part;
        if (*part)
            checkPartOnWorker(*part);
        mergeFinishedParts();
    });
}

void ObjectCheck::checkPartOnWorker(const SharedPart &part)
{
    const auto work = [part, context = std::shared_ptr<const CheckContext>(m_context)] {
        auto tally = std::make_shared<ObjectTally>();
        tally->add(part->keys, *context);
        return tally;
    };
    Turn &turn = m_turns.emplace_back(); // the reference stays valid, because m_turns is a deque
    turn.keys = part->keys.size();
    turn.work = onWorker(this, work, [this, &turn](std::shared_ptr<ObjectTally> tally) {
        turn.tally = std::move(tally);
        mergeFinishedParts();
    });
}

void ObjectCheck::mergeFinishedParts()
{
    for (; !m_turns.empty() && m_turns.front().tally; m_turns.pop_front()) {
        m_tally->append(*m_turns.front().tally);
        m_judged += m_turns.front().keys;
    }
    if (!m_isRead || !m_turns.empty())
        return readNextPart();
    if (std::exchange(m_hasContainers, true))
        return end(State::Finished);
    copyNamespacesAndCrdsToContext();
    open(m_readable.minus(m_containers));
}

void ObjectCheck::copyNamespacesAndCrdsToContext()
{
    const QHash<QByteArray, bool> &found = m_context->containers = m_tally->namespaceAndCrdKeys();
    m_context->definedVersions = m_tally->definedVersions();
    // Do not check for missing Namespaces in a damaged database: they may have been lost with the damage.
    if (m_keys.isSalvaged)
        return;
    for (const QByteArray &prefix : std::as_const(m_context->prefixes)) {
        const QByteArray folder = namespacesOf(prefix);
        const auto isInFolder = [&folder](const QByteArray &key) { return key.startsWith(folder); };
        if (m_containers.covers(KeyRange::prefix(folder)) &&
            std::any_of(found.keyBegin(), found.keyEnd(), isInFolder))
            m_context->knownNamespaces += folder;
    }
}

void ObjectCheck::fail(const TransferFailure &failure)
{
    m_failure = failure;
    end(State::Failed);
}

void ObjectCheck::end(State state)
{
    m_stopSource.stop();
    m_reading.cancel();
    m_turns.clear();
    m_source.reset();
    m_report =
        m_tally->report(*m_context, state == State::Finished && m_unread.isEmpty() && !m_keys.isSalvaged);
    m_report.at = m_at;
    m_report.unread = m_unread;
    setState(state);
}

} // namespace etcdscope
