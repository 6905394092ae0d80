// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/logs/logdigest.h"
#include "core/timeline/timeline.h"
#include "core/timeline/timelineevent.h"
#include "ui/widgets/listcell.h"

#include <QWidget>

#include <atomic>
#include <memory>
#include <optional>

class QLabel;
class QPushButton;

namespace etcdscope {

class GroupedList;
class LogSet;
class NoteLine;

/// The slow requests of one event or span, by client, call and folder, and the way to their lines in the
/// logs. It follows the logs by itself. It has no title and no margins around its table.
class SlowRequestView final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SlowRequestView)

public:
    /// `logs` is borrowed.
    explicit SlowRequestView(LogSet &logs, QWidget *parent = nullptr);
    ~SlowRequestView() override;

    /// For any event that has a `file`. Of other kinds than SlowRequests it offers only the lines.
    void setEvent(const TimelineEvent &event);
    /// The requests of all members. The same event or span again costs nothing.
    void setSpan(TimeSpan span);

private:
    void choose(const LogFilter &filter, bool isOfRequests);
    void rank();
    void rankAll();
    void cancel();
    void present(SlowRequestRanking ranking);
    [[nodiscard]] QString summary() const;
    [[nodiscard]] ListCell cellOf(const QByteArray &id, int column) const;

    LogSet &m_logs;
    std::shared_ptr<const LogDigest> m_digest; // that is ranked
    std::optional<LogFilter> m_filter;
    bool m_isOfRequests = true;
    SlowRequestRanking m_ranking;
    qint64 m_count = 0; // of all requests in the ranking
    double m_seconds = 0;
    Call<void> m_call;
    std::shared_ptr<std::atomic<bool>> m_isCancelled; // only while the logs are read again
    QLabel *m_summary;
    NoteLine *m_incomplete;
    GroupedList *m_list;
    QLabel *m_note;
    QPushButton *m_lines;
};

} // namespace etcdscope
