// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/profiles/profilestore.h"
#include "core/connections/profiles/secretkeeper.h"
#include "core/connections/profiles/sshanswerstore.h"
#include "core/connections/session/session.h"
#include "ui/connections/form/formgroup.h"
#include "ui/connections/profileremoval.h"
#include "ui/connections/profileresolver.h"
#include "ui/connections/secretdialog.h"

#include <QHash>
#include <functional>

class QSettings;

namespace etcdscope {

class ImportDialog;
class ProfileForm;
struct ProfileImport;

/// Everything that the user can do with saved connections: create, edit, remove, test and open them. Other
/// parts of the program use it too, and pass the window over which forms and questions are shown. There is
/// one object for the whole run.
class Connections final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Connections)

public:
    using WithSecrets = std::function<void(const Profile &, const ProfileSecrets &)>;

    /// Everything is borrowed and must outlive this object. `settings` is for ProfileRemoval, and
    /// `resolver` for ProfileResolver.
    Connections(ProfileStore &store, SecretKeeper &secrets, QSettings *settings = nullptr,
                SrvResolver *resolver = nullptr, QObject *parent = nullptr);

    [[nodiscard]] ProfileStore &store() { return m_store; }
    [[nodiscard]] ProfileRemoval &removal() { return m_removal; }

    /// Opens a connection: finds the secrets, or asks the user for them, and then emits sessionRequested().
    /// Does nothing when there is no such connection.
    void open(const QUuid &id, QWidget *window);
    /// Like prepare(), if the user has not asked for the connection just now: calls `needsUser` instead of
    /// showing a dialog or letting the keychain prompt. For `refuse`, see ProfileResolver.
    void prepareUnasked(const Profile &profile, const std::function<void(const SessionSettings &)> &proceed,
                        const std::function<void()> &needsUser,
                        const std::function<void(const QString &)> &refuse = {});
    /// Like open(), for a session that exists already. Secrets in `known` are used and not looked up. At the
    /// end `proceed` is called instead of emitting a signal; it is never called if the user cancels.
    void prepare(const QUuid &id, const ProfileSecrets &known, QWidget *window,
                 const std::function<void(const SessionSettings &)> &proceed);
    /// Like prepare(), for a connection that is not saved. The secrets that the user types are not kept.
    void prepareUnsaved(Profile profile, const ProfileSecrets &known, QWidget *window,
                        const std::function<void(const SessionSettings &)> &proceed);
    /// Calls `proceed` with the profile of a pasted command. If that command uses sudo for files on its SSH
    /// host, first asks whether Etcdscope may do so too; `proceed` is never called if the user cancels.
    static void askAboutSudo(const ProfileImport &read, QWidget *window,
                             const std::function<void(const Profile &)> &proceed);
    /// Like prepare(), but nothing may ask the user: no dialog, no keychain, which may be locked, and no
    /// tunnel. Calls one of the two functions. `refuse` gets the reason, to follow "Not checked: ".
    void prepareQuietly(const Profile &profile, const std::function<void(const SessionSettings &)> &proceed,
                        const std::function<void(const QString &)> &refuse);
    /// Shows the form for a new connection, with the values of `filled`. `saved` is called when the
    /// connection and its secrets are stored.
    ProfileForm *create(const Profile &filled, QWidget *window, const WithSecrets &saved = {});
    /// Null when there is no such connection.
    ProfileForm *edit(const QUuid &id, QWidget *window);
    /// Saves a new or changed connection without a form. A new one keeps its secrets in the keychain if there
    /// is one. `saved` is called as for create().
    void save(const Profile &profile, const ProfileSecrets &secrets, const WithSecrets &saved);
    void test(const QUuid &id, QWidget *window);
    /// The login of the environment if the session may be offered it, and a sentence that says so.
    [[nodiscard]] std::pair<Login, QString> offeredLogin(const SessionSettings &settings) const;
    /// Asks for the user and password of a session, or for a token, for example because the cluster refused
    /// them. Calls `entered` once, or never if the user cancels.
    void askPassword(const SessionSettings &settings, QWidget *window,
                     const std::function<void(const Login &)> &entered);
    /// Makes what answers the questions of ssh for one session or test, over `window`. Answers can be kept
    /// where the connection keeps its passwords, and in memory for a session without a saved connection.
    /// For `first` and `isAttended`, see SshInquiry::restrictPrompts().
    [[nodiscard]] std::shared_ptr<SshAnswerer> sshAnswerer(const SessionSettings &settings, QWidget *window,
                                                           Prompting first = Prompting::Allowed,
                                                           std::function<bool()> isAttended = {});
    /// Lets the user import connections from addresses, flags, variables or a file.
    ImportDialog *import(QWidget *window);

signals:
    void sessionRequested(const etcdscope::SessionSettings &settings);
    /// The user saved a new or changed connection in a form.
    void kept(const QUuid &id);
    /// The user changed a saved connection or its secrets, in a form or by accepting a certificate. `opens`
    /// means that a sessionRequested() for it follows.
    void changed(const QUuid &id, const etcdscope::ProfileSecrets &typed, bool opens);
    /// There is a problem that the user should see: a secret or a file could not be saved, another program
    /// made changes, or a connection could not be opened.
    void problemFound(const QString &text, const QString &details);
    /// The list has changed, but not by the user.
    void noted(const QString &text);

private:
    void tellOfOthers(const QList<QUuid> &contested);
    ProfileForm *showForm(const Profile &profile, bool isNew, QWidget *window, const WithSecrets &done = {});
    /// Deletes the saved password and token if the changed connection would send them to another address, so
    /// that the user is asked. Then calls `proceed`.
    void forgetForOthers(const Profile &changed, const ProfileSecrets &secrets,
                         const std::function<void()> &proceed);
    /// Saves a connection with its secrets. Calls `proceed` when its other secrets have been moved to their
    /// new place.
    void keep(const Profile &profile, const ProfileSecrets &secrets, const std::function<void()> &proceed);
    void keepSshAnswers(SecretStore &secrets, const QUuid &id, const SshAnswerStore::Changes &changes,
                        const std::function<void()> &proceed);
    void keepTyped(const Profile &profile, const ProfileSecrets &secrets);
    /// Stores the secrets that the user has just typed, and the place that the user chose for them. Nothing
    /// else of the connection is saved.
    void keepAnswer(const QUuid &id, const ProfileSecrets &secrets, Profile::SecretKeeping keeping);
    /// For SecretDialog::Purpose::TestOfForm, `window` is the form.
    void inquire(const Profile &profile, const ProfileSecrets &typed, SecretDialog::Purpose purpose,
                 QWidget *window, const WithSecrets &proceed);
    /// Calls `proceed` with the reason why there is no keychain; empty = there is one.
    void lookForKeychain(const Profile &profile, QObject *context,
                         const std::function<void(const QString &)> &proceed);
    void testProfile(const Profile &profile, const ProfileSecrets &typed, QWidget *window, ProfileForm *form);
    void showTest(const SessionSettings &settings, const Profile &profile, QWidget *window,
                  ProfileForm *form);

    ProfileStore &m_store;
    SecretKeeper &m_secrets;
    /// The remembered answers with which ssh has logged in for sessions without a saved connection, by host.
    QHash<QString, SshAnswerStore::Changes> m_sshLogins;
    ProfileRemoval m_removal;
    ProfileResolver m_resolver;
};

} // namespace etcdscope
