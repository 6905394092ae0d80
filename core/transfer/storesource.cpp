// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/storesource.h"

#include "core/base/async/foreachcall.h"
#include "core/base/async/onworker.h"
#include "core/base/steadytime.h"
#include "core/edit/writes/keyspace.h"
#include "core/keys/query/query.h"
#include "core/store/leases.h"
#include "core/store/salvagedstore.h"
#include "core/transfer/directoryttls.h"

#include <QCryptographicHash>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

using Parts = std::deque<std::shared_ptr<SourcePart>>;

constexpr size_t mostReady = 8; // parts; then the server is held back
constexpr size_t leasesAtOnce = 16;
constexpr size_t remoteLeasesAtOnce = 128;

/// Orders the entries of whole listings, and hands the times to live of directories down to their keys.
Parts partsOfListings(const std::vector<EntryBatch> &listings)
{
    constexpr qsizetype partKeys = 200; // without transactions, each key is a request of its own
    using Listed = std::pair<const EntryBatch *, qsizetype>;
    const auto keyOf = [](const Listed &one) { return one.first->key(one.second); };
    std::vector<Listed> all;
    for (const EntryBatch &listing : listings) {
        for (qsizetype i = 0; i < listing.size(); ++i)
            all.emplace_back(&listing, i);
    }
    std::ranges::stable_sort(all, std::less(), keyOf);
    all.erase(std::ranges::unique(all, std::equal_to(), keyOf).begin(), all.end());

    Parts parts;
    InheritedTtls ttls;
    const qint64 now = steadyNow();
    for (size_t i = 0; i < all.size(); ++i) {
        const QByteArrayView key = keyOf(all[i]);
        const EntryBatch::Item &item = all[i].first->at(all[i].second);
        const qint64 seconds =
            item.expires == 0 ? 0 : std::max<qint64>(1, (item.expires - now + 999) / 1'000);
        if (item.kind == Entry::Kind::Directory && seconds != 0) {
            Entry directory = all[i].first->entry(all[i].second);
            directory.timeToLive = seconds;
            ttls.addDirectory(directory);
        }
        if (item.kind == Entry::Kind::Directory &&
            (key.size() <= 1 || (i + 1 < all.size() && keyOf(all[i + 1]).startsWith(key))))
            continue;
        if (parts.empty() || parts.back()->keys.size() == partKeys)
            parts.push_back(std::make_shared<SourcePart>());
        parts.back()->keys.append(key, all[i].first->value(all[i].second), item);
        ttls.appendSeconds(*parts.back(), seconds);
    }
    return parts;
}

QByteArray stampOfNames(const Parts &parts)
{
    QCryptographicHash hash(QCryptographicHash::Sha256);
    for (const auto &part : parts) {
        for (qsizetype i = 0; i < part->keys.size(); ++i) {
            hash.addData(part->keys.key(i));
            hash.addData("//"); // no name has this in it
        }
    }
    return hash.result();
}

} // namespace

StoreSource::StoreSource(const SourceChoice &choice, KeySpace *keys)
    : m_keys(keys)
    , m_stamp(choice.stamp)
    , m_asksLeases(!choice.namesOnly)
{
    const auto close = [this] {
        m_keys = nullptr;
        fail(TransferFailure::Cause::Closed, {});
    };
    if (!keys) {
        close();
        return;
    }
    connect(keys, &KeySpace::closing, this, close);
    m_facts = {.api = keys->store().api(), .clusterId = keys->feed().clusterId(), .notFound = choice.hidden};
    m_facts.completeness = keys->store().features().completeness;
    if (const auto *const salvaged = dynamic_cast<const SalvagedStore *>(&keys->store()))
        m_facts.isPositionKnown = salvaged->reportsTrueRevisionAt(choice.at);
    m_readsValues = !choice.namesOnly || readsValues(Query(choice.query), keys->store().features());
    const KeyRanges ranges = choice.ranges.within(keys->feed().ranges());
    m_facts.unread = choice.ranges.minus(ranges);
    if (!keys->store().features().pages) {
        std::vector<KeyRange> listed(ranges.begin(), ranges.end());
        for (const QByteArray &path : choice.hidden) {
            const QByteArray directory = path.endsWith('/') ? path : path + '/';
            if (ranges.contains(path))
                listed.insert(listed.end(),
                              {KeyRange::single(directory.chopped(1)), KeyRange::prefix(directory)});
        }
        listWhole(std::move(listed));
    } else if (choice.at.isValid() || ranges.isEmpty()) {
        scan(ranges, choice.at);
    } else {
        const QByteArray &first = ranges.front().begin;
        m_work = withoutValue(keys->store().get(first.isEmpty() ? successorOf(first) : first),
                              [this](const ReadResult &read) { m_facts.position = read.position; });
        m_work.then(this, [this, ranges](const Result<void> &read) {
            read ? scan(ranges, m_facts.position) : fail(TransferFailure::Cause::Source, read.error());
        });
    }
}

StoreSource::~StoreSource() = default;

