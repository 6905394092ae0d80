// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/parts/location.h"

namespace etcdscope {

namespace {

constexpr qsizetype maxEarlierLocations = 200;

} // namespace

Location Location::ofRow(const KeyTarget &row, const QueryText &query)
{
    if (row.bytes.isEmpty())
        return {.query = query};
    return {.kind = row.isKey() ? Kind::Key : Kind::Folder, .name = row.bytes, .query = query};
}

bool Location::pointsToRow(const KeyTarget &row) const
{
    return isSamePlace(ofRow(row, query));
}

bool Location::isSamePlace(const Location &other) const
{
    return name == other.name && (kind == Kind::Key) == (other.kind == Kind::Key) && query == other.query;
}

void LocationHistory::visit(const Location &location, Arrival arrival)
{
    if (location.isSamePlace(m_current)) {
        m_current.kind = location.kind;
        if (location.origin == Location::Origin::TypedName)
            m_current.origin = location.origin;
        if (arrival == Arrival::Choice)
            m_arrival = arrival;
        return;
    }
    const bool replaces =
        arrival == Arrival::Redirect || (arrival != Arrival::Choice && arrival == m_arrival);
    if (!replaces && !m_current.isNowhere())
        m_back += m_current;
    m_current = location;
    if (arrival != Arrival::Redirect) {
        m_arrival = arrival;
        m_forward.clear();
    }
    if (!m_back.isEmpty() && m_back.last().isSamePlace(location)) { // avoid a duplicate entry
        m_back.removeLast();
        m_arrival = Arrival::Choice;
    }
    if (m_back.size() > maxEarlierLocations)
        m_back.removeFirst();
}

bool LocationHistory::moveCurrent(QList<Location> &from, QList<Location> &to)
{
    if (from.isEmpty())
        return false;
    if (!m_current.isNowhere())
        to += m_current;
    m_current = from.takeLast();
    m_arrival = Arrival::Choice;
    return true;
}

} // namespace etcdscope
