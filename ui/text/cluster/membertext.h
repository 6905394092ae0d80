// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/clusterstate.h"
#include "core/cluster/health/health.h"
#include "ui/text/listcontent.h"

#include <QCoreApplication>
#include <QList>
#include <QUrl>
#include <QVersionNumber>

namespace etcdscope {

/// The words for members and their figures.
struct MemberText
{
    Q_DECLARE_TR_FUNCTIONS(MemberText)

public:
    /// Its name, or its id while it has none.
    [[nodiscard]] static QString name(const ClusterState &state, quint64 id);
    /// With its unit: "612 ms", "4.2 GiB". A dash for NaN.
    [[nodiscard]] static QString figure(Figure figure, double value);
    [[nodiscard]] static QString title(Figure figure);

    /// For a member that hangs(). They name the disk only if it is shown to be the cause.
    [[nodiscard]] static QString hangWord(const MemberState &one);
    [[nodiscard]] static QString hangSentence(const ClusterState &state, const MemberState &one);

    /// Why NOSPACE cannot be ended beside this learner, and what helps.
    [[nodiscard]] static QString fullLearner(const ClusterState &state, quint64 id);

    /// In the order of columns().
    enum class Column { Name, Status, Role, IfItStops, Revision, Database, LogSync };

    [[nodiscard]] static QList<ListColumn> columns(bool isV2);
    /// `inUse` is the endpoint of the session, and `graph` is that of `state`.
    [[nodiscard]] static ListCell cell(const ClusterState &state, const ClusterGraph &graph,
                                       const Health &health, const MemberState &one, Column column,
                                       const QUrl &inUse);
    [[nodiscard]] static ListCell role(const ClusterState &state, const MemberState &one);
    /// Whether the cluster goes on without this member. A dash if the member or the quorum is already lost.
    /// Why a request to one member has failed. Unlike errorText(), it does not speak of the whole cluster.
    [[nodiscard]] static QString failure(const Error &error);
    [[nodiscard]] static ListCell ifItStops(const ClusterState &state, const ClusterGraph &graph,
                                            const MemberState &one);
    /// Everything that is known of a member, each with its label.
    [[nodiscard]] static Statistics details(const ClusterState &state, const MemberState &one);
    /// When the member's certificate, its authorities and this program's certificate expire. A part of
    /// details().
    [[nodiscard]] static Statistics certificates(const ClusterState &state, const MemberState &one);
    /// The value of --initial-cluster for a member that was added.
    [[nodiscard]] static QString initialCluster(const ClusterState &state, const Member &added,
                                                const QString &name);
    /// The command line that starts a member that was added.
    [[nodiscard]] static QString startCommand(const ClusterState &state, const Member &added,
                                              const QString &name, const QString &clientUrl);

private:
    [[nodiscard]] static ListCell status(const ClusterState &state, const Health &health,
                                         const MemberState &one);
    [[nodiscard]] static ListCell foreignCell(const StrayEndpoint &stray, Column column);
    [[nodiscard]] static ListCell database(const ClusterState &state, const MemberState &one);
};

} // namespace etcdscope
