// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/models/expandedrows.h"

#include <QAbstractItemView>
#include <QElapsedTimer>
#include <QTimer>

#include <optional>

class QHeaderView;

namespace etcdscope {

class KeySelection;
class KeyTreeModel;

// Widths of the sidebar, in pixels.
inline constexpr int sidebarWidth = 320;
inline constexpr int minColumnsWidth = 520; ///< a narrower tree or list of results has no columns
inline constexpr int wideSidebarWidth = 640;

/// Shows the rows of a KeyTreeModel: which directories are open, where each row is, scrolling and painting.
/// It chooses no rows. Its subclass KeyTreeView does that, with mouse and keyboard.
///
/// A row that is not on screen costs nothing, so that a directory may hold a million: all rows are equally
/// high, lines are computed (ExpandedRows) instead of laid out, and selections are ranges (KeySelection).
///
/// The view tells its model what is on screen, and holds the topmost row in place while rows come and go
/// above it. Many changes of one turn of the event loop end in one layout and one painting.
///
/// A directory that holds nothing but one directory can share a line with it: `leases/kube-node-lease/`. The
/// inner row stands for the line. The outer directory counts as open.
class KeyRowsView : public QAbstractItemView
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyRowsView)

public:
    static constexpr int indentation = 16; ///< pixels for each level

    ~KeyRowsView() override;

    [[nodiscard]] QHeaderView *header() const { return m_header; }
    [[nodiscard]] KeyTreeModel &keys() const { return m_model; }
    [[nodiscard]] KeySelection &selectedKeys() const { return *m_selection; }

    /// Whether the names have the whole width. The header keeps its columns for when the tree is wider.
    [[nodiscard]] bool isCompact() const;

    [[nodiscard]] bool isExpanded(const QModelIndex &index) const;
    /// Asks the model for the rows of the directory. Nothing happens for a key.
    void setExpanded(const QModelIndex &index, bool expanded);
    void expand(const QModelIndex &index) { setExpanded(index, true); }
    void collapse(const QModelIndex &index) { setExpanded(index, false); }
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

    /// The width in pixels that the cells on screen need in this column.
    [[nodiscard]] int widthOnScreen(int column, bool withFolders) const;
    /// The place of a column on a line, with its indentation; empty if the column is not shown.
    [[nodiscard]] QRect sectionRect(int column, int top) const;

    [[nodiscard]] QRect visualRect(const QModelIndex &index) const override;
    /// Opens what is above.
    void scrollTo(const QModelIndex &index, ScrollHint hint = EnsureVisible) override;
    /// What is under a place of the viewport, in its column.
    [[nodiscard]] QModelIndex indexAt(const QPoint &place) const override;

public slots:
    void doItemsLayout() override;
    void reset() override;

signals:
    void expanded(const QModelIndex &index);
    void collapsed(const QModelIndex &index);

protected:
    /// The model is borrowed. The constructor of the subclass must call attachModel().
    KeyRowsView(KeyTreeModel &model, QWidget *parent);
    /// This is a step of its own because setting the model can make Qt look up the accessible interface. Qt
    /// chooses it by the class that the object has at that time, and keeps it.
    void attachModel();

    /// Called after setExpanded() has opened a directory, also when the view does so by itself.
    virtual void selectRevealedRows(const QModelIndexList &opened) = 0;
    /// Called after setExpanded() has closed a directory.
    virtual void deselectHiddenRows() = 0;
    /// Like setExpanded(), but leaves the selection to the caller, which may open or close thousands of
    /// directories. Returns false if nothing has changed.
    bool setOpen(const QModelIndex &index, bool expanded);
    /// Gives a directory that shares a line with its child a line of its own.
    void unjoin(const QModelIndex &index);

    [[nodiscard]] const ExpandedRows &expandedRows() const { return m_rows; }
    [[nodiscard]] int rowHeight() const { return m_rowHeight; }
    /// The line at a height of the viewport. It may be beyond the last one.
    [[nodiscard]] int lineAt(int y) const;
    /// The sign that opens and closes the directory on this line.
    [[nodiscard]] QRect branchRect(const QModelIndex &index) const;

    void updateGeometries() override;
    void scrollContentsBy(int dx, int dy) override;
    void resizeEvent(QResizeEvent *event) override;
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    [[nodiscard]] int horizontalOffset() const override;
    [[nodiscard]] int verticalOffset() const override { return m_offset; }
    [[nodiscard]] bool isIndexHidden(const QModelIndex &index) const override { return lineOf(index) < 0; }
    [[nodiscard]] QRegion visualRegionForSelection(const QItemSelection &selection) const override;
    void paintEvent(QPaintEvent *event) override;
    bool viewportEvent(QEvent *event) override;

    void selectionChanged(const QItemSelection &selected, const QItemSelection &deselected) override;
    void dataChanged(const QModelIndex &topLeft, const QModelIndex &bottomRight,
                     const QList<int> &roles) override;
    void rowsInserted(const QModelIndex &parent, int first, int last) override;
    void rowsAboutToBeRemoved(const QModelIndex &parent, int first, int last) override;

private:
    static constexpr int edge = 7;            // pixels before the signs of the outermost rows
    static constexpr int settleInterval = 60; // milliseconds between paintings of what others change

    void connectHeader();
    void rowsRemoved(const QModelIndex &parent, int first, int last);
    [[nodiscard]] bool maySettle();
    void settle();
    bool makeKnown(const QModelIndex &directory);

    [[nodiscard]] int topOfLine(int line) const { return line * m_rowHeight - m_offset; }
    [[nodiscard]] int lastLineOnScreen() const;
    [[nodiscard]] int greatestOffset() const;
    [[nodiscard]] int indentationOf(const QModelIndex &index) const;
    void setOffset(int offset);
    void noteVisible();
    void tick();
    void hover(std::optional<QPoint> place);

    [[nodiscard]] bool mayJoin(const QModelIndex &index) const;
    [[nodiscard]] bool isChosen(const QModelIndex &index) const;
    void joinOnScreen();
    void separate(const QModelIndex &directory, int formerRow);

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
    std::optional<QPoint> m_hover;
    mutable QStringList m_namesOnScreen; // read once for each painting, and only if a name is cut
};

} // namespace etcdscope
