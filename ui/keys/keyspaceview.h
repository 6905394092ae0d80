// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keystore.h"
#include "ui/keylist/results/resultscope.h"
#include "ui/keytree/keytarget.h"
#include "ui/keytree/selectedkeys.h"
#include "ui/workspace/transferrequest.h"

#include <QTimer>
#include <QWidget>

#include <utility>

class QAction;
class QMenu;

namespace etcdscope {

class ActionRegistry;
class ExternalEditor;
class Finder;
class KeyActions;
class KeyBrowser;
class KeyCopier;
class KeyPanel;
class KeySpace;
class KeyTabs;
class KeyTreeView;
class Link;
class ListAndPage;
class OpenKey;
class Session;
class WriteTarget;

/// The keys of one key space: the live tree on the left, the key one stands on on the right. Puts the parts
/// together and turns actions into what they do.
class KeySpaceView final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeySpaceView)

public:
    /// All are borrowed and outlive the view.
    KeySpaceView(Session &session, Link &link, ActionRegistry &registry, QWidget *parent = nullptr);
    ~KeySpaceView() override;

    void focusFirst() { focusList(); }
    [[nodiscard]] int unsavedCount() const;
    [[nodiscard]] Link &link() const { return m_link; }
    [[nodiscard]] KeySpace &keys() const { return m_keys; }
    /// From now on widths and columns are those of the other one.
    void takeLayout(const KeySpaceView &other);

    /// Opens exactly this key, reading it alone, and shows it in the tree as soon as it is loaded.
    void goToKey(const QByteArray &key);
    /// Goes on with the unsaved edit of this key. An empty key stands for the New Key form.
    void resumeEdit(const QByteArray &key);
    /// Opens the key and shows its versions.
    void showHistory(const QByteArray &key);
    /// Puts the query into the field, and searches for it.
    void showQuery(const QueryText &query);
    /// Shows the bulk operation.
    void showRun();
    [[nodiscard]] KeyBrowser &browser() const { return *m_browser; }
    [[nodiscard]] const OpenKey &current() const { return *m_openKey; }
    [[nodiscard]] KeyTarget currentTarget() const;
    [[nodiscard]] SelectedKeys selection() const;
    [[nodiscard]] KeyPanel &panel() const { return *m_panel; }
    [[nodiscard]] KeyActions &keyActions() const { return *m_actions; }
    [[nodiscard]] WriteTarget &writeTarget() const { return *m_target; }
    [[nodiscard]] ListAndPage &parts() const { return *m_parts; }
    [[nodiscard]] KeyTreeView &tree() const;
    [[nodiscard]] Finder &finder() const { return *m_finder; }
    /// Opens the directory with this prefix and all above it; with `children`, also the directories directly
    /// in it. Does nothing when there is none.
    void openDirectory(const QByteArray &prefix, bool children);

signals:
    /// See Workspace.
    void messageRequested(const QString &text);
    void unlockRequested();
    void signInRequested();
    /// The context menu of currentTarget() is about to be shown.
    void menuMade(QMenu *menu);

private:
    void buildLayout(ActionRegistry &registry);
    void connectParts();
    void connectActions();
    void connectResults();
    void connectTabs();
    [[nodiscard]] bool actsOnPanel() const;
    [[nodiscard]] QList<std::pair<QAction *, ResultAction>> actionsOnResults() const;
    void updateResultActions();
    [[nodiscard]] bool takesResults(const QAction *action);
    void actOnResults(ResultAction action);
    void showDetails();
    [[nodiscard]] StoreFeatures features() const;
    [[nodiscard]] bool isDirectory(const QByteArray &key) const;
    void rightsChanged();
    void selectionSettled();
    void targetChanged(const KeyTarget &target);
    void openKey(const QByteArray &key);
    void openTyped(const QByteArray &key, bool exactly);
    void openFolderInstead();
    void focusValue();
    void focusList();
    void startNewKey(const QByteArray &beginning, bool directory = false);
    void startNewKeyHere(bool directory = false);
    void keyCreated(const QByteArray &key, Position position);
    void showTable(const QByteArray &prefix, bool isSlot);
    void showTableOfCurrent();
    void startComparison();
    void startTransfer(TransferRequest::Kind kind);
    /// The table row that has the keyboard, or else selection().
    [[nodiscard]] SelectedKeys focusedKeys() const;
    void startDelete();
    void startRename(bool duplicate);
    void watchBulk();
    void selectRenamed();
    void showMenu(const QPoint &globalPosition);
    void refresh();

    Session &m_session;
    Link &m_link;
    KeySpace &m_keys; // of m_link
    WriteTarget *m_target;
    OpenKey *m_openKey;
    KeyCopier *m_copier;
    KeyBrowser *m_browser;
    Finder *m_finder; // of keys, for the command palette
    ListAndPage *m_parts;
    ExternalEditor *m_external = nullptr;
    KeyActions *m_actions;
    KeyPanel *m_panel;
    KeyTabs *m_tabs;
    bool m_isOffList = false; // a tab was chosen or closed, and the list has not followed
    KeyTarget m_shown;        // in the panel
    QByteArray m_maybeFolder; // was typed, and may be the name of a folder
    qint64 m_selectedRows = 0;
    QByteArray m_renamed;  // the new name of the selected row, until that is in the tree
    QTimer m_targetUpdate; // what is shown of a directory follows the keys, as fast as a person reads
};

} // namespace etcdscope