void StoreSource::scan(const KeyRanges &ranges, Position at)
{
    m_facts.position = at;
    m_scan =
        std::make_unique<RangeScan>(m_keys->store(), m_keys->index(), RangeScan::Consistency::OnePosition);
    m_scan->setKeysOnly(!m_readsValues);
    // The consumer may destroy this source, so it is never answered inside a signal of the scan.
    const auto answerSoon = [this] {
        QMetaObject::invokeMethod(this, &StoreSource::answer, Qt::QueuedConnection);
    };
    connect(m_scan.get(), &RangeScan::received, this, [this, answerSoon](EntryBatch &batch) {
        const auto part = std::make_shared<SourcePart>();
        part->keys.swap(batch);
        m_early[part->keys.key(0).toByteArray()] = part;
        answerSoon();
    });
    connect(m_scan.get(), &RangeScan::finished, this, [this, answerSoon](const std::optional<Error> &error) {
        m_isRead = !error;
        m_hasFailed = error.has_value();
        m_failure = {.error = error.value_or(Error())};
        answerSoon();
    });
    m_scan->start(ranges, at);
}

void StoreSource::listWhole(std::vector<KeyRange> ranges)
{
    if (ranges.empty()) {
        using Sorted = std::pair<Parts, QByteArray>;
        const auto sort = [listed = std::make_shared<const std::vector<EntryBatch>>(std::move(m_listed))] {
            const Parts parts = partsOfListings(*listed);
            return Sorted(parts, stampOfNames(parts));
        };
        m_work = withoutValue(onWorker<Sorted>(this, sort),
                              [this](const Sorted &sorted) { std::tie(m_ready, m_facts.stamp) = sorted; });
        return m_work.then(this, [this](const Result<void> &) {
            if (!m_stamp.isEmpty() && m_stamp != m_facts.stamp)
                return fail(TransferFailure::Cause::Changed, {});
            m_isRead = true;
            answer();
        });
    }
    m_listing = m_keys->store().list({.range = ranges.back()});
    ranges.pop_back();
    connect(
        m_listing.get(), &Listing::finished, this,
        [this, ranges](const std::optional<Error> &error) {
            if (m_hasFailed)
                return;
            if (error)
                return fail(TransferFailure::Cause::Source, *error);
            if (!m_facts.position.isValid())
                m_facts.position = m_listing->position();
            if (const EntryBatch &found = m_listing->pending(); found.size() > 0)
                m_facts.notFound.removeIf([first = found.key(0)](const QByteArray &path) {
                    return first == path || first.startsWith(path.endsWith('/') ? path : path + '/');
                });
            m_listed.emplace_back().swap(m_listing->pending());
            m_listing.reset();
            listWhole(ranges);
        },
        Qt::QueuedConnection);
}

Call<SharedPart> StoreSource::next()
{
    Call<SharedPart> call = m_asked.emplace().call();
    answer();
    return call;
}

void StoreSource::answer()
{
    if (m_scan && !m_hasFailed) {
        const std::optional<QByteArray> missing = m_scan->firstMissing();
        while (!m_early.empty() && (!missing || m_early.begin()->first < *missing))
            m_ready.push_back(m_early.extract(m_early.begin()).mapped());
        m_scan->setPaused(m_ready.size() >= mostReady);
    }
    if (!m_asked || m_work.isActive())
        return;
    if (m_hasFailed)
        return std::exchange(m_asked, std::nullopt)->finish(m_failure.error);
    if (m_ready.empty())
        return m_isRead ? std::exchange(m_asked, std::nullopt)->finish(SharedPart()) : void();

    const std::shared_ptr<SourcePart> part = m_ready.front();
    std::vector<qint64> unknown;
    part->mayLackLeases = m_facts.completeness != Completeness::Complete;
    part->seconds.resize(size_t(part->keys.size()));
    for (qsizetype i = 0; m_asksLeases && i < part->keys.size(); ++i) {
        const qint64 lease = part->keys.at(i).lease.stored();
        if (lease != 0 && !m_leases.contains(lease)) {
            m_leases[lease] = SourcePart::ended;
            unknown.push_back(lease);
        }
        if (lease != 0)
            part->seconds[size_t(i)] = m_leases[lease];
    }
    if (!unknown.empty() && m_keys->leases())
        return askLeases(unknown);
    m_ready.pop_front();
    std::exchange(m_asked, std::nullopt)->finish(SharedPart(part));
}

void StoreSource::askLeases(const std::vector<qint64> &leases)
{
    const size_t atOnce = m_keys->store().linkSpeed().isRemote ? remoteLeasesAtOnce : leasesAtOnce;
    m_work = forEachCall(leases.size(), atOnce, this, [this, leases](size_t i) {
        return withoutValue(m_keys->leases()->state(leases[i], false),
                            [this, id = leases[i]](const LeaseState &lease) {
                                if (lease.exists())
                                    m_leases[id] = lease.granted;
                            });
    });
    m_work.then(this, [this](const Result<void> &asked) {
        asked ? answer() : fail(TransferFailure::Cause::Source, asked.error());
    });
}

void StoreSource::fail(TransferFailure::Cause cause, const Error &error)
{
    m_failure = {cause, error};
    m_hasFailed = true;
    m_work.cancel();
    m_scan.reset();
    m_listing.reset();
    QMetaObject::invokeMethod(this, &StoreSource::answer, Qt::QueuedConnection);
}

} // namespace etcdscope
