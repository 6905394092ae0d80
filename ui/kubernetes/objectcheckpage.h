// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/kubernetes/objectreport.h"

#include <QPointer>
#include <QString>
#include <QWidget>

#include <memory>

class QAction;
class QFocusEvent;
class QLabel;
class QPushButton;
class QShowEvent;

namespace etcdscope {

class ApiServerPrefixes;
class EmptyView;
class EncryptionChooser;
class EncryptionKeys;
class JobBar;
class Link;
class NoteLine;
class ObjectCheck;
class ObjectReportView;
class Session;

/// The page "Check Objects". It runs an ObjectCheck on the first link of a session, and runs it again when
/// the user chooses another EncryptionConfiguration. Destroying the page ends the check.
class ObjectCheckPage final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ObjectCheckPage)

public:
    /// A live cluster with more keys or bytes than these is read only after the user has agreed.
    static constexpr qint64 manyKeys = 50'000;
    static constexpr qint64 manyBytes = 256 * 1024 * 1024;

    /// `session` and `prefixes` must outlive the page. `back` is the action that leaves the page.
    ObjectCheckPage(Session &session, const ApiServerPrefixes &prefixes, QAction *back);
    ~ObjectCheckPage() override;

    /// Starts a check unless one is running. Before the first check of a large cluster, it asks the user.
    void startCheckOrAskFirst();

signals:
    void messageRequested(const QString &text);

protected:
    void showEvent(QShowEvent *event) override;
    void focusInEvent(QFocusEvent *event) override;

private:
    void buildLayout(QAction *back);
    [[nodiscard]] bool showConfirmationIfLarge();
    void start();
    void recheckIfConfigurationChanged();
    void showProgress();
    void showOutcome();
    void showNotes(const ObjectReport &report);
    void showReportOrEmptyView(bool hasRows);
    [[nodiscard]] QString verdict(const ObjectReport &report) const;

    const ApiServerPrefixes &m_prefixes;
    Session &m_session;
    Link &m_link;
    QPointer<ObjectCheck> m_check;              // the session's list of jobs owns it
    std::weak_ptr<const EncryptionKeys> m_keys; // used by m_check; weak, so that replaced keys are freed
    bool m_hasKeys = false;
    QLabel *m_title;
    QLabel *m_state;
    EncryptionChooser *m_chooser;
    JobBar *m_progress;
    QPushButton *m_run; // the button Stop or Check Again
    NoteLine *m_gaps;
    NoteLine *m_remarks;
    QWidget *m_belowNotes; // a separator line
    EmptyView *m_nothing;
    ObjectReportView *m_view;
};

} // namespace etcdscope
