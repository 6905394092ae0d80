// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/profiles/secretstore.h"

#include <QWidget>

#include <optional>

class QPushButton;

namespace etcdscope {

class EmptyView;
class Session;

/// Shown until a session is open: what the session is trying, why it has failed, and what may help.
class ConnectingPage final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ConnectingPage)

public:
    explicit ConnectingPage(QWidget *parent = nullptr);

    void showState(const Session &session);
    void focusFirst();
    /// Whether the user can edit a saved connection for this session; false by default.
    void setEditable(bool editable);

signals:
    void retryRequested();
    void cancelRequested();
    /// The user wants to know why the connection fails: start a ConnectionTest.
    void diagnosisRequested();
    /// The user wants the guide for a lost quorum.
    void recoveryRequested();
    /// Only emitted if the session was opened from a saved connection.
    void editRequested();
    /// The user wants to enter a secret of this kind, because the present one does not work.
    void secretRequested(etcdscope::SecretKind kind);

private:
    void offerSecret(std::optional<SecretKind> wanted);

    EmptyView *m_view;
    QPushButton *m_cancel;
    QPushButton *m_diagnose;
    QPushButton *m_edit;
    QPushButton *m_secret;
    QPushButton *m_recover;
    std::optional<SecretKind> m_wanted;
    bool m_editable = false;
};

} // namespace etcdscope
