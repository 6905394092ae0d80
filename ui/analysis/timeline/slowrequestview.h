// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/logs/logdigest.h"
#include "core/analysis/timeline/timeline.h"
#include "core/analysis/timeline/timelineevent.h"
#include "core/base/async/call.h"
#include "ui/widgets/lists/listcell.h"

#include <QWidget>

#include <memory>
#include <optional>

class QLabel;
class QPushButton;

namespace etcdscope {

class GroupedList;
class LogSet;
class NoteLine;

/// Ranks the slow requests of one event or time range by client, method and folder, and has a button that
/// shows their log lines. It updates itself when the logs change. It has no title and no table margins.
class SlowRequestView final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SlowRequestView)

public:
    explicit SlowRequestView(LogSet &logs, QWidget *parent = nullptr);
    ~SlowRequestView() override;

    /// The event must come from a log. Unless its kind is SlowRequests, only the log lines button is shown.
    void setEvent(const TimelineEvent &event);
    void setSpan(TimeSpan span);

private:
    void setFilter(const LogFilter &filter, bool isOfRequests);
    void startRanking();
    void rereadAndRank();
    void cancelRanking();
    void showRanking(SlowRequestRanking ranking);
    [[nodiscard]] QString summary() const;
    [[nodiscard]] ListCell cellOf(const QByteArray &id, int column) const;

    LogSet &m_logs;
    std::shared_ptr<const LogDigest> m_digest;
    std::optional<LogFilter> m_filter;
    bool m_isOfRequests = true;
    SlowRequestRanking m_ranking;
    qint64 m_count = 0;
    double m_seconds = 0;
    Call<void> m_call;
    bool m_isRereading = false; // m_call is that of rereadAndRank()
    QLabel *m_summary;
    NoteLine *m_incomplete;
    GroupedList *m_list;
    QLabel *m_note;
    QPushButton *m_lines;
};

} // namespace etcdscope
