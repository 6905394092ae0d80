// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/usage/deletedsearch.h"

#include "core/base/async/chained.h"
#include "core/base/async/foreachcall.h"
#include "core/keys/index/keyindex.h"
#include "core/store/keyrange.h"
#include "core/store/keyranges.h"
#include "core/store/keystore.h"
#include "core/store/listedpage.h"

#include <QByteArrayView>
#include <QObject>
#include <QSet>

#include <algorithm>
#include <cstddef>
#include <memory>
#include <numeric>
#include <span>
#include <utility>

namespace etcdscope {

namespace {

constexpr qsizetype sectionKeys = 256;
constexpr qint64 namesInPage = 1'000;
constexpr int pagesInSection = 5;
constexpr double fewKeys = 100;
constexpr size_t valuesSampled = 6;  // values read per folder to estimate the average value size
constexpr qint64 smallestShare = 12; // ranges with under 1/12 of the deleted keys are skipped
constexpr qint64 shortLife = 64;     // a key lifetime under 1/64 of the history is not measured
// Above this many keys, counting is slow, so count only at every third probe revision.
constexpr qint64 largeStore = 100'000;

QByteArray sharedFolder(const QByteArray &one, const QByteArray &other, char separator)
{
    const auto size = std::mismatch(one.begin(), one.end(), other.begin(), other.end()).first - one.begin();
    if (size >= slotLabelSize && isInSlot(one, separator))
        return one.first(slotLabelSize);
    return one.first(directorySize(QByteArrayView(one).first(size), separator));
}

struct DeletedSearch : std::enable_shared_from_this<DeletedSearch>
{
    /// A run of SurvivorCounts::keySpaceSections(), from `first` to before `last`, and its number of deleted
    /// keys.
    struct Stretch
    {
        size_t first;
        size_t last;
        qint64 deleted;
    };

    DeletedSearch(KeyStore &from, SurvivorCounts survivors, char folderEnd, QObject *parent)
        : store(from)
        , counts(std::move(survivors))
        , separator(folderEnd)
        , owner(parent)
    {
    }

    template<class Next> Call<void> listPageThen(const ListQuery &query, const Next &next)
    {
        return chained<void>(listPage(store, query, owner), owner,
                             [self = shared_from_this(), next](const Result<ListedPage> &page) {
                                 return page ? next(*page) : answered<void>(page.error());
                             });
    }

    [[nodiscard]] Position revisionWithMostDeletedKeys() const { return {counts.probedRevisions()[best]}; }

    [[nodiscard]] KeyRange rangeOf(size_t first, size_t last) const
    {
        const auto &all = counts.keySpaceSections();
        return last == all.size() ? KeyRange::from(all[first].begin)
                                  : KeyRange::span(all[first].begin, all[last].begin);
    }

    [[nodiscard]] qint64 survivorsOf(size_t first, size_t last, size_t probe) const
    {
        qint64 sum = 0;
        for (size_t i = first; i < last; ++i)
            sum += counts.keySpaceSections()[i].survivors[probe];
        return sum;
    }

    Call<void> countDeletedFromProbe(size_t probe)
    {
        const size_t all = counts.keySpaceSections().size();
        const auto &probes = counts.probedRevisions();
        if (probe >= probes.size())
            return most > 0 ? bisectSections({0, all, most}) : answered<void>({});
        return listPageThen(
            {.at = {probes[probe]}, .countOnly = true}, [this, probe, all](const ListedPage &page) {
                const qint64 deleted = page.total - survivorsOf(0, all, probe);
                if (deleted > most) {
                    most = deleted;
                    best = probe;
                }
                if (deleted > 0) {
                    firstSeen = std::min(firstSeen, probe);
                    lastSeen = probe;
                }
                return countDeletedFromProbe(
                    probe + (std::max(counts.currentKeyCount(), page.total) > largeStore ? 3 : 1));
            });
    }

