// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/tunnel/tunnelsettings.h"
#include "core/cluster/health/clusterstate.h"

#include <QCoreApplication>
#include <QLineF>
#include <QList>
#include <QPointF>
#include <QRectF>
#include <QSizeF>
#include <QString>

#include <functional>
#include <optional>
#include <vector>

namespace etcdscope {

/// The picture of a cluster's members and links, which the window and the HTML report both draw. A plain
/// value. of() fills in the texts, and computeGeometry() the geometry. All texts are plain text.
struct ClusterMap
{
    Q_DECLARE_TR_FUNCTIONS(ClusterMap)

public:
    /// A text and its place. The place is null if there is no room for the text.
    struct Label
    {
        QString text = {};
        QRectF place = {};
    };
    struct Node
    {
        enum class State { Up, Unknown, Unreachable, Down };

        quint64 id = 0;
        QString name = {};
        State state = State::Unknown;
        bool isLeader = false;
        QString caption = {}; ///< the second line, such as "Leader" or "Down"
        QString toolTip = {};
        QString shownName = {}; ///< shortened to fit `box`
        QRectF box = {};
    };
    struct Link
    {
        enum class State { Up, Unknown, OneWay, Down };

        size_t from = 0; ///< an index in `nodes`; in a one-way link, the member that can reach the other
        size_t to = 0;
        State state = State::Unknown;
        QString toolTip = {};
        Label roundTrip = {};
        Label sign = {};  ///< "×", "!" or "?", for a link that is not up
        QLineF line = {}; ///< between the edges of the boxes
    };
    /// The arrow from "You" to the member that this computer is connected to.
    struct Entrance
    {
        size_t node = 0;
        Label you = {};
        /// The arrow's label: "tunnel" or "port-forward". Otherwise it is empty, and not "direct", because
        /// there may still be a proxy.
        Label way = {};
        QLineF line = {};
    };
    struct Font
    {
        double height = 0;
        std::function<double(const QString &)> widthOf = {};
    };

    /// The map has no nodes while the member list is unknown. `inUse` is the endpoint of the session.
    [[nodiscard]] static ClusterMap of(const ClusterState &state, const QUrl &inUse,
                                       TunnelSettings::Kind tunnel);
    /// Places everything within `width`, and sets `size`. The height depends only on the number of nodes and
    /// on the font.
    void computeGeometry(double width, const Font &font);
    [[nodiscard]] static QList<QPointF> arrowhead(const QLineF &line);

    std::vector<Node> nodes;          ///< the first, which is the leader if there is one, is at the left
    std::vector<Link> links;          ///< a member that is down has none
    std::optional<Entrance> entrance; ///< empty if the endpoint does not lead to one known member
    QString description;              ///< the whole map in sentences
    bool needsMetrics = false;        ///< a link is unknown because neither end's metrics can be read
    QSizeF size;
};

} // namespace etcdscope
