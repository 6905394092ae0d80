// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/connections.h"

#include "core/base/async/chained.h"
#include "core/client/tunnel/sshquestion.h"
#include "core/connections/profiles/profileimport.h"
#include "core/connections/profiles/secretstore.h"
#include "core/connections/session/profilesettings.h"
#include "ui/connections/diagnosis/testdialog.h"
#include "ui/connections/diagnosis/testrun.h"
#include "ui/connections/form/profileform.h"
#include "ui/connections/importdialog.h"
#include "ui/connections/secretdialog.h"
#include "ui/connections/secretinquiry.h"
#include "ui/connections/sshinquiry.h"
#include "ui/text/connections/profiletext.h"
#include "ui/text/errortext.h"
#include "ui/workspace/sheets/question.h"

#include <QDir>
#include <QPointer>
#include <QWidget>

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

Connections::Connections(ProfileStore &store, SecretKeeper &secrets, QSettings *settings,
                         SrvResolver *resolver, QObject *parent)
    : QObject(parent)
    , m_store(store)
    , m_secrets(secrets)
    , m_removal(store, secrets, settings)
    , m_resolver(resolver)
{
    connect(&m_resolver, &ProfileResolver::problemFound, this,
            [this](const QString &text) { emit problemFound(text, {}); });
    connect(&store, &ProfileStore::saveFailed, this, [this](const Error &error) {
        emit problemFound(tr("The connections could not be saved. Etcdscope retries after the next change."),
                          error.toString());
    });
    connect(&store, &ProfileStore::othersChanged, this, &Connections::tellOfOthers);
    connect(&store, &ProfileStore::setAside, this, [this](const QString &path) {
        emit problemFound(
            tr("Another program corrupted the connections file, so it was rewritten. The corrupt copy is %1.")
                .arg(QDir::toNativeSeparators(path)),
            {});
    });
}

void Connections::tellOfOthers(const QList<QUuid> &contested)
{
    QStringList names;
    for (const QUuid &id : contested) {
        if (const auto profile = m_store.profile(id))
            names += profileTitle(*profile);
    }
    if (names.isEmpty())
        emit noted(tr("Another program changed the connections. The list is up to date."));
    else
        emit problemFound(tr("Another program also changed %n connection(s). Where both changed the same "
                             "field, your entry was kept: %1",
                             nullptr, int(names.size()))
                              .arg(names.join(QStringLiteral(", "))),
                          {});
}

void Connections::open(const QUuid &id, QWidget *window)
{
    prepare(id, {}, window, [this](const SessionSettings &settings) { emit sessionRequested(settings); });
}

void Connections::prepare(const QUuid &id, const ProfileSecrets &known, QWidget *window,
                          const std::function<void(const SessionSettings &)> &proceed)
{
    const auto profile = m_store.profile(id);
    if (!profile)
        return;
    inquire(*profile, known, SecretDialog::Purpose::Open, window,
            [this, proceed](const Profile &asked, const ProfileSecrets &secrets) {
                m_resolver.resolve(asked, secrets, proceed);
            });
}

void Connections::prepareUnasked(const Profile &profile,
                                 const std::function<void(const SessionSettings &)> &proceed,
                                 const std::function<void()> &needsUser,
                                 const std::function<void(const QString &)> &refuse)
{
    auto *inquiry = new SecretInquiry(m_secrets, profile, {}, SecretDialog::Purpose::Open, true, nullptr);
    inquiry->setParent(this);
    connect(inquiry, &SecretInquiry::found, this, [=, this](const ProfileSecrets &secrets) {
        m_resolver.resolve(profile, secrets, proceed, refuse);
    });
    connect(inquiry, &SecretInquiry::missed, this, needsUser);
    inquiry->findSecrets();
}

void Connections::prepareUnsaved(Profile profile, const ProfileSecrets &known, QWidget *window,
                                 const std::function<void(const SessionSettings &)> &proceed)
{
    profile.id = QUuid();
    profile.secretKeeping = Profile::SecretKeeping::AskEachTime;
    inquire(profile, known, SecretDialog::Purpose::Open, window,
            [this, proceed](const Profile &asked, const ProfileSecrets &secrets) {
                m_resolver.resolve(asked, secrets, proceed);
            });
}

void Connections::askAboutSudo(const ProfileImport &read, QWidget *window,
                               const std::function<void(const Profile &)> &proceed)
{
    const Profile &profile = read.profile;
    if (!read.has(ProfileImport::Note::Kind::SudoWanted))
        return proceed(profile);
    QStringList paths = profile.tls.files();
    for (QString &path : paths)
        path = visibleText(path).left(200);
    const auto choice = [&](bool usesSudo) {
        Profile chosen = profile;
        chosen.tls.usesSudo = usesSudo;
        return [chosen, proceed] { proceed(chosen); };
    };
    etcdscope::ask(
        *window,
        {.name = "sudo",
         .title = tr("Run “sudo -n cat” on %1 to read these files? They stay in memory.", "an SSH server")
                      .arg(profile.tunnel.host),
         .text = paths.join(u'\n'),
         .answers = {{tr("&Without sudo"), "sudo.without", choice(false), ButtonRole::Ordinary},
                     {tr("&Use sudo"), "sudo.use", choice(true), ButtonRole::Main}}});
}

