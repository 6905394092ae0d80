// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/connections/connectadvice.h"

#include <QWidget>

class QCheckBox;
class QLabel;
class QPushButton;
class QVBoxLayout;

namespace etcdscope {

class Card;
class ConnectAttempt;
class Connections;
class StageList;

/// Shown until a session has keys to show: the stages of connecting, why one has failed, and the fields for
/// what it needs. The page saves nothing itself.
class ConnectingPage final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ConnectingPage)

public:
    /// `session` is borrowed and must outlive the page.
    ConnectingPage(Session &session, QWidget *parent);

    [[nodiscard]] ConnectAttempt &attempt() { return *m_attempt; }
    /// Answers the questions of ssh, and offers the login of the environment. Borrowed.
    void setConnections(Connections &connections);
    /// Whether the session belongs to a saved connection; false by default.
    void setSaved(bool isSaved);
    /// The session's settings with what the user has entered here.
    [[nodiscard]] Profile profile() const;
    [[nodiscard]] ProfileSecrets typedSecrets() const;
    void focusFirst();

signals:
    /// The settings work. `saves`: the user wants a new saved connection for them.
    void worked(const etcdscope::SessionSettings &settings, bool saves);
    /// The user wants the whole form of the connection.
    void settingsRequested();
    void logRequested();
    /// The user wants the Cluster page, which needs no login.
    void clusterRequested();
    /// The user wants the guide for a lost quorum.
    void recoveryRequested();

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    [[nodiscard]] QLayout *makeLinks();
    void makeForm();
    void showState();
    void showFailure(bool isAsked);
    void showCertificate();
    [[nodiscard]] bool offersFix() const;
    void submit();

    Session &m_session;
    ConnectAttempt *m_attempt;
    Connections *m_connections = nullptr;
    ConnectAdvice m_advice;
    Card *m_card;
    QLabel *m_title;
    StageList *m_stages;
    QWidget *m_trouble; // everything below the stages
    QLabel *m_cause;
    QLabel *m_remedy;
    QVBoxLayout *m_formPlace;
    ConnectForm *m_form = nullptr; // made at the first failure
    QLabel *m_problem;
    QPushButton *m_tunnel = nullptr;
    QPushButton *m_riskyFix = nullptr;
    QPushButton *m_certificate = nullptr;
    QPushButton *m_continue = nullptr;
    QPushButton *m_cluster = nullptr;
    QPushButton *m_recover = nullptr;
    QLabel *m_details;
    QCheckBox *m_save;
    QLabel *m_savedNote;
    QPushButton *m_stop;
    QPushButton *m_settings;
    QPushButton *m_connect;
    bool m_isSaved = false;
    bool m_isEdited = false;
};

} // namespace etcdscope
