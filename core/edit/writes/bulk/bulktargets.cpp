// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/bulk/bulktargets.h"

#include <QPointer>

#include <algorithm>
#include <ranges>

namespace etcdscope {

namespace {

constexpr size_t mostReads = 4;
constexpr size_t maxRemoteReads = 16;
constexpr qint64 maxOtherNames = 1'000; // in a listing, beyond the number of new names

bool hasName(const EntryBatch &sorted, QByteArrayView name)
{
    return std::ranges::binary_search(std::views::iota(0, int(sorted.size())), name, std::less(),
                                      [&](int i) { return sorted.key(i); });
}

} // namespace

BulkTargets::BulkTargets(KeyStore &store, std::shared_ptr<const BulkPlan> plan, BulkMapping mapping,
                         QObject *parent)
    : QObject(parent)
    , m_store(store)
    , m_plan(std::move(plan))
    , m_mapping(std::move(mapping))
    , m_writes(m_plan, m_mapping, false)
    , m_step(store.features())
{
}

void BulkTargets::start()
{
    if (!m_store.linkSpeed().isRemote || !m_store.features().pages || m_plan->size() == 0) {
        QMetaObject::invokeMethod(this, &BulkTargets::pump, Qt::QueuedConnection);
        return;
    }
    const qint64 limit = std::min<qint64>(m_plan->size() + maxOtherNames, m_store.pageLimit());
    m_listing = listPage(m_store, {.range = rangeOfNames(), .limit = limit, .keysOnly = true}, this);
    m_listing.then(this, [this](Result<ListedPage> page) {
        if (!page && page.error().mayPass())
            return end(page.error());
        if (page && !page->more)
            m_existing = std::move(page->entries);
        pump();
    });
}

/// Within a part of the scope, the new names have the order of the old ones.
KeyRange BulkTargets::rangeOfNames() const
{
    QByteArray least = m_mapping.nameFor(*m_plan, 0);
    QByteArray greatest = m_mapping.nameFor(*m_plan, m_plan->size() - 1);
    for (quint32 key = 1; key < m_plan->size(); ++key) {
        if (m_plan->at(key).part != m_plan->at(key - 1).part) {
            least = std::min(least, m_mapping.nameFor(*m_plan, key));
            greatest = std::max(greatest, m_mapping.nameFor(*m_plan, key - 1));
        }
    }
    return KeyRange::span(least, successorOf(greatest));
}

void BulkTargets::pump()
{
    const int most = m_store.features().transactionLimit;
    const size_t atOnce = m_store.linkSpeed().isRemote ? maxRemoteReads : mostReads;
    while (m_flights.size() < atOnce && m_next < m_plan->size()) {
        std::vector<quint32> keys;
        Transaction reading;
        for (int i = 0; i < most && m_next < m_plan->size(); ++i, ++m_next) {
            const QByteArray name = m_mapping.nameFor(*m_plan, m_next);
            bool taken = name.isEmpty() || name == m_plan->key(m_next);
            if (m_mapping.canMeet() && !taken) {
                taken = m_names.contains(name);
                m_names.insert(name);
            }
            if (taken) {
                m_occupied.push_back(m_next);
                continue;
            }
            if (m_existing) {
                ++m_checked;
                if (hasName(*m_existing, name))
                    m_occupied.push_back(m_next);
            } else {
                reading.success.push_back(ReadStep{.range = KeyRange::single(name), .keysOnly = true});
                keys.push_back(m_next);
            }
            if (!m_step.add(m_writes.at(m_next)) || m_steps == 0)
                ++m_steps;
        }
        if (keys.empty()) {
            // A turn for others, however many there are.
            QMetaObject::invokeMethod(this, &BulkTargets::pump, Qt::QueuedConnection);
            return;
        }
        m_flights[keys.front()] =
            m_store.commit(reading).then(this, std::bind_front(&BulkTargets::answered, this, keys));
    }
    if (m_flights.empty())
        end(std::nullopt);
}

void BulkTargets::answered(const std::vector<quint32> &keys, const Result<TransactionResult> &result)
{
    m_flights.erase(keys.front());
    if (!result && std::ssize(keys) > m_store.features().transactionLimit) // the store has learned its limit
        return startOver();
    if (!result) {
        end(result.error());
        return;
    }
    for (size_t i = 0; i < keys.size() && i < result->steps.size(); ++i) {
        if (!result->steps[i].entries.empty())
            m_occupied.push_back(keys[i]);
    }
    m_checked += quint32(keys.size());
    const QPointer<BulkTargets> alive(this);
    emit progressed();
    if (alive)
        pump();
}

void BulkTargets::startOver()
{
    m_flights.clear();
    m_step = TransactionRoom(m_store.features());
    m_occupied.clear();
    m_names.clear();
    m_next = m_checked = 0;
    m_steps = 0;
    pump();
}

void BulkTargets::end(const std::optional<Error> &error)
{
    if (std::exchange(m_ended, true))
        return;
    m_flights.clear();
    m_error = error;
    std::ranges::sort(m_occupied);
    emit finished();
}

} // namespace etcdscope
