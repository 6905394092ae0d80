// SPDX-License-Identifier: Apache-2.0
#include "core/keys/feed/valuepreviews.h"

#include <algorithm>
#include <utility>

#include "core/base/async/onworker.h"
#include "core/base/async/resetlater.h"

namespace etcdscope {

namespace {

constexpr size_t firstAtOnce = 4;
constexpr size_t growth = 4;
constexpr qint64 answerSize = 64 * 1024;       // bytes of values that one answer should have at most
constexpr qsizetype wholeValueSize = 8 * 1024; // so that all previews take at most 32 MiB

bool holds(const std::vector<QByteArray> &sorted, QByteArrayView key)
{
    const auto found = std::lower_bound(sorted.begin(), sorted.end(), key);
    return found != sorted.end() && *found == key;
}

/// Returns how many values to ask for next. The last answer had `came` values of together `bytes`.
size_t nextAtOnce(size_t before, qsizetype came, qint64 bytes)
{
    if (came == 0)
        return before;
    const qint64 fitting = answerSize / std::max<qint64>(bytes / came, 1);
    return size_t(std::clamp<qint64>(fitting, 1, qint64(before * growth)));
}

} // namespace

ValuePreviews::ValuePreviews(KeyStore &store, const KeyIndex &index, QObject *parent)
    : QObject(parent)
    , m_store(store)
    , m_index(index)
{
}

ValuePreviews::~ValuePreviews() = default;

const ValuePreviews::Preview *ValuePreviews::find(const QByteArray &key) const
{
    const auto kept = m_kept.constFind(key);
    return kept == m_kept.cend() ? nullptr : &kept->preview;
}

void ValuePreviews::clear()
{
    stop();
    m_makingLines.clear();
    m_kept.clear();
}

void ValuePreviews::setLineMaker(LineMaker maker)
{
    m_makeLine = std::move(maker);
    stop();
    m_makingLines.clear();
    for (Kept &kept : m_kept)
        kept.needsReading = true;
}

void ValuePreviews::stop()
{
    ++m_stops;
    for (Run &run : m_runs)
        resetLater(run.listing, this);
    m_runs.clear();
}

void ValuePreviews::read(const std::vector<RowSpan> &rows)
{
    stop();
    ++m_reads;
    m_runs = m_store.features().pages ? runsIn(rows) : directoriesIn(rows);
    startRuns();
}

/// Whether the newest value is known. Notes that the key is on screen.
bool ValuePreviews::isKnown(const QByteArray &key, qint64 modRevision)
{
    const auto kept = m_kept.find(key);
    if (kept == m_kept.end())
        return false;
    kept->seen = m_reads;
    return kept->preview.modRevision >= modRevision && !kept->needsReading;
}

std::list<ValuePreviews::Run> ValuePreviews::runsIn(const std::vector<RowSpan> &rows)
{
    struct Line
    {
        QByteArray key;
        bool isWanted = false;
    };
    const auto isOpen = [&rows](DirectoryId directory) {
        return std::ranges::any_of(rows, [directory](const RowSpan &span) {
            return span.directory == directory && span.first == 0;
        });
    };
    std::vector<Line> lines;
    for (const RowSpan &span : rows) {
        const int end = std::min(span.last + 1, m_index.rowCount(span.directory));
        for (int i = span.first; i < end; ++i) {
            const KeyIndex::Row row = m_index.row(span.directory, i);
            // No key lies between an open directory and its first row, and a deleted key is no key.
            if (row.isGoing || (row.isDirectory() && isOpen(row.directory)))
                continue;
            const qint64 modRevision = row.modRevision;
            const bool isKey = !row.isDirectory();
            const QByteArray key = m_index.key({span.directory, i});
            lines.push_back({key, isKey && !isKnown(key, modRevision)});
        }
    }
    std::ranges::sort(lines, {}, &Line::key);
    std::list<Run> runs;
    bool isNeighbour = false;
    for (Line &line : lines) {
        if (line.isWanted && !isNeighbour)
            runs.emplace_back();
        if (line.isWanted)
            runs.back().keys.push_back(std::move(line.key));
        isNeighbour = line.isWanted;
    }
    return runs;
}

/// Returns the runs for a store without pages.
std::list<ValuePreviews::Run> ValuePreviews::directoriesIn(const std::vector<RowSpan> &rows)
{
    std::list<Run> runs;
    for (const RowSpan &span : rows) {
        const int count = m_index.rowCount(span.directory);
        Run run;
        for (int i = span.first; i < std::min(span.last + 1, count); ++i) {
            const KeyIndex::Row row = m_index.row(span.directory, i);
            if (row.isGoing || row.isDirectory())
                continue;
            const qint64 modRevision = row.modRevision;
            if (QByteArray key = m_index.key({span.directory, i}); !isKnown(key, modRevision))
                run.keys.push_back(std::move(key));
        }
        const bool isWhole = span.first == 0 && span.last + 1 >= count && !m_index.isPartial(span.directory);
        if (isWhole && run.keys.size() > 1 && span.directory != rootDirectory) {
            run.directory = m_index.prefix(span.directory);
            runs.push_back(std::move(run));
            continue;
        }
        for (QByteArray &key : run.keys)
            runs.push_back({.keys = {std::move(key)}});
    }
    return runs;
}

void ValuePreviews::take(const EntryBatch &changes, qsizetype first, qsizetype last,
                         const std::vector<RowSpan> &rows)
{
    const qint64 since = changes.at(first).modRevision;
    std::vector<QByteArray> changed;
    for (const RowSpan &span : rows) {
        const int end = std::min(span.last + 1, m_index.rowCount(span.directory));
        for (int i = span.first; i < end; ++i) {
            const KeyIndex::Row row = m_index.row(span.directory, i);
            if (row.modRevision >= since && !row.isDirectory() && !row.isGoing)
                changed.push_back(m_index.key({span.directory, i}));
        }
    }
    if (changed.empty())
        return;
    std::ranges::sort(changed);
    for (qsizetype i = last - 1; i >= first; --i) { // only the newest value of a key is decoded
        if (holds(changed, changes.key(i)))
            keep(changes, i);
    }
}

void ValuePreviews::keep(const EntryBatch &entries, qsizetype i)
{
    const EntryBatch::Item &item = entries.at(i);
    const QByteArrayView value = entries.value(i);
    if (item.isDelete || item.kind != Entry::Kind::Value || (value.isEmpty() && item.cutBytes > 0))
        return;
    const QByteArray key = entries.key(i).toByteArray();
    Kept &kept = m_kept[key];
    kept.seen = m_reads;
    if (kept.preview.modRevision > item.modRevision)
        return; // a watch was faster than this listing
    kept.preview = {.begin = value.first(std::min(value.size(), keptBytes)).toByteArray(),
                    .size = value.size() + qint64(item.cutBytes),
                    .modRevision = item.modRevision,
                    .lease = item.lease,
                    .line = kept.preview.line};
    // The remaining TTL of a v2 key goes out of date without a new revision.
    if (item.cutBytes == 0 && value.size() <= wholeValueSize && item.expires == 0 &&
        m_store.linkSpeed().isRemote)
        kept.preview.entry = entries.entry(i);
    if (m_makeLine)
        makeLine(kept, key, value);
}

void ValuePreviews::makeLine(Kept &kept, const QByteArray &key, QByteArrayView value)
{
    const qint64 size = kept.preview.size;
    const QByteArray bytes = value.toByteArray();
    const QVariant line = m_makeLine(key, bytes, size, true);
    kept.needsReading = !line.isValid() && bytes.size() < size;
    if (kept.needsReading)
        return; // the line of a value between the two may still come
    m_makingLines.erase(key);
    if (line.isValid()) {
        kept.preview.line = line;
        return;
    }
    m_makingLines[key] = onWorker(
        this, [make = m_makeLine, key, bytes, size] { return make(key, bytes, size, false); },
        [this, key](const QVariant &made) {
            m_makingLines.erase(key);
            if (const auto found = m_kept.find(key); found != m_kept.end()) {
                found->preview.line = made;
                emit arrived({key});
            }
        });
}

void ValuePreviews::startRuns()
{
    const bool isRemote = m_store.linkSpeed().isRemote;
    // Over HTTP/1.1, each request takes one of a few connections.
    size_t left = !isRemote ? 1 : m_store.features().watchesMayBeHeldBack ? 3 : 64;
    for (auto run = m_runs.begin(); run != m_runs.end() && left > 0; ++run, --left) {
        if (run->atOnce == 0)
            run->atOnce = isRemote ? run->keys.size() : firstAtOnce;
        if (!run->listing)
            readNext(*run);
    }
}

void ValuePreviews::readNext(Run &run)
{
    ListQuery query;
    run.atOnce = run.directory.isEmpty() ? std::min(run.atOnce, run.keys.size()) : run.keys.size();
    if (!run.directory.isEmpty()) {
        query.range = KeyRange::prefix(run.directory);
        query.oneLevel = true;
    } else if (run.atOnce == 1) {
        query.range = KeyRange::single(run.keys.front());
    } else {
        query.range = KeyRange::span(run.keys.front(), successorOf(run.keys[run.atOnce - 1]));
        query.limit = qint64(run.atOnce); // the range may have more keys than the index knows
    }
    run.came = 0;
    run.cameBytes = 0;
    run.lastKey.clear();
    run.listing = m_store.list(query);
    // A run is removed only after its listing was disconnected.
    connect(run.listing.get(), &Listing::received, this, [this, &run] { takePending(run); });
    connect(run.listing.get(), &Listing::finished, this,
            [this, &run](const std::optional<Error> &error) { finished(run, error); });
}

void ValuePreviews::takePending(Run &run)
{
    EntryBatch &pending = run.listing->pending();
    QByteArrayList keys;
    for (qsizetype i = 0; i < pending.size(); ++i) {
        ++run.came;
        run.cameBytes += pending.value(i).size();
        if (!holds(run.keys, pending.key(i)))
            continue;
        keep(pending, i);
        keys += pending.key(i).toByteArray();
    }
    if (!pending.isEmpty())
        run.lastKey = pending.key(pending.size() - 1).toByteArray();
    pending.clear();
    if (m_kept.size() > mostKept)
        forgetOldest();
    if (!keys.isEmpty())
        emit arrived(keys);
}

void ValuePreviews::finished(Run &run, const std::optional<Error> &error)
{
    const quint64 stops = m_stops;
    takePending(run);
    if (m_stops != stops)
        return; // a slot has called read() or stop()
    resetLater(run.listing, this);
    // A user may read some keys and not others.
    if (error && error->kind != ErrorKind::PermissionDenied)
        return stop();
    if (error && run.atOnce > 1 && run.directory.isEmpty()) { // denied keys may lie between the rows
        run.atOnce /= 2;
        return readNext(run);
    }
    std::vector<QByteArray> &keys = run.keys;
    auto next = keys.begin() + qsizetype(run.atOnce);
    if (run.came == qsizetype(run.atOnce) && run.lastKey >= keys.front() && run.directory.isEmpty())
        next = std::min(next, std::ranges::upper_bound(keys, run.lastKey));
    keys.erase(keys.begin(), next);
    run.atOnce = nextAtOnce(run.atOnce, run.came, run.cameBytes);
    m_runs.remove_if([](const Run &one) { return one.keys.empty(); });
    startRuns();
}

void ValuePreviews::forgetOldest()
{
    std::vector<quint64> seen;
    seen.reserve(size_t(m_kept.size()));
    for (const Kept &kept : std::as_const(m_kept))
        seen.push_back(kept.seen);
    // This forgets a quarter of the keys, so that it is rare.
    const auto quarter = seen.begin() + qsizetype(seen.size() / 4);
    std::ranges::nth_element(seen, quarter);
    const quint64 oldest = std::min(*quarter, m_reads - 1); // rows of the last read() stay
    m_kept.removeIf([oldest](const auto &kept) { return kept.value().seen <= oldest; });
}

} // namespace etcdscope
