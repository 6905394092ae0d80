// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/pairing.h"

#include "core/base/async/foreachcall.h"
#include "core/base/utf8.h"
#include "core/edit/writes/keyspace.h"
#include "core/store/leases.h"
#include "core/store/readsteps.h"

#include <algorithm>
#include <set>
#include <utility>

namespace etcdscope {

namespace {

bool fitsStore(const KeyPair &pair, const StoreFeatures &features)
{
    const QByteArray &name = pair.name;
    if (name.isEmpty())
        return false;
    if (!features.binaryKeysAndValues &&
        (firstInvalidUtf8(name) >= 0 || firstInvalidUtf8(pair.source.value) >= 0))
        return false;
    if (!features.explicitDirectories)
        return true;
    // The server would clean such a path, and write another key.
    const bool isDirectory = pair.source.kind == Entry::Kind::Directory;
    const QByteArray path = isDirectory ? name : name + '/';
    return name.size() > 1 && path.startsWith('/') && path.endsWith('/') && !path.contains("//") &&
           !path.contains("/./") && !path.contains("/../");
}

/// `seconds` includes the TTLs of the directories above the key.
KeyPair::Sort sortOf(const KeyPair &pair, qint64 seconds, const StoreFeatures &features)
{
    using enum KeyPair::Sort;
    if (pair.source.kind == Entry::Kind::Directory && !features.explicitDirectories)
        return Directory;
    if (seconds <= 0)
        return seconds == 0 ? Plain : Ended;
    return pair.seconds == 0 ? InExpiringDirectory : Expiring;
}

bool hasOtherExpiry(const KeyPair &pair, const StoreFeatures &destination)
{
    // Exports up to release 1.5.0 have the TTL of a v2 directory on its keys, so a file proves no difference.
    if (destination.explicitDirectories && pair.seconds > 0 && pair.source.lease == 0 &&
        !pair.source.timeToLive)
        return false;
    return expiriesDiffer(pair.seconds, pair.thereSeconds, pair.source.lease != 0 && pair.there->lease != 0);
}

} // namespace

bool expiriesDiffer(qint64 seconds, qint64 otherSeconds, bool areBothLeased)
{
    return areBothLeased ? seconds > 0 && otherSeconds > 0 && seconds != otherSeconds
                         : (seconds != 0) != (otherSeconds != 0);
}

Pairing::Pairing(std::unique_ptr<KeySource> source, KeySpace &destination, Mapping mapping, qint64 skipped,
                 Position at)
    : m_source(std::move(source))
    , m_destination(&destination)
    , m_mapping(std::move(mapping))
    , m_skipped(skipped)
    , m_at(at)
{
    connect(&destination, &KeySpace::closing, this, &Pairing::close);
}

Pairing::~Pairing() = default;

void Pairing::close()
{
    m_destination = nullptr;
    m_starting.cancel();
    m_reading.cancel();
    m_lookingUp.cancel();
    m_askingLeases.cancel();
    QMetaObject::invokeMethod(
        this, [this] { emit failed({TransferFailure::Cause::Closed}); }, Qt::QueuedConnection);
}

void Pairing::next()
{
    if (!m_destination)
        return;
    if (m_startedAt.isValid())
        return readPart();
    m_starting =
        withoutValue(m_destination->store().get(m_destination->feed().readableKey(), {.needsQuorum = true}),
                     [this](const ReadResult &read) { m_startedAt = read.position; });
    m_starting.then(this, [this](const Result<void> &read) {
        if (read)
            readPart();
        else
            emit failed({TransferFailure::Cause::Destination, read.error()});
    });
}

void Pairing::readPart()
{
    m_reading = m_source->next();
    m_reading.then(this, [this](const Result<SharedPart> &part) {
        if (!part)
            return emit failed(TransferFailure(m_source->failure()));
        const SourceFacts &facts = m_source->facts();
        const bool isSameHistory = facts.clusterId != 0 && facts.position.isValid() &&
                                   facts.clusterId == m_destination->feed().clusterId() &&
                                   facts.api == m_destination->store().api();
        if (!m_mapping.unchangedSince.isValid())
            m_mapping.unchangedSince = isSameHistory ? std::min(facts.position, m_startedAt) : m_startedAt;
        m_mapping.knowsConflicts |= isSameHistory && m_mapping.unchangedSince <= facts.position;
        if (*part)
            pair(**part);
        else
            emit ended();
    });
}

void Pairing::pair(const SourcePart &part)
{
    const StoreFeatures features = m_destination->store().features();
    const auto pairs = std::make_shared<std::vector<KeyPair>>();
    std::vector<QByteArray> names;
    m_leftOut = part.leftOut;
    pairs->reserve(size_t(part.keys.size()));
    for (qsizetype i = 0; i < part.keys.size(); ++i) {
        const bool wasPassed = m_passed++ < m_skipped;
        if ((wasPassed && !m_pairsSkipped) || !part.keys.key(i).startsWith(m_mapping.from))
            continue;
        qint64 seconds = part.seconds[size_t(i)];
        if (features.explicitDirectories) {
            seconds = part.ownSecondsOf(i);
            for (KeyPair &directory : pairsOfTtlOwners(part, i, wasPassed)) {
                names.push_back(directory.name);
                pairs->push_back(std::move(directory));
            }
        }
        KeyPair &pair = pairs->emplace_back(KeyPair{part.keys.entry(i), seconds});
        pair.name = mappedName(pair.source.key);
        if (part.keys.at(i).expires != 0)
            pair.source.timeToLive = pair.seconds;
        pair.wasPassed = wasPassed;
        pair.keepsValue = std::ranges::binary_search(part.withoutValue, i); // until judge() knows better
        pair.sort = sortOf(pair, part.seconds[size_t(i)], features);
        if (fitsStore(pair, features))
            names.push_back(pair.name);
        else
            pair.standing = KeyPair::Standing::Unfit;
    }
    m_lookingUp = lookUp(std::move(names));
    m_lookingUp.then(this, [this, pairs](Result<std::vector<Entry>> found) {
        if (!found)
            return emit failed({TransferFailure::Cause::Destination, found.error()});
        const auto entries = std::make_shared<std::vector<Entry>>(std::move(*found));
        m_askingLeases = askLeases(*entries);
        m_askingLeases.then(this, [this, pairs, entries](const Result<void> &asked) {
            if (!asked)
                return emit failed({TransferFailure::Cause::Destination, asked.error()});
            judge(*pairs, *entries);
            emit paired(*pairs);
        });
    });
}

QByteArray Pairing::mappedName(const QByteArray &key) const
{
    return m_mapping.from == m_mapping.to ? key : m_mapping.to + key.sliced(m_mapping.from.size());
}

/// A directory is no part of the copy if it lies above the prefix, or if its new name is no directory.
std::vector<KeyPair> Pairing::pairsOfTtlOwners(const SourcePart &part, qsizetype i, bool wasPassed)
{
    std::vector<KeyPair> pairs;
    for (const Entry &directory : m_ttlOwners.takeDirectoriesAbove(part, i)) {
        if (!directory.key.startsWith(m_mapping.from))
            continue;
        const StoreFeatures features = m_destination->store().features();
        KeyPair pair{.source = directory,
                     .seconds = directory.timeToLive.value_or(0),
                     .name = mappedName(directory.key),
                     .wasPassed = wasPassed,
                     .isTtlOwner = true};
        pair.sort = sortOf(pair, directory.timeToLive.value_or(part.seconds[size_t(i)]), features);
        if (fitsStore(pair, features))
            pairs.push_back(std::move(pair));
    }
    return pairs;
}

Call<void> Pairing::askLeases(const std::vector<Entry> &found)
{
    constexpr size_t atOnce = 16;
    std::set<qint64> unknown;
    for (const Entry &entry : found) {
        if (entry.lease != 0 && m_destination->leases() && !m_granted.contains(entry.lease.stored()))
            unknown.insert(entry.lease.stored());
    }
    return forEachCall(
        unknown.size(), atOnce, this, [this, ids = std::vector(unknown.begin(), unknown.end())](size_t i) {
            return withoutValue(m_destination->leases()->state(ids[i], false),
                                [this, id = ids[i]](const LeaseState &lease) {
                                    m_granted[id] = lease.exists() ? lease.granted : SourcePart::ended;
                                });
        });
}

/// An index that is up to date knows which keys do not exist, so a copy into an empty place reads nothing.
Call<std::vector<Entry>> Pairing::lookUp(std::vector<QByteArray> names) const
{
    const LiveFeed &feed = m_destination->feed();
    KeyStore &store = m_destination->store();
    std::ranges::sort(names);
    names.erase(std::ranges::unique(names).begin(), names.end());
    const bool hasAll = feed.state() == LiveFeed::State::Live && feed.isComplete();
    if (hasAll && (m_at.isValid() ? feed.position() == m_at : feed.position() >= m_startedAt)) {
        std::erase_if(names, [&, hides = store.features().hiddenKeys](const QByteArray &name) {
            const bool isListed =
                feed.ranges().contains(name) && !(hides && (name.contains("/_") || name.endsWith('/')));
            return isListed && !m_destination->index().find(name);
        });
    }
    if (hasAll && store.features().transactions && isDense(names))
        return readSteps(store,
                         {{.range = KeyRange::span(names.front(), successorOf(names.back())), .at = m_at}},
                         DeniedKeys::Fail);
    return readKeys(store, names, m_at, DeniedKeys::Fail);
}

/// Whether one range is cheaper than single keys: it has few others, and the user may read it.
bool Pairing::isDense(const std::vector<QByteArray> &names) const
{
    if (names.size() < 16 ||
        !m_destination->feed().ranges().covers(KeyRange::span(names.front(), successorOf(names.back()))))
        return false;
    qsizetype room = qsizetype(names.size() * 5 / 4);
    m_destination->index().visit(names.front(), [&](QByteArrayView key, const KeyIndex::Row &) {
        return key <= QByteArrayView(names.back()) && --room >= 0;
    });
    return room >= 0;
}

void Pairing::judge(std::vector<KeyPair> &pairs, const std::vector<Entry> &found) const
{
    using enum KeyPair::Standing;
    for (KeyPair &pair : pairs) {
        const auto there = std::ranges::lower_bound(found, pair.name, {}, &Entry::key);
        const bool exists = pair.standing != Unfit && there != found.end() && there->key == pair.name;
        pair.keepsValue = pair.keepsValue && exists && !there->value.isEmpty();
        if (!exists)
            continue;
        pair.there = *there;
        const auto granted = m_granted.find(there->lease.stored());
        pair.thereSeconds = there->lease == 0            ? there->timeToLive.value_or(0)
                            : granted == m_granted.end() ? SourcePart::ended
                                                         : granted->second;
        if (pair.keepsValue) {
            pair.standing = Same;
            continue;
        }
        pair.hasOtherExpiry = hasOtherExpiry(pair, m_destination->store().features());
        const bool isSameValue = there->value == pair.source.value;
        const bool onlySourceExpires = isSameValue && pair.hasOtherExpiry && pair.thereSeconds == 0;
        if (onlySourceExpires && pair.sort == KeyPair::Sort::Expiring && !m_ignoresSourceExpiry)
            pair.sort = KeyPair::Sort::OnlyExpiry;
        pair.standing = isSameValue && (!pair.hasOtherExpiry ||
                                        (onlySourceExpires && pair.sort != KeyPair::Sort::OnlyExpiry))
                            ? Same
                        : there->modRevision > m_mapping.unchangedSince.value ? Conflicting
                                                                              : Changed;
        if (pair.standing != Same && there->kind == Entry::Kind::Directory)
            pair.sort = KeyPair::Sort::ExistingDirectory;
    }
}

} // namespace etcdscope
