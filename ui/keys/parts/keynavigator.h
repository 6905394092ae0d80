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

/// Keeps the list, the tabs and the panel of a view on the same key, and knows which keys a command means.
/// It keeps the Location and its history. It hands the editor's keystrokes to the draft before the panel
/// shows something else. The view owns it.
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

    /// The current row of the list, or what the panel shows if that is none of its rows.
    [[nodiscard]] KeyTarget currentTarget() const;
    [[nodiscard]] SelectedKeys selection() const;
    /// The target of the last announced(). It does not follow a list that is only being filtered.
    [[nodiscard]] const KeyTarget &announcedTarget() const { return m_announced; }
    /// What the panel was last asked to show.
    [[nodiscard]] const KeyTarget &shown() const { return m_shown; }
    [[nodiscard]] bool hasSeveral() const { return m_selectedRows > 1; }
    /// Whether the open key was not chosen in the list, or has no row there.
    [[nodiscard]] bool isOffList() const;
    [[nodiscard]] const LocationHistory &history() const { return m_history; }
    /// Announces currentTarget().
    void announceCurrent() { announce(currentTarget()); }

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
    /// These do nothing at the ends of the history.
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
    /// Also emitted when hasSeveral() changes.
    void announced(const etcdscope::KeyTarget &target);
    /// For the status line.
    void noted(const QString &text);
    /// Back or Forward may have become possible or impossible.
    void directionsChanged();

private:
    void connectTabs();
    void connectSearch();
    void followKeys();
    [[nodiscard]] bool isKeyOverSearch() const;
    [[nodiscard]] bool actsOnPanel() const;
    [[nodiscard]] bool isDirectory(const QByteArray &key) const;
    void announce(const KeyTarget &target);
    void selectionSettled();
    void show(const KeyTarget &target);
    void openKey(const QByteArray &key);
    void showKeyInPanel(const QByteArray &key);
    void showFolder(const QByteArray &prefix);
    [[nodiscard]] Location locationOf(const KeyTarget &row) const;
    void visit(const Location &location, LocationHistory::Arrival arrival = LocationHistory::Arrival::Choice);
    void showLocation();
    void openFolderInstead();
    void selectRenamed();

    OpenKey &m_key;
    KeySpace &m_keys;
    KeyBrowser &m_browser;
    KeyPanel &m_panel;
    KeyTabs &m_tabs;
    ListAndPage &m_parts;
    LocationHistory m_history;
    bool m_isShowingLocation = false; // what the list and the tabs report meanwhile is no new location
    KeyTarget m_shown;
    KeyTarget m_announced;
    QByteArray m_maybeFolder; // was typed, and may be the name of a folder
    qint64 m_selectedRows = 0;
    QByteArray m_renamed;  // the new name of the selected row, until that is in the tree
    QTimer m_targetUpdate; // what is shown of a directory follows the keys, as fast as a person reads
};

} // namespace etcdscope
