// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/layout/framerow.h"

#include <functional>

class QAction;
class QLabel;
class QMenu;
class QToolButton;

namespace etcdscope {

class JobBar;
class SessionUsage;

/// The actions of the Usage page. UsageWorkspace owns them.
struct UsageActions
{
    QAction *measure = nullptr;
    QAction *refresh = nullptr;
    QAction *stop = nullptr;
    QAction *culprit = nullptr;
};

/// The header of Usage: the present DB size against the quota, the age of the figures below or the progress
/// of a survey, and the buttons.
class UsageHead final : public FrameRow
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(UsageHead)

public:
    /// Each of `tasks` gets a button after Measure Exactly. `fillMenu` fills the "⋯" menu.
    UsageHead(SessionUsage &usage, const UsageActions &actions, const QList<QAction *> &tasks,
              const std::function<void(QMenu &)> &fillMenu, QWidget *parent);

    /// Whether the DB size has changed by a tenth since the report, or the cluster was compacted.
    [[nodiscard]] static bool isOutdated(const SessionUsage &usage);
    void refresh();
    /// The quota that the header shows, in bytes; 0 = not known.
    [[nodiscard]] qint64 quota() const { return m_quota; }

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void showSize();
    void showReportAgeOrProgress();

    SessionUsage &m_usage;
    QLabel *m_size;
    QLabel *m_mark;
    QLabel *m_step;
    JobBar *m_bar;
    QWidget *m_stop;
    QWidget *m_refresh;
    QList<QToolButton *> m_buttons;
    qint64 m_quota = 0;
};

} // namespace etcdscope
