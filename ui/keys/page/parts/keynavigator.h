// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/keys/browser/results/resultscope.h"
#include "ui/keys/tree/keytarget.h"
#include "ui/text/destination.h"
#include "ui/workspace/location.h"

#include <QByteArray>
#include <QObject>
#include <QTimer>

namespace etcdscope {

class KeyBrowser;
class KeyList;
class KeyPanel;
class KeySpace;
class KeyTabs;
class ListAndPage;
class OpenKey;
class TabLocation;
struct KeyTab;

/// Moves one view of the Keys page: makes its list, its tabs and its panel show a location, and tells the
/// tab about each move. Before the panel shows something else, the navigator flushes the editor's keystrokes
/// to the draft. The view owns it. CommandTarget says what commands act on.
class KeyNavigator final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyNavigator)

public:
    KeyNavigator(TabLocation &tab, OpenKey &key, KeyBrowser &browser, KeyPanel &panel, KeyTabs &tabs,
                 ListAndPage &parts, QObject *parent);

    /// Stops listening to the list and the panel. Call this before they are destroyed.
    void disconnectParts();

    [[nodiscard]] KeySpace &keys() const { return m_keys; }
    [[nodiscard]] KeyBrowser &browser() const { return m_browser; }
    [[nodiscard]] KeyPanel &panel() const { return m_panel; }
    [[nodiscard]] const ListAndPage &parts() const { return m_parts; }
    [[nodiscard]] TabLocation &tab() const { return m_tab; }

    /// What this view shows. That is the tab's location while the view is in front.
    [[nodiscard]] const Location &location() const { return m_location; }
    /// See the methods of Workspace with these names.
    void fillLocation(Location &location) const;
    void uncover();
    void showLocation(const Location &location);
    /// Whether `row` is the key or folder of location().
    [[nodiscard]] bool isAt(const KeyTarget &row) const;
    /// Returns the key or folder of location(), with the details of its row if that row is current.
    [[nodiscard]] KeyTarget shownTarget() const;
    /// A key, or a directory if the store has explicit ones and the name ends like one.
    [[nodiscard]] KeyTarget rowOfName(const QByteArray &name) const;
    /// The number of selected rows in the tree or the results, as last counted.
    [[nodiscard]] qint64 selectedListRows() const { return m_selectedRows; }

    void actOnResults(ResultAction action);

    /// Opens exactly this key, even if the tree has not loaded it. The tree selects it once it is loaded.
    void goToKey(const QByteArray &key);
    /// Like goToKey(), but unless `exactly` is set, `key` may also name a folder.
    void openTyped(const QByteArray &key, bool exactly);
    /// Shows the key or folder, and leaves the focus where it is.
    void goToTab(const KeyTab &tab);
    /// Selects the folder in the tree, and gives the tree the focus.
    void goToFolder(const QByteArray &prefix);
    /// Continues the unsaved edit of `key`. An empty key reopens the New Key form.
    void resumeEdit(const QByteArray &key);
    void showHistory(const QByteArray &key);
    void showFolderHistory(const ToFolderHistory &destination);
    void showTable(const QByteArray &prefix, bool isSlot);
    void startNewKey(const QByteArray &beginning, bool isDirectory = false);

    /// These two bring the list or the panel to the front, if the view is too narrow for both.
    KeyBrowser &turnToList();
    KeyPanel &turnToPanel();
    void focusList();
    void focusValue();

signals:
    /// The CommandTarget may have changed.
    void targetChanged();
    void statusMessageRequested(const QString &text);

private:
    using Arrival = LocationHistory::Arrival;

    void connectList();
    void connectPanel();
    void connectTabs();
    void connectKeys();
    void connectDeletions();
    void goToNeighbour();

    [[nodiscard]] Arrival historyArrivalKindForListedKey(bool isStep) const;

    void setLocation(Location location, Arrival arrival);
    void goTo(const Location &destination, Arrival arrival = Arrival::Choice);
    void goToListedKey(const QByteArray &key, Arrival arrival = Arrival::Choice);
    void showInPanel();
    KeyPanel &turnToSheet();
    void focusPanel();
    void leaveSheet();
    void updateSelection();
    void updateTableSelection();
    void recordSelection();
    void restoreSelection(const Location &location);

    void goToRow(const KeyTarget &row);
    void openClickedRow();
    void addSearchToHistory();
    void redirectToFolder();
    void goToRenamed();

    TabLocation &m_tab;
    OpenKey &m_key;
    KeySpace &m_keys;
    KeyBrowser &m_browser;
    KeyPanel &m_panel;
    KeyTabs &m_tabs;
    ListAndPage &m_parts;
    KeyList *m_list = nullptr;
    Location m_location;
    bool m_hasDeleted = false; // many keys, and the result is still shown
    qint64 m_selectedRows = 0;
    QTimer m_targetUpdate; // limits updates of the target and the folder page to ten a second
};

} // namespace etcdscope
