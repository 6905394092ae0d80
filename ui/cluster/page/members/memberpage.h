// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/clusterstate.h"
#include "core/cluster/health/polling/metricseries.h"
#include "ui/cluster/page/clusteractions.h"
#include "ui/text/listcontent.h"
#include "ui/workspace/itempage.h"

class QPlainTextEdit;

namespace etcdscope {

class ClusterMonitor;
class FilterField;
class GroupedList;
class NoteLine;
class ReadingLine;

/// All figures and metrics of one member. For a member that was never started, the command that starts it.
/// The metrics are those that the monitor reads anyway. They are parsed and kept only while the page is
/// shown.
class MemberPage final : public ItemPage
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(MemberPage)

public:
    /// `monitor` is borrowed.
    MemberPage(ClusterMonitor &monitor, const ClusterActions &actions);

    /// Call this again whenever the state has changed. `v2` is asked for the member's statistics; it may be
    /// null. `command` is empty for a member that was started.
    void showMember(const ClusterState &state, const MemberState &one, Maintenance *v2,
                    const QString &command);

signals:
    void copyRequested(const QString &text);

protected:
    void hideEvent(QHideEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    void buildFilter(QAction *setMetricsUrls);
    void addCopyActions();
    void parseSeries(quint64 memberId, const QByteArray &text);
    void forgetSeries();
    void showRows();
    void showMetricsNote(bool hasMatches);
    [[nodiscard]] ListCell cell(const QByteArray &id, int column) const;

    ClusterMonitor &m_monitor;
    NoteLine *m_note;
    NoteLine *m_metricsNote;
    FilterField *m_filter;
    ReadingLine *m_reading = nullptr;
    QPlainTextEdit *m_command;
    GroupedList *m_table;
    quint64 m_id = 0;
    Statistics m_rows;
    size_t m_ownRowCount = 0; // the rest of m_rows is m_statistics
    MetricSeriesList m_series;
    Call<void> m_parsing;
    bool m_hasRequestedMetrics = false;
    Statistics m_statistics;
    Call<Statistics> m_asking;
};

} // namespace etcdscope
