// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/query/querytext.h"
#include "ui/keytree/keytarget.h"

#include <QByteArray>
#include <QList>

namespace etcdscope {

/// Where the user is in one key space: the key or folder in the panel, and the search in the list.
struct Location
{
    enum class Kind { Nothing, Key, Folder, Slot };
    enum class Origin {
        Other,
        TypedName, ///< the user typed the name, which may turn out to be a folder that is not loaded yet
        Table,     ///< opened from a row of a folder's table, to which Back returns
    };

    Kind kind = Kind::Nothing;
    QByteArray name = {}; ///< the key, or the prefix of the folder or typed table (Slot)
    QueryText query = {}; ///< empty = the list shows the tree
    Origin origin = Origin::Other;

    [[nodiscard]] static Location ofRow(const KeyTarget &row, const QueryText &query = {});
    /// Whether `row` is the key or folder of this location.
    [[nodiscard]] bool pointsToRow(const KeyTarget &row) const;
    /// Whether both locations show the same key or folder and the same search. `origin` is ignored.
    [[nodiscard]] bool isSamePlace(const Location &other) const;
    [[nodiscard]] bool isNowhere() const { return kind == Kind::Nothing && query.isEmpty(); }
};

/// The current location, with those that Back and Forward lead to.
class LocationHistory final
{
public:
    /// How the user reached a location. That decides whether it is added to the history or replaces an entry.
    enum class Arrival {
        Choice,
        Step,     ///< by keyboard through the rows; replaces the previous entry if that was a Step too
        Typing,   ///< by editing the search; replaces the previous entry if that was Typing too
        Redirect, ///< always replaces the current entry, and keeps the Forward history
    };

    [[nodiscard]] const Location &current() const { return m_current; }
    [[nodiscard]] bool canGoBack() const { return m_isListCovered || !m_back.isEmpty(); }
    [[nodiscard]] bool canGoForward() const { return !m_forward.isEmpty(); }
    /// While the panel covers the list, Back can lead to that list even without an earlier location.
    void setListHiddenByPanel(bool isCovered) { m_isListCovered = isCovered; }

    /// Makes `location` current. A different place clears the Forward history, except for a Redirect. Empty
    /// locations (isNowhere()) are never added to the history.
    void visit(const Location &location, Arrival arrival);
    /// These return false at the ends of the history.
    bool goBack() { return moveCurrent(m_back, m_forward); }
    bool goForward() { return moveCurrent(m_forward, m_back); }

private:
    bool moveCurrent(QList<Location> &from, QList<Location> &to);

    Location m_current;
    Arrival m_arrival = Arrival::Choice;
    bool m_isListCovered = false;
    QList<Location> m_back;    // Back goes to the last entry
    QList<Location> m_forward; // Forward goes to the last entry
};

} // namespace etcdscope
