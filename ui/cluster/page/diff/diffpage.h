// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"

#include <QList>
#include <QPointer>
#include <QString>
#include <QUrl>
#include <QWidget>

class QAction;
class QFocusEvent;
class QLabel;
class QPushButton;
class QVBoxLayout;

namespace etcdscope {

class DiffList;
class EmptyView;
class FrameRow;
class JobBar;
class MemberDiff;
class MessageBar;
class NoteLine;
class OpenTabs;
class Session;

/// The page "Find Differing Keys". It says what the comparison costs, runs a MemberDiff when the user agrees,
/// and shows the outcome. Destroying the page ends the job.
class DiffPage final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(DiffPage)

public:
    /// `openTabs` and `session` must outlive the page. The session needs a monitor. `back` closes the page.
    DiffPage(OpenTabs &openTabs, Session &session, QAction *back);
    ~DiffPage() override;

signals:
    void messageRequested(const QString &text);

protected:
    void focusInEvent(QFocusEvent *event) override;

private:
    void buildLayout(QAction *back);
    void showIntroduction();
    void start(bool usesOwnRevisions);
    void showProgress();
    void showOutcome();
    void showListOrPlaceholder();
    /// Member addresses that demand a login, but that the user has not trusted with the credentials.
    [[nodiscard]] QList<QUrl> untrustedAddresses() const;
    void restartWithSuggestedFix();
    void copy();
    void exportList();

    OpenTabs &m_openTabs;
    Session &m_session;
    QPointer<MemberDiff> m_job; // the session's list of jobs owns it
    QLabel *m_title;
    QLabel *m_state;
    JobBar *m_progress;
    QPushButton *m_copy;
    QPushButton *m_export;
    QPushButton *m_run; // stops, or compares again
    MessageBar *m_message;
    MessageBar *m_gaps;
    NoteLine *m_conclusions;
    FrameRow *m_facts;
    FrameRow *m_buttons;
    QVBoxLayout *m_result = nullptr; // the list, and the conclusions below it
    EmptyView *m_nothing;
    DiffList *m_list = nullptr; // null unless there are differing keys
    Call<void> m_copying;
};

} // namespace etcdscope
