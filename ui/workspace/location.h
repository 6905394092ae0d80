// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/language/querytext.h"
#include "core/store/api.h"
#include "ui/text/destination.h"

#include <QByteArrayList>
#include <QList>
#include <QString>

#include <functional>
#include <memory>
#include <utility>

namespace etcdscope {

/// Where the user is in a connection's tab: the page, its search, the item that it shows, and the selected
/// rows. It is a value, and refers to no widget.
struct Location
{
    enum class Kind { Nothing, Key, Folder, Slot };
    enum class Origin {
        Other,
        TypedName, ///< the user typed the name, which may turn out to be a folder that is not loaded yet
        Table,     ///< opened from a row of a folder's table, to which Back returns
    };
    /// A view that is shown in place of the item.
    enum class Tool { None, History, Comparison, Replace };

    QByteArray page = {}; ///< WorkspaceSpec::id
    Api api = Api::V3;
    Kind kind = Kind::Nothing;
    /// On Keys, the key, or the prefix of the folder or typed table (Slot). Elsewhere, the id of a row.
    QByteArray name = {};
    QueryText query = {};
    Tool tool = Tool::None;
    std::shared_ptr<const Destination> past = {}; ///< set while the tree of the past is shown

    // The members below do not make another place.
    Origin origin = Origin::Other;
    QList<std::pair<QByteArray, Kind>> rows = {}; ///< selected in the tree or the results
    QByteArrayList tableRows = {};                ///< selected in a folder's table
    /// Whether a form hides the item, or the item hides the list. Back then calls Workspace::uncover() first.
    bool isCovered = false;
    QString whyNotLeave = {}; ///< translated; disables Back and Forward

    [[nodiscard]] bool isSamePlace(const Location &other) const;
    /// Whether the page shows no item and no search.
    [[nodiscard]] bool isEmpty() const
    {
        return name.isEmpty() && query.isEmpty() && tool == Tool::None && !past;
    }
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

    using NewName = std::function<QByteArray(const QByteArray &)>;

    [[nodiscard]] const Location &current() const { return m_current; }
    [[nodiscard]] bool canGoBack() const { return !m_back.isEmpty(); }
    [[nodiscard]] bool canGoForward() const { return !m_forward.isEmpty(); }

    /// Makes `location` current. A different place clears the Forward history, except for a Redirect. An
    /// empty location is kept only if the user leaves it for another page or view.
    void visit(const Location &location, Arrival arrival);
    /// Makes the places on the Keys page of `api` follow a rename. `newName` returns other names unchanged.
    void renameKeys(Api api, const NewName &newName);
    /// These return false at the ends of the history.
    bool goBack() { return moveCurrent(m_back, m_forward); }
    bool goForward() { return moveCurrent(m_forward, m_back); }

private:
    [[nodiscard]] bool isWorthKeeping(const Location &next) const;
    bool moveCurrent(QList<Location> &from, QList<Location> &to);

    Location m_current;
    Arrival m_arrival = Arrival::Choice;
    QList<Location> m_back;    // Back goes to the last entry
    QList<Location> m_forward; // Forward goes to the last entry
};

} // namespace etcdscope
