// SPDX-License-Identifier: Apache-2.0
#include "core/coordination/leasesearch.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

LeaseSearch::LeaseSearch(const KeyIndex &index)
    : m_index(index)
{
    connect(&m_slicer, &Slicer::finished, this, &LeaseSearch::finished);
}

bool LeaseSearch::matches(QByteArrayView key) const
{
    const auto lower = [](char c) { return c >= 'A' && c <= 'Z' ? char(c - 'A' + 'a') : c; };
    return m_text.isEmpty() || !std::ranges::search(key, m_text, {}, lower).empty();
}

void LeaseSearch::setText(const QByteArray &text)
{
    if (m_text == text.toLower())
        return;
    m_text = text.toLower();
    restart();
}

void LeaseSearch::restart()
{
    m_found.clear();
    m_next.clear();
    if (m_text.isEmpty())
        return m_slicer.cancel();
    m_slicer.start([this] {
        int keysLeft = 2'000;
        m_index.visit(std::exchange(m_next, {}), [&](QByteArrayView key, const KeyIndex::Row &row) {
            if (--keysLeft == 0)
                m_next = key.toByteArray();
            else if (row.lease.idIfKnown() != 0 && matches(key))
                m_found.insert(row.lease.idIfKnown());
            return keysLeft > 0;
        });
        return !m_next.isEmpty();
    });
}

} // namespace etcdscope
