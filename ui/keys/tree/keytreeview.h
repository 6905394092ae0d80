// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/models/expandedrows.h"
#include "ui/keys/tree/keytarget.h"

#include <QAbstractItemView>
#include <QElapsedTimer>
#include <QPersistentModelIndex>
#include <QTimer>

#include <optional>

class QHeaderView;
class QStyleOptionViewItem;

namespace etcdscope {

class KeySelection;
class KeyTreeModel;

// Widths of the sidebar, in pixels.
inline constexpr int sidebarWidth = 320;
inline constexpr int minColumnsWidth = 520; ///< a narrower tree or list of results has no columns
inline constexpr int wideSidebarWidth = 640;

/// The tree of keys. What it does costs nothing for a row that is not on screen, so that a directory may hold
/// a million: all rows are equally high, lines are computed (ExpandedRows) instead of laid out, selections
/// are ranges (KeySelection).
///
/// Tells its model what is on screen, holds the topmost row in place while rows come and go above it, and
/// lets the model answer the keyboard search. Many changes of one turn of the event loop end in one layout
/// and one painting. When the current key is removed nothing is current for others any more: what is shown of
/// it elsewhere stays.
///
/// Rows are chosen as in any list: a click or an arrow takes one row, Ctrl toggles, Shift extends. The
/// current index is always in the first column. If it is selected, it is what is shown elsewhere. Only rows
/// that have a line are selected, except for a single row, which stays selected when its folder is closed.
class KeyTreeView final : public QAbstractItemView
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyTreeView)

public:
    /// The model is borrowed.
    explicit KeyTreeView(KeyTreeModel &model, QWidget *parent = nullptr);
    ~KeyTreeView() override;

    [[nodiscard]] QHeaderView *header() const { return m_header; }
    [[nodiscard]] KeyTreeModel &keys() const { return m_model; }
    [[nodiscard]] KeySelection &selectedKeys() const { return *m_selection; }

    /// Whether the names have the whole width. The header keeps its columns for when the tree is wider.
    [[nodiscard]] bool isCompact() const;

    [[nodiscard]] bool isExpanded(const QModelIndex &index) const;
    /// Asks the model for the rows of the directory. Nothing happens for a key. If the directory is one of
    /// several selected rows, the rows that appear are selected too.
    void setExpanded(const QModelIndex &index, bool expanded);
    void expand(const QModelIndex &index) { setExpanded(index, true); }
    void collapse(const QModelIndex &index) { setExpanded(index, false); }
    /// Opens all directories below the current one, but at most some thousand rows. False when it stopped
    /// there.
    bool expandAllBelow();
    /// The prefixes of those that are open, outer ones first, at most so many.
    [[nodiscard]] QByteArrayList openDirectories(qsizetype most) const;
    void collapseAllBelow() { collapseAll(currentIndex()); }
    /// Closes a directory and all below it; by default the whole tree.
    void collapseAll(const QModelIndex &top = {});
    /// Whether a directory that holds nothing but one directory shares a line with it; false at first. Switch
    /// this on when all keys are there, so that few lines change afterwards.
    void setJoinsDirectories(bool joins);
    /// The names of the directories that share the line of this one, from the outermost; empty when none do.
    [[nodiscard]] QString namesBefore(const QModelIndex &index) const;
    /// The names of the rows that are being painted, with those of namesBefore().
    [[nodiscard]] const QStringList &namesOnScreen() const;
    /// Whether `index` is a directory whose only row is painted on the same line.
    [[nodiscard]] bool sharesLineWithChild(const QModelIndex &index) const;
    /// The first of the directories that share the line of `index`.
    [[nodiscard]] QModelIndex outermostOnLine(QModelIndex index) const;
    /// The last of them, which is painted and stands for the line.
    [[nodiscard]] QModelIndex innermostOnLine(QModelIndex index) const;

    [[nodiscard]] int lineCount() const { return m_rows.lineCount(); }
    /// -1 for what is in a collapsed directory.
    [[nodiscard]] int lineOf(const QModelIndex &index) const;
    [[nodiscard]] QModelIndex indexOnLine(int line, int column = 0) const;
    [[nodiscard]] int levelOf(const QModelIndex &index) const; ///< 0 for rows of the root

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

    /// The width in pixels that the cells on screen need in this column.
    [[nodiscard]] int widthOnScreen(int column, bool withFolders) const;

    void keyboardSearch(const QString &text) override;
    [[nodiscard]] QRect visualRect(const QModelIndex &index) const override;
    /// Opens what is above.
    void scrollTo(const QModelIndex &index, ScrollHint hint = EnsureVisible) override;
    /// What is under a place of the viewport, in its column.
    [[nodiscard]] QModelIndex indexAt(const QPoint &place) const override;

public slots:
    void doItemsLayout() override;
    void reset() override;
    void selectAll() override;

