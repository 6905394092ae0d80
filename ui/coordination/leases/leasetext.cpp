// SPDX-License-Identifier: Apache-2.0
#include "ui/coordination/leases/leasetext.h"

#include "core/base/steadytime.h"
#include "core/values/kubernetes/knownkeys.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/lists/namefit.h"

#include <QStringList>

#include <optional>

namespace etcdscope {

QString LeaseText::roughly(qint64 milliseconds)
{
    qint64 seconds = std::max<qint64>((milliseconds + 500) / 1'000, 1);
    for (const int unit : {86'400, 3'600, 60}) {
        if (seconds >= unit)
            seconds -= seconds % unit;
    }
    return formatDuration(std::chrono::seconds(seconds));
}

QString LeaseText::purpose(const KnownLease &lease)
{
    if (!lease.lockKey.isEmpty())
        return tr("a lock or an election");
    if (isKubernetesEventKey(lease.firstKey))
        return tr("Kubernetes events");
    if (isApiServerAddressKey(lease.firstKey))
        return tr("a Kubernetes API server");
    return {};
}

ListCell LeaseText::keys(const KnownLease &lease)
{
    const qint64 count =
        lease.lastKeys.empty() || !lease.hasEnded() ? lease.keyCount : qint64(lease.lastKeys.size());
    QStringList second;
    if (count > 1 && !lease.firstKey.isEmpty())
        second += tr("and %Ln more key(s)", nullptr, int(count - 1));
    if (const QString what = purpose(lease); !what.isEmpty())
        second += what;
    second += leaseText(lease.id);
    ListCell cell{.text = listedName(lease.firstKey),
                  .second = second.join(tr(" · ")),
                  .isFixed = !lease.firstKey.isEmpty()};
    if (lease.firstKey.isEmpty())
        cell.text = lease.keysAreHidden                              ? tr("no permission to read the keys")
                    : count > 0                                      ? keysText(count)
                    : lease.countedAt.isValid() || lease.isAbandoned ? tr("no keys")
                                                                     : tr("no loaded keys");
    if (lease.firstKey.isEmpty() || lease.hasEnded())
        cell.tone = Tone::Muted;
    cell.isStruck = lease.hasEnded() && cell.isFixed;
    cell.toolTip =
        tr("%1\nLease %2, in decimal %3").arg(cell.text, leaseText(lease.id), QString::number(lease.id));
    return cell;
}

QString LeaseText::left(const KnownLease &lease, const LeaseBoard &board)
{
    const qint64 now = steadyNow();
    if (lease.hasEnded() && !board.leases().countsDown())
        return tr("not in the snapshot");
    if (lease.hasEnded() && !lease.isEndDated())
        return tr("ended at an unknown time");
    const QString ago = roughly(now - lease.endedAt);
    switch (lease.end) {
    case KnownLease::End::Expired:
        return tr("expired %1 ago").arg(ago);
    case KnownLease::End::RevokedHere:
        return tr("revoked %1 ago").arg(ago);
    case KnownLease::End::ExpiredOrRevoked:
        return tr("ended %1 ago").arg(ago);
    case KnownLease::End::None:
        break;
    }
    switch (lease.clock.phase(now)) {
    case LeaseClock::Phase::Unknown:
        return board.timeError() ? tr("unknown") : tr("loading…");
    case LeaseClock::Phase::Extended:
        return tr("extended by a leader change");
    case LeaseClock::Phase::Overdue:
        return tr("overdue, waiting for the leader");
    case LeaseClock::Phase::Still:
        return tr("granted TTL %1").arg(timeLeftText(lease.clock.granted()));
    case LeaseClock::Phase::Counting:
        break;
    }
    return timeLeftText(lease.clock.left(now));
}

ListCell LeaseText::remaining(const KnownLease &lease, const LeaseBoard &board)
{
    const LeaseClock &clock = lease.clock;
    const qint64 now = steadyNow();
    if (lease.hasEnded())
        return {.text = left(lease, board),
                .second = lease.lastKeys.empty() || !board.leases().countsDown()
                              ? QString()
                              : tr("%1 deleted").arg(keysText(qint64(lease.lastKeys.size()))),
                .sortValue = lease.endedAt - now};
    switch (clock.phase(now)) {
    case LeaseClock::Phase::Unknown:
        return {.text = left(lease, board), .tone = Tone::Muted};
    case LeaseClock::Phase::Extended:
        return {.text = tr("extended"), .second = tr("by a leader change")};
    case LeaseClock::Phase::Still:
        return {.text = timeLeftText(clock.granted()), .sortValue = clock.granted()};
    case LeaseClock::Phase::Overdue:
        return {.text = tr("overdue"),
                .second = tr("waiting for the leader"),
                .tone = Tone::Warning,
                .isBold = true,
                .sortValue = 0};
    case LeaseClock::Phase::Counting:
        break;
    }
    return {.text = clock.left(now) > 0
                        ? tr("%1 of %2").arg(left(lease, board), timeLeftText(clock.granted()))
                        : left(lease, board),
            .tone = clock.isRunningOut() ? std::optional(Tone::Warning) : std::nullopt,
            .isBold = clock.isRunningOut(),
            .share = double(clock.left(now)) / double(clock.granted()),
            .sortValue = clock.left(now)};
}

ListCell LeaseText::keeper(const KnownLease &lease, const LeaseBoard &board)
{
    const LeaseClock &clock = lease.clock;
    if (!board.leases().countsDown() || lease.hasEnded())
        return {};
    if (board.leases().isKeptAlive(lease.id))
        return {.text = tr("this window"),
                .second = tr("every %1").arg(roughly(clock.granted() / 3)),
                .isBold = true};
    if (clock.phase(steadyNow()) == LeaseClock::Phase::Unknown)
        return {};

    const QString since = roughly(steadyNow() - clock.renewedAt());
    switch (clock.renewer()) {
    case LeaseClock::Renewer::Nobody:
        // etcd does not say whether the time began with the grant or with a renewal.
        if (clock.isRunningOut())
            return {.text = tr("nobody for %1").arg(since)};
        return {.text = tr("no renewal seen yet"), .tone = Tone::Muted};
    case LeaseClock::Renewer::ThisSession:
        return {.text = tr("nobody for %1").arg(since), .second = tr("last by this window")};
    case LeaseClock::Renewer::NewLeader:
        return {.text = tr("unknown"), .second = tr("extended by a new leader")};
    case LeaseClock::Renewer::AnotherClient:
        break;
    }
    if (clock.isRunningOut())
        return {.text = tr("nobody for %1").arg(since),
                .second = clock.interval() > 0 ? tr("was renewed every %1").arg(roughly(clock.interval()))
                                               : tr("was renewed before")};
    return {.text = tr("another client"),
            .second = clock.interval() > 0 ? tr("about every %1").arg(roughly(clock.interval()))
                                           : tr("%1 ago").arg(since)};
}

QString LeaseText::error(const Error &error)
{
    if (error.kind == ErrorKind::NotFound)
        return tr("The lease does not exist. It may have expired.");
    if (error.kind == ErrorKind::AlreadyExists)
        return tr("A lease with this ID already exists.");
    return errorText(error);
}

} // namespace etcdscope
