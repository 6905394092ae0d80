// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/review/stagedreview.h"

#include "core/apps/tables/slots.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"

namespace etcdscope {

QString StagedReview::readableKeyOf(const QByteArray &key)
{
    const QByteArray slot = slotOf(key);
    if (slot.isEmpty() || key.size() > 200)
        return {};
    const QByteArray name = key.sliced(slot.size());
    return tr("slot %1 · %2").arg(slotNumber(slot)).arg(KeyType::propose({name}).text(name));
}

QString StagedReview::expiry(qint64 leaseBefore, qint64 leaseAfter, const TimeToLive &time, bool isNew)
{
    if (time.kind == TimeToLive::Kind::Seconds)
        return tr("TTL %1").arg(timeLeftText(time.seconds * 1'000));
    if (!KeyLease(leaseAfter).isKnown())
        return tr("lease unknown");
    if (leaseAfter != leaseBefore && leaseAfter != 0)
        return tr("lease %1").arg(leaseText(leaseAfter));
    return leaseAfter != leaseBefore || (time.kind == TimeToLive::Kind::None && !isNew) ? tr("TTL removed")
                                                                                        : QString();
}

ReviewItem StagedReview::item(const StagedChange &change, const StagedChanges &all)
{
    const std::optional<Entry> &before = change.write.expected;
    const SharedChange newName = changeOf(all, change.write.partner);
    const Write &write = newName ? newName->write : change.write;
    ReviewItem item{
        .key = change.write.key,
        .newName = change.write.partner,
        .before = before ? std::optional(before->value) : std::nullopt,
        .after = write.valueAfter(),
        .note = expiry(before ? before->lease.stored() : 0, write.leaseAfter(), write.timeToLive, !before),
        .readableKey = readableKeyOf(change.write.key)};
    if (newName && item.note.isEmpty() && item.before == item.after)
        item.note = write.leaseAfter() != 0 ? tr("value and lease unchanged") : tr("value unchanged");
    return item;
}

} // namespace etcdscope
