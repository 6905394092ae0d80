// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/connections/form/formgroup.h"

#include <QDialog>
#include <QList>
#include <memory>
#include <utility>

class QPushButton;
class QTabWidget;

namespace etcdscope {

class AuthenticationGroup;
class EndpointsGroup;
class GeneralGroup;
class MessageBar;
class TestRun;
class TestSummary;
class TlsGroup;

/// The form for one connection: General has the address, the login and the test. Security and Advanced have
/// two columns of groups, and a dot if their settings are not the defaults. Enter saves and opens. The form
/// saves nothing itself; it emits saved() and closes. If the user closes it in another way after changing
/// something, it asks first.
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
    /// Shows the test that testRequested() has asked for, until the user changes a field.
    void showTest(std::shared_ptr<TestRun> run);
    void closeWithoutAsking();

signals:
    /// Emitted once, with a profile that has no problem(). Then the form closes.
    void saved(const etcdscope::Profile &profile, const etcdscope::ProfileSecrets &secrets, bool open);
    void testRequested(const etcdscope::Profile &profile, const etcdscope::ProfileSecrets &secrets);
    void importRequested();

public slots:
    void reject() override;

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    enum Page { General, Security, Advanced };
    using Sections = QList<std::pair<QString, QWidget *>>; ///< each with its heading

    void buildPages();
    void addPage(const QString &title, QWidget *content);
    [[nodiscard]] QWidget *newColumns(const Sections &left, const Sections &right);
    void growToFitPages();
    [[nodiscard]] int pageOfProblem(const FormGroup &group) const;
    void markPages(const Profile &now);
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
    QTabWidget *m_pages;
    GeneralGroup *m_general;
    EndpointsGroup *m_endpoints;
    TlsGroup *m_tls;
    AuthenticationGroup *m_authentication;
    TestSummary *m_test;
    std::optional<std::pair<Profile, ProfileSecrets>> m_tested; // what m_test is about
    QList<FormGroup *> m_groups;
    QPushButton *m_save = nullptr;
    QPushButton *m_open = nullptr;
    bool m_triedToSave = false;
};

} // namespace etcdscope
