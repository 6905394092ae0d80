// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/connections.h"

#include "core/client/tunnel/sshquestion.h"
#include "core/connections/profiles/profileimport.h"
#include "core/connections/session/profilesettings.h"
#include "ui/connections/diagnosis/testdialog.h"
#include "ui/connections/diagnosis/testrun.h"
#include "ui/connections/form/profileform.h"
#include "ui/connections/importdialog.h"
#include "ui/connections/secretdialog.h"
#include "ui/connections/secretinquiry.h"
#include "ui/text/connections/profiletext.h"
#include "ui/text/errortext.h"
#include "ui/workspace/sheets/question.h"

#include <QDir>
#include <QPointer>
#include <QWidget>

#include <utility>

namespace etcdscope {

Connections::Connections(ProfileStore &store, SecretKeeper &secrets, QSettings *settings,
                         SrvResolver *resolver, QObject *parent)
    : QObject(parent)
    , m_store(store)
    , m_secrets(secrets)
    , m_removal(secrets, settings)
    , m_resolver(resolver ? *resolver : m_systemResolver)
{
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

Connections::~Connections()
{
    forgetRemoved();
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
                resolve(asked, secrets, proceed);
            });
}

void Connections::prepareUnasked(const Profile &profile,
                                 const std::function<void(const SessionSettings &)> &proceed,
                                 const std::function<void()> &needsUser,
                                 const std::function<void(const QString &)> &refuse)
{
    auto *inquiry = new SecretInquiry(m_secrets, profile, {}, SecretDialog::Purpose::Open, true, nullptr);
    inquiry->setParent(this);
    connect(inquiry, &SecretInquiry::found, this,
            [=, this](const ProfileSecrets &secrets) { resolve(profile, secrets, proceed, refuse); });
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
                resolve(asked, secrets, proceed);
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

void Connections::remove(const QList<QUuid> &ids, const QList<QStringList> &folders)
{
    forgetRemoved();
    QList<QUuid> all = ids;
    const auto profiles = m_store.profiles();
    for (const QStringList &folder : folders) {
        for (const Profile &profile : profiles) {
            if (profile.folder.mid(0, folder.size()) == folder && !all.contains(profile.id))
                all += profile.id;
        }
    }
    for (const QUuid &id : std::as_const(all)) {
        if (const auto removed = m_store.remove(id))
            m_removed += *removed;
    }
    const auto known = m_store.folders();
    for (const QStringList &folder : folders) {
        for (const QStringList &other : known) {
            if (other.mid(0, folder.size()) == folder && !m_removedFolders.contains(other))
                m_removedFolders += other;
        }
    }
    for (qsizetype i = m_removedFolders.size(); i-- > 0;)
        m_store.removeFolder(m_removedFolders[i]);
}

void Connections::forgetEarlier()
{
    const auto owed = m_removal.owed();
    for (const QUuid &id : owed) {
        if (m_store.profile(id))
            m_removal.drop(id); // it was put back
        else
            m_removal.remove(id);
    }
}

void Connections::undoRemove()
{
    for (const QStringList &folder : std::as_const(m_removedFolders))
        m_store.addFolder(folder);
    // Backwards: each stood before one that may have been removed after it.
    for (qsizetype i = m_removed.size(); i-- > 0;)
        m_store.restore(m_removed[i]);
    m_removed.clear();
    m_removedFolders.clear();
}

void Connections::forgetRemoved()
{
    for (const ProfileStore::Removed &removed : std::as_const(m_removed))
        m_removal.remove(removed.entry.profile.id);
    m_removed.clear();
    m_removedFolders.clear();
}

void Connections::resolve(const Profile &profile, const ProfileSecrets &secrets,
                          const std::function<void(const SessionSettings &)> &proceed,
                          const std::function<void(const QString &)> &refuse)
{
    if (profile.srv.domain.isEmpty()) {
        settle(profile, secrets, proceed, refuse);
        return;
    }
    std::erase_if(m_lookUps, [](const auto &call) { return !call.isActive(); });
    const SrvScheme scheme = srvSchemeOf(profile);
    auto call = lookUpSrvEndpoints(m_resolver, profile.srv.domain, profile.srv.serviceName, scheme,
                                   profile.connectTimeout);
    call.then(this, [this, profile, secrets, proceed, refuse, scheme](const Result<SrvEndpoints> &found) {
        Profile whole = profile;
        if (found)
            whole.endpoints += found->endpoints;
        else if (whole.endpoints.isEmpty()) {
            if (refuse)
                return refuse(errorSentence(found.error()));
            QString text = tr("The endpoints of %1 could not be found. %2", "a connection, why")
                               .arg(profileTitle(profile), errorSentence(found.error()));
            if (scheme == SrvScheme::AsNamed && found.error().kind != ErrorKind::NotFound)
                text += QLatin1Char(' ') + tr("Nothing was sent because the cluster may use TLS. If it does "
                                              "not, set “Encrypted” to “Never (http)” in the connection.");
            emit problemFound(text, {});
            return;
        }
        settle(whole, secrets, proceed, refuse);
    });
    m_lookUps.push_back(std::move(call));
}

void Connections::settle(const Profile &profile, const ProfileSecrets &secrets,
                         const std::function<void(const SessionSettings &)> &proceed,
                         const std::function<void(const QString &)> &refuse)
{
    auto settings = sessionSettings(profile);
    if (!settings && refuse)
        return refuse(errorSentence(settings.error()));
    if (!settings) {
        emit problemFound(tr("%1 cannot be opened. %2", "a connection, why")
                              .arg(profileTitle(profile), errorSentence(settings.error())),
                          {});
        return;
    }
    settings->login.password = secrets.password.value_or(QString());
    if (profile.usesToken)
        settings->login = {.user = {}, .password = {}, .token = secrets.token.value_or(QString())};
    settings->keyPassphrase = secrets.passphrase.value_or(QString());
    settings->proxyPassword = secrets.proxyPassword.value_or(QString());
    proceed(*settings);
}

void Connections::testProfile(const Profile &profile, const ProfileSecrets &typed, QWidget *window,
                              ProfileForm *form)
{
    const auto purpose = form ? SecretDialog::Purpose::TestOfForm : SecretDialog::Purpose::Test;
    inquire(profile, typed, purpose, window,
            [this, form = QPointer<ProfileForm>(form), fromForm = form != nullptr,
             window = QPointer<QWidget>(window)](const Profile &asked, const ProfileSecrets &secrets) {
                resolve(asked, secrets,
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

} // namespace etcdscope
