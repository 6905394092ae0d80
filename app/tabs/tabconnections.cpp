// SPDX-License-Identifier: Apache-2.0
#include "app/tabs/tabconnections.h"

#include "app/connections/profileservices.h"
#include "core/connections/profiles/production.h"
#include "core/connections/session/profilesettings.h"
#include "core/connections/session/session.h"
#include "ui/connections/connectattempt.h"
#include "ui/connections/connections.h"
#include "ui/connections/form/profileform.h"
#include "ui/text/connections/profiletext.h"
#include "ui/window/frame/connectingpage.h"
#include "ui/window/frame/mainwindow.h"
#include "ui/window/frame/messagestack.h"
#include "ui/window/frame/sessionview.h"

#include <QPointer>

#include <utility>

namespace etcdscope {

namespace {

/// Whether sessions of both are the same: what only the list and the keychain know does not count.
bool opensTheSame(const Profile &one, Profile other)
{
    other.folder = one.folder;
    other.autoOpen = one.autoOpen;
    other.secretKeeping = one.secretKeeping;
    other.isFromOthers = one.isFromOthers;
    return one == other;
}

bool isEmpty(const ProfileSecrets &secrets)
{
    return !secrets.password && !secrets.passphrase && !secrets.proxyPassword && !secrets.token;
}

/// What a session knows of the secrets that its connection wants now, behind those typed.
ProfileSecrets knownSecrets(const SessionSettings &settings, const Profile &now, const ProfileSecrets &typed)
{
    ProfileSecrets known = typed;
    const auto put = [](std::optional<QString> &place, bool isTheSame, const QString &secret) {
        if (!place && isTheSame && !secret.isEmpty())
            place = secret;
    };
    const bool isSameCluster = !SecretKeeper::isForOthers(now, profileOf(settings));
    put(known.password, isSameCluster && settings.login.user == now.user, settings.login.password);
    put(known.token, isSameCluster && now.usesToken, settings.login.token);
    put(known.passphrase, settings.tls.keyFile == now.tls.keyFile, settings.keyPassphrase);
    put(known.proxyPassword, settings.proxy == now.proxy, settings.proxyPassword);
    return known;
}

/// `saved` with those settings of the connecting page that differ between `before` and `after`.
Profile withChanges(Profile saved, const Profile &before, const Profile &after)
{
    const auto take = [&](auto... fields) {
        ((saved.*fields = before.*fields == after.*fields ? saved.*fields : after.*fields), ...);
    };
    take(&Profile::endpoints, &Profile::basePath, &Profile::tls, &Profile::tunnel, &Profile::user,
         &Profile::usesToken, &Profile::api, &Profile::transport, &Profile::proxy);
    return saved;
}

} // namespace

TabConnections::TabConnections(MainWindow &window, ProfileServices &profiles)
    : m_window(window)
    , m_profiles(profiles)
    , m_connections(profiles.connections)
{
    connect(&m_connections.store(), &ProfileStore::profileChanged, this,
            [this](const QUuid &id) { note(id, {}); });
    connect(&m_connections, &Connections::changed, this,
            [this](const QUuid &id, const ProfileSecrets &typed, bool opens) {
                note(id, {typed, opens, true});
            });
}

void TabConnections::follow(SessionView *view)
{
    answer(view);
    const auto profile = m_connections.store().profile(view->session().settings().profile);
    view->setKept(profile.has_value());
    if (profile)
        attach(view, *profile);
}

void TabConnections::treatAsProduction(SessionView *view)
{
    ProfileStore &store = m_connections.store();
    const Profile inUse = store.profile(idOf(view)).value_or(profileOf(view->session().settings()));
    Profile careful = inUse;
    makeProduction(careful);
    careful.readOnly = true;
    if (store.replace(careful)) {
        openAnew(view, {});
        return;
    }
    careful.id = QUuid::createUuid();
    m_connections.save(careful, {},
                       [this, view = QPointer(view)](const Profile &saved, const ProfileSecrets &) {
                           if (!view)
                               return;
                           link(view, saved.id);
                           note(saved.id, {}); // if the user keeps this tab open, it offers to open again
                           openAnew(view, {});
                       });
}

QUuid TabConnections::idOf(SessionView *view) const
{
    const auto openedWith = m_openedWith.constFind(view);
    return openedWith == m_openedWith.cend() ? view->session().settings().profile : openedWith->id;
}

void TabConnections::save(SessionView *view)
{
    const bool isEditing = !view->session().firstLink() || view->connecting().attempt().isLockedOut();
    const Profile shown = isEditing ? view->connecting().profile() : profileOf(view->session().settings());
    ProfileForm *const form = m_connections.create(
        shown, &m_window, [this, view = QPointer(view)](const Profile &saved, const ProfileSecrets &typed) {
            if (!view)
                return;
            link(view, saved.id);
            offerToOpenAgain(view, profileTitle(saved)); // in case the user cancels a question for a password
            openAnew(view, typed);
        });
    form->takeSecrets(knownSecrets(view->session().settings(), shown,
                                   isEditing ? view->connecting().typedSecrets() : ProfileSecrets()));
    form->hideSaveAndOpen();
}

void TabConnections::edit(SessionView *view)
{
    const auto saved = m_connections.store().profile(idOf(view));
    if (!saved)
        return save(view);
    ProfileForm *const form = m_connections.edit(saved->id, &m_window);
    const Profile typed =
        withChanges(*saved, profileOf(view->session().settings()), view->connecting().profile());
    if (typed != *saved)
        form->take(typed, {});
    form->takeSecrets(view->connecting().typedSecrets());
}

void TabConnections::adopt(SessionView *view, SessionSettings settings, bool saves)
{
    const auto saved = m_connections.store().profile(idOf(view));
    if (!saved && !saves)
        return connectWith(view, settings);
    if (!saved)
        m_profiles.heedProduction(settings);
    Profile profile = profileOf(settings);
    ProfileSecrets secrets = view->connecting().typedSecrets();
    if (saved) {
        profile = withChanges(*saved, profileOf(view->session().settings()), profile);
        attach(view, profile); // this tab need not be told of the change
    } else {
        profile.id = QUuid::createUuid();
        secrets = knownSecrets(settings, profile, {});
    }
    settings.profile = profile.id;
    m_connections.save(profile, secrets,
                       [this, view = QPointer(view), settings](const Profile &kept, const ProfileSecrets &) {
                           if (view && idOf(view) != kept.id)
                               link(view, kept.id);
                           if (view)
                               connectWith(view, settings);
                       });
}

void TabConnections::connectWith(SessionView *view, const SessionSettings &settings)
{
    Session &session = view->session();
    SessionSettings signedIn = session.settings();
    signedIn.login = settings.login;
    if (profileOf(signedIn) != profileOf(settings) || signedIn.profile != settings.profile) {
        emit replacementReady(view, settings);
        return;
    }
    if (session.firstLink() && !view->connecting().attempt().isLockedOut())
        return;
    view->setLogin(settings.login);
    session.setKeyPassphrase(settings.keyPassphrase);
    session.setProxyPassword(settings.proxyPassword);
    session.open();
}

void TabConnections::link(SessionView *view, const QUuid &id)
{
    Profile openedWith = profileOf(view->session().settings());
    openedWith.id = id;
    emit addressSaved(view);
    attach(view, openedWith);
    view->setKept(true);
}

void TabConnections::attach(SessionView *view, const Profile &openedWith)
{
    const bool isKnown = m_openedWith.contains(view);
    m_openedWith.insert(view, openedWith);
    if (isKnown)
        return;
    connect(view, &QObject::destroyed, this, [this](const QObject *gone) { m_openedWith.remove(gone); });
}

void TabConnections::answer(SessionView *view)
{
    const auto settings = [view]() -> const SessionSettings & { return view->session().settings(); };
    ConnectingPage &page = view->connecting();
    page.setConnections(m_connections);
    connect(&page, &ConnectingPage::settingsRequested, this, [this, view] { edit(view); });
    connect(&page, &ConnectingPage::worked, this,
            [this, view](const SessionSettings &tried, bool saves) { adopt(view, tried, saves); });
    connect(view, &SessionView::loginRequested, this, [this, view, settings] {
        m_connections.askPassword(settings(), &m_window,
                                  [view = QPointer<SessionView>(view)](const Login &login) {
                                      if (view)
                                          view->setLogin(login);
                                  });
    });
    connect(view, &SessionView::keepRequested, this, [this, view] { save(view); });
}

/// Looked at when all of it is told: the store speaks first, and has no secrets.
void TabConnections::note(const QUuid &id, const Change &change)
{
    if (m_changes.isEmpty())
        QMetaObject::invokeMethod(this, &TabConnections::look, Qt::QueuedConnection);
    if (!m_changes.contains(id) || change.isOurs)
        m_changes.insert(id, change);
}

void TabConnections::look()
{
    const auto changes = std::exchange(m_changes, {});
    const auto views = m_window.sessions();
    for (SessionView *view : views) {
        const QUuid id = idOf(view);
        const auto change = changes.constFind(id);
        const auto openedWith = m_openedWith.find(view);
        const auto now = m_connections.store().profile(id);
        if (change == changes.cend() || openedWith == m_openedWith.end() || !now)
            continue;
        openedWith->keepWork = openedWith->keepWork && now->keepWork; // the tab has stopped saving already
        openedWith->keepHistory = now->keepHistory;
        Profile inUse = *openedWith;
        const Login &login = view->session().settings().login;
        if (login.user == now->user && login.token.isEmpty() != now->usesToken) {
            inUse.user = now->user; // the user has signed in with another name since
            inUse.usesToken = now->usesToken;
        }
        if (opensTheSame(inUse, *now) && isEmpty(change->typed))
            continue;
        const bool isStopped = view->session().state() == Session::State::Closed;
        const bool isUp = view->session().firstLink() && !view->connecting().attempt().isLockedOut();
        if (isUp || (isStopped && !change->isOurs))
            offerToOpenAgain(view,
                             view->session().settings().profile.isNull() ? profileTitle(*now) : QString());
        else if (!change->opens)
            openAnew(view, change->typed);
    }
}

void TabConnections::offerToOpenAgain(SessionView *view, const QString &savedAs)
{
    view->messages().show(
        "settings",
        {.text =
             savedAs.isEmpty()
                 ? tr("The connection “%1” was changed. Reopen it to use the new settings.").arg(view->name())
                 : tr("Saved as “%1”. This tab keeps its settings until you reopen it.").arg(savedAs),
         .buttons = {{.text = tr("Reopen"),
                      .objectName = QStringLiteral("session.openAgain"),
                      .clicked = [this, view] { openAnew(view, {}); }}}});
}

void TabConnections::openAnew(SessionView *view, const ProfileSecrets &typed)
{
    const SessionSettings &settings = view->session().settings();
    const auto now = m_connections.store().profile(idOf(view));
    if (!now)
        return;
    m_connections.prepare(now->id, knownSecrets(settings, *now, typed), &m_window,
                          [this, view = QPointer<SessionView>(view)](const SessionSettings &changed) {
                              if (view)
                                  emit replacementReady(view, changed);
                          });
}

} // namespace etcdscope
