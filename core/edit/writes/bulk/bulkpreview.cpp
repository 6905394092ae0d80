// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/bulk/bulkpreview.h"

#include "core/edit/writes/journal.h"
#include "core/keys/feed/rangescan.h"

namespace etcdscope {

namespace {

constexpr int mostRestarts = 3;

qsizetype journalBytes(BulkKind kind, qsizetype key, qsizetype value)
{
    switch (kind) {
    case BulkKind::Delete:
        return Journal::bytesFor(key, value, 0);
    case BulkKind::Duplicate:
        return Journal::bytesFor(key, 0, value);
    case BulkKind::Rename:
        break;
    }
    return Journal::bytesFor(key, value, 0) + Journal::bytesFor(key, 0, value);
}

std::vector<KeyRange> rangesOf(const BulkScope &scope)
{
    std::vector<KeyRange> ranges;
    for (const BulkPart &part : scope.parts())
        ranges.push_back(part.range);
    return ranges;
}

} // namespace

BulkPreview::BulkPreview(KeyStore &store, BulkScope scope, BulkKind kind, qsizetype journalLimit,
                         QObject *parent)
    : QObject(parent)
    , m_store(store)
    , m_scope(std::move(scope))
    , m_kind(kind)
    , m_journalLimit(journalLimit)
    , m_plan(std::make_shared<BulkPlan>(m_scope))
{
}

BulkPreview::~BulkPreview() = default;

void BulkPreview::start()
{
    cancel();
    m_state = State::Reading;
    m_error.reset();
    m_journalBytes = 0;
    m_leftOut = 0;
    m_part = 0;
    m_plan = std::make_shared<BulkPlan>(m_scope);
    if (m_filter)
        m_plan->setFiltered();
    m_reader = std::make_unique<RangeScan>(m_store);
    connect(m_reader.get(), &RangeScan::received, this, &BulkPreview::receive);
    connect(m_reader.get(), &RangeScan::finished, this, &BulkPreview::ended);
    m_reader->startEach(rangesOf(m_scope));
    emit started();
}

void BulkPreview::cancel()
{
    m_reader.reset();
    m_filtering.cancel();
    m_unfiltered.clear();
    if (m_state == State::Reading)
        m_state = State::Cancelled;
}

qint64 BulkPreview::keysExpected() const
{
    return m_reader ? std::max(m_reader->total(), keysRead()) : keysRead();
}

void BulkPreview::receive(const EntryBatch &batch)
{
    if (!m_filter)
        return take(batch);
    m_unfiltered.push_back(std::make_shared<EntryBatch>(batch));
    if (m_unfiltered.size() == 1)
        filterNext();
}

/// One batch at a time, because the plan is in order. The paused reader cannot end before the last one.
void BulkPreview::filterNext()
{
    m_reader->setPaused(!m_unfiltered.empty());
    if (m_unfiltered.empty())
        return;
    m_filtering = m_filter(m_unfiltered.front());
    m_filtering.then(this, [this](const Result<std::vector<bool>> &taken) {
        if (!taken)
            return ended(taken.error());
        const auto batch = std::move(m_unfiltered.front());
        m_unfiltered.pop_front();
        filterNext();
        take(*batch, *taken);
    });
}

void BulkPreview::take(const EntryBatch &batch, const std::vector<bool> &taken)
{
    for (qsizetype i = 0; i < batch.size(); ++i) {
        if ((m_filter && !taken[size_t(i)]) || !m_rows.accepts(batch.key(i), batch.at(i).createRevision)) {
            m_plan->setFiltered();
            ++m_leftOut;
            continue;
        }
        if (m_plan->hasValues()) {
            m_journalBytes += journalBytes(m_kind, batch.key(i).size(), batch.value(i).size());
            if (m_journalBytes > m_journalLimit) {
                m_plan->dropValues();
                if (!m_filter)
                    m_reader->setKeysOnly(true);
            }
        }
        while (m_part + 1 < m_scope.parts().size() &&
               QByteArrayView(m_scope.parts()[m_part + 1].range.begin) <= batch.key(i))
            ++m_part;
        m_plan->append(batch.key(i), batch.value(i), batch.at(i), m_part, m_plan->hasValues());
    }
    emit progressed();
}

void BulkPreview::ended(const std::optional<Error> &error)
{
    m_filtering.cancel();
    m_unfiltered.clear();
    m_reader->disconnect(this);
    if (error && error->kind == ErrorKind::Compacted && m_restarts++ < mostRestarts) {
        QMetaObject::invokeMethod(this, &BulkPreview::start, Qt::QueuedConnection); // at a newer revision
        return;
    }
    if (!error)
        m_plan->setPosition(m_reader->position());
    m_error = error;
    m_state = error ? State::Failed : State::Ready;
    m_reader.reset();
    emit finished();
}

} // namespace etcdscope
