// SPDX-License-Identifier: Apache-2.0
#include "core/keys/valuepreviews.h"

#include <algorithm>
#include <utility>

#include "core/base/onworker.h"

namespace etcdscope {

namespace {

constexpr size_t firstAtOnce = 4;
constexpr size_t growth = 4;
constexpr qint64 answerSize = 64 * 1024; // bytes of values that one answer should have at most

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
    dropListing();
    m_runs.clear();
}

void ValuePreviews::read(const std::vector<RowSpan> &rows)
{
    stop();
    ++m_reads;
    m_runs = m_store.features().pages ? runsIn(rows) : directoriesIn(rows);
    m_atOnce = firstAtOnce;
    readNext();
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

std::deque<ValuePreviews::Run> ValuePreviews::runsIn(const std::vector<RowSpan> &rows)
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
    std::deque<Run> runs;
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
std::deque<ValuePreviews::Run> ValuePreviews::directoriesIn(const std::vector<RowSpan> &rows)
{
    std::deque<Run> runs;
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

void ValuePreviews::readNext()
{
    if (m_runs.empty())
        return;
    const Run &run = m_runs.front();
    ListQuery query;
    m_atOnce = run.directory.isEmpty() ? std::min(m_atOnce, run.keys.size()) : run.keys.size();
    if (!run.directory.isEmpty()) {
        query.range = KeyRange::prefix(run.directory);
        query.oneLevel = true;
    } else if (m_atOnce == 1) {
        query.range = KeyRange::single(run.keys.front());
    } else {
        query.range = KeyRange::span(run.keys.front(), successorOf(run.keys[m_atOnce - 1]));
        query.limit = qint64(m_atOnce); // the range may have more keys than the index knows
    }
    m_came = 0;
    m_cameBytes = 0;
    m_lastKey.clear();
    m_listing = m_store.list(query);
    connect(m_listing.get(), &Listing::received, this, &ValuePreviews::takePending);
    connect(m_listing.get(), &Listing::finished, this, &ValuePreviews::finished);
}

void ValuePreviews::takePending()
{
    EntryBatch &pending = m_listing->pending();
    const std::vector<QByteArray> &wanted = m_runs.front().keys;
    QByteArrayList keys;
    for (qsizetype i = 0; i < pending.size(); ++i) {
        ++m_came;
        m_cameBytes += pending.value(i).size();
        if (!holds(wanted, pending.key(i)))
            continue;
        keep(pending, i);
        keys += pending.key(i).toByteArray();
    }
    if (!pending.isEmpty())
        m_lastKey = pending.key(pending.size() - 1).toByteArray();
    pending.clear();
    if (m_kept.size() > mostKept)
        forgetOldest();
    if (!keys.isEmpty())
        emit arrived(keys);
}

void ValuePreviews::finished(const std::optional<Error> &error)
{
    const Listing *const ended = m_listing.get();
    takePending();
    if (m_listing.get() != ended)
        return; // a slot has called read() or stop()
    dropListing();
    // A user may read some keys and not others.
    if (error && error->kind != ErrorKind::PermissionDenied) {
        m_runs.clear();
        return;
    }
    if (error && m_atOnce > 1 && m_runs.front().directory.isEmpty()) { // denied keys may lie between the rows
        m_atOnce /= 2;
        return readNext();
    }
    std::vector<QByteArray> &keys = m_runs.front().keys;
    auto next = keys.begin() + qsizetype(m_atOnce);
    if (m_came == qsizetype(m_atOnce) && m_lastKey >= keys.front() && m_runs.front().directory.isEmpty())
        next = std::min(next, std::ranges::upper_bound(keys, m_lastKey));
    keys.erase(keys.begin(), next);
    if (keys.empty()) {
        m_runs.pop_front();
        m_atOnce = firstAtOnce;
    } else {
        m_atOnce = nextAtOnce(m_atOnce, m_came, m_cameBytes);
    }
    readNext();
}

void ValuePreviews::dropListing()
{
    // The listing may be the sender of the signal that is being handled, so it is deleted later.
    if (auto *const listing = m_listing.release()) {
        listing->disconnect(this);
        listing->setParent(this); // it must not outlive the store
        listing->deleteLater();
    }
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
