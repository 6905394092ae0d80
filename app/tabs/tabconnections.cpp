// SPDX-License-Identifier: Apache-2.0
#include "app/tabs/tabconnections.h"

#include "core/session/profilesettings.h"
#include "core/session/session.h"
#include "ui/connections/connections.h"
#include "ui/connections/profileform.h"
#include "ui/text/connections/profiletext.h"
#include "ui/window/mainwindow.h"
#include "ui/window/sessionview.h"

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

} // namespace

TabConnections::TabConnections(MainWindow &window, Connections &connections)
    : m_window(window)
    , m_connections(connections)
{
    connect(&connections.store(), &ProfileStore::profileChanged, this,
            [this](const QUuid &id) { note(id, {}); });
    connect(&connections, &Connections::changed, this,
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
    careful.environment.kind = Environment::Kind::Production;
    careful.readOnly = true;
    careful.keepWork = false;
    if (!store.replace(careful)) {
        Profile openedWith = inUse;
        openedWith.id = store.add(careful);
        emit addressSaved(view);
        attach(view, openedWith);
        view->setKept(true);
        note(openedWith.id, {}); // if the user keeps this tab open, it offers to open again
    }
    openAnew(view, {});
}

QUuid TabConnections::idOf(SessionView *view) const
{
    const auto openedWith = m_openedWith.constFind(view);
    return openedWith == m_openedWith.cend() ? view->session().settings().profile : openedWith->id;
}

void TabConnections::save(SessionView *view)
{
    const Profile inUse = profileOf(view->session().settings());
    ProfileForm *const form = m_connections.create(inUse, &m_window);
    form->takeSecrets(knownSecrets(view->session().settings(), inUse, {}));
    form->hideSaveAndOpen();
    connect(form, &ProfileForm::saved, view,
            [this, view, inUse](const Profile &saved, const ProfileSecrets &typed) {
                Profile openedWith = inUse;
                openedWith.id = saved.id;
                emit addressSaved(view);
                attach(view, openedWith);
                view->setKept(true);
                view->offerToOpenAgain(
                    profileTitle(saved)); // in case the user cancels a question for a password
                openAnew(view, typed);
            });
}

void TabConnections::attach(SessionView *view, const Profile &openedWith)
{
    const bool isKnown = m_openedWith.contains(view);
    m_openedWith.insert(view, openedWith);
    if (isKnown)
        return;
    connect(view, &QObject::destroyed, this, [this](const QObject *gone) { m_openedWith.remove(gone); });
    connect(view, &SessionView::openAgainRequested, this, [this, view] { openAnew(view, {}); });
}

void TabConnections::answer(SessionView *view)
{
    const auto settings = [view]() -> const SessionSettings & { return view->session().settings(); };
    connect(view, &SessionView::diagnosisRequested, this,
            [this, view, settings] { m_connections.diagnose(idOf(view), settings(), &m_window); });
    connect(view, &SessionView::loginRequested, this, [this, view, settings] {
        m_connections.askPassword(settings(), &m_window,
                                  [view = QPointer<SessionView>(view)](const Login &login) {
                                      if (view)
                                          view->setLogin(login);
                                  });
    });
    connect(view, &SessionView::secretRequested, this, [this, view, settings](SecretKind kind) {
        m_connections.askSecret(kind, settings(), &m_window,
                                [view = QPointer<SessionView>(view), kind](const QString &secret) {
                                    if (view)
                                        view->setSecret(kind, secret);
                                });
    });
    connect(view, &SessionView::editRequested, this,
            [this, view] { m_connections.edit(idOf(view), &m_window); });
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
        Profile inUse = *openedWith;
        const Login &login = view->session().settings().login;
        if (login.user == now->user && login.token.isEmpty() != now->usesToken) {
            inUse.user = now->user; // the user has signed in with another name since
            inUse.usesToken = now->usesToken;
        }
        if (opensTheSame(inUse, *now) && isEmpty(change->typed))
            continue;
        const bool isStopped = view->session().state() == Session::State::Closed;
        if (view->session().firstLink() || (isStopped && !change->isOurs))
            view->offerToOpenAgain(view->session().settings().profile.isNull() ? profileTitle(*now)
                                                                               : QString());
        else if (!change->opens)
            openAnew(view, change->typed);
    }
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
