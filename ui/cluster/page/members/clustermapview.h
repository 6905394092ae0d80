// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/text/cluster/clustermap.h"

#include <QWidget>

class QPainter;

namespace etcdscope {

/// Draws a ClusterMap. A click or an arrow key chooses a member, and Enter or a double click opens it. The
/// map's description is the accessible description.
class ClusterMapView final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ClusterMapView)

public:
    explicit ClusterMapView(QWidget *parent);

    void setMap(ClusterMap map);
    [[nodiscard]] const ClusterMap &map() const { return m_map; }
    /// Highlights this member; 0 = none. Emits no signal.
    void setSelected(quint64 member);

signals:
    /// The user has chosen a member. The view highlights it only when its owner calls setSelected().
    void memberChosen(quint64 member);
    void selectedMemberActivated();

protected:
    bool event(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseDoubleClickEvent(QMouseEvent *event) override;

private:
    void updateMapGeometry();
    [[nodiscard]] const ClusterMap::Node *nodeAt(QPointF point) const;
    [[nodiscard]] QString toolTipAt(QPointF point) const;
    [[nodiscard]] QColor colourOf(const ClusterMap::Link &link) const;
    void paintLine(QPainter &painter, const ClusterMap::Link &link) const;
    void paintLabels(QPainter &painter, const ClusterMap::Link &link) const;
    void paintEntrance(QPainter &painter, const ClusterMap::Entrance &entrance) const;
    void paintNode(QPainter &painter, const ClusterMap::Node &node) const;
    void paintLabel(QPainter &painter, const ClusterMap::Label &label, const QColor &colour,
                    bool isBold = false) const;

    ClusterMap m_map;
    quint64 m_selected = 0;
};

} // namespace etcdscope
