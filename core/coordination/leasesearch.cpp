// SPDX-License-Identifier: Apache-2.0
#include "core/coordination/leasesearch.h"

#include <utility>

namespace etcdscope {

LeaseSearch::LeaseSearch(const KeyIndex &index)
    : m_index(index)
{
    connect(&m_slicer, &Slicer::finished, this, &LeaseSearch::finished);
}

void LeaseSearch::setFilter(const TextFilter &filter)
{
    if (m_filter.pattern() == filter.pattern())
        return;
    m_filter = filter;
    restart();
}

void LeaseSearch::restart()
{
    m_found.clear();
    m_next.clear();
    if (m_filter.isEmpty())
        return m_slicer.cancel();
    m_slicer.start([this] {
        int keysLeft = 2'000;
        m_index.visit(std::exchange(m_next, {}), [&](QByteArrayView key, const KeyIndex::Row &row) {
            if (--keysLeft == 0)
                m_next = key.toByteArray();
            else if (row.lease.idIfKnown() != 0 && m_filter.matches(key))
                m_found.insert(row.lease.idIfKnown());
            return keysLeft > 0;
        });
        return !m_next.isEmpty();
    });
}

} // namespace etcdscope
