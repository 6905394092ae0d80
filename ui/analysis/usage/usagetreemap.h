// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/analysis/usage/usagenode.h"
#include "ui/text/usage/usagesentences.h"

#include <QByteArrayList>
#include <QList>
#include <QRect>
#include <QWidget>

#include <vector>

class QItemSelectionModel;

namespace etcdscope {

class UsageModel;

/// Shows the rows of one folder as tiles whose areas are proportional to their sizes. A folder that takes a
/// third of the map is subdivided, so that the largest consumer has its own tile from the start.
///
/// The arrow keys move the selection. Enter and a double click go into a folder, and Escape comes back.
class UsageTreemap final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(UsageTreemap)

public:
    UsageTreemap(UsageModel &model, QItemSelectionModel &selection, QWidget *parent);

    [[nodiscard]] static QColor colourOf(UsagePart part, const QPalette &palette);
    [[nodiscard]] UsageNode &folder() const;
    [[nodiscard]] QRect placeOf(const UsageNode &node) const;
    [[nodiscard]] bool canGoBack() const { return !m_trail.isEmpty(); }
    void goBack();

signals:
    void folderChanged();
    /// The user has chosen a tile. The receiver selects its row.
    void tileChosen(const etcdscope::UsageNode &node);
    /// The user has pressed Enter on, or double-clicked, a tile that the map cannot zoom into.
    void openRequested();

protected:
    bool event(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseDoubleClickEvent(QMouseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    struct Tile
    {
        UsageNode *node = nullptr;
        QRect place = {};
        bool isDivided = false;
    };

    void layOut();
    void layOutChildren(UsageNode &parent, const QRectF &place);
    void showSelectedRow();
    [[nodiscard]] const Tile *tileAt(const QPoint &point) const;
    /// The tile of the selected row, or else of its nearest ancestor that has a tile.
    [[nodiscard]] const Tile *selectedTile() const;
    void goInto(UsageNode &node);
    void selectAdjacentTile(const QPoint &direction);
    void paintTile(QPainter &painter, const Tile &tile, const QByteArray &prefix) const;

    UsageModel &m_model;
    QItemSelectionModel &m_selection;
    QList<QByteArrayList> m_trail; // the paths of the folders that were entered
    std::vector<Tile> m_tiles;     // a subdivided tile comes before the tiles inside it
};

} // namespace etcdscope
