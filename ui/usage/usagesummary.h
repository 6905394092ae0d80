// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/usage/usagehead.h"

#include <QWidget>

class QLabel;

namespace etcdscope {

class FindingList;
class NoteLine;
class Session;
class UsageBar;
class UsageGains;
class WriteTarget;
struct MemberState;
struct UsageReport;

/// The upper part of Usage: the whole file against its quota, what would free space, and the notes. It
/// follows the reports by itself while it is shown.
class UsageSummary final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(UsageSummary)

public:
    /// Everything is borrowed. `parent` is in a Workspace.
    UsageSummary(Session &session, SessionUsage &usage, const WriteTarget &target,
                 const UsageActions &actions, QWidget *parent);

protected:
    bool event(QEvent *event) override;
    void showEvent(QShowEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    [[nodiscard]] QWidget *buildFile(const WriteTarget &target);
    void refresh();
    void showFile(const UsageReport &report, const MemberState *member);
    void showForecast();
    void showAge(const UsageReport *report);
    void showNotes();

    Session &m_session;
    SessionUsage &m_usage;
    UsageHead *m_head;
    NoteLine *m_age;
    NoteLine *m_partial;
    FindingList *m_notes;
    QWidget *m_file = nullptr; // has the bar and the gains
    FactsLabel *m_size = nullptr;
    QLabel *m_forecastIcon = nullptr;
    QLabel *m_forecast = nullptr;
    UsageBar *m_bar = nullptr;
    UsageGains *m_gains = nullptr;
    QAction *m_details = nullptr; // shows m_file
    bool m_hasChosenDetails = false;
};

} // namespace etcdscope
