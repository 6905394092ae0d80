// SPDX-License-Identifier: Apache-2.0
#include "app/connections/healthchecks.h"

#include "app/cli/connectionnames.h"
#include "app/storage/healthstore.h"
#include "app/storage/workshelf.h"
#include "core/client/tunnel/tunnelfailure.h"
#include "core/cluster/health/polling/storepulse.h"
#include "core/connections/diagnosis/healthcheck.h"
#include "core/connections/diagnosis/knownhealth.h"
#include "core/connections/profiles/profilejson.h"
#include "core/connections/session/profilesettings.h"
#include "core/connections/session/session.h"
#include "core/connections/session/signedout.h"
#include "ui/cluster/page/clusterworkspace.h"
#include "ui/connections/connections.h"
#include "ui/text/cluster/alerttext.h"
#include "ui/text/cluster/healthtext.h"
#include "ui/text/connections/tunneltext.h"
#include "ui/text/errortext.h"
#include "ui/text/kinetext.h"
#include "ui/window/frame/sessionview.h"

#include <QDateTime>
#include <QJsonObject>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr int tabReadingInterval = 1'000; // milliseconds

KnownHealth healthOfState(const ClusterState &state)
{
    const QDateTime now = QDateTime::currentDateTimeUtc();
    KnownHealth health = KnownHealth::of(state, now);
    if (health.verdict == KnownHealth::Verdict::Warning || health.verdict == KnownHealth::Verdict::Critical) {
        const Alert worst = AlertText::of(state, now, false);
        health.words = HealthText::verdict(Health::of(state)) + QStringLiteral(" · ") +
                       (worst ? worst : AlertText::ofForecast(state, now)).summary;
    } else if (health.verdict == KnownHealth::Verdict::Partial) {
        health.words = HealthText::verdict(Health::of(state));
        if (std::ranges::any_of(state.members, [](const MemberState &one) { return one.disk.isSuspected(); }))
            health.words += QStringLiteral(" · ") + HealthChecks::tr("a disk seems slow");
    }
    return health;
}

KnownHealth healthOfError(const Error &error, const Session &session)
{
    KnownHealth health = KnownHealth::of(error, QDateTime::currentDateTimeUtc());
    health.words = errorSentence(error);
    if (const TunnelFailure *const failure = tunnelFailure(session)) {
        health.verdict = failure->mayPass() ? KnownHealth::Verdict::NoAnswer : KnownHealth::Verdict::Refused;
        health.words = tunnelSentence(*failure);
    }
    return health;
}

KnownHealth healthOfKine(const Session &session)
{
    if (session.lastError())
        return healthOfError(*session.lastError(), session);
    if (!session.firstLink()->pulse().status())
        return {};
    KnownHealth health;
    health.verdict = KnownHealth::Verdict::Partial;
    health.seen = health.answered = QDateTime::currentDateTimeUtc();
    health.words = kineHealthText();
    return health;
}

/// The cluster's health as this tab knows it. The Cluster page's data can be seconds old while it is hidden,
/// so a good verdict counts only if the session's own status poll (StorePulse) is also being answered.
KnownHealth healthOfTab(SessionView &view)
{
    using enum KnownHealth::Verdict;
    const Session &session = view.session();
    if (session.state() == Session::State::Retrying && session.lastError())
        return healthOfError(*session.lastError(), session);
    if (isSignedOut(session)) {
        KnownHealth health;
        health.verdict = Warning;
        health.seen = health.answered = QDateTime::currentDateTimeUtc();
        health.words = HealthChecks::tr("Signed out");
        return health;
    }
    if (showsKine(session) && session.state() == Session::State::Open)
        return healthOfKine(session);
    const auto *const cluster = qobject_cast<ClusterWorkspace *>(view.workspace("cluster"));
    if (!cluster || session.state() != Session::State::Open)
        return {};
    KnownHealth health = healthOfState(cluster->state());
    const StorePulse &pulse = session.firstLink()->pulse();
    const bool isHeard = !pulse.error() && pulse.silence() <= StorePulse::longestSilence;
    if (health.verdict == NoAnswer && view.summary().level == SessionSummary::Level::Live) {
        health.verdict = Partial; // the cluster serves keys, but no member reports its status
        health.answered = health.seen;
    } else if ((health.verdict == Well || health.verdict == Partial) && !isHeard) {
        return {};
    }
    return health;
}

/// Returns the settings that are needed to connect again, as a profile in JSON. Settings that concern only
/// the open tab, such as its name and prefixes, are reset.
QJsonObject profileJsonOfAddress(const SessionSettings &settings)
{
    Profile profile = profileOf(settings);
    profile.name.clear();
    profile.prefixes.clear();
    profile.environment = {};
    profile.readOnly = profile.isFromOthers;
    profile.keepWork = true;
    profile.keepHistory = false;
    return profileToJson(profile);
}

} // namespace

HealthChecks::HealthChecks(HealthStore &store, Connections &connections)
    : m_store(store)
    , m_connections(connections)
{
    m_reading.setInterval(tabReadingInterval);
    connect(&m_reading, &QTimer::timeout, this, &HealthChecks::recordHealthOfTabs);
    connect(&m_next, &QTimer::timeout, this, &HealthChecks::checkNext);
}

void HealthChecks::addTab(SessionView &view)
{
    const auto profile = m_connections.store().profile(view.session().settings().profile);
    const Tab tab{&view, profile ? placeOfProfile(*profile) : QString()};
    m_tabs.append(tab);
    m_reading.start();
    connect(&view.session(), &Session::opened, this, [this, tab] { recordHealthOfTab(tab); });
}

