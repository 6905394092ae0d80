// SPDX-License-Identifier: Apache-2.0
//
// How connections come to their secrets, and where those are kept.
#include "ui/connections/connections.h"

#include "core/base/async/chained.h"
#include "core/connections/profiles/secretstore.h"
#include "core/connections/session/profilesettings.h"
#include "ui/connections/form/profileform.h"
#include "ui/connections/secretinquiry.h"
#include "ui/connections/sshinquiry.h"
#include "ui/text/connections/profiletext.h"

#include <memory>
#include <utility>

namespace etcdscope {

namespace {

QString unsavedSecretText(SecretKind kind)
{
    if (kind == SecretKind::Token && hasCredentialManager)
        return Connections::tr(
            "The token could not be saved in the Credential Manager. It is kept in memory until you quit.");
    if (kind == SecretKind::Token)
        return Connections::tr(
            "The token could not be saved in the keychain. It is kept in memory until you quit.");
    if (hasCredentialManager)
        return Connections::tr("The password could not be saved in the Credential Manager. It is kept in "
                               "memory until you quit.");
    return Connections::tr(
        "The password could not be saved in the keychain. It is kept in memory until you quit.");
}

} // namespace

void Connections::forgetForOthers(const Profile &changed, const ProfileSecrets &secrets,
                                  const std::function<void()> &proceed)
{
    const auto saved = m_store.profile(changed.id);
    if (!saved || !SecretKeeper::isForOthers(changed, *saved)) {
        proceed();
        return;
    }
    // Also the one that is not in use: the user may switch to it later.
    const auto left = std::make_shared<int>(0);
    ProfileSecrets typed = secrets;
    for (const SecretKind kind : {SecretKind::Password, SecretKind::Token}) {
        if (placeOf(typed, kind))
            continue;
        ++*left;
        letFinish(m_secrets.forget(changed.id, kind, Prompting::Allowed), this,
                  [proceed, left](const Result<std::monostate> &) {
                      if (--*left == 0)
                          proceed();
                  });
    }
    if (*left == 0)
        proceed();
}

void Connections::keep(const Profile &profile, const ProfileSecrets &secrets,
                       const std::function<void()> &proceed)
{
    const auto before = m_store.profile(profile.id);
    if (before)
        m_store.replace(profile);
    else
        m_store.add(profile);
    if (before && before->secretKeeping != profile.secretKeeping) {
        letFinish(
            m_secrets.move(profile, before->secretKeeping), this,
            [this, profile, secrets, proceed](const Result<SecretKeeper::Kept> &moved) {
                if (const auto error = moved ? moved->error : std::optional(moved.error()))
                    emit problemFound(
                        tr("Some passwords of %1 could not be moved. They are still saved in the old place.",
                           "a connection")
                            .arg(profileTitle(profile)),
                        error->toString());
                keepTyped(profile, secrets);
                proceed();
            });
        emit kept(profile.id);
        return;
    }
    keepTyped(profile, secrets);
    emit kept(profile.id);
    const bool isNewTunnel = !before || before->tunnel != profile.tunnel;
    const SshAnswerStore::Changes answers = m_sshLogins.value(profile.tunnel.farEnd());
    if (!isNewTunnel || answers.isEmpty() || profile.secretKeeping == Profile::SecretKeeping::AskEachTime)
        return proceed();
    const bool usesKeychain = profile.secretKeeping == Profile::SecretKeeping::Keychain;
    keepSshAnswers(usesKeychain ? m_secrets.keychain() : m_secrets.thisRun(), profile.id, answers, proceed);
}

void Connections::save(const Profile &profile, const ProfileSecrets &secrets, const WithSecrets &saved)
{
    const auto store = [=, this](const Profile &whole) {
        forgetForOthers(whole, secrets, [=, this] { keep(whole, secrets, [=] { saved(whole, secrets); }); });
    };
    if (m_store.profile(profile.id))
        return store(profile);
    lookForKeychain(profile, this, [whole = profile, store](const QString &problem) mutable {
        whole.secretKeeping =
            problem.isEmpty() ? Profile::SecretKeeping::Keychain : Profile::SecretKeeping::ThisRun;
        store(whole);
    });
}

void Connections::keepSshAnswers(SecretStore &secrets, const QUuid &id,
                                 const SshAnswerStore::Changes &changes, const std::function<void()> &proceed)
{
    auto *const store = new SshAnswerStore(secrets, id, this);
    letFinish(
        store->saveAnswerChanges(changes), this,
        [this, store, proceed](const Result<std::monostate> &changed) {
            store->deleteLater();
            if (!changed)
                emit problemFound(
                    hasCredentialManager
                        ? tr("The SSH password or passphrase could not be saved in the Credential Manager.")
                        : tr("The SSH password or passphrase could not be saved in the keychain."),
                    changed.error().toString());
            proceed();
        });
}

void Connections::keepTyped(const Profile &profile, const ProfileSecrets &secrets)
{
    if (profile.secretKeeping == Profile::SecretKeeping::AskEachTime)
        return;
    ProfileSecrets typed = secrets;
    for (const SecretKind kind :
         {SecretKind::Password, SecretKind::KeyPassphrase, SecretKind::ProxyPassword, SecretKind::Token}) {
        const auto &secret = placeOf(typed, kind);
        if (!secret)
            continue;
        letFinish(m_secrets.keep(profile, kind, *secret), this,
                  [this, kind](const Result<SecretKeeper::Kept> &kept) {
                      if (const auto error = kept ? kept->error : std::optional(kept.error()))
                          emit problemFound(unsavedSecretText(kind), error->toString());
                  });
    }
}

void Connections::keepAnswer(const QUuid &id, const ProfileSecrets &secrets, Profile::SecretKeeping keeping)
{
    auto profile = m_store.profile(id);
    if (!profile)
        return;
    profile->secretKeeping = keeping;
    keep(*profile, secrets, [] {});
}

void Connections::inquire(const Profile &profile, const ProfileSecrets &typed, SecretDialog::Purpose purpose,
                          QWidget *window, const WithSecrets &proceed)
{
    const auto saved = m_store.profile(profile.id);
    const bool mayUseSaved = !saved || !SecretKeeper::isForOthers(profile, *saved);
    auto *inquiry = new SecretInquiry(m_secrets, profile, typed, purpose, mayUseSaved, window);
    auto asked = std::make_shared<Profile>(profile);
    if (purpose == SecretDialog::Purpose::TestOfForm) {
        // What the form says is not what is kept, before it is saved.
        connect(inquiry, &SecretInquiry::entered, window,
                [form = qobject_cast<ProfileForm *>(window)](const ProfileSecrets &secrets) {
                    form->takeSecrets(secrets);
                });
    } else {
        connect(inquiry, &SecretInquiry::entered, this,
                [this, asked](const ProfileSecrets &secrets, Profile::SecretKeeping keeping) {
                    asked->secretKeeping = keeping;
                    keepAnswer(asked->id, secrets, keeping);
                });
    }
    connect(inquiry, &SecretInquiry::found, this,
            [asked, proceed](const ProfileSecrets &secrets) { proceed(*asked, secrets); });
    inquiry->findSecrets();
}

std::pair<Login, QString> Connections::offeredLogin(const SessionSettings &settings) const
{
    const auto saved = m_store.profile(settings.profile);
    if (!settings.login.user.isEmpty() || (saved ? saved->isFromOthers : settings.isFromOthers))
        return {};
    if (const Login known = m_secrets.environmentLogin();
        !known.user.isEmpty() && settings.login.token.isEmpty())
        return {known, tr("The user and password come from ETCDCTL_USER and ETCDCTL_PASSWORD. They are "
                          "only sent to the cluster above.")};
    if (m_secrets.environmentToken() == settings.login.token)
        return {};
    return {{.user = {}, .password = {}, .token = m_secrets.environmentToken()},
            tr("The token comes from ETCDCTL_AUTH_JWT_TOKEN. It is only sent to the cluster above.")};
}

void Connections::askPassword(const SessionSettings &settings, QWidget *window,
                              const std::function<void(const Login &)> &entered)
{
    Profile profile = m_store.profile(settings.profile).value_or(profileOf(settings));
    profile.user = settings.login.user;
    profile.usesToken = !settings.login.token.isEmpty();
    const auto [offered, note] = offeredLogin(settings);
    SecretDialog::Question question{.purpose = SecretDialog::Purpose::SignIn,
                                    .kinds = {SecretKind::Password, SecretKind::Token},
                                    .isKept = m_store.profile(profile.id).has_value(),
                                    .remark = offered.user.isEmpty() ? QString() : note,
                                    .offered = offered};
    auto show = [=, this, id = settings.profile](const QString &keychainProblem) mutable {
        question.keychainProblem = keychainProblem;
        auto *const sheet = new SecretDialog(profile, question, window);
        connect(sheet, &QDialog::accepted, this, [this, id, sheet, entered] {
            const Login login = sheet->login();
            if (auto kept = m_store.profile(id)) {
                kept->user = login.user;
                kept->usesToken = !login.token.isEmpty();
                kept->secretKeeping = sheet->keeping();
                ProfileSecrets typed;
                if (kept->usesToken)
                    typed.token = login.token;
                else
                    typed.password = login.password;
                keep(*kept, typed, [] {});
            }
            entered(login);
        });
        sheet->open();
    };
    question.isKept ? lookForKeychain(profile, window, show) : show({});
}

std::shared_ptr<SshAnswerer> Connections::sshAnswerer(const SessionSettings &settings, QWidget *window,
                                                      Prompting first, std::function<bool()> isAttended)
{
    using Keeping = Profile::SecretKeeping;
    using Place = SshInquiry::Place;
    const QUuid id = settings.profile;
    const auto currentKeeping = [this, id] {
        const auto saved = m_store.profile(id);
        return saved ? saved->secretKeeping : id.isNull() ? Keeping::ThisRun : Keeping::AskEachTime;
    };
    const Keeping keeping = currentKeeping();
    const Place place = keeping == Keeping::Keychain ? Place::Keychain
                        : id.isNull()                ? Place::Memory
                                                     : Place::MemoryByDefault;
    SecretStore *const secrets = place == Place::Keychain ? &m_secrets.keychain() : &m_secrets.thisRun();
    auto inquiry = std::make_shared<SshInquiry>(
        profileTitle(profileOf(settings)),
        keeping == Keeping::AskEachTime ? nullptr : std::make_unique<SshAnswerStore>(*secrets, id), place,
        window);
    inquiry->restrictPrompts(first, std::move(isAttended));
    // The keychain may take longer than a connection test lives.
    connect(inquiry.get(), &SshInquiry::savedAnswerChangesRequested, this,
            [this, id, secrets, keeping, currentKeeping](const SshAnswerStore::Changes &changes) {
                if (currentKeeping() == keeping)
                    keepSshAnswers(*secrets, id, changes, [] {});
            });
    if (id.isNull()) {
        connect(inquiry.get(), &SshInquiry::loggedIn, this,
                [this, host = settings.tunnel.farEnd()](const SshAnswerStore::Changes &remembered) {
                    m_sshLogins.insert(host, remembered);
                });
    }
    return inquiry;
}

void Connections::lookForKeychain(const Profile &profile, QObject *context,
                                  const std::function<void(const QString &)> &proceed)
{
    Profile asked = profile;
    asked.secretKeeping = Profile::SecretKeeping::Keychain;
    letFinish(m_secrets.find(asked, SecretKind::Password), context,
              [proceed](const Result<SecretKeeper::Found> &found) {
                  // A locked keychain is no problem: it prompts when a secret is saved.
                  proceed(found && found->error && !needsUnlock(*found->error) ? found->error->detail
                                                                               : QString());
              });
}

} // namespace etcdscope
