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
        TypedName, ///< the key may turn out to be a folder that was not loaded yet
        Table,     ///< it was opened from a row of the table that Back leads to
    };

    Kind kind = Kind::Nothing;
    QByteArray name = {}; ///< the key, or the prefix of the folder or slot
    QueryText query = {}; ///< empty = the list shows the tree
    Origin origin = Origin::Other;

    [[nodiscard]] static Location ofRow(const KeyTarget &row, const QueryText &query = {});
    /// Whether the panel shows this row of a list.
    [[nodiscard]] bool isRow(const KeyTarget &row) const;
    /// Whether both look the same. The origin does not count.
    [[nodiscard]] bool isSamePlace(const Location &other) const;
    [[nodiscard]] bool isNowhere() const { return kind == Kind::Nothing && query.isEmpty(); }
};

/// The current location, with those that Back and Forward lead to.
class LocationHistory final
{
public:
    /// How the user came to a location. Except for a choice, it can replace the current one.
    enum class Arrival {
        Choice,
        Step,     ///< by moving through rows with the keyboard; it replaces a step
        Typing,   ///< by changing the search; it replaces an earlier state of that search
        Redirect, ///< it always replaces the current location, and keeps Forward
    };

    [[nodiscard]] const Location &current() const { return m_current; }
    [[nodiscard]] bool canGoBack() const { return m_isListCovered || !m_back.isEmpty(); }
    [[nodiscard]] bool canGoForward() const { return !m_forward.isEmpty(); }
    /// While the panel covers the list, Back can lead to that list even without an earlier location.
    void setListCovered(bool isCovered) { m_isListCovered = isCovered; }

    /// Makes `location` current. If it is another place, Forward ends here. Back and Forward never lead
    /// to nowhere.
    void visit(const Location &location, Arrival arrival);
    /// These return false at the ends of the history.
    bool goBack() { return moveCurrent(m_back, m_forward); }
    bool goForward() { return moveCurrent(m_forward, m_back); }

private:
    bool moveCurrent(QList<Location> &from, QList<Location> &to);

    Location m_current;
    Arrival m_arrival = Arrival::Choice; // at m_current
    bool m_isListCovered = false;
    QList<Location> m_back;    // the nearest last
    QList<Location> m_forward; // likewise
};

} // namespace etcdscope
