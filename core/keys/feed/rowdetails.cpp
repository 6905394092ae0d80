// SPDX-License-Identifier: Apache-2.0
#include "core/keys/feed/rowdetails.h"

#include <algorithm>
#include <set>
#include <utility>

namespace etcdscope {

RowDetails::RowDetails(KeyStore &store, Leases *leases, const KeyIndex &index,
                       std::function<std::vector<RowSpan>()> onScreen, QObject *parent)
    : QObject(parent)
    , m_index(index)
    , m_onScreen(std::move(onScreen))
    , m_values(store, index)
    , m_leases(leases ? std::make_unique<LeaseTimes>(*leases) : nullptr)
{
    m_rest.setSingleShot(true);
    m_rest.setInterval(restTime);
    m_rest.setTimerType(Qt::PreciseTimer);
    connect(&m_rest, &QTimer::timeout, this, &RowDetails::rest);
    connect(&m_values, &ValuePreviews::arrived, this, &RowDetails::valuesArrived);
    connect(&m_values, &ValuePreviews::arrived, this, [this] {
        if (m_unknownLeases.isActive())
            look();
    });
    // The index does not announce the keys that turn out to have no lease.
    m_unknownLeases.setInterval(1'000);
    connect(&m_unknownLeases, &QTimer::timeout, this, [this] {
        if (!m_index.hasUnknownLeases())
            look();
    });
    if (m_leases)
        connect(m_leases.get(), &LeaseTimes::changed, this, &RowDetails::leaseChanged);
}

RowDetails::~RowDetails() = default;

void RowDetails::scrolled()
{
    m_values.stop();
    if (m_isVisible)
        m_rest.start();
}

void RowDetails::look()
{
    if (m_isVisible && !m_rest.isActive())
        m_rest.start();
}

void RowDetails::take(const EntryBatch &changes, qsizetype first, qsizetype last)
{
    if (m_isVisible && m_wantsValues)
        m_values.take(changes, first, last, m_onScreen());
}

void RowDetails::setVisible(bool visible)
{
    if (std::exchange(m_isVisible, visible) == visible)
        return;
    if (visible) {
        look();
        return;
    }
    m_rest.stop();
    m_values.stop();
    if (m_leases)
        m_leases->follow({});
}

void RowDetails::setValuesWanted(bool wanted)
{
    if (std::exchange(m_wantsValues, wanted) == wanted)
        return;
    if (wanted)
        look();
    else
        m_values.clear();
}

KeyLease RowDetails::lease(RowRef at) const
{
    const KeyIndex::Row row = m_index.row(at);
    if (row.lease.isKnown())
        return row.lease;
    const ValuePreviews::Preview *const preview = m_values.find(m_index.key(at));
    return preview && preview->modRevision == row.modRevision ? preview->lease : row.lease;
}

void RowDetails::rest()
{
    const std::vector<RowSpan> rows = m_onScreen();
    std::set<qint64> leases;
    m_hasExpiring = false;
    bool hasUnknown = false;
    for (const RowSpan &span : rows) {
        for (int i = span.first; i < std::min(span.last + 1, m_index.rowCount(span.directory)); ++i) {
            const KeyLease one = lease({span.directory, i});
            hasUnknown |= !one.isKnown();
            m_hasExpiring |=
                (m_leases && one.idIfKnown() != 0) || m_index.row(span.directory, i).expires != 0;
            if (one.idIfKnown() != 0)
                leases.insert(one.idIfKnown());
        }
    }
    if (m_unknownLeases.isActive())
        emit leaseChanged(0);
    hasUnknown ? m_unknownLeases.start() : m_unknownLeases.stop();
    if (m_leases)
        m_leases->follow(leases);
    // Values that are being read now are of rows on screen too. Over a slow connection, beginning anew each
    // time would never come to an end.
    if (m_values.isReading())
        m_rest.start();
    else if (m_wantsValues || hasUnknown)
        m_values.read(rows);
    emit rested();
}

} // namespace etcdscope