QList<QString> HealthChecks::idsWithTabs() const
{
    QList<QString> ids;
    for (const Tab &tab : m_tabs) {
        if (tab.view)
            ids += shelfName(tab.view->session().settings());
    }
    return ids;
}

SessionView *HealthChecks::tabOf(const QString &id) const
{
    const auto found = std::ranges::find_if(m_tabs, [&id](const Tab &tab) {
        return tab.view && shelfName(tab.view->session().settings()) == id;
    });
    return found == m_tabs.end() ? nullptr : found->view.data();
}

void HealthChecks::recordHealthOfTabs()
{
    m_tabs.removeIf([](const Tab &tab) { return !tab.view; });
    if (m_tabs.isEmpty())
        m_reading.stop();
    for (const Tab &tab : QList<Tab>(m_tabs))
        recordHealthOfTab(tab);
}

bool HealthChecks::recordHealthOfTab(const Tab &tab)
{
    const Session &session = tab.view->session();
    const SessionSettings &settings = session.settings();
    const QString id = shelfName(settings);
    const auto profile = m_connections.store().profile(settings.profile);
    if (profile && placeOfProfile(*profile) != tab.place)
        return false; // the saved connection has another address now than this tab
    const auto knowsBetter = [&id](const Tab &other) {
        return other.view && other.view->summary().level == SessionSummary::Level::Live &&
               shelfName(other.view->session().settings()) == id;
    };
    if (session.state() == Session::State::Retrying &&
        std::ranges::any_of(std::as_const(m_tabs), knowsBetter))
        return false; // another tab is connected, so this tab's error may be outdated
    const KnownHealth health = healthOfTab(*tab.view);
    const bool isKnown = health.verdict != KnownHealth::Verdict::Unknown;
    const bool tellsWay = settings.profile.isNull() && session.state() == Session::State::Open;
    if (!isKnown && !tellsWay)
        return false;
    HealthStore::Record record = m_store.record(id);
    record.place = tab.place;
    if (tellsWay)
        record.connection = profileJsonOfAddress(settings);
    if (isKnown) {
        record.health = health;
        m_skipped.remove(id);
    }
    m_store.setRecord(id, record);
    return isKnown;
}

void HealthChecks::checkAll()
{
    const QList<Profile> profiles = m_connections.store().profiles();
    for (const Profile &profile : profiles) {
        const QString id = profile.id.toString(QUuid::WithoutBraces);
        const auto answers = [&](const Tab &tab) {
            return tab.view && tab.view->session().settings().profile == profile.id && recordHealthOfTab(tab);
        };
        if (isChecking(id) || std::ranges::any_of(std::as_const(m_tabs), answers))
            continue;
        m_running.insert(id, nullptr);
        m_queue.append(profile.id);
    }
    const QList<QString> ids = m_store.ids();
    for (const QString &id : ids) {
        if (!m_store.record(id).connection.isEmpty())
            m_skipped.insert(id, tr("it is not saved"));
    }
    recordHealthOfTabs(); // removes the addresses that an open tab knows about from m_skipped
    m_next.start(0);
    emit checkStatusChanged();
}

void HealthChecks::checkNext()
{
    if (m_queue.isEmpty())
        return m_next.stop();
    const QUuid next = m_queue.takeFirst();
    const auto skip = [self = QPointer(this), id = next.toString(QUuid::WithoutBraces)](const QString &why) {
        if (!self || self->m_running.value(id))
            return;
        self->m_running.remove(id);
        self->m_skipped.insert(id, why);
        emit self->checkStatusChanged();
    };
    const auto profile = m_connections.store().profile(next);
    if (!profile)
        return skip({});
    m_connections.prepareQuietly(
        *profile,
        [self = QPointer(this), place = placeOfProfile(*profile)](const SessionSettings &settings) {
            if (self)
                self->startCheck(place, settings);
        },
        skip);
}

void HealthChecks::check(const QUuid &profile, QWidget *window)
{
    const QString place = placeOfProfile(m_connections.store().profile(profile).value_or(Profile()));
    m_connections.prepare(profile, {}, window,
                          [self = QPointer(this), place](const SessionSettings &settings) {
                              if (self)
                                  self->startCheck(place, settings);
                          });
}

void HealthChecks::startCheck(const QString &place, const SessionSettings &settings)
{
    const QString id = shelfName(settings);
    if (m_running.value(id))
        return;
    auto *const check = new HealthCheck(settings, this);
    m_running.insert(id, check);
    m_skipped.remove(id);
    const auto finish = [this, check, id, place](const KnownHealth &health) {
        check->deleteLater();
        m_running.remove(id);
        m_store.setRecord(id, {.health = health, .place = place, .connection = {}});
    };
    connect(check, &HealthCheck::clusterExamined, this, [finish, check](const ClusterState &state) {
        const Session &session = check->session();
        KnownHealth health = showsKine(session) ? healthOfKine(session) : healthOfState(state);
        if (health.verdict == KnownHealth::Verdict::Unknown)
            health.verdict = KnownHealth::Verdict::Partial; // the check has ended with answers missing
        finish(health);
    });
    connect(check, &HealthCheck::failed, this,
            [finish, check](const Error &error) { finish(healthOfError(error, check->session())); });
    emit checkStatusChanged();
    check->start();
}

} // namespace etcdscope
