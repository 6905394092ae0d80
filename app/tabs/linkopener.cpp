// SPDX-License-Identifier: Apache-2.0
#include "app/tabs/linkopener.h"

#include "app/connections/profileservices.h"
#include "app/tabs/tabopener.h"
#include "core/client/net/endpoints/etcdlink.h"
#include "core/connections/session/clusterlink.h"
#include "core/connections/session/profilesettings.h"
#include "core/connections/session/session.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/text/connections/profiletext.h"
#include "ui/window/frame/linkprompt.h"
#include "ui/window/frame/mainwindow.h"
#include "ui/window/frame/sessionview.h"
#include "ui/window/frame/startpage.h"

#include <utility>

namespace etcdscope {

namespace {

/// Goes to the key or folder of the link. Waits until the session has connected to the link's API.
void showLinkedItem(SessionView &view, const EtcdLink &link)
{
    const Api api = link.isV2 ? Api::V2 : Api::V3;
    Link *const found = link.isV2 ? view.session().linkOf(api) : view.session().firstLink();
    const auto retry = [&view, link] { showLinkedItem(view, link); };
    const auto once = Qt::ConnectionType(Qt::QueuedConnection | Qt::SingleShotConnection);
    Workspace *const keys = view.workspace(ToKey::page);
    if (!found || !keys)
        QObject::connect(&view.session(), &Session::statusChanged, &view, retry, once);
    else if (link.key)
        Workspace::lead(keys, ToKey{.key = *link.key, .api = api});
    else if (found->keys().feed().state() == LiveFeed::State::Loading) // wait until the folder is listed
        QObject::connect(&found->keys().feed(), &LiveFeed::stateChanged, &view, retry, once);
    else if (!link.prefix.isEmpty())
        Workspace::lead(keys, ToFolder{.prefix = link.prefix, .api = api});
}

} // namespace

LinkOpener::LinkOpener(MainWindow &window, const ProfileServices &profiles, TabOpener &tabs)
    : m_window(window)
    , m_profiles(profiles)
    , m_tabs(tabs)
{
}

void LinkOpener::confirmAndOpen(const QString &text)
{
    EtcdLink::Fault fault{};
    const auto link = EtcdLink::parse(text, &fault);
    if (!link) {
        m_window.showStartPage()->showProblem(LinkPrompt::refusal(fault));
        return;
    }
    SessionSettings settings;
    settings.endpoints = link->endpoints;
    auto production = link->via.isEmpty() ? m_profiles.productionAt(settings) : std::nullopt;
    QList<Answer> saved;
    const auto profiles = m_profiles.store.profiles();
    for (const Profile &profile : profiles) {
        if (const auto own = sessionSettings(profile); !own || !leadsTo(*link, *own))
            continue;
        const bool isProduction = profile.environment.isProduction();
        if (isProduction)
            production = profile;
        saved.insert(isProduction ? 0 : saved.size(),
                     {tr("Open “%1”").arg(profileTitle(profile).replace(u'&', QLatin1String("&&"))),
                      "linkOpenSaved", [this, id = profile.id, link = *link] { openSaved(id, link); },
                      ButtonRole::Ordinary});
    }
    constexpr qsizetype maxOffers = 3; // more buttons do not fit
    LinkPrompt::show(
        m_window, *link, production ? profileTitle(*production) : QString(),
        [this, link = *link] { openReadOnly(link); }, saved.mid(0, maxOffers));
}

/// Opens a saved connection at the link's key or folder. The link's addresses and prefix limit are not used.
void LinkOpener::openSaved(const QUuid &id, const EtcdLink &link) const
{
    m_tabs.showConnectionThen(id, [link](SessionView &view) { showLinkedItem(view, link); });
}

void LinkOpener::openReadOnly(const EtcdLink &link) const
{
    SessionSettings settings;
    settings.endpoints = link.endpoints;
    settings.api = link.isV2 ? Profile::ApiChoice::V2 : Profile::ApiChoice::Auto;
    settings.basePath = link.basePath;
    settings.versionPrefix = link.versionPrefix;
    if (!link.prefix.isEmpty())
        settings.prefixes = {link.prefix};
    settings.readOnly = true;
    settings.isFromOthers = true;
    SessionView *const view = m_tabs.openAddress(std::move(settings));
    if (link.key)
        view->restoreWorkspaces({{QStringLiteral("keys"), KeysWorkspace::stateAt(*link.key)}});
}

} // namespace etcdscope