void Connections::prepareQuietly(const Profile &profile,
                                 const std::function<void(const SessionSettings &)> &proceed,
                                 const std::function<void(const QString &)> &refuse)
{
    if (profile.tunnel.isSet())
        return refuse(tr("it needs a tunnel"));
    Profile inMemory = profile;
    if (profile.secretKeeping == Profile::SecretKeeping::Keychain)
        inMemory.secretKeeping = Profile::SecretKeeping::ThisRun;
    const QString why = profile.usesToken ? tr("it needs a token") : tr("it needs a password");
    prepareUnasked(
        inMemory, proceed, [refuse, why] { refuse(why); }, refuse);
}

ProfileForm *Connections::create(const Profile &filled, QWidget *window, const WithSecrets &saved)
{
    Profile profile = filled;
    profile.id = QUuid::createUuid(); // before it is kept: secrets are kept by it
    return showForm(profile, true, window, saved);
}

ProfileForm *Connections::edit(const QUuid &id, QWidget *window)
{
    const auto profile = m_store.profile(id);
    return profile ? showForm(*profile, false, window) : nullptr;
}

void Connections::test(const QUuid &id, QWidget *window)
{
    if (const auto profile = m_store.profile(id))
        testProfile(*profile, {}, window, nullptr);
}

ProfileForm *Connections::showForm(const Profile &profile, bool isNew, QWidget *window,
                                   const WithSecrets &done)
{
    auto *form = new ProfileForm(profile, isNew ? ProfileForm::Purpose::New : ProfileForm::Purpose::Edit,
                                 m_store.folders(), window);
    connect(form, &ProfileForm::saved, this,
            [this, isNew, done, window = QPointer<QWidget>(window)](
                const Profile &saved, const ProfileSecrets &secrets, bool open) {
                forgetForOthers(saved, secrets, [=, this] {
                    keep(saved, secrets, [=, this] {
                        if (done)
                            done(saved, secrets);
                        if (open && window)
                            prepare(saved.id, secrets, window, [this](const SessionSettings &settings) {
                                emit sessionRequested(settings);
                            });
                    });
                    if (!isNew)
                        emit changed(saved.id, secrets, open);
                });
            });
    connect(form, &ProfileForm::testRequested, this,
            [this, form](const Profile &tested, const ProfileSecrets &secrets) {
                testProfile(tested, secrets, form, form);
            });
    connect(form, &ProfileForm::importRequested, form, [form] {
        auto *sheet = new ImportDialog(ImportDialog::Purpose::FillForm, form);
        connect(sheet, &ImportDialog::profileRead, form, &ProfileForm::take);
        sheet->open();
    });
    // What the form says about the keychain must be true when it is read.
    lookForKeychain(profile, form, [form](const QString &problem) {
        if (!problem.isEmpty())
            form->setKeychainProblem(problem);
    });
    form->open();
    return form;
}

void Connections::testProfile(const Profile &profile, const ProfileSecrets &typed, QWidget *window,
                              ProfileForm *form)
{
    const auto purpose = form ? SecretDialog::Purpose::TestOfForm : SecretDialog::Purpose::Test;
    inquire(profile, typed, purpose, window,
            [this, form = QPointer<ProfileForm>(form), fromForm = form != nullptr,
             window = QPointer<QWidget>(window)](const Profile &asked, const ProfileSecrets &secrets) {
                m_resolver.resolve(asked, secrets,
                                   [this, form, fromForm, window, asked](const SessionSettings &settings) {
                                       if (window && (form || !fromForm))
                                           showTest(settings, asked, window, form);
                                   });
            });
}

void Connections::showTest(const SessionSettings &settings, const Profile &profile, QWidget *window,
                           ProfileForm *form)
{
    const bool canKeep = form || m_store.profile(profile.id);
    const auto run =
        std::make_shared<TestRun>(settings, profileTitle(profile), canKeep, sshAnswerer(settings, window));
    connect(run.get(), &TestRun::acceptRequested, form ? static_cast<QObject *>(form) : this,
            [this, form, id = profile.id](const QByteArrayList &fingerprints) {
                if (form) { // kept with the rest of the form, or not at all
                    form->setPinned(fingerprints);
                    return;
                }
                if (auto kept = m_store.profile(id)) {
                    kept->tls.acceptedFingerprints = fingerprints;
                    m_store.replace(*kept);
                    emit changed(id, {}, false);
                }
            });
    if (form)
        form->showTest(run);
    else
        (new TestDialog(run, window))->open();
}

ImportDialog *Connections::import(QWidget *window)
{
    auto *sheet = new ImportDialog(ImportDialog::Purpose::Connections, window);
    connect(sheet, &ImportDialog::profileRead, this,
            [this, window = QPointer<QWidget>(window)](const Profile &read,
                                                       const std::optional<QString> &password) {
                if (window)
                    create({}, window)->take(read, password);
            });
    connect(sheet, &ImportDialog::fileRead, this, [this, sheet](const QByteArray &bytes) {
        const auto imported = m_store.import(bytes);
        if (imported)
            sheet->showImported(*imported);
        else
            sheet->showProblem(errorSentence(imported.error()));
    });
    sheet->open();
    return sheet;
}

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
