// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/health.h"
#include "core/cluster/health/polling/clustermonitor.h"
#include "ui/cluster/page/clusteractions.h"

#include <QImage>
#include <QWidget>

#include <vector>

class QLabel;
class QLineEdit;
class QScrollArea;
class QVBoxLayout;

namespace etcdscope {

class ChartGrid;
class ChartLegend;
class GroupedList;
class HealthPane;
class NoteLine;
class Session;

/// The Members view: a row for each member, the charts, and a HealthPane. The pane is at
/// the right, or in a narrow window above the charts, so that nothing in it moves the members.
class ClusterBoard final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ClusterBoard)

public:
    /// Everything is borrowed.
    ClusterBoard(const Session &session, const ClusterMonitor &monitor, const ClusterActions &actions);

    /// Shows the monitor's state anew. `notes` join its findings.
    void refresh(const std::vector<ClusterFinding> &notes);
    /// Says how maintenance stands, with a link to its page. Empty = there is none.
    void setWork(const QString &headline);
    [[nodiscard]] HealthPane &pane() const { return *m_pane; }
    [[nodiscard]] const Health &health() const { return m_health; }
    [[nodiscard]] quint64 selected() const; ///< 0 = no member
    void select(quint64 member);
    /// Shows the field for the addresses of metrics, with this text.
    void editMetricsAddresses(const QString &text);
    /// The charts with their legend.
    [[nodiscard]] QImage picture() const;

signals:
    void selectionChanged();
    void metricsAddressesEntered(const QString &text);

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void buildMembers(const ClusterActions &actions);
    void buildCharts(const ClusterActions &actions);
    void buildLayout();
    void placePane();
    void showLegend();

    const Session &m_session;
    const ClusterMonitor &m_monitor;
    const ClusterState &m_state;
    Health m_health;
    ClusterGraph m_graph; // of m_state, as of the last refresh()
    HealthPane *m_pane;
    GroupedList *m_members = nullptr;
    NoteLine *m_work;
    NoteLine *m_metricsNote;
    QLineEdit *m_metricsField;
    QWidget *m_chartPanel;
    QScrollArea *m_side = nullptr;  // has the pane in a wide window
    QVBoxLayout *m_lower = nullptr; // has the charts, and the pane in a narrow window
    QWidget *m_line = nullptr;      // beside m_side
    QWidget *m_chartChoice = nullptr;
    ChartLegend *m_legend = nullptr;
    QLabel *m_shownTime = nullptr;
    ChartGrid *m_charts = nullptr;
    bool m_isWide = true;
};

} // namespace etcdscope
