// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/connections/list/rowstatus.h"

#include <QHash>
#include <QList>
#include <QStringList>
#include <QUuid>
#include <QWidget>

#include <functional>
#include <optional>

class QAction;
class QLabel;
class QStackedWidget;

namespace etcdscope {

class ActionRegistry;
class Connections;
class EmptyView;
class MessageBar;
class OpenTabs;
class ProfileTree;
class ProfileTreeModel;

/// The list of saved connections, clusters opened by address and recent files. The field that filters it is
/// the owner's. While it is empty, there are only links to create and to import a connection.
/// Rows are named by the ids of ProfileTreeModel::idAt().
class ConnectionsPage final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ConnectionsPage)

public:
    /// Both are borrowed and must outlive the page.
    ConnectionsPage(OpenTabs &openTabs, Connections &connections, ActionRegistry &actions,
                    QWidget *parent = nullptr);

    /// Shows the rows that match `text`, and selects the best. If `text` is an address, the rows that match
    /// its `host` are shown. They may be other clusters, so a row is selected only if `text` is its name.
    void filter(const QString &text, const std::optional<QString> &host = {});
    /// Gives the focus to the list. Selects the first row if none is selected.
    void focusFirst();
    /// Empty unless exactly one connection, address or file is selected.
    [[nodiscard]] QString selectedTitle() const;
    void openSelected();
    [[nodiscard]] bool isEmpty() const;
    /// The actions whose shortcuts should also work in the widgets around this page.
    [[nodiscard]] QList<QAction *> outerActions() const
    {
        return {m_create, m_find, m_checkAll, m_test, m_edit, m_rename};
    }
    void setRecent(const QList<RecentItem> &items);
    void setStatuses(const QHash<QString, RowStatus> &statuses);
    void showProblem(const QString &text, const QString &details = {});
    /// The closed folders, to be saved and restored.
    [[nodiscard]] QStringList closedFolders() const;
    void setClosedFolders(const QStringList &folders);
    /// The separator of keys that the form of a new connection begins with.
    void setDefaultSeparator(char separator) { m_defaultSeparator = separator; }
    /// `showTab` is asked before a saved connection is opened. It returns true if that has a tab already.
    void setTabShower(std::function<bool(const QString &id)> showTab) { m_showTab = std::move(showTab); }

signals:
    void closedFoldersChanged();
    /// isEmpty() may have changed.
    void contentChanged();
    /// selectedTitle() may have changed.
    void selectionChanged();
    /// The user has typed this in the list. Empty = the user wants to type a new search.
    void searchRequested(const QString &typed);
    /// Call filter() with an empty text.
    void showAllRequested();
    void checkAllRequested();
    /// The user wants this connection checked, even if that needs a password or a tunnel.
    void checkRequested(const QUuid &id);
    void recentOpened(const QString &id);
    void recentRemoved(const QString &id);
    void workOpened(const QString &id);
    /// The user has confirmed it.
    void workDiscarded(const QString &id);

private:
    void buildActions(ActionRegistry &actions);
    void buildLayout(ActionRegistry &actions);
    [[nodiscard]] QWidget *buildHead();
    [[nodiscard]] QWidget *buildLinks();
    [[nodiscard]] QWidget *buildRowButtons();
    void reload();
    void showContent();
    void confirmDiscard();
    void selectionMoved();
    void showMenu(const QPoint &globalPlace);
    void createFolder();
    void confirmRemoval();
    void remove();
    void exportSelected();
    /// Returns the selected connection; null when none or several are selected.
    [[nodiscard]] QUuid one() const;

    OpenTabs &m_openTabs;
    Connections &m_connections;
    ProfileTreeModel *m_model;
    MessageBar *m_message;
    QStackedWidget *m_stack;
    EmptyView *m_empty;
    ProfileTree *m_tree;
    QWidget *m_list = nullptr;  // with its head
    QWidget *m_links = nullptr; // in its place
    QLabel *m_summary = nullptr;
    QAction *m_open = nullptr;
    QAction *m_edit = nullptr;
    QAction *m_test = nullptr;
    QAction *m_check = nullptr;
    QAction *m_checkAll = nullptr;
    QAction *m_find = nullptr;
    QAction *m_showWork = nullptr;
    QAction *m_discardWork = nullptr;
    QAction *m_forget = nullptr;
    QAction *m_rename = nullptr;
    QAction *m_clone = nullptr;
    QAction *m_delete = nullptr;
    QAction *m_create = nullptr;
    QAction *m_newFolder = nullptr;
    QAction *m_import = nullptr;
    QAction *m_export = nullptr;
    std::function<bool(const QString &)> m_showTab;
    char m_defaultSeparator = '/';
};

} // namespace etcdscope
