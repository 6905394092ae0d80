// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/tables/folderreader.h"
#include "ui/keys/tree/keytarget.h"

#include <QList>
#include <QMenu>
#include <QWidget>

class QButtonGroup;
class QKeyEvent;

namespace etcdscope {

class ActionRegistry;
class AppInstances;
class AppLinks;
class AppPanel;
class CommandPlaces;
class DirectoryPage;
class FactsLabel;
class FrameRow;
class KeyLabel;
class MenuButton;
class ResultBar;
class RowPanel;
class TablePanel;
class WriteTarget;
struct TableColumn;

/// A folder or a slot: its name, its facts, and the table of its keys or that of its app. An explicit
/// directory adds to it, see DirectoryPage.
class FolderPage final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(FolderPage)

public:
    /// All are borrowed and outlive the page. `recognizeApps` is added to the menu.
    FolderPage(KeySpace &keys, const CommandPlaces &actions, WriteTarget &target, ActionRegistry &registry,
               QAction *recognizeApps, QWidget *parent);

    void showFolder(const KeyTarget &folder);
    void showSlot(const QByteArray &slot);
    /// Something has changed in the key space.
    void updateFolder(const KeyTarget &folder);
    /// Something else is shown now.
    void leave();
    [[nodiscard]] TablePanel &table() const { return *m_table; }
    [[nodiscard]] AppPanel &app() const { return *m_app; }
    /// Whichever of these two is shown.
    [[nodiscard]] RowPanel &shownPanel() const;
    /// The selected rows of the table that is shown, in its order; no more than `limit`.
    [[nodiscard]] QList<KeyTarget> selectedRows(qsizetype limit) const;
    [[nodiscard]] qint64 selectedRowCount() const;
    void clearSelection();
    /// The number of cell edits in both tables that are not staged yet.
    [[nodiscard]] int unstagedCellCount() const;
    void focusFilter();
    /// Shows the table of the keys, also in an app's folder, in ascending order. With `reverses`, a table
    /// that is sorted so already gets the descending order. A Field without a path stands for the first
    /// field.
    void sortBy(const TableColumn &column, bool reverses);

signals:
    /// Escape: back to the list.
    void left();
    /// selectedRows() may have changed.
    void selectionChanged();
    /// The user has clicked a folder in the path.
    void folderRequested(const QByteArray &prefix);
    /// The user has turned the table to another slot, by the menu or by the link of an index.
    void slotChosen(const QByteArray &slot);

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void buildLayout();
    void connectRows(const RowPanel &panel);
    void fillMenu(QMenu &menu);
    void present(const TableScope &scope, bool isExplicit);
    void fillSlots(QMenu &menu);
    void chooseView();
    [[nodiscard]] QByteArray appRoot() const;
    void refresh();
    void applySelection();

    KeySpace &m_keys;
    const CommandPlaces &m_actions;
    FrameRow *m_head;
    KeyLabel *m_title;
    MenuButton *m_slot;
    QButtonGroup *m_views;
    QAction *m_recognize;
    QAction *m_recognizeApps;
    ResultBar *m_bar;
    FactsLabel *m_facts;
    AppInstances *m_instances = nullptr;
    AppLinks *m_links = nullptr;
    TablePanel *m_table;
    AppPanel *m_app;
    QByteArray m_prefix;                  // that the owner knows to be shown
    DirectoryPage *m_directory = nullptr; // where directories are more than names
};

} // namespace etcdscope
