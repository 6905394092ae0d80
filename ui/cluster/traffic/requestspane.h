// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/text/listcontent.h"

#include <QHash>
#include <QStringList>
#include <QWidget>

#include <vector>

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
    /// These two add to m_rows, and return the ids in the order of the list.
    [[nodiscard]] std::vector<QByteArray> addMethodRows();
    [[nodiscard]] std::vector<QByteArray> addFigureRows();

    const ClusterState &m_state;
    QStringList m_names;                       // of the members that m_list has columns for
    QHash<QByteArray, QList<ListCell>> m_rows; // by their id in m_list
    QWidget *m_listHolder;
    GroupedList *m_list = nullptr; // made anew when the members change
    NoteLine *m_limits;
};

} // namespace etcdscope
