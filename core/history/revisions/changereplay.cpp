// SPDX-License-Identifier: Apache-2.0
#include "core/history/revisions/changereplay.h"

#include "core/base/async/resetlater.h"
#include "core/keys/feed/watchedchanges.h"

#include <algorithm>

namespace etcdscope {

namespace {

constexpr qint64 revisionsInResponse = 1'000; // the most that etcd sends at once

} // namespace

qint64 harmlessReplayLength(qint64 databaseBytes, qint64 keyCount, HistorySpan span)
{
    constexpr qint64 budget = qint64(12) * 1024 * 1024; // etcd loads this much in about 20 ms
    constexpr qint64 bytesPerChange = 3'000; // a change takes as long as this many bytes of its value
    constexpr qint64 assumedValueBytes = 10'000;
    const qint64 stored = std::max({keyCount, span.newest - span.oldest, qint64(1)});
    const qint64 valueBytes = databaseBytes > 0 ? databaseBytes / stored : assumedValueBytes;
    const qint64 changesPerRevision = std::max<qint64>(keyCount / std::max<qint64>(span.newest, 1), 1);
    if (databaseBytes > 0 && databaseBytes + stored * bytesPerChange <= budget)
        return 2 * revisionsInResponse; // the whole store is within the budget
    return std::clamp<qint64>(budget / changesPerRevision / (valueBytes + bytesPerChange), 1,
                              2 * revisionsInResponse);
}

ChangeReplay::ChangeReplay(KeyStore &store, const KeyRange &range, HistorySpan span)
    : m_last(span.newest)
    , m_stream(store.watch({.range = range, .since = {span.oldest}, .valueBytes = 0}))
{
    m_silence.setSingleShot(true);
    m_silence.setInterval(1'000 + 2 * store.linkSpeed().roundTrip);
    connect(&m_silence, &QTimer::timeout, this, &ChangeReplay::endAfterSilence);
    connect(m_stream.get(), &ChangeStream::received, this, &ChangeReplay::takeChanges);
    connect(m_stream.get(), &ChangeStream::finished, this, [this](const std::optional<Error> &error) {
        m_error = error.value_or(Error{.kind = ErrorKind::Unavailable});
        end(State::Failed);
    });
    // Only a snapshot is sure to report its position after the changes.
    if (store.features().changes)
        connect(m_stream.get(), &ChangeStream::opened, this, [this] { m_silence.start(); });
    else
        connect(m_stream.get(), &ChangeStream::progressed, this, [this] { end(State::Complete); });
}

void ChangeReplay::takeChanges()
{
    EntryBatch &batch = m_stream->pending();
    qsizetype count = 0;
    for (; count < batch.size() && batch.at(count).modRevision <= m_last; ++count)
        m_revisions += count == 0 || batch.at(count).modRevision != batch.at(count - 1).modRevision;
    emit changesRead({.batch = &batch, .end = count, .caughtUpTo = {m_last}});
    batch.clear();
    if (m_stream->resumePosition().value >= m_last)
        return end(State::Complete);
    if (m_silence.isActive() || m_state == State::Silent)
        m_silence.start();
}

void ChangeReplay::endAfterSilence()
{
    if (m_stream->arriving().first.isValid())
        return m_silence.start();
    if (m_revisions % revisionsInResponse != 0)
        return end(State::Complete);
    m_state = State::Silent;
    emit stateChanged();
}

void ChangeReplay::end(State state)
{
    m_silence.stop();
    resetLater(m_stream, this);
    m_state = state;
    emit stateChanged();
}

} // namespace etcdscope
