// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/access/accountsheet.h"

#include "core/cluster/access/accessrules.h"
#include "core/connections/profiles/secretstore.h"
#include "core/connections/session/session.h"
#include "ui/cluster/access/accesstext.h"
#include "ui/text/keytext.h"
#include "ui/widgets/fields/passwordfield.h"
#include "ui/workspace/writetarget.h"

#include <QByteArrayList>
#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>
#include <QStringList>
#include <QVersionNumber>

namespace etcdscope {

using AccountVerb = AccountChange::Kind;

AccountSheet::AccountSheet(Realm &realm, Kind kind)
    : EffectSheet(realm.target, QStringLiteral("account"), kind)
    , m_realm(realm)
{
    connect(&realm.book, &AccountBook::wasRead, this, &AccountSheet::follow);
}

void AccountSheet::propose(const Proposal &proposal)
{
    showEffect([this, proposal] {
        m_changes.clear();
        Effect effect = proposal(m_changes);
        guardRoot(effect);
        return effect;
    });
}

void AccountSheet::guardRoot(Effect &effect) const
{
    const Accounts &before = m_realm.accounts();
    const Accounts after = before.after(m_changes);
    const auto losesRoot = [&](const QByteArray &user) {
        return before.rolesOf(user).contains(rootName) && !after.rolesOf(user).contains(rootName);
    };
    if (!before.isComplete)
        effect.problem = tr("This requires the root role.");
    else if (after.isEnabled && losesRoot(rootName))
        effect.problem = tr("The root user and its root role are required while authentication is enabled.");
    else if (after.isEnabled && losesRoot(m_realm.session.user()))
        effect.danger = tr("This tab is signed in as %1. Only another user with the root role can undo this.")
                            .arg(shortName(m_realm.session.user()));
}

QString AccountSheet::differenceFor(const Account &account) const
{
    const Accounts &before = m_realm.accounts();
    const Accounts after = before.after(m_changes);
    const QString text =
        AccessText::difference(shortName(account.name), before.rightsOf(account.rolesIn(before)),
                               after.rightsOf(account.rolesIn(after)));
    if (!account.isRole)
        return text;
    const QByteArrayList users = before.usersOf(account.name);
    if (!m_realm.isV3() && account.name == guestRole)
        return text + u'\n' + tr("All anonymous clients have this role.");
    return text + u'\n' +
           (users.isEmpty() ? tr("No user has this role.")
                            : tr("Users with this role: %1").arg(AccessText::names(users)));
}

// --- fields ---

QComboBox *AccountSheet::addAccounts(const Account &chosen)
{
    QComboBox *const box =
        chosen.isRole ? addChoice(tr("&Role"), "accountRole", {}) : addChoice(tr("&User"), "accountUser", {});
    const auto fill = [box](const auto &accounts) {
        for (const auto &one : accounts)
            box->addItem(shortName(one.first), one.first);
    };
    chosen.isRole ? fill(m_realm.accounts().roles) : fill(m_realm.accounts().users);
    box->setCurrentIndex(box->findData(chosen.name));
    return box;
}

void AccountSheet::addPassword(const QString &label)
{
    m_password = addLine(label, "accountPassword");
    m_repeated = addLine(tr("Confi&rm password"), "accountRepeated");
    makePasswordField(*m_password);
    makePasswordField(*m_repeated);
}

QString AccountSheet::passwordProblem() const
{
    constexpr qsizetype longest = 72; // of bcrypt
    if (m_password->text().toUtf8().size() > longest)
        return tr("etcd limits passwords to 72 bytes.");
    if (m_password->text().isEmpty() || m_repeated->text().isEmpty())
        return tr("Enter the password twice.");
    return m_password->text() != m_repeated->text() ? tr("The passwords do not match.") : QString();
}

/// For a change after which this tab signs in as `user`, with the typed password.
QString AccountSheet::otherApiWarning(const QByteArray &user) const
{
    const Login &login = m_realm.session.settings().login;
    if (m_realm.session.links().size() < 2 || login.user.isEmpty() ||
        (login.user.toUtf8() == user && login.password == m_password->text()))
        return {};
    return tr("The %1 API has its own users, but this tab has one login for both. With a different password, "
              "this tab can lose access to its %1 keys.")
        .arg(QLatin1String(m_realm.isV3() ? "v2" : "v3"));
}

QString AccountSheet::nameProblem(const Account &account) const
{
    if (account.name.isEmpty())
        return tr("Enter a name.");
    if (!m_realm.isV3() && (account.name.contains('/') || account.name.contains(':')))
        return tr("v2 names cannot contain a slash or a colon.");
    return account.isIn(m_realm.accounts()) ? tr("%1 already exists.").arg(shortName(account.name))
                                            : QString();
}

// --- the questions ---

AccountSheet *AccountSheet::newUser(Realm &realm)
{
    auto *const sheet = new AccountSheet(realm, Kind::Form);
    sheet->setWords(tr("Add a user to %1").arg(realm.target.text()), tr("Add"));
    const QLineEdit *const name = sheet->addLine(tr("&Name"), "accountName");
    sheet->addPassword(tr("&Password"));
    QCheckBox *const none = sheet->addSwitch(tr("N&o password"), "accountNoPassword", false);
    // Older servers would add a user whose password is empty.
    const QByteArray version = realm.link.pulse().status().value_or(MemberStatus()).version;
    sheet->setShown(none, realm.isV3() &&
                              QVersionNumber::fromString(QLatin1String(version)) >= QVersionNumber(3, 4));
    for (const QLineEdit *field : {sheet->m_password, sheet->m_repeated})
        connect(none, &QCheckBox::toggled, field, &QWidget::setDisabled);
    sheet->propose([=](AccountChanges &changes) {
        const QByteArray user = name->text().trimmed().toUtf8();
        changes = {{.kind = AccountVerb::AddUser,
                    .user = user,
                    .password = none->isChecked() ? QString() : sheet->m_password->text()}};
        Effect effect{tr("A new user has no roles."), sheet->nameProblem({user})};
        if (none->isChecked())
            effect.text += u'\n' + tr("The user signs in with a client certificate whose Common Name (CN) is "
                                      "the user name. A password cannot be added later.");
        else if (effect.problem.isEmpty())
            effect.problem = sheet->passwordProblem();
        return effect;
    });
    return sheet;
}

AccountSheet *AccountSheet::newRole(Realm &realm)
{
    auto *const sheet = new AccountSheet(realm, Kind::Form);
    sheet->setWords(tr("Add a role to %1").arg(realm.target.text()), tr("Add"));
    const QLineEdit *const name = sheet->addLine(tr("&Name"), "accountName");
    sheet->propose([=](AccountChanges &changes) {
        changes = {{.kind = AccountVerb::AddRole, .role = name->text().trimmed().toUtf8()}};
        return Effect{tr("A new role has no permissions."), sheet->nameProblem({changes[0].role, true})};
    });
    return sheet;
}

AccountSheet *AccountSheet::password(Realm &realm, const QByteArray &user)
{
    auto *const sheet = new AccountSheet(realm, Kind::Form);
    sheet->setWords(tr("Change the password of %1 in %2").arg(shortName(user), realm.target.text()),
                    tr("Change"));
    sheet->addPassword(tr("New &password"));
    sheet->propose([=, &realm](AccountChanges &changes) {
        changes = {{.kind = AccountVerb::SetPassword, .user = user, .password = sheet->m_password->text()}};
        Effect effect{realm.accounts().isEnabled
                          ? tr("Clients that use the old password are locked out immediately.")
                          : tr("Clients need the new password once authentication is enabled."),
                      sheet->passwordProblem()};
        if (user == realm.session.settings().login.user.toUtf8()) {
            effect.text +=
                u'\n' + (hasCredentialManager ? tr("This tab switches to the new password. A password saved "
                                                   "in the Credential Manager is not updated.")
                                              : tr("This tab switches to the new password. A password saved "
                                                   "in the keychain is not updated."));
            effect.warning = sheet->otherApiWarning(user);
        }
        return effect;
    });
    return sheet;
}

AccountSheet *AccountSheet::deletion(Realm &realm, const Account &account)
{
    auto *const sheet = new AccountSheet(realm, Kind::Question);
    sheet->setWords((account.isRole ? tr("Delete the role %1 from %2?") : tr("Delete the user %1 from %2?"))
                        .arg(shortName(account.name), realm.target.text()),
                    tr("Delete"), true);
    sheet->propose([=, &realm](AccountChanges &changes) {
        // The v2 API would leave the role with its users, for the next role of that name.
        for (const QByteArray &user :
             account.isRole && !realm.isV3() ? realm.accounts().usersOf(account.name) : QByteArrayList())
            changes.push_back({AccountVerb::RevokeRole, user, account.name});
        changes.push_back(account.isRole ? AccountChange{AccountVerb::DeleteRole, {}, account.name}
                                         : AccountChange{AccountVerb::DeleteUser, account.name});
        return Effect{sheet->differenceFor(account) + u'\n' + tr("No keys are deleted."),
                      account.isIn(realm.accounts()) ? QString() : tr("It no longer exists.")};
    });
    return sheet;
}

AccountSheet *AccountSheet::assignment(Realm &realm, const QByteArray &user, const QByteArray &role)
{
    auto *const sheet = new AccountSheet(realm, Kind::Question);
    const QComboBox *const users = user.isEmpty() ? sheet->addAccounts({{}, false}) : nullptr;
    const QComboBox *const roles = role.isEmpty() ? sheet->addAccounts({{}, true}) : nullptr;
    // The button must not turn from Give to Take when somebody else gives the role meanwhile.
    sheet->propose([=, &realm, seen = realm.accounts()](AccountChanges &changes) {
        const QByteArray who = users ? users->currentData().toByteArray() : user;
        const QByteArray what = roles ? roles->currentData().toByteArray() : role;
        if (who.isEmpty() || what.isEmpty()) {
            sheet->setWords(
                users ? tr("Grant or revoke a role in %1").arg(realm.target.text())
                      : tr("Grant or revoke a role of %1 in %2").arg(shortName(user), realm.target.text()),
                tr("Grant Role"));
            return Effect{.problem = who.isEmpty() ? tr("Choose a user.") : tr("Choose a role.")};
        }
        const bool takes = seen.rolesOf(who).contains(what);
        sheet->setWords(
            (takes ? tr("Revoke the role %1 from %2 in %3?") : tr("Grant the role %1 to %2 in %3?"))
                .arg(shortName(what), shortName(who), realm.target.text()),
            takes ? tr("Revoke Role") : tr("Grant Role"), takes);
        changes = {{takes ? AccountVerb::RevokeRole : AccountVerb::GrantRole, who, what}};
        return Effect{sheet->differenceFor({who})};
    });
    return sheet;
}

AccountSheet *AccountSheet::enabling(Realm &realm)
{
    auto *const sheet = new AccountSheet(realm, Kind::Form);
    sheet->setWords(tr("Enable authentication in %1?").arg(realm.target.text()), tr("Enable"), true);
    sheet->addPassword(tr("Root &password"));
    sheet->propose([=, &realm](AccountChanges &changes) {
        const Accounts &accounts = realm.accounts();
        changes = changesToEnable(accounts, sheet->m_password->text());
        QStringList lines{accounts.users.contains(rootName)
                              ? tr("etcd cannot check a password while authentication is disabled, so root "
                                   "is recreated with this password, which replaces the old one. It keeps "
                                   "its roles and gets the root role.")
                              : tr("The root user is added with this password and the root role."),
                          tr("This tab then signs in as root. The password is not saved anywhere.")};
        QStringList losses{realm.isV3() ? tr("Anonymous clients lose all access immediately.")
                                        : tr("Anonymous clients get the guest role, which can read and write "
                                             "all keys until you change it.")};
        QByteArrayList idle;
        for (const auto &one : accounts.users) {
            if (one.first != rootName && !accounts.mayDoAnything(one.first))
                idle += one.first;
        }
        if (!idle.isEmpty())
            losses +=
                tr("These users have no permissions and lose all access: %1").arg(AccessText::names(idle));
        losses += sheet->otherApiWarning(rootName);
        return Effect{.text = lines.join(u'\n'),
                      .problem = accounts.isEnabled ? tr("Authentication is already enabled.")
                                                    : sheet->passwordProblem(),
                      .warning = losses.join(u'\n')};
    });
    return sheet;
}

AccountSheet *AccountSheet::disabling(Realm &realm)
{
    auto *const sheet = new AccountSheet(realm, Kind::Question);
    sheet->setWords(tr("Disable authentication in %1?").arg(realm.target.text()), tr("Disable"), true);
    sheet->propose([](AccountChanges &changes) {
        changes = {{AccountVerb::Disable}};
        return Effect{
            .text = tr("Users and roles are kept, but have no effect."),
            .danger = tr("Anyone who can reach the cluster can then read, change and delete everything.")};
    });
    return sheet;
}

} // namespace etcdscope
