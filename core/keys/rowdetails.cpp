// SPDX-License-Identifier: Apache-2.0
#include "core/keys/rowdetails.h"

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

void RowDetails::rest()
{
    const std::vector<RowSpan> rows = m_onScreen();
    std::set<qint64> leases;
    m_hasExpiring = false;
    for (const RowSpan &span : rows) {
        for (int i = span.first; i < std::min(span.last + 1, m_index.rowCount(span.directory)); ++i) {
            const KeyIndex::Row row = m_index.row(span.directory, i);
            m_hasExpiring |= row.lease != 0 || row.expires != 0;
            if (row.lease != 0)
                leases.insert(row.lease.idIfKnown());
        }
    }
    if (m_leases)
        m_leases->follow(leases);
    // Values that are being read now are of rows on screen too. Over a slow connection, beginning anew each
    // time would never come to an end.
    if (m_values.isReading())
        m_rest.start();
    else if (m_wantsValues)
        m_values.read(rows);
    emit rested();
}

} // namespace etcdscope