    /// Bisects `whole` by counting keys, and lists the deleted keys in the sections that have many of them.
    Call<void> bisectSections(Stretch whole)
    {
        if (whole.deleted * smallestShare < most)
            return answered<void>({});
        const KeyRange range = rangeOf(whole.first, whole.last);
        if (whole.last - whole.first == 1) {
            return listPageThen({.range = range, .at = {counts.newestRevision()}, .keysOnly = true},
                                [this, range](const ListedPage &page) {
                                    survivors.clear();
                                    firstDeleted.clear();
                                    for (qsizetype i = 0; i < page.entries.size(); ++i) {
                                        if (page.entries.at(i).createRevision <=
                                            revisionWithMostDeletedKeys().value)
                                            survivors.insert(page.entries.key(i).toByteArray());
                                    }
                                    return readDeletedNames(range, pagesInSection);
                                });
        }
        const size_t middle = std::midpoint(whole.first, whole.last);
        return listPageThen(
            {.range = rangeOf(whole.first, middle), .at = revisionWithMostDeletedKeys(), .countOnly = true},
            [this, whole, middle](const ListedPage &page) {
                const qint64 before = page.total - survivorsOf(whole.first, middle, best);
                const auto half = [self = shared_from_this()](Stretch part) {
                    return [self, part] { return self->bisectSections(part); };
                };
                return inSequence(owner, {half({whole.first, middle, before}),
                                          half({middle, whole.last, whole.deleted - before})});
            });
    }

    Call<void> readDeletedNames(const KeyRange &range, int pagesLeft)
    {
        if (range.isEmpty() || pagesLeft == 0)
            return answered<void>({});
        return listPageThen(
            {.range = range, .limit = namesInPage, .at = revisionWithMostDeletedKeys(), .keysOnly = true},
            [this, range, pagesLeft](const ListedPage &page) {
                std::vector<Entry> deleted;
                for (qsizetype i = 0; i < page.entries.size(); ++i) {
                    if (Entry entry = page.entries.entry(i); !survivors.contains(entry.key))
                        deleted.push_back(std::move(entry));
                }
                if (deleted.empty())
                    return answered<void>({});
                if (firstDeleted.isEmpty())
                    firstDeleted = deleted.front().key;
                const QByteArray &last = deleted.back().key;
                if (!page.more) {
                    groupByFolder(deleted, deleted.size());
                    return answered<void>({});
                }
                // On the last page, put all keys into one common folder. Counting the rest of
                // that folder then covers all its subfolders.
                const size_t folder = groupByFolder(deleted, deleted.size(), pagesLeft == 1);
                return countRestOfFolder(range.startingAt(successorOf(last)), folder, pagesLeft - 1);
            });
    }

    /// Counts the deleted keys of `folder` beyond the page just read, then lists the keys after the folder.
    Call<void> countRestOfFolder(const KeyRange &rest, size_t folder, int pagesLeft)
    {
        const KeyRange all = KeyRange::prefix(found[folder].prefix);
        const KeyRanges inside = KeyRanges(rest).within(all);
        if (inside.isEmpty())
            return readDeletedNames(rest, pagesLeft);
        return listPageThen(
            {.range = inside.front(), .at = revisionWithMostDeletedKeys(), .countOnly = true},
            [this, rest, all, inside, folder, pagesLeft](const ListedPage &page) {
                const auto isInside = [&inside](const QByteArray &key) { return inside.contains(key); };
                found[folder].keys +=
                    double(page.total - std::count_if(survivors.cbegin(), survivors.cend(), isInside));
                return readDeletedNames(KeyRanges(rest).minus(all).hull(), pagesLeft);
            });
    }

