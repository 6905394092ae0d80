// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>
#include <QWidget>

namespace etcdscope {

class ActionRegistry;
class FactsLabel;
class MessageBar;
class Session;
class SessionUsage;
class UsageBar;
class UsageBreakdown;
class UsageGains;
class UsageHead;
class WriteTarget;
struct UsageActions;

/// The content of the Usage page: the DB size and quota, the parts of the file, notices, and the breakdown.
/// Details adds a row of facts, and a footer with the space that maintenance would free. While the page is
/// visible, it updates itself from SessionUsage.
class UsagePage final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(UsagePage)

public:
    /// `parent` must be inside `workspace`, throughout which the shortcut of the filter works.
    UsagePage(Session &session, SessionUsage &usage, const WriteTarget &target, const UsageActions &actions,
              ActionRegistry &registry, QWidget &workspace, QWidget *parent);

    [[nodiscard]] UsageBreakdown &breakdown() const { return *m_breakdown; }

protected:
    void showEvent(QShowEvent *event) override;

private:
    struct Notice;

    void refresh();
    [[nodiscard]] QList<Notice> findings() const;
    [[nodiscard]] Notice surveyStatusNotice() const;
    void showNotice(MessageBar &bar, const Notice &notice);

    Session &m_session;
    SessionUsage &m_usage;
    UsageBar *m_bar;
    UsageBreakdown *m_breakdown;
    UsageGains *m_gains;
    FactsLabel *m_facts;
    QAction *m_details;
    UsageHead *m_head = nullptr;
    MessageBar *m_reading;
    QList<MessageBar *> m_findings; // the notice bars; [0] is the headline
};

} // namespace etcdscope
