// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/location.h"

namespace etcdscope {

namespace {

constexpr qsizetype maxEarlierLocations = 200;

} // namespace

bool Location::isSamePlace(const Location &other) const
{
    return page == other.page && api == other.api && name == other.name &&
           (kind == Kind::Key) == (other.kind == Kind::Key) && query == other.query && tool == other.tool &&
           past == other.past;
}

/// Whether the current location stays in the history when the user goes on to `next`.
bool LocationHistory::isWorthKeeping(const Location &next) const
{
    const bool leavesView = next.page != m_current.page || next.past || next.tool != Location::Tool::None;
    return !m_current.page.isEmpty() && (!m_current.isEmpty() || leavesView);
}

void LocationHistory::visit(const Location &location, Arrival arrival)
{
    if (location.isSamePlace(m_current)) {
        m_current = location;
        if (arrival == Arrival::Choice)
            m_arrival = arrival;
        return;
    }
    const bool replaces =
        arrival == Arrival::Redirect || (arrival != Arrival::Choice && arrival == m_arrival);
    if (!replaces && isWorthKeeping(location))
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

void LocationHistory::renameKeys(Api api, const NewName &newName)
{
    for (QList<Location> *const places : {&m_back, &m_forward}) {
        for (Location &place : *places) {
            if (place.page == ToKey::page && place.api == api)
                place.name = newName(place.name);
        }
        while (!places->isEmpty() && places->last().isSamePlace(m_current))
            places->removeLast();
    }
}

bool LocationHistory::moveCurrent(QList<Location> &from, QList<Location> &to)
{
    if (from.isEmpty())
        return false;
    if (isWorthKeeping(from.last()))
        to += m_current;
    m_current = from.takeLast();
    m_arrival = Arrival::Choice;
    return true;
}

} // namespace etcdscope
