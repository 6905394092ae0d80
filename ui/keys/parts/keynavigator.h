// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/keylist/results/resultscope.h"
#include "ui/keys/parts/location.h"
#include "ui/keytree/keytarget.h"
#include "ui/keytree/selectedkeys.h"

#include <QByteArray>
#include <QObject>
#include <QTimer>

namespace etcdscope {

class KeyBrowser;
class KeyPanel;
class KeySpace;
class KeyTabs;
class ListAndPage;
class OpenKey;

/// Keeps the Location of a view and its history, and makes the list, the tabs and the panel show it. Which
/// keys a command means follows from the Location and the highlighted rows. The navigator hands the editor's
/// keystrokes to the draft before the panel shows something else. The view owns it.
class KeyNavigator final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyNavigator)

public:
    /// All are borrowed. `parts` holds the browser and the panel.
    KeyNavigator(OpenKey &key, KeyBrowser &browser, KeyPanel &panel, KeyTabs &tabs, ListAndPage &parts,
                 QObject *parent);

    [[nodiscard]] KeySpace &keys() const { return m_keys; }
    [[nodiscard]] KeyBrowser &browser() const { return m_browser; }
    [[nodiscard]] KeyPanel &panel() const { return m_panel; }

    [[nodiscard]] const LocationHistory &history() const { return m_history; }
    [[nodiscard]] const Location &location() const { return m_history.current(); }
    /// The key or folder of the location, with what its row knows about it.
    [[nodiscard]] KeyTarget shown() const;
    /// Whether commands act on shown() and not on the list, which is covered or does not highlight it.
    [[nodiscard]] bool isOffList() const;
    [[nodiscard]] KeyTarget currentTarget() const;
    [[nodiscard]] KeyTarget announcedTarget() const { return currentTarget(); }
    [[nodiscard]] SelectedKeys selection() const;
    [[nodiscard]] bool hasSeveral() const { return m_hasSeveral; }
    void announceCurrent() { emit announced(currentTarget()); }

    /// Whether a command with this meaning acts on the results of a search now, and not on the target.
    [[nodiscard]] bool meansResults(ResultAction action) const;
    void actOnResults(ResultAction action);

    /// Opens exactly this key, reading it alone, and shows it in the tree as soon as it is loaded.
    void goToKey(const QByteArray &key);
    /// The same, but unless it is meant `exactly`, `key` may be the name of a folder. A key without a tab
    /// gets the preview tab.
    void openTyped(const QByteArray &key, bool exactly);
    /// Selects the folder in the tree, and gives the tree the focus.
    void goToFolder(const QByteArray &prefix);
    /// Where the panel covers the list, Back first returns to the list. Both do nothing at the ends of the
    /// history.
    void goBack();
    void goForward();
    /// Goes on with the unsaved edit of this key. An empty key stands for the New Key form.
    void resumeEdit(const QByteArray &key);
    void showHistory(const QByteArray &key);
    void showTable(const QByteArray &prefix, bool isSlot);
    void startNewKey(const QByteArray &beginning, bool isDirectory = false);

    /// These two bring their side to the front, where the view has room for only one.
    KeyBrowser &turnToList();
    KeyPanel &turnToPanel();
    void focusList();
    void focusValue();

signals:
    /// currentTarget(), hasSeveral() or history() may have changed.
    void announced(const etcdscope::KeyTarget &target);
    /// For the status line.
    void noted(const QString &text);
    /// A change of the search has changed history().
    void directionsChanged();

private:
    using Arrival = LocationHistory::Arrival;

    void connectList();
    void connectPanel();
    void connectTabs();
    void connectKeys();

    [[nodiscard]] QueryText listedQuery() const;
    [[nodiscard]] Location locationOfKey(const QByteArray &key) const;
    [[nodiscard]] bool isDirectory(const QByteArray &key) const;
    [[nodiscard]] Arrival arrivalInList(bool isStep) const;

    void goTo(const Location &destination, Arrival arrival = Arrival::Choice);
    void goToListedKey(const QByteArray &key, Arrival arrival = Arrival::Choice);
    void showInList();
    void showInPanel();
    void showFromHistory();
    void updateSelection();

    void onRowChanged(const KeyTarget &row);
    void onRowClicked();
    void onSearchChanged();
    void redirectToFolder();
    void goToRenamed();

    OpenKey &m_key;
    KeySpace &m_keys;
    KeyBrowser &m_browser;
    KeyPanel &m_panel;
    KeyTabs &m_tabs;
    ListAndPage &m_parts;
    LocationHistory m_history;
    bool m_isMovingList = false; // what the list reports meanwhile does not come from the user
    bool m_hasSeveral = false;
    QTimer m_targetUpdate; // what is shown of a directory follows the keys, as fast as a person reads
};

} // namespace etcdscope
