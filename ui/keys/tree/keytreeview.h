// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/keys/tree/keyrowsview.h"
#include "ui/keys/tree/keytarget.h"

#include <QElapsedTimer>
#include <QPersistentModelIndex>

#include <optional>

namespace etcdscope {

/// The tree of keys. KeyRowsView shows its rows, and this class lets the user choose among them.
///
/// Rows are chosen as in any list: a click or an arrow takes one row, Ctrl toggles, Shift extends. The
/// current index is always in the first column. If it is selected, it is what is shown elsewhere. Only rows
/// that have a line are selected, except for a single row, which stays selected when its folder is closed.
/// If a directory is one of several selected rows, the rows that appear when it opens are selected too.
///
/// The model answers the keyboard search. When the current key is removed nothing is current for others any
/// more: what is shown of it elsewhere stays.
class KeyTreeView final : public KeyRowsView
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyTreeView)

public:
    /// The model is borrowed.
    explicit KeyTreeView(KeyTreeModel &model, QWidget *parent = nullptr);

    /// Opens all directories below the current one, but at most some thousand rows. False when it stopped
    /// there.
    bool expandAllBelow();
    /// The prefixes of the open directories, outer ones first, at most so many.
    [[nodiscard]] QByteArrayList openDirectories(qsizetype most) const;
    void collapseAllBelow() { collapseAll(currentIndex()); }
    /// Closes a directory and all below it; by default the whole tree.
    void collapseAll(const QModelIndex &top = {});

    [[nodiscard]] KeyTarget targetAt(const QModelIndex &index) const;
    /// The current row if it is selected, or else the nearest selected row.
    [[nodiscard]] KeyTarget currentTarget() const;
    /// Whether a key press is being handled, so that a targetChanged() comes from the keyboard.
    [[nodiscard]] bool isStepping() const { return m_isStepping; }
    /// Opens what is above this key, or directory that exists by itself, selects it and brings it on screen.
    /// With `names`, also a directory that is only part of the names of keys, and rather than a key of the
    /// same name. False when it is not loaded.
    bool reveal(const QByteArray &key, bool names = false);
    /// Selects those of `rows` that are loaded, and opens the folders above them. The current row stays.
    void selectRows(const QList<KeyTarget> &rows);

    /// Selects the row after the current one, which was deleted, or else the row before it.
    void selectNeighbour();

    void keyboardSearch(const QString &text) override;

public slots:
    void reset() override;
    void selectAll() override;

signals:
    /// The user stands on another row.
    void targetChanged(const etcdscope::KeyTarget &target);
    /// Enter or a double click on a key.
    void keyActivated(const QByteArray &key);
    /// A middle click on a key.
    void tabRequested(const QByteArray &key);
    void menuRequested(const QPoint &globalPosition);
    /// A right click below the last row.
    void emptySpaceMenuRequested(const QPoint &globalPosition);
    /// The user has begun to drag the selected rows.
    void dragRequested();

protected:
    QModelIndex moveCursor(CursorAction action, Qt::KeyboardModifiers modifiers) override;
    void setSelection(const QRect &rect, QItemSelectionModel::SelectionFlags command) override;
    [[nodiscard]] QItemSelectionModel::SelectionFlags selectionCommand(const QModelIndex &index,
                                                                       const QEvent *event) const override;
    void keyPressEvent(QKeyEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void mouseDoubleClickEvent(QMouseEvent *event) override;
    void contextMenuEvent(QContextMenuEvent *event) override;

    void currentChanged(const QModelIndex &current, const QModelIndex &previous) override;
    void rowsAboutToBeRemoved(const QModelIndex &parent, int first, int last) override;
    void selectRevealedRows(const QModelIndexList &opened) override;
    void deselectHiddenRows() override;

private:
    /// What going to a row does to the selection.
    enum class Reach { Only, Move, Toggle, Extend, ExtendMore };
    /// The left button is down on a row, and no drag has begun.
    struct Press
    {
        QPoint place;
        Reach reach = Reach::Only;
        QPersistentModelIndex waitingRow = {}; ///< a selected row, whose click waits for the release
    };

    [[nodiscard]] QModelIndex targetIndex() const;
    [[nodiscard]] int nearestLine(QModelIndex index) const;
    [[nodiscard]] static Reach reachOf(Qt::KeyboardModifiers modifiers);
    [[nodiscard]] std::optional<CursorAction> moveOf(const QKeyEvent &event) const;
    void goTo(const QModelIndex &row, Reach reach);
    void selectLines(int from, int to, QItemSelectionModel::SelectionFlags command);
    bool handleTreeKey(const QKeyEvent &event);
    void activate(const QModelIndex &index);

    QPersistentModelIndex m_anchor; // where Shift extends from
    std::optional<Press> m_press;
    bool m_isStepping = false;
    bool m_extending = false;
    bool m_removing = false;
    QString m_typed;
    QElapsedTimer m_sinceTyped;
};

} // namespace etcdscope
