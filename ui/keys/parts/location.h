// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/query/querytext.h"

#include <QByteArray>
#include <QList>

namespace etcdscope {

/// Where the user is in one key space.
struct Location
{
    enum class Kind { Nowhere, Folder, Key, Search };

    Kind kind = Kind::Nowhere;
    QByteArray name = {}; ///< the key, or the prefix of the folder
    QueryText query = {}; ///< of a search

    friend bool operator==(const Location &, const Location &) = default;
};

/// The current location, with those that Back and Forward lead to.
class LocationHistory final
{
public:
    /// How the user came to a location.
    enum class Arrival {
        Choice,
        Step,     ///< by moving through rows with the keyboard; it replaces a location that was also a step
        Redirect, ///< the current location has turned out to mean this one, which replaces it
    };

    [[nodiscard]] const Location &current() const { return m_current; }
    [[nodiscard]] bool canGoBack() const { return !m_back.isEmpty(); }
    [[nodiscard]] bool canGoForward() const { return !m_forward.isEmpty(); }

    /// Makes `location` current. If it is another one, Forward ends here. A search replaces a search, so that
    /// typing makes one entry. Back and Forward never lead to Nowhere.
    void visit(const Location &location, Arrival arrival = Arrival::Choice);
    /// These require canGoBack() and canGoForward().
    void goBack() { moveCurrent(m_back, m_forward); }
    void goForward() { moveCurrent(m_forward, m_back); }

private:
    void moveCurrent(QList<Location> &from, QList<Location> &to);

    Location m_current;
    bool m_isStep = false;     // the user has only passed m_current
    QList<Location> m_back;    // the nearest last
    QList<Location> m_forward; // likewise
};

} // namespace etcdscope
