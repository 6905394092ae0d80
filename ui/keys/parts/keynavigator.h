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

/// Holds a view's Location and history, and makes the list, the tabs and the panel show that location. The
/// location and the selected rows determine the target of commands. Before the panel shows something else,
/// the navigator flushes the editor's keystrokes to the draft. The view owns it.
class KeyNavigator final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyNavigator)

public:
    KeyNavigator(OpenKey &key, KeyBrowser &browser, KeyPanel &panel, KeyTabs &tabs, ListAndPage &parts,
                 QObject *parent);

    [[nodiscard]] KeySpace &keys() const { return m_keys; }
    [[nodiscard]] KeyBrowser &browser() const { return m_browser; }
    [[nodiscard]] KeyPanel &panel() const { return m_panel; }

    [[nodiscard]] const LocationHistory &history() const { return m_history; }
    [[nodiscard]] const Location &location() const { return m_history.current(); }
    /// Returns the key or folder of location(), with the details of its row if that row is current.
    [[nodiscard]] KeyTarget shownTarget() const;
    /// Whether commands act on the panel's key or folder, as the list is hidden or has another current row.
    [[nodiscard]] bool usesShownTarget() const;
    [[nodiscard]] KeyTarget currentTarget() const;
    [[nodiscard]] SelectedKeys selection() const;
    [[nodiscard]] bool hasSeveralRowsSelected() const { return m_hasSeveral; }
    void emitTargetChanged() { emit targetChanged(currentTarget()); }

    /// Whether the command for `action` now applies to the search results instead of currentTarget().
    [[nodiscard]] bool targetsResults(ResultAction action) const;
    void actOnResults(ResultAction action);

    /// Opens exactly this key, even if the tree has not loaded it. The tree selects it once it is loaded.
    void goToKey(const QByteArray &key);
    /// Like goToKey(), but unless `exactly` is set, `key` may also name a folder.
    void openTyped(const QByteArray &key, bool exactly);
    /// Selects the folder in the tree, and gives the tree the focus.
    void goToFolder(const QByteArray &prefix);
    /// If the panel covers the list, Back first uncovers the list. At the history's end, nothing happens.
    void goBack();
    void goForward();
    /// Continues the unsaved edit of `key`. An empty key reopens the New Key form.
    void resumeEdit(const QByteArray &key);
    void showHistory(const QByteArray &key);
    void showTable(const QByteArray &prefix, bool isSlot);
    void startNewKey(const QByteArray &beginning, bool isDirectory = false);

    /// These two bring the list or the panel to the front, if the view is too narrow for both.
    KeyBrowser &turnToList();
    KeyPanel &turnToPanel();
    void focusList();
    void focusValue();

signals:
    /// currentTarget(), hasSeveralRowsSelected() or history() may have changed.
    void targetChanged(const etcdscope::KeyTarget &target);
    void statusMessageRequested(const QString &text);
    /// The user has changed the search, which has changed history().
    void historyChanged();

private:
    using Arrival = LocationHistory::Arrival;

    void connectList();
    void connectPanel();
    void connectTabs();
    void connectKeys();

    [[nodiscard]] QueryText listedQuery() const;
    [[nodiscard]] Location locationOfKey(const QByteArray &key) const;
    [[nodiscard]] bool isDirectory(const QByteArray &key) const;
    [[nodiscard]] Arrival historyArrivalKindForListedKey(bool isStep) const;

    void goTo(const Location &destination, Arrival arrival = Arrival::Choice);
    void goToListedKey(const QByteArray &key, Arrival arrival = Arrival::Choice);
    void showInList();
    void showInPanel();
    void showFromHistory();
    void updateSelection();

    void goToRow(const KeyTarget &row);
    void openClickedRow();
    void addSearchToHistory();
    void redirectToFolder();
    void goToRenamed();

    OpenKey &m_key;
    KeySpace &m_keys;
    KeyBrowser &m_browser;
    KeyPanel &m_panel;
    KeyTabs &m_tabs;
    ListAndPage &m_parts;
    LocationHistory m_history;
    bool m_isMovingList = false; // the navigator is changing the list, so ignore the list's signals
    bool m_hasSeveral = false;
    QTimer m_targetUpdate; // limits updates of the target and the folder page to ten a second
};

} // namespace etcdscope
