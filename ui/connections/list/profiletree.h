// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>
#include <QSet>
#include <QStringList>
#include <QTreeView>
#include <QUuid>

namespace etcdscope {

class ProfileDelegate;
class ProfileTreeModel;

/// The list of connections. When the model changes, it keeps the selection and the open folders. While the
/// list is filtered, all folders are open. Enter and double click open a connection. The middle button does
/// too, without changing the selection. F2 renames in place. A click on waiting work asks for it.
class ProfileTree final : public QTreeView
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ProfileTree)

public:
    explicit ProfileTree(ProfileTreeModel &model, QWidget *parent = nullptr);

    [[nodiscard]] QList<QUuid> selectedProfiles() const;
    [[nodiscard]] QList<QStringList> selectedFolders() const;
    [[nodiscard]] QStringList selectedRecent() const; ///< their ids
    /// Selects only this connection, opens its folders and scrolls to it. Does nothing if the connection is
    /// not in the list.
    void select(const QUuid &id);
    void select(const QModelIndex &index);
    void editFolder(const QStringList &folder);

    /// Shows these buttons at the end of the current row. The list takes ownership. While it is narrow, it
    /// hides the first button of their layout.
    void setRowButtons(QWidget *buttons);
    void openSelected();
    void keyboardSearch(const QString &text) override;

    [[nodiscard]] QStringList closedFolders() const;
    void setClosedFolders(const QStringList &folders);

signals:
    void opened(const QUuid &id);
    void recentOpened(const QString &id);
    /// The user wants to see the work that waits in this row.
    void workOpened(const QString &id);
    /// The user has typed this while the list had the keyboard.
    void typed(const QString &text);
    void selectionMoved();
    /// The user has opened or closed a folder. Not emitted when a filter opens folders.
    void closedFoldersChanged();

protected:
    void drawRow(QPainter *painter, const QStyleOptionViewItem &option,
                 const QModelIndex &index) const override;
    void updateGeometries() override;
    void scrollContentsBy(int dx, int dy) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void selectionChanged(const QItemSelection &selected, const QItemSelection &deselected) override;

private:
    void remember();
    void restore();
    void openUnder(const QModelIndex &parent);
    void openAt(const QModelIndex &index);
    void buildHeader();
    void fitColumns();
    void placeButtons();
    [[nodiscard]] bool isOnWork(const QPoint &place) const;
    void noteClosed(const QModelIndex &index, bool closed);

    ProfileTreeModel &m_tree;
    ProfileDelegate *m_delegate;
    QWidget *m_buttons = nullptr;
    QSet<QStringList> m_closed;
    QList<QUuid> m_kept;
    QList<QStringList> m_keptFolders;
    QStringList m_keptRecent;
    QUuid m_keptCurrent;
    QModelIndex m_pressed; // with the middle button
    bool m_restoring = false;
};

} // namespace etcdscope
