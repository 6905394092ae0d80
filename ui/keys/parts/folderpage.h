// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/tables/folderreader.h"
#include "ui/keytree/keytarget.h"

#include <QList>
#include <QMenu>
#include <QWidget>

class QButtonGroup;
class QKeyEvent;

namespace etcdscope {

class ActionRegistry;
class AppLinks;
class AppPanel;
class CommandPlaces;
class DirectoryPage;
class FactsLabel;
class FrameRow;
class KeyLabel;
class MenuButton;
class TablePanel;
class WriteTarget;

/// A folder or a slot: its name, its facts, and the table of its keys or that of its app. An explicit
/// directory has its own head instead, see DirectoryPage.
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
    void focusFilter();

signals:
    /// Escape: back to the list.
    void left();

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void present(const TableScope &scope, bool isExplicit);
    void fillSlots(QMenu &menu);
    void chooseView();
    [[nodiscard]] QByteArray appRoot() const;
    void refresh();

    KeySpace &m_keys;
    FrameRow *m_head;
    KeyLabel *m_title;
    MenuButton *m_slot;
    QList<QWidget *> m_folderButtons;
    QWidget *m_newRow = nullptr;
    QButtonGroup *m_views;
    QAction *m_recognize;
    FrameRow *m_second;
    FactsLabel *m_facts;
    AppLinks *m_links = nullptr;
    TablePanel *m_table;
    AppPanel *m_app;
    bool m_isExplicit = false;
    DirectoryPage *m_directory = nullptr; // where directories are more than names
};

} // namespace etcdscope
