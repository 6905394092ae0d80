// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/usage/writerates.h"

#include "core/analysis/usage/deletedledger.h"
#include "core/analysis/usage/writecounters.h"
#include "core/keys/index/keytree.h"

#include <QByteArrayView>
#include <QHashFunctions>
#include <QtNumeric>

#include <algorithm>
#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

namespace etcdscope {

namespace {

constexpr size_t keyCounters = 4'096;
constexpr size_t folderCounters = 2'048;
constexpr qsizetype longestCountedName = 1'024;
constexpr int deepestCountedFolder = 16;
constexpr qint64 rateMinute = 60'000;
// Rates are averaged over at least this many ms, or one write in the first ms would be 1,000 per second.
constexpr qint64 shortestRateTime = 1'000;

quint64 hashWithPiece(quint64 hash, QByteArrayView piece)
{
    hash ^= std::hash<std::string_view>()({piece.data(), size_t(piece.size())});
    hash *= 0x9e3779b97f4a7c15U;
    return hash ^ (hash >> 29);
}

WriteRate::Rates perSecond(const WriteCount &count, qint64 milliseconds)
{
    const double seconds = double(std::max(milliseconds, shortestRateTime)) / 1'000;
    return {count.writes / seconds, count.deletes / seconds, double(count.bytes) / seconds};
}

enum class PutEffect { NewValue, SameValue, Unknown };

/// Compares a put with the previous one to the same key, and stores it in the key's `facts` for the next.
PutEffect compareWithLastPut(WriteCounter::Facts &facts, const EntryBatch::Item &item, QByteArrayView value)
{
    const size_t hash = qHash(value, item.cutBytes);
    const bool hasSeenPrevious = facts.version > 0 && item.version == facts.version + 1;
    const bool looksSame = hash == facts.valueHash;
    facts.version = item.version;
    facts.valueHash = hash;
    if (item.version == 1 || (hasSeenPrevious && !looksSame))
        return PutEffect::NewValue;
    return hasSeenPrevious && item.cutBytes == 0 ? PutEffect::SameValue : PutEffect::Unknown;
}

struct RecentWrites
{
    const WriteCounter *counter = nullptr;
    bool isFolder = false;
    qint64 bytes = 0;
    qint64 changes = 0;
    size_t specificity = 0; ///< breaks ties: a key or a deep folder ranks above a parent with the same counts
};

bool hasMoreBytes(const RecentWrites &a, const RecentWrites &b)
{
    if (a.bytes != b.bytes)
        return a.bytes > b.bytes;
    return a.changes != b.changes ? a.changes > b.changes : a.specificity > b.specificity;
}

bool hasMoreChanges(const RecentWrites &a, const RecentWrites &b)
{
    return a.changes != b.changes ? a.changes > b.changes : hasMoreBytes(a, b);
}

} // namespace

/// All times in this class are milliseconds since `began`.
class WriteRates::Private
{
public:
    explicit Private(char keySeparator)
        : separator(keySeparator)
        , ledger(keySeparator)
    {
    }

    /// Converts the steadyNow() time `now` to ms since `began`, but at least to that of the last change.
    [[nodiscard]] qint64 elapsedAt(qint64 now) const { return began ? std::max(now - *began, latest) : 0; }
    qint64 advanceClock(qint64 now)
    {
        began = began.value_or(now);
        return latest = elapsedAt(now);
    }

    /// Calls `visit` with the name and the hash of each folder of `key` that can have a counter, from the
    /// top. Returns the hash of the key.
    template<class Visitor> quint64 visitFolders(QByteArrayView key, const Visitor &visit) const
    {
        quint64 hash = 0;
        qsizetype from = 0;
        for (int depth = 0; depth < deepestCountedFolder; ++depth) {
            const KeyPiece piece = keyPiece(key, from, separator);
            if (!piece.isDirectory || piece.end > longestCountedName)
                break;
            hash = hashWithPiece(hash, piece.label);
            from = piece.end;
            visit(key.first(from), hash);
        }
        return hashWithPiece(hash, key.sliced(from));
    }

    static void addChange(WriteCounter &counter, const WriteCount &change, qint64 time);
    void countPut(QByteArrayView key, QByteArrayView value, const EntryBatch::Item &item, bool isNow,
                  qint64 time);
    void countDelete(QByteArrayView key, bool isNow, qint64 time);

