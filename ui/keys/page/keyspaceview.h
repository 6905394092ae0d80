// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keystore.h"
#include "ui/keys/tree/keytarget.h"

#include <QWidget>

namespace etcdscope {

class ActionRegistry;
class ChangeMarks;
class ConflictResolver;
class ExternalEditor;
class Finder;
class KeyBrowser;
class KeyCommandActions;
class KeyNavigator;
class KeyPanel;
class KeySpace;
class KeyTabs;
class KeyTreeView;
class Link;
class ListAndPage;
class OpenKey;
class Session;
class WriteTarget;
struct QueryText;
struct TabContext;

/// The keys of one key space: the live tree on the left, the key one stands on on the right. Puts the parts
/// together, and gives the commands their context.
class KeySpaceView final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeySpaceView)

public:
    /// All are borrowed and outlive the view.
    KeySpaceView(const TabContext &tab, Link &link, QWidget *parent = nullptr);
    ~KeySpaceView() override;

    [[nodiscard]] int unsavedCount() const;
    [[nodiscard]] Link &link() const { return m_link; }
    [[nodiscard]] KeySpace &keys() const { return m_keys; }
    /// From now on widths and columns are those of the other one.
    void takeLayout(const KeySpaceView &other);

    /// Opens exactly this key, reading it alone, and shows it in the tree as soon as it is loaded.
    void goToKey(const QByteArray &key);
    /// Puts the query into the field, and searches for it.
    void showQuery(const QueryText &query);
    [[nodiscard]] KeyBrowser &browser() const { return *m_browser; }
    [[nodiscard]] const OpenKey &current() const { return *m_openKey; }
    [[nodiscard]] KeyTarget currentTarget() const;
    [[nodiscard]] KeyPanel &panel() const { return *m_panel; }
    [[nodiscard]] KeyTabs &tabs() const { return *m_tabs; }
    [[nodiscard]] KeyNavigator &navigator() const { return *m_navigator; }
    [[nodiscard]] KeyCommandActions &commands() const { return *m_commands; }
    [[nodiscard]] ConflictResolver &conflicts() const { return *m_conflicts; }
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

private:
    void buildLayout(ActionRegistry &registry);
    void makeHelpers(const TabContext &tab);
    void placeCommands();
    void offerUndoOfDiscard();
    void connectParts();
    void showDetails();
    void rightsChanged();

    Session &m_session;
    Link &m_link;
    KeySpace &m_keys; // of m_link
    WriteTarget *m_target;
    OpenKey *m_openKey;
    KeyBrowser *m_browser;
    Finder *m_finder; // of keys, for the command palette
    KeyCommandActions *m_commands;
    KeyPanel *m_panel;
    ChangeMarks *m_marks = nullptr;
    ListAndPage *m_parts = nullptr;
    KeyTabs *m_tabs = nullptr;
    KeyNavigator *m_navigator = nullptr;
    ConflictResolver *m_conflicts = nullptr;
    ExternalEditor *m_external = nullptr;
    bool m_isDiscardLatest = false; // nothing was typed, staged or written since an edit was discarded
};

} // namespace etcdscope