    /// Groups the sorted `keys` by folder into `found`. Returns the index of the last key's folder there.
    size_t groupByFolder(std::span<const Entry> keys, size_t inPage, bool asOne = false)
    {
        const QByteArray prefix =
            sharedFolder(asOne ? firstDeleted : keys.front().key, keys.back().key, separator);
        std::vector<Entry> own;
        size_t last = 0;
        bool isLastOwn = true;
        for (size_t i = 0, end = 0; i < keys.size(); i = end) {
            for (end = i + 1;
                 end < keys.size() && sharedFolder(keys[i].key, keys[end].key, separator) != prefix;)
                ++end;
            const std::span<const Entry> part = keys.subspan(i, end - i);
            isLastOwn = asOne || part.size() == keys.size() || part.size() * smallestShare < inPage;
            if (isLastOwn)
                own.insert(own.end(), part.begin(), part.end());
            else
                last = groupByFolder(part, inPage);
        }
        if (!own.empty())
            addFolder(prefix, own);
        return isLastOwn ? found.size() - 1 : last;
    }

    void addFolder(const QByteArray &prefix, const std::vector<Entry> &keys)
    {
        const auto &probes = counts.probedRevisions();
        // If earlier and later probe revisions also show deleted keys, keys are deleted continuously.
        const bool isTurnover = firstSeen < best && best < lastSeen;
        DeletedFolder folder{.prefix = prefix,
                             .keys = double(keys.size()),
                             .puts = 0,
                             .from = probes[isTurnover ? firstSeen : best],
                             .to = lastSeen + 1 < probes.size() ? probes[lastSeen + 1]
                                                                : counts.newestRevision()};
        QSet<qint64> revisions;
        for (const Entry &key : keys) {
            // Count one put for a key created before the oldest revision: its earlier puts may be compacted.
            folder.puts += (key.createRevision > probes.front() ? double(key.version) : 1) / folder.keys;
            folder.nameSize += double(key.key.size()) / folder.keys;
            revisions.insert(key.modRevision);
        }
        folder.revisions = folder.puts * double(revisions.size()) / folder.keys;
        const size_t count = std::min(valuesSampled, keys.size());
        for (size_t i = 0; i < count; ++i)
            samples.push_back({keys[i * keys.size() / count].key, found.size(), 1 / double(count)});
        folder.lifetime = double(revisionWithMostDeletedKeys().value -
                                 std::max(keys.front().createRevision, probes.front()) + 1);
        witnesses.push_back(keys.front());
        found.push_back(folder);
    }

    /// Short-lived keys may each have a folder, such as /jobs/17/, and one revision shows only a few. So a
    /// small folder that is empty at another probed revision is reported as its parent, here /jobs/.
    Call<void> widenToParentFolder(size_t folder)
    {
        const QByteArray &prefix = found[folder].prefix;
        const QByteArray parent =
            prefix.first(prefix.isEmpty() ? 0 : directorySize(prefix.chopped(1), separator));
        if (parent.isEmpty() || firstSeen == lastSeen || found[folder].keys > fewKeys)
            return answered<void>({});
        const Position other{counts.probedRevisions()[best == lastSeen ? firstSeen : lastSeen]};
        return listPageThen({.range = KeyRange::prefix(prefix), .at = other, .countOnly = true},
                            [this, folder, parent](const ListedPage &page) {
                                if (page.total > 0)
                                    return answered<void>({});
                                found[folder].prefix = parent;
                                return widenToParentFolder(folder);
                            });
    }

    Call<void> widenAllFolders()
    {
        return forEachCall(found.size(), 1, owner,
                           [self = shared_from_this()](size_t i) { return self->widenToParentFolder(i); });
    }

    /// Estimates how long a folder's keys live: checks whether its sample key still existed `distance`
    /// revisions after revisionWithMostDeletedKeys(), and halves the distance until it did.
    Call<void> measureLifetime(size_t folder, qint64 distance)
    {
        if (distance <= (counts.newestRevision() - counts.probedRevisions().front()) / shortLife)
            return answered<void>({});
        return listPageThen({.range = KeyRange::single(witnesses[folder].key),
                             .at = {revisionWithMostDeletedKeys().value + distance},
                             .keysOnly = true},
                            [this, folder, distance](const ListedPage &page) {
                                if (page.entries.size() == 0 ||
                                    page.entries.at(0).createRevision > revisionWithMostDeletedKeys().value)
                                    return measureLifetime(folder, distance / 2);
                                found[folder].lifetime += double(distance);
                                return answered<void>({});
                            });
    }