    /// Returns how many milliseconds between `from` and `to` lie after `watchingSince`; 0 if not watching.
    [[nodiscard]] qint64 openIntervalOverlap(qint64 from, qint64 to) const
    {
        return isWatching ? std::max<qint64>(to - std::max(from, watchingSince), 0) : 0;
    }
    template<class Sums> [[nodiscard]] qint64 watchedTimeIn(const Sums &closed, qint64 time) const
    {
        return closed.sum(time) + openIntervalOverlap(Sums::firstAt(time) * Sums::length, time);
    }
    template<class Sums> void addOpenInterval(Sums &closed, qint64 time) const
    {
        for (qint64 from = Sums::firstAt(time) * Sums::length; from <= time; from += Sums::length) {
            if (const qint64 part = openIntervalOverlap(from, std::min(from + Sums::length, time)); part > 0)
                closed.add(from, part);
        }
    }

    [[nodiscard]] WriteRate rateOf(const WriteCounter &counter, bool isFolder, qint64 time) const;
    [[nodiscard]] std::vector<RecentWrites> recentWrites(qint64 time) const;

    char separator;
    std::optional<qint64> began; // when counting began, as a steadyNow() time
    qint64 latest = 0;
    bool isWatching = false;
    qint64 watchingSince = 0;
    // Milliseconds during which the watch was live, not counting the time since `watchingSince`.
    qint64 watched = 0;
    MinuteSums<qint64> watchedInMinute;
    HourSums<qint64> watchedInHour;

