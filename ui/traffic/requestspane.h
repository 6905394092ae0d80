// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/text/listcontent.h"

#include <QWidget>

namespace etcdscope {

class GroupedList;
class NoteLine;
struct ClusterState;

/// The right side of TrafficView: each member's requests by method over the last minute, and its watchers.
class RequestsPane final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RequestsPane)

public:
    /// `state` is borrowed.
    RequestsPane(const ClusterState &state, QWidget *parent);

    void refresh();

private:
    void updateColumns();
    [[nodiscard]] ListCell methodCell(const QByteArray &method, int column) const;
    [[nodiscard]] ListCell figureCell(const QByteArray &figure, int column) const;

    const ClusterState &m_state;
    QList<std::pair<quint64, QString>> m_members; // the ID and name in each column after the first
    QWidget *m_listHolder;
    GroupedList *m_list = nullptr; // made anew when the members change
    NoteLine *m_limits;
};

} // namespace etcdscope