    Call<void> measureLifetimes()
    {
        return forEachCall(found.size(), 1, owner, [self = shared_from_this()](size_t i) {
            return self->measureLifetime(
                i, (self->counts.newestRevision() - self->revisionWithMostDeletedKeys().value) / 2);
        });
    }

    Call<void> sampleValueSizes()
    {
        return forEachCall(samples.size(), 1, owner, [self = shared_from_this()](size_t i) {
            const Sample sample = self->samples[i];
            return withoutValue(self->store.get(sample.key, {.at = self->revisionWithMostDeletedKeys()}),
                                [self, sample](const ReadResult &read) {
                                    if (read.entry)
                                        self->found[sample.folder].valueSize +=
                                            double(read.entry->value.size()) * sample.weight;
                                });
        });
    }

    struct Sample
    {
        QByteArray key;
        size_t folder;
        double weight;
    };

    KeyStore &store;
    const SurvivorCounts counts;
    const char separator;
    QObject *const owner;
    qint64 most = 0; // the most deleted keys seen at one probed revision; `best` is that probe's index
    size_t best = 0;
    size_t firstSeen = SurvivorCounts::probeCount; // index of the first probed revision with deleted keys
    size_t lastSeen = 0;
    QSet<QByteArray>
        survivors; // keys of the current section that existed at revisionWithMostDeletedKeys() and still do
    QByteArray firstDeleted; // the first deleted key of the current section
    std::vector<DeletedFolder> found;
    std::vector<Entry> witnesses; // one sample key for each folder in `found`
    std::vector<Sample> samples;
};

} // namespace

SurvivorCounts::SurvivorCounts(HistorySpan span)
    : m_sections(1)
    , m_newest(span.newest)
{
    const qint64 last = std::max(span.newest - 1, span.oldest);
    const qint64 steps = probeCount - 1;
    for (qint64 i = 0; i <= steps; ++i) {
        // Alternate between odd and even revisions: a queue may be empty at every second one.
        const qint64 revision = span.oldest + qint64(double(last - span.oldest) * double(i) / double(steps));
        m_probes[size_t(i)] = i == 0       ? revision
                              : i == steps ? last
                                           : std::min(revision + (revision + i) % 2, last);
    }
    std::ranges::sort(m_probes);
}

void SurvivorCounts::add(const EntryBatch &batch)
{
    m_keys += batch.size();
    for (qsizetype i = 0; i < batch.size(); ++i) {
        if (i % sectionKeys == 0)
            m_sections.push_back({batch.key(i).toByteArray()});
        const auto first =
            size_t(std::ranges::lower_bound(m_probes, batch.at(i).createRevision) - m_probes.begin());
        if (first < probeCount)
            ++m_sections.back().survivors[first];
    }
}

void SurvivorCounts::finish()
{
    std::ranges::sort(m_sections, {}, &Section::begin);
    // Drop the empty initial section, and let the first real section begin at the start of the key space.
    if (m_sections.size() > 1)
        m_sections.erase(m_sections.begin());
    m_sections.front().begin.clear();
    for (Section &section : m_sections)
        std::partial_sum(section.survivors.begin(), section.survivors.end(), section.survivors.begin());
}

Call<std::vector<DeletedFolder>> findDeletedKeys(KeyStore &store, SurvivorCounts survivors, char separator,
                                                 QObject *owner)
{
    const auto search = std::make_shared<DeletedSearch>(store, std::move(survivors), separator, owner);
    return inSequence(owner, {[search] { return search->countDeletedFromProbe(0); },
                              [search] { return search->widenAllFolders(); },
                              [search] { return search->sampleValueSizes(); },
                              [search] { return search->measureLifetimes(); }})
        .transform([search](const Result<void> &done) -> Result<std::vector<DeletedFolder>> {
            if (!done)
                return done.error();
            return search->found;
        });
}

} // namespace etcdscope