    WriteCounter all;
    WriteCounters keys{keyCounters};
    WriteCounters folders{folderCounters};
    DeletedLedger ledger;
};

void WriteRates::Private::addChange(WriteCounter &counter, const WriteCount &change, qint64 time)
{
    if (counter.facts.since < 0 || time - counter.facts.last >= rateMinute)
        counter.facts.since = time;
    counter.facts.last = time;
    counter.minute.add(time, change);
    counter.hour.add(time, change);
}

void WriteRates::Private::countPut(QByteArrayView key, QByteArrayView value, const EntryBatch::Item &item,
                                   bool isNow, qint64 time)
{
    const WriteCount change{.writes = 1, .bytes = qint64(item.valueSize) + item.cutBytes};
    const bool isCreation = item.version == 1;
    // Weight protects a counter from eviction. Updates weigh more than creations, as they tend to recur.
    const float weight = (isCreation ? 1.0F : 8.0F) + float(change.bytes) / 256;
    const quint64 hash = visitFolders(key, [](QByteArrayView, quint64) {});
    WriteCounter *const ofKey =
        key.size() <= longestCountedName ? keys.acquireCounter(key, hash, weight, isNow, time) : nullptr;
    const PutEffect effect = ofKey ? compareWithLastPut(ofKey->facts, item, value) : PutEffect::Unknown;
    const auto note = [&](WriteCounter &counter, bool isKept) {
        if (isNow)
            addChange(counter, change, time);
        if (isNow && effect != PutEffect::NewValue)
            (effect == PutEffect::SameValue ? counter.sameValues : counter.uncompared).add(time, 1);
        if (!isKept)
            return;
        WriteCounter::Undeleted &undeleted = counter.facts.undeleted;
        if (undeleted.puts++ == 0)
            undeleted.firstRevision = item.modRevision;
        undeleted.lastRevision = item.modRevision;
        undeleted.bytes += change.bytes;
    };
    note(all, isCreation);
    visitFolders(key, [&](QByteArrayView folder, quint64 folderHash) {
        note(*folders.acquireCounter(folder, folderHash, weight, isNow, time), isCreation);
    });
    if (ofKey) {
        note(*ofKey, true);
        ofKey->facts.lease = item.lease.idIfKnown();
    }
}

/// A delete event has no value size. The size comes from the key's counter, or if that was evicted, from the
/// average new key in its folder.
void WriteRates::Private::countDelete(QByteArrayView key, bool isNow, qint64 time)
{
    const WriteCount change{.deletes = 1};
    DeletedLedger::Sum usual;
    const auto note = [&](WriteCounter &counter) {
        if (isNow)
            addChange(counter, change, time);
        if (WriteCounter::Undeleted &created = counter.facts.undeleted; created.puts > 0) {
            usual = {1, 1, created.bytes / created.puts, created.lastRevision, created.lastRevision};
            created.bytes -= usual.bytes;
            --created.puts;
        }
    };
    note(all);
    QByteArrayView parent;
    const quint64 hash = visitFolders(key, [&](QByteArrayView folder, quint64 folderHash) {
        parent = folder;
        if (!folders.hasEvictedFromSetOf(folderHash))
            // No counts of this folder were evicted, so do not fall back on the parent's average size.
            usual = {};
        note(*folders.acquireCounter(folder, folderHash, 1, false, time));
    });
    const bool isCounted = key.size() <= longestCountedName;
    WriteCounter *const counter = isCounted ? keys.acquireCounter(key, hash, 0, false, time) : nullptr;
    if (!counter) {
        if (usual.puts > 0 && (!isCounted || keys.hasEvictedFromSetOf(hash)))
            ledger.add(parent, usual, time);
        return;
    }
    if (isNow)
        addChange(*counter, change, time);
    WriteCounter::Facts &facts = counter->facts;
    if (const WriteCounter::Undeleted &lost = facts.undeleted; lost.puts > 0) {
        ledger.add(parent,
                   {facts.wasDeleted ? 0 : 1, lost.puts, lost.bytes, lost.firstRevision, lost.lastRevision},
                   time);
        facts.wasDeleted = true;
    }
    facts.undeleted = {};
}

WriteRate WriteRates::Private::rateOf(const WriteCounter &counter, bool isFolder, qint64 time) const
{
    WriteRate rate{.name = counter.nameView().toByteArray(), .isFolder = isFolder};
    if (!began)
        return rate;
    const WriteCounter::Facts &facts = counter.facts;
    const WriteCount lastMinute = counter.minute.sum(time);
    const qint64 minuteWatched = watchedTimeIn(watchedInMinute, time);
    rate.now = rate.current = perSecond(lastMinute, minuteWatched);
    rate.sameValues = perSecond({.writes = counter.sameValues.sum(time)}, minuteWatched).writes;
    rate.uncompared = perSecond({.writes = counter.uncompared.sum(time)}, minuteWatched).writes;
    rate.missed = time - MinuteSums<qint64>::firstAt(time) * MinuteSums<qint64>::length - minuteWatched;
    rate.isUnknown = !isWatching && minuteWatched == 0;
    rate.hour = perSecond(counter.hour.sum(time), watchedTimeIn(watchedInHour, time));
    if (lastMinute.changes() > 0) {
        rate.since = *began + facts.since;
        rate.last = *began + facts.last;
    }
    if (lastMinute.changes() > 2) {
        // The time is measured from the first change, so add half the average gap between changes.
        const qint64 halfInterval = (facts.last - facts.since) / (lastMinute.changes() - 1) / 2;
        rate.current = perSecond(lastMinute, std::min(time - facts.since + halfInterval, minuteWatched));
    }
    rate.uncertainWrites = time - facts.made < WriteRate::minutes * rateMinute ? facts.uncertainWrites : 0;
    rate.lease = facts.lease;
    rate.history.reserve(WriteRate::minutes);
    for (qint64 minute = HourSums<qint64>::firstAt(time); minute < time / rateMinute; ++minute) {
        const qint64 part =
            watchedInHour.of(minute) + openIntervalOverlap(minute * rateMinute, (minute + 1) * rateMinute);
        rate.history.push_back(float(part > 0 ? perSecond(counter.hour.of(minute), part).bytes : qQNaN()));
    }
    // The current minute may have only just begun, so use the rate of the last 60 seconds for it.
    rate.history.push_back(float(isWatching || minuteWatched > 0 ? rate.now.bytes : qQNaN()));
    return rate;
}

/// Returns the counters that changed in the last minute, except keys that were put once and deleted again.
std::vector<RecentWrites> WriteRates::Private::recentWrites(qint64 time) const
{
    std::vector<RecentWrites> found;
    found.reserve(keyCounters + folderCounters);
    for (const bool isFolder : {true, false}) {
        (isFolder ? folders : keys).visit([&](const WriteCounter &counter) {
            const WriteCount sum = counter.minute.sum(time);
            if (sum.changes() > 0 && (isFolder || sum.writes > 1 || counter.facts.undeleted.puts > 0))
                found.push_back({&counter, isFolder, sum.bytes, sum.changes(),
                                 2 * counter.name.size() + (isFolder ? 0 : 1)});
        });
    }
    return found;
}

WriteRates::WriteRates(char separator)
    : d(std::make_unique<Private>(separator))
{
}

WriteRates::~WriteRates() = default;

void WriteRates::setWatching(bool isWatching, qint64 now)
{
    if (!isWatching && !d->began) {
        d->isWatching = false;
        return;
    }
    if (isWatching == d->isWatching && d->began)
        return;
    const qint64 time = d->advanceClock(now);
    d->watched += d->openIntervalOverlap(0, time);
    d->addOpenInterval(d->watchedInMinute, time);
    d->addOpenInterval(d->watchedInHour, time);
    d->isWatching = isWatching;
    d->watchingSince = time;
}

void WriteRates::add(const WatchedChanges &changes, qint64 now)
{
    const qint64 time = d->isWatching || d->began ? d->advanceClock(now) : 0;
    for (qsizetype i = changes.begin; i < changes.end; ++i) {
        const EntryBatch::Item &item = changes.batch->at(i);
        if (item.isPrevious)
            continue;
        const bool isNow =
            d->isWatching && (!changes.caughtUpTo.isValid() || item.modRevision > changes.caughtUpTo.value);
        if (item.isDelete)
            d->countDelete(changes.batch->key(i), isNow, time);
        else
            d->countPut(changes.batch->key(i), changes.batch->value(i), item, isNow, time);
    }
}

void WriteRates::clear()
{
    const bool isWatching = d->isWatching;
    d = std::make_unique<Private>(d->separator);
    d->isWatching = isWatching;
}

bool WriteRates::isWatching() const
{
    return d->isWatching;
}

qint64 WriteRates::countingStartTime() const
{
    return d->began.value_or(0);
}

qint64 WriteRates::watchedFor(qint64 now) const
{
    return d->watched + d->openIntervalOverlap(0, d->elapsedAt(now));
}

WriteRate WriteRates::total(qint64 now) const
{
    return d->rateOf(d->all, true, d->elapsedAt(now));
}

WriteRate WriteRates::of(const QByteArray &name, bool isFolder, qint64 now) const
{
    if (name.isEmpty())
        return total(now);
    const qint64 time = d->elapsedAt(now);
    QByteArrayView folder;
    quint64 folderHash = 0;
    // A key or folder cannot have more writes than any folder above it, which bounds uncertainWrites.
    qint64 mostWrites = d->all.hour.sum(time).writes;
    const quint64 keyHash = d->visitFolders(name, [&](QByteArrayView one, quint64 hash) {
        folder = one;
        folderHash = hash;
        if (const WriteCounter *const above = d->folders.find(one, hash))
            mostWrites = std::min(mostWrites, above->hour.sum(time).writes + above->facts.uncertainWrites);
    });
    const bool isCounted = isFolder ? folder.size() == name.size() : name.size() <= longestCountedName;
    const WriteCounters &counters = isFolder ? d->folders : d->keys;
    const quint64 hash = isFolder ? folderHash : keyHash;
    if (const WriteCounter *const counter = isCounted ? counters.find(name, hash) : nullptr) {
        WriteRate rate = d->rateOf(*counter, isFolder, time);
        rate.uncertainWrites = std::min(rate.uncertainWrites, mostWrites - counter->hour.sum(time).writes);
        return rate;
    }
    static const WriteCounter none;
    WriteRate rate = d->rateOf(none, isFolder, time);
    rate.name = name;
    rate.uncertainWrites =
        isCounted ? std::min(mostWrites, counters.maxUncountedWrites(hash, time)) : mostWrites;
    return rate;
}

std::vector<WriteRate> WriteRates::topWriters(size_t most, qint64 now) const
{
    std::vector<RecentWrites> recent = d->recentWrites(d->elapsedAt(now));
    const auto end = recent.begin() + std::ptrdiff_t(std::min(most, recent.size()));
    std::partial_sort(recent.begin(), end, recent.end(), hasMoreBytes);
    std::vector<RecentWrites> best(recent.begin(), end);
    std::partial_sort(recent.begin(), end, recent.end(), hasMoreChanges);
    best.insert(best.end(), recent.begin(), end);
    // The name brings the two entries of a counter together, even among equal counts.
    std::sort(best.begin(), best.end(), [](const RecentWrites &a, const RecentWrites &b) {
        return hasMoreBytes(a, b) || (!hasMoreBytes(b, a) && a.counter->name < b.counter->name);
    });
    const auto duplicates = std::ranges::unique(best, {}, &RecentWrites::counter);
    best.erase(duplicates.begin(), duplicates.end());
    std::vector<WriteRate> rates;
    rates.reserve(best.size());
    for (const RecentWrites &one : best)
        rates.push_back(of(one.counter->nameView().toByteArray(), one.isFolder, now));
    return rates;
}

std::vector<WriteRates::Deleted> WriteRates::deletedAfter(Position oldest) const
{
    return d->ledger.deletedAfter(oldest);
}

size_t WriteRates::memoryUsage() const
{
    return sizeof(Private) + d->keys.memoryUsage() + d->folders.memoryUsage() + d->ledger.memoryUsage();
}

} // namespace etcdscope
