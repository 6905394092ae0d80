// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/connections/formgroup.h"

#include <QDialog>
#include <QList>

class QLabel;
class QListWidget;
class QPushButton;
class QStackedWidget;

namespace etcdscope {

class AuthenticationGroup;
class EndpointsGroup;
class GeneralGroup;
class MessageBar;
class TlsGroup;

/// The form for one connection: a list of groups on the left, the fields of the current group on the right.
/// The first page has all that most connections need: address, TLS and login. Enter saves and opens.
/// The form saves nothing itself; it emits saved() and closes. If the user closes it in another way after
/// changing something, it asks first.
class ProfileForm final : public QDialog
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ProfileForm)

public:
    enum class Purpose { New, Edit };

    ProfileForm(const Profile &profile, Purpose purpose, const QList<QStringList> &folders,
                QWidget *parent = nullptr);

    /// Returns the profile with the values of the fields. The id and everything without a field come from the
    /// original profile.
    [[nodiscard]] Profile profile() const;
    [[nodiscard]] ProfileSecrets secrets() const;
    [[nodiscard]] bool isChanged() const;

    /// Takes over the values of an imported profile that differ from the defaults.
    void take(const Profile &read, const std::optional<QString> &password);
    /// Fills the fields for these secrets, as if the user had typed them.
    void takeSecrets(const ProfileSecrets &secrets);
    /// For a connection that is open already. Enter then only saves.
    void hideSaveAndOpen();
    void setPinned(const QByteArrayList &fingerprints);
    void setKeychainProblem(const QString &problem);
    void showProblem(const QString &text);
    void closeWithoutAsking();

signals:
    /// Emitted once, with a profile that has no problem(). Then the form closes.
    void saved(const etcdscope::Profile &profile, const etcdscope::ProfileSecrets &secrets, bool open);
    void testRequested(const etcdscope::Profile &profile, const etcdscope::ProfileSecrets &secrets);
    void importRequested();

public slots:
    void reject() override;

private:
    void addGroup(FormGroup *group);
    void buildButtons();
    void present(const Profile &profile);
    void groupChanged();
    /// Shows the first group that has a problem. Returns false when there is none.
    bool showFirstProblem();
    void save(bool open);
    void test();

    Profile m_original;
    Profile m_shown; ///< the profile with which the fields were first filled
    const Purpose m_purpose;
    MessageBar *m_message;
    QListWidget *m_list;
    QStackedWidget *m_pages;
    GeneralGroup *m_general;
    EndpointsGroup *m_endpoints;
    TlsGroup *m_tls;
    AuthenticationGroup *m_authentication;
    QList<FormGroup *> m_groups; ///< by page, and then m_tls, which is part of the first
    QPushButton *m_save = nullptr;
    QPushButton *m_open = nullptr;
    bool m_triedToSave = false;
};

} // namespace etcdscope