signals:
    void expanded(const QModelIndex &index);
    void collapsed(const QModelIndex &index);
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
    // --- layout (keytreelayout.cpp) ---
    void updateGeometries() override;
    void scrollContentsBy(int dx, int dy) override;
    void resizeEvent(QResizeEvent *event) override;
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    [[nodiscard]] int horizontalOffset() const override;
    [[nodiscard]] int verticalOffset() const override { return m_offset; }
    [[nodiscard]] bool isIndexHidden(const QModelIndex &index) const override { return lineOf(index) < 0; }
    [[nodiscard]] QRegion visualRegionForSelection(const QItemSelection &selection) const override;

    // --- painting (keytreepainting.cpp) ---
    void paintEvent(QPaintEvent *event) override;

    // --- mouse and keyboard (keytreenavigation.cpp) ---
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
    bool viewportEvent(QEvent *event) override;

    // --- the model changes (keytreeview.cpp) ---
    void currentChanged(const QModelIndex &current, const QModelIndex &previous) override;
    void selectionChanged(const QItemSelection &selected, const QItemSelection &deselected) override;
    void dataChanged(const QModelIndex &topLeft, const QModelIndex &bottomRight,
                     const QList<int> &roles) override;
    void rowsInserted(const QModelIndex &parent, int first, int last) override;
    void rowsAboutToBeRemoved(const QModelIndex &parent, int first, int last) override;

private:
    /// What going to a row does to the selection.
    enum class Reach { Only, Move, Toggle, Extend, ExtendMore };
    static constexpr int indentation = 16;
    static constexpr int edge = 7;            // pixels before the signs of the outermost rows
    static constexpr int settleInterval = 60; // milliseconds between paintings of what others change

    void connectHeader();
    void rowsRemoved(const QModelIndex &parent, int first, int last);
    [[nodiscard]] bool maySettle();
    void settle();
    bool makeKnown(const QModelIndex &directory);
    bool setOpen(const QModelIndex &index, bool expanded);
    void selectRevealedRows(const QModelIndexList &opened);
    void deselectHiddenRows();
    [[nodiscard]] QModelIndex targetIndex() const;
    [[nodiscard]] int nearestLine(QModelIndex index) const;

    [[nodiscard]] int lineAt(int y) const;
    [[nodiscard]] int topOfLine(int line) const { return line * m_rowHeight - m_offset; }
    [[nodiscard]] int lastLineOnScreen() const;
    [[nodiscard]] int greatestOffset() const;
    /// The place of a column on a line, with its indentation; empty if the column is not shown.
    [[nodiscard]] QRect sectionRect(int column, int top) const;
    [[nodiscard]] int indentationOf(const QModelIndex &index) const;
    /// The sign that opens and closes the directory on this line.
    [[nodiscard]] QRect branchRect(const QModelIndex &index) const;
    void setOffset(int offset);
    void noteVisible();
    void tick();

    // --- directories that share a line (keytreechains.cpp) ---
    [[nodiscard]] bool mayJoin(const QModelIndex &index) const;
    [[nodiscard]] bool isChosen(const QModelIndex &index) const;
    void joinOnScreen();
    void separate(const QModelIndex &directory, int formerRow);

    struct Row;
    void paintRow(QPainter &painter, const Row &row) const;
    void paintBranches(QPainter &painter, const Row &row, const QRect &area) const;

    [[nodiscard]] static Reach reachOf(Qt::KeyboardModifiers modifiers);
    [[nodiscard]] std::optional<CursorAction> moveOf(const QKeyEvent &event) const;
    void goTo(const QModelIndex &row, Reach reach);
    void selectLines(int from, int to, QItemSelectionModel::SelectionFlags command);
    bool handleTreeKey(const QKeyEvent &event);
    void activate(const QModelIndex &index);
    void hover(std::optional<QPoint> place);
    void tellAccessibility(const QModelIndex &index, bool isFocus);

    KeyTreeModel &m_model;
    QHeaderView *m_header;
    KeySelection *m_selection;
    ExpandedRows m_rows;
    int m_rowHeight = 1;
    int m_offset = 0; // pixels above the viewport; ahead of the scroll bar until the next layout
    bool m_settingBars = false;
    bool m_joins = false;
    QTimer m_settle; // changes wait to be laid out and painted together
    QTimer m_tick;   // times to live that are on screen run down
    QElapsedTimer m_sinceSettled;

    QPersistentModelIndex m_anchor; // where Shift extends from
    std::optional<QPoint> m_dragStart;
    QPersistentModelIndex m_pressed; // a selected row, whose click waits for the release
    Reach m_pressedReach = Reach::Only;
    bool m_isStepping = false;
    bool m_extending = false;
    bool m_removing = false;
    std::optional<QPoint> m_hover;
    mutable QStringList m_namesOnScreen; // read once for each painting, and only if a name is cut
    QString m_typed;
    QElapsedTimer m_sinceTyped;
};

} // namespace etcdscope
