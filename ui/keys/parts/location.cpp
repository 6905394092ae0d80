// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/parts/location.h"

#include <utility>

namespace etcdscope {

namespace {

constexpr qsizetype maxEarlierLocations = 200;

} // namespace

void LocationHistory::visit(const Location &location, Arrival arrival)
{
    const bool isStep = arrival == Arrival::Step;
    const bool followsStep = std::exchange(m_isStep, isStep) && isStep;
    if (location == m_current) {
        m_isStep = followsStep;
        return;
    }
    const bool refinesSearch = location.kind == Location::Kind::Search && m_current.kind == location.kind;
    const bool replaces = followsStep || refinesSearch || arrival == Arrival::Redirect;
    if (!replaces && m_current.kind != Location::Kind::Nowhere)
        m_back += m_current;
    if (canGoBack() && m_back.last() == location) { // Back would lead to where the user is
        m_back.removeLast();
        m_isStep = false;
    }
    if (m_back.size() > maxEarlierLocations)
        m_back.removeFirst();
    m_current = location;
    m_forward.clear();
}

void LocationHistory::moveCurrent(QList<Location> &from, QList<Location> &to)
{
    if (m_current.kind != Location::Kind::Nowhere)
        to += m_current;
    m_current = from.takeLast();
    m_isStep = false;
}

} // namespace etcdscope
