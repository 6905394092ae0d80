// SPDX-License-Identifier: Apache-2.0
#include "core/connections/session/link.h"

#include "core/base/async/chained.h"
#include "core/base/steadytime.h"
#include "core/client/net/endpoints/endpointset.h"
#include "core/connections/session/clientendpoints.h"
#include "core/connections/session/clockprobe.h"
#include "core/coordination/lockobserver.h"
#include "core/edit/writes/deletioncauses.h"

#include <QPointer>
#include <QTimer>

#include <algorithm>

namespace etcdscope {

namespace {

constexpr int deniedKeyInterval = 10'000; // milliseconds

/// etcd tells no client that authentication was turned off, and asking for rights writes to the raft log. So
/// while a tree is narrowed, one of the keys outside is read now and then.
void tryDeniedKey(Link &link, const KeyRanges &wanted)
{
    const LiveFeed &feed = link.keys().feed();
    const std::optional<AccessRights> &rights = link.rights().rights();
    if (!rights || rights->everything || feed.state() != LiveFeed::State::Live)
        return;
    const KeyRanges denied = wanted.minus(feed.ranges()).minus(rights->readable);
    if (denied.isEmpty())
        return;
    const QByteArray &first = denied.front().begin;
    const QByteArray key = first.isEmpty() ? successorOf(first) : first;
    letFinish(link.keys().store().get(key, {.isAutomatic = true}), &link,
              [&link](const Result<ReadResult> &read) {
                  if (read)
                      link.rights().askAnew();
              });
}

} // namespace

Link::Link(Services services, const Scope &scope, QObject *parent)
    : QObject(parent)
    , m_services(std::move(services))
    , m_scope(scope)
    , m_keys(std::move(m_services.keys), scope.separator)
    , m_api(m_keys.store().api())
    , m_pulse(m_services.maintenance.get())
    , m_rights(m_keys.feed(), scope.prefixes, [this](bool wasRefused) { return askRights(wasRefused); })
{
    m_keys.useLeases(leases());
    connect(&m_pulse, &StorePulse::changed, this, [this] {
        if (!m_pulse.error() && m_pulse.status())
            m_keys.feed().noteStorePosition(m_pulse.status()->position);
    });
    if (maintenance())
        m_clockProbe = std::make_unique<ClockProbe>(m_keys.store(), m_keys.feed(), m_pulse);
    auto *const timer = new QTimer(this);
    connect(timer, &QTimer::timeout, this,
            [this, wanted = KeyRanges::prefixes(scope.prefixes)] { tryDeniedKey(*this, wanted); });
    timer->start(deniedKeyInterval);
    if (leases()) {
        m_leaseBoard = std::make_unique<LeaseBoard>(*leases(), m_keys.store(), m_keys.index());
        m_keys.deletions().useLeaseReadings([board = QPointer(m_leaseBoard.get())](qint64 id) {
            const KnownLease *const lease = board ? board->find(id) : nullptr;
            return lease && lease->clock.wasAtItsEnd(steadyNow());
        });
        connect(&m_keys.feed(), &LiveFeed::stateChanged, m_leaseBoard.get(),
                [this] { m_leaseBoard->setRanges(m_keys.feed().ranges()); });
    }
    if (locks())
        m_lockObserver = std::make_unique<LockObserver>(*locks(), m_keys);
    else if (m_services.leaseLocks)
        m_lockObserver = std::make_unique<LockObserver>(m_keys, *m_services.leaseLocks, *m_leaseBoard);
}

Link::~Link() = default;

QUrl Link::endpoint() const
{
    return endpoints() ? endpoints()->current() : QUrl();
}

Call<AccessRights> Link::askRights(bool wasRefused)
{
    const QByteArray name = m_scope.user ? m_scope.user() : QByteArray();
    if (!access() || name.isEmpty())
        return {};
    if (wasRefused || m_api == Api::V2 || !m_scope.hasLogin || m_scope.hasLogin())
        return access()->rightsOf(name);
    return chained<AccessRights>(access()->isRequired(), this, [this, name](const Result<bool> &isRequired) {
        if (isRequired && *isRequired)
            return access()->rightsOf(name);
        return answered<AccessRights>(isRequired ? Error{.kind = ErrorKind::Unsupported}
                                                 : isRequired.error());
    });
}

Call<QList<QUrl>> Link::learnEndpoints()
{
    if (!m_services.members)
        return answered<QList<QUrl>>(Error::local(QStringLiteral("the store has no members")));
    return m_services.members->list().transform(
        [link = QPointer(this)](const Result<std::vector<Member>> &members) -> Result<QList<QUrl>> {
            if (!members)
                return members.error();
            QList<QUrl> added;
            if (!link || !link->endpoints())
                return added;
            for (const QUrl &url : clientEndpoints(*members, *link->endpoints())) {
                if (link->addEndpoint(url))
                    added.append(url);
            }
            return added;
        });
}

void Link::start(LoadMode mode)
{
    m_rights.ask();
    m_pulse.start();
    m_rights.startFeed(mode);
}

void Link::stop()
{
    m_pulse.stop();
    m_rights.stop();
    m_keys.feed().stop();
}

qint64 Link::silence() const
{
    return std::min(m_pulse.silence(), m_keys.feed().silence());
}

void Link::reconnect()
{
    if (m_lockObserver)
        m_lockObserver->reconnect();
    m_keys.feed().reconnect(silence());
}

/// The watch at the former member may be broken too. That member may have gone silent, and no further call
/// would notice. A feed that is not live retries by itself.
void Link::followEndpoint()
{
    m_pulse.forgetMember();
    if (m_keys.feed().state() == LiveFeed::State::Live)
        reconnect();
    else if (m_lockObserver)
        m_lockObserver->reconnect();
}

/// The status call has failed, so the watch may be useless although it is open: a proxy may have lost its
/// cluster, or a member may be frozen.
void Link::followPulse()
{
    if (!m_pulse.error())
        return chooseConsistency();
    const bool isLive = m_keys.feed().state() == LiveFeed::State::Live;
    const bool isSilent = isLive ? silence() > StorePulse::longestSilence
                                 : m_pulse.error()->kind == ErrorKind::Timeout && !watchesNoticeSilence();
    if (isSilent)
        reconnect();
    else
        m_keys.feed().check();
}

void Link::setWantsLocalReads(bool wants)
{
    m_wantsLocalReads = wants;
    chooseConsistency();
}

void Link::chooseConsistency()
{
    if (const std::optional<MemberStatus> &status = m_pulse.status())
        m_isLeaderless = status->memberId != 0 && status->leaderId == 0;
    KeyStore &store = m_keys.store();
    const bool wasLocal = store.readsLocally();
    store.setReadsLocally(m_wantsLocalReads || m_isLeaderless);
    learnNames();
    if (store.readsLocally() && !wasLocal && m_keys.feed().state() == LiveFeed::State::Loading)
        m_keys.feed().refresh(); // its request waits for a leader
}

/// A session on the leader has nobody else to name.
void Link::learnNames()
{
    const std::optional<MemberStatus> &status = m_pulse.status();
    if (!status || !members() || m_naming.isActive() ||
        (status->leaderId == status->memberId && !m_wantsLocalReads))
        return;
    const quint64 wanted = m_memberNames.contains(status->memberId) ? status->leaderId : status->memberId;
    if (wanted == 0 || m_memberNames.contains(wanted))
        return;
    m_naming = members()->list().then(this, [this, wanted](const Result<std::vector<Member>> &listed) {
        if (listed || !listed.error().mayPass() || listed.error().isOfLearner())
            m_memberNames[wanted] = memberName(wanted); // asking again would not help
        for (const Member &member : listed ? *listed : std::vector<Member>()) {
            if (!member.name.isEmpty())
                m_memberNames[member.id] = member.name;
        }
        emit memberNamesChanged();
    });
}

} // namespace etcdscope
