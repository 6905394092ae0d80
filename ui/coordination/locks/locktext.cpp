// SPDX-License-Identifier: Apache-2.0
#include "ui/coordination/locks/locktext.h"

#include "core/base/printable.h"
#include "core/base/steadytime.h"
#include "ui/coordination/leases/leasetext.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/lists/namefit.h"

#include <QDateTime>
#include <QStringList>
#include <QUuid>

namespace etcdscope {

namespace {

/// Milliseconds since a time that a Kubernetes lease names.
qint64 ageOf(qint64 time)
{
    return QDateTime::currentMSecsSinceEpoch() - time;
}

bool isLapsed(const Contender &contender)
{
    return contender.renewTime != 0 && ageOf(contender.renewTime) > contender.timeToLive.value_or(0) * 1'000;
}

} // namespace

QString LockText::recipe(LockRecipe recipe, bool isElection)
{
    switch (recipe) {
    case LockRecipe::Etcd:
        return isElection ? tr("v3 · etcd election") : tr("v3 · etcd lock");
    case LockRecipe::SingleKey:
        return tr("v3 · python-etcd3 lock");
    case LockRecipe::Kubernetes:
        return tr("v3 · Kubernetes lease");
    case LockRecipe::LeaderKey:
        return tr("v3 · leader key with a lease");
    case LockRecipe::TtlLeaderKey:
        return tr("v2 · leader key with a TTL");
    case LockRecipe::InOrderLock:
        return tr("v2 · python-etcd lock");
    case LockRecipe::InOrderElection:
        return tr("v2 · election by in-order keys");
    }
    return {};
}

const KnownLease *LockText::leaseOf(const Contender &contender) const
{
    return m_leases ? m_leases->find(contender.lease) : nullptr;
}

bool LockText::listsWaiting() const
{
    return m_lock.recipe() != LockRecipe::SingleKey && canJoin(m_lock.recipe());
}

bool LockText::hasExpired() const
{
    return !m_lock.queue.empty() && isLapsed(m_lock.queue.front().contender);
}

ListCell LockText::name() const
{
    return {.text = listedName(m_lock.recipe() == LockRecipe::Kubernetes ? m_lock.name : m_lock.place()),
            .second = recipe(m_lock.recipe(), m_lock.isElection),
            .glyph = m_lock.isElection ? Glyph::Flag : Glyph::Locked,
            .isFixed = true};
}

ListCell LockText::who(const Contender &contender) const
{
    if (contender.isForeign)
        return {.text = shortName(contender.key), .second = tr("unrelated key under the prefix")};
    if (m_lock.board->claimOf(contender))
        return {.text = m_lock.isElection ? tr("%1 (this window)").arg(shortName(contender.token))
                                          : tr("this window"),
                .isBold = true};
    if (!m_lock.isElection && m_lock.givenUp.contains(contender.key + contender.token))
        return {.text = tr("this window, earlier")};
    if (m_lock.recipe() == LockRecipe::SingleKey && contender.token.size() == 16)
        return {.text = QUuid::fromRfc4122(contender.token).toString(QUuid::WithoutBraces)};
    if (!contender.token.isEmpty() || contender.lease == 0)
        return {.text = shortName(contender.token)};
    const KnownLease *const lease = leaseOf(contender);
    if (lease && !lease->otherKey.isEmpty())
        return {.text = shortName(lease->otherKey.sliced(lease->otherKey.lastIndexOf('/', -2) + 1)),
                .second = tr("name taken from its other keys"),
                .toolTip = shortName(lease->otherKey)};
    return {.text = leaseText(contender.lease), .second = tr("name unknown")};
}

ListCell LockText::holder() const
{
    if (m_lock.queue.empty() && m_lock.former.empty())
        return {.text = tr("loading…"), .tone = Tone::Muted};
    if (m_lock.queue.empty()) {
        const LockTurn &last = m_lock.former.back();
        return {.text = tr("free since %1").arg(timeOfDayText(last.leftAt)),
                .second =
                    (last.hasExpired ? tr("expired: %1") : tr("last: %1")).arg(who(last.contender).text),
                .tone = Tone::Muted};
    }
    const Contender &holder = m_lock.queue.front().contender;
    ListCell cell = who(holder);
    if (holder.renewTime != 0)
        cell.second = (isLapsed(holder) ? tr("not renewed for %1") : tr("renewed %1 ago"))
                          .arg(LeaseText::roughly(ageOf(holder.renewTime)));
    if (isLapsed(holder))
        cell.tone = Tone::Warning;
    return cell;
}

ListCell LockText::heldFor() const
{
    if (m_lock.queue.empty() || hasExpired())
        return {};
    const LockTurn &turn = m_lock.queue.front();
    const bool isDated = turn.contender.acquireTime != 0;
    const qint64 age = isDated ? ageOf(turn.contender.acquireTime) : steadyNow() - turn.heldSince;
    const bool mayBeOlder = !isDated && turn.wasThereBefore && turn.heldSince == turn.joinedAt;
    const QString time = LeaseText::roughly(age);
    return {.text = mayBeOlder ? tr("over %1").arg(time) : time, .sortValue = age};
}

ListCell LockText::waiting() const
{
    const int count = int(m_lock.queue.size()) - 1;
    if (!listsWaiting())
        return {.text = tr("not listed"),
                .toolTip = tr("Waiting clients create no key, so they cannot be listed."),
                .tone = Tone::Muted};
    if (count <= 0)
        return {.text = tr("nobody"), .tone = Tone::Muted, .sortValue = 0};
    if (m_lock.isElection)
        return {.text = tr("%Ln candidate(s)", nullptr, count), .sortValue = count};
    return {.text = tr("%1 waiting").arg(formatNumber(count)),
            .tone = Tone::Warning,
            .isBold = true,
            .sortValue = count};
}

QString LockText::standing(const LockTurn &turn) const
{
    if (turn.leftAt != 0)
        return (turn.hasExpired     ? tr("expired at %1")
                : m_lock.isElection ? tr("leader until %1")
                                    : tr("held until %1"))
            .arg(timeOfDayText(turn.leftAt));
    const qint64 moment = std::max(turn.heldSince, turn.joinedAt);
    QString since = timeOfDayText(
        turn.contender.acquireTime != 0 ? steadyNow() - ageOf(turn.contender.acquireTime) : moment);
    if (turn.wasThereBefore && moment == turn.joinedAt && turn.contender.acquireTime == 0)
        since = tr("before %1", "since before 14:21").arg(since);
    if (isLapsed(turn.contender))
        return tr("has stopped renewing");
    if (turn.contender.isForeign)
        return tr("blocks the lock, but is not its client");
    return (turn.heldSince == 0 ? tr("waiting since %1")
            : m_lock.isElection ? tr("leader since %1")
                                : tr("holder since %1"))
        .arg(since);
}

QString LockText::timeLeft(const LockTurn &turn) const
{
    const Contender &contender = turn.contender;
    if (turn.leftAt != 0)
        return {};
    if (m_lock.recipe() == LockRecipe::Kubernetes)
        return contender.renewTime == 0 ? tr("unknown")
               : isLapsed(contender)
                   ? tr("expired")
                   : timeLeftText(*contender.timeToLive * 1'000 - ageOf(contender.renewTime));
    if (contender.lease != 0)
        return leaseOf(contender) ? LeaseText::left(*leaseOf(contender), *m_leases) : tr("loading…");
    return contender.timeToLive ? timeLeftText(turn.expires - steadyNow()) : tr("no TTL");
}

QString LockText::details(const Contender &contender) const
{
    QStringList lines{tr("Key: %1").arg(shortName(contender.key))};
    if (!contender.token.isEmpty() && m_lock.recipe() != LockRecipe::Kubernetes)
        lines += tr("Value: %1").arg(shortName(contender.token));
    const QString created = formatNumber(contender.createRevision);
    if (contender.lease != 0)
        lines += tr("Created at revision %1 with lease %2").arg(created, leaseText(contender.lease));
    else if (m_lock.recipe() == LockRecipe::InOrderLock || m_lock.recipe() == LockRecipe::InOrderElection ||
             m_lock.recipe() == LockRecipe::TtlLeaderKey)
        lines += tr("Created at index %1").arg(created);
    if (contender.renewTime != 0)
        lines += tr("Renewed at %1 (holder's clock)")
                     .arg(formatExactTime(QDateTime::fromMSecsSinceEpoch(contender.renewTime)));
    return lines.join(u'\n');
}

QString LockText::summary() const
{
    if (m_lock.queue.empty())
        return m_lock.isElection ? tr("No leader.") : tr("Not held.");
    const QString holder = who(m_lock.queue.front().contender).text;
    const int others = int(m_lock.queue.size()) - 1;
    if (isLapsed(m_lock.queue.front().contender))
        return tr("%1 has stopped renewing it.").arg(holder);
    if (m_lock.isElection)
        return (others > 0 ? tr("Led by %1, with %Ln other candidate(s).", nullptr, others)
                           : tr("Led by %1."))
            .arg(holder);
    return (others > 0 ? tr("Held by %1, which blocks %Ln other(s).", nullptr, others) : tr("Held by %1."))
        .arg(holder);
}

QString LockText::outlook() const
{
    if (m_lock.queue.empty() || m_lock.recipe() == LockRecipe::Kubernetes)
        return {};
    const Contender &holder = m_lock.queue.front().contender;
    if (holder.lease == 0 && !holder.timeToLive)
        return tr("The first key has no TTL and stays until it is deleted.");
    if (m_lock.queue.size() > 1)
        return tr("If renewals stop, %1 takes over when the TTL expires.")
            .arg(who(m_lock.queue[1].contender).text);
    return {};
}

QString LockText::whyNotRemovable(const Contender &contender) const
{
    if (m_lock.recipe() == LockRecipe::Kubernetes)
        return tr("Kubernetes manages this object.");
    if (contender.isForeign)
        return tr("This key does not belong to a lock client. Use Show Key to inspect it.");
    switch (m_lock.removalOf(contender)) {
    case ContenderRemoval::DeleteKey:
    case ContenderRemoval::RevokeLease:
        break;
    case ContenderRemoval::WaiterWouldNotNotice:
        return m_lock.isElection
                   ? tr("This candidate would not notice its removal, and could become a second "
                        "leader. Stop its process instead.")
                   : tr("This client would not notice its removal, and could become a second "
                        "holder. Stop its process instead.");
    case ContenderRemoval::LeaseWaitsElsewhere:
        return tr("This client also waits in another queue, where it would not notice the end of its lease. "
                  "Stop its process instead.");
    }
    return {};
}

QString LockText::claim(const LockClaim &claim) const
{
    const bool isLock = !m_lock.isElection;
    QString text;
    if (claim.state() == LockClaim::State::Held)
        text = isLock ? tr("This window holds the lock.") : tr("This window's candidate is the leader.");
    else if (claim.state() == LockClaim::State::Waiting && claim.ahead() == 0)
        text = isLock ? tr("Acquiring lock…") : tr("Joining election…");
    else if (claim.state() == LockClaim::State::Waiting)
        text = tr("This window is waiting behind %n other(s).", nullptr, claim.ahead());
    else
        return {};
    if (claim.isReleasing())
        text = isLock ? tr("Releasing lock…") : tr("Resigning…");
    for (const LockTurn &turn : m_lock.queue) {
        if (const KnownLease *lease = leaseOf(turn.contender);
            turn.contender.key == claim.key() && lease && lease->keyCount > 1)
            text = tr("%1 Its lease has %Ln other key(s), which will expire after a release.", nullptr,
                      int(lease->keyCount - 1))
                       .arg(text);
    }
    if (!claim.error())
        return text;
    const QString what = errorText(*claim.error());
    const QString end = claim.timeToLive() && !claim.isReleasing()
                            ? tr("It expires with its TTL unless a renewal succeeds.")
                            : tr("Retrying…");
    return QStringLiteral("%1 %2 %3").arg(text, what, end);
}

QString LockText::end(const LockClaim &claim) const
{
    const bool isLock = !m_lock.isElection;
    const QString name = printable(claim.name());
    switch (claim.state()) {
    case LockClaim::State::Lost:
        if (claim.error())
            return (isLock ? tr("The lock “%1” was lost because it could not be renewed in time. %2")
                           : tr("The candidate in “%1” was lost because it could not be renewed in time. "
                                "%2"))
                .arg(name, errorText(*claim.error()));
        return (isLock ? tr("The lock “%1” was lost: it expired or was broken.")
                       : tr("The candidate in “%1” was lost: it expired or was removed."))
            .arg(name);
    case LockClaim::State::Failed: {
        const Error error = claim.error().value_or(Error());
        if (!error.mayHaveHappened())
            return (isLock ? tr("The lock “%1” could not be acquired. %2")
                           : tr("The candidate could not join “%1”. %2"))
                .arg(name, errorText(error));
        return (isLock ? tr("The cluster did not answer, so the lock “%1” may have been requested. If it "
                            "appears in the list, break it there. %2")
                       : tr("The cluster did not answer, so the candidate may have joined “%1”. If it "
                            "appears in the list, remove it there. %2"))
            .arg(name, errorText(error));
    }
    case LockClaim::State::Released:
        if (claim.error())
            return tr("Gave up waiting for “%1”.").arg(name);
        return (isLock ? tr("Released “%1”.") : tr("Resigned from “%1”.")).arg(name);
    case LockClaim::State::Waiting:
    case LockClaim::State::Held:
        break;
    }
    return {};
}

} // namespace etcdscope
