// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/clustermonitor.h"
#include "core/cluster/health.h"
#include "ui/cluster/clusteractions.h"
#include "ui/text/cluster/findingtext.h"

#include <QImage>
#include <QWidget>

#include <vector>

class QLabel;
class QLineEdit;
class QToolButton;

namespace etcdscope {

class ChartGrid;
class ChartLegend;
class CheckStrip;
class FindingList;
class GroupedList;
class NoteLine;
class Session;
class VerdictLabel;

/// The cluster at a glance: the verdict with its checks, the findings, a row for each member, and the charts.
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
    /// Takes a line, and puts it between the findings and the members.
    void addNote(QWidget *note);
    /// Takes a control, and puts it first in the head row.
    void addToHead(QWidget *control);
    /// As of the last refresh(), worst first.
    [[nodiscard]] const std::vector<FindingText> &findings() const;
    [[nodiscard]] const Health &health() const { return m_health; }
    [[nodiscard]] quint64 selected() const; ///< 0 = no member
    void select(quint64 member);
    /// Shows the field for the addresses of metrics, with this text.
    void editMetricsAddresses(const QString &text);
    /// The charts with their legend.
    [[nodiscard]] QImage picture() const;

signals:
    void selectionChanged();
    void stepChosen(const etcdscope::FindingText &finding);
    void metricsAddressesEntered(const QString &text);

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void buildCharts(const ClusterActions &actions);
    void buildLayout(const ClusterActions &actions);
    void showVerdict();
    void showLegend();

    const Session &m_session;
    const ClusterMonitor &m_monitor;
    const ClusterState &m_state;
    Health m_health;
    VerdictLabel *m_verdict;
    QLabel *m_summary;
    CheckStrip *m_checks;
    FindingList *m_findings;
    FindingList *m_notes;
    GroupedList *m_members;
    NoteLine *m_work;
    NoteLine *m_metricsNote;
    QLineEdit *m_metricsField;
    QWidget *m_chartPanel;
    std::vector<QToolButton *> m_tools; // in a narrow window they keep only their icons
    ChartLegend *m_legend = nullptr;
    QLabel *m_shownTime = nullptr;
    ChartGrid *m_charts = nullptr;
};

} // namespace etcdscope
