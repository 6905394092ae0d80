// SPDX-License-Identifier: Apache-2.0
#include "core/history/revisions/revisioncomparison.h"

#include "core/base/async/onworker.h"
#include "core/edit/writes/keyspace.h"
#include "core/history/revisions/paststore.h"
#include "core/keys/index/indexfile.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

/// Gives `state` the cached key names, unless they predate `state.at` and so may include keys deleted before.
void useCachedNames(IndexImage image, const KeyRanges &ranges, CompactedState &state)
{
    KeyRanges covered;
    bool areOfThen = true;
    for (const PinnedRange &place : image.places) {
        if (place.at >= state.at && !ranges.within(place.range).isEmpty()) {
            covered = covered.with(place.range);
            areOfThen = areOfThen && place.at == state.at;
        }
    }
    if (!ranges.minus(covered).isEmpty())
        return KeyIndex::dispose(std::move(image.contents));
    const auto names = std::make_shared<KeyIndex>(image.separator);
    names->setContents(std::move(image.contents));
    state.names = names;
    state.areNamesOfThen = areOfThen;
}

} // namespace

RevisionComparison::RevisionComparison(KeySpace &present, const QByteArray &folder, const Visit &since,
                                       QString namesFile, qint64 until)
    : m_present(present)
    , m_ranges(present.feed().ranges().within(KeyRange::prefix(folder)))
    , m_since(since)
    , m_namesFile(std::move(namesFile))
    , m_until(until)
{
    readSpan();
}

RevisionComparison::~RevisionComparison() = default;

void RevisionComparison::readSpan()
{
    m_comparison.reset();
    m_wasOvertaken = false;
    m_spanning = readHistorySpan(m_present.store(), m_ranges.hull(), m_since.revision);
    m_spanning.then(this, [this](const Result<HistorySpan> &span) {
        if (!span)
            return emit finished(span.error());
        const qint64 until = m_until > 0 ? m_until : span->newest;
        if (std::max(m_since.revision, until) > span->newest)
            emit finished(Error{.kind = ErrorKind::NotFound});
        else if (until < span->oldest)
            emit finished(Error{.kind = ErrorKind::Compacted});
        else if (m_since.revision < span->oldest)
            readCachedKeyNames({span->oldest, until});
        else
            compare({m_since.revision, until}, {});
    });
}

void RevisionComparison::readCachedKeyNames(HistorySpan span)
{
    m_reading = onWorker(
        this, [path = m_namesFile] { return readIndexFile(path); },
        [this, span](Result<IndexImage> image) {
            const bool isWholeTree = m_ranges == m_present.feed().ranges();
            CompactedState earlier{.at = {m_since.revision},
                                   .keyCount = isWholeTree ? m_since.keyCount : std::nullopt};
            if (image && image->clusterId == m_present.feed().clusterId())
                useCachedNames(std::move(*image), m_ranges, earlier);
            compare(span, std::move(earlier));
        });
}

void RevisionComparison::compare(HistorySpan span, CompactedState earlier)
{
    auto store = std::make_unique<PastStore>(m_present.store(), Position{span.oldest});
    connect(store.get(), &PastStore::compacted, this, [this] { m_wasOvertaken = true; });
    m_past = std::make_unique<KeySpace>(std::move(store), m_present.index().separator());
    if (m_until > 0) // the session's index lacks the keys that were deleted since then
        m_later = std::make_unique<KeySpace>(
            std::make_unique<PastStore>(m_present.store(), Position{m_until}), m_present.index().separator());
    m_comparison =
        std::make_unique<PastComparison>(m_later ? *m_later : m_present, *m_past, m_ranges,
                                         Position{span.oldest}, Position{span.newest}, std::move(earlier));
    connect(m_comparison.get(), &PastComparison::finished, this, [this](const Result<PastChanges> &changes) {
        if (!changes && (m_wasOvertaken || changes.error().kind == ErrorKind::Compacted))
            QMetaObject::invokeMethod(this, &RevisionComparison::readSpan, Qt::QueuedConnection);
        else
            emit finished(changes);
    });
}

} // namespace etcdscope
