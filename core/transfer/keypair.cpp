// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/keypair.h"

#include <numeric>

namespace etcdscope {

Encoding encodingOfPair(const KeyPair &pair, const std::array<FormatRules, 2> &formats)
{
    const Encoding own = formats[pair.isReversed ? 1 : 0].ruleOf(pair.source.key).encoding;
    const Encoding other = formats[pair.isReversed ? 0 : 1].ruleOf(pair.name).encoding;
    return (own.isAutomatic() && !pair.isReversed ? other : own)
        .withKeysOf(own.encryptionKeys || !other.encryptionKeys ? own : other);
}

bool CopyChoices::wants(KeyPair::Standing standing) const
{
    using enum KeyPair::Standing;
    return standing == New || (standing == Changed && existing != Existing::Skip) ||
           (standing == Conflicting && existing == Existing::Overwrite);
}

bool CopyChoices::wants(const KeyPair &pair) const
{
    using enum KeyPair::Standing;
    return pair.standing != Same && pair.standing != Unfit && byHand.value(pair.name, wants(pair.standing));
}

bool CopyChoices::allows(KeyPair::Sort sort) const
{
    using Sort = KeyPair::Sort;
    return sort == Sort::Plain || (sort == Sort::Directory && keepsDirectories) ||
           ((sort == Sort::Expiring || sort == Sort::InExpiringDirectory) &&
            expiring != Expiring::LeaveOut) ||
           (sort == Sort::OnlyExpiry && expiring == Expiring::SameTime) ||
           (sort == Sort::Ended && expiring == Expiring::Forever);
}

bool CopyChoices::takes(KeyPair::Standing standing, KeyPair::Sort sort) const
{
    return wants(standing) && allows(sort);
}

Write CopyChoices::writeOf(const KeyPair &pair) const
{
    const TimeToLive time = pair.seconds > 0 && expiring == Expiring::SameTime ? TimeToLive::of(pair.seconds)
                                                                               : TimeToLive::none();
    const bool isDirectory =
        pair.source.kind == Entry::Kind::Directory && pair.sort != KeyPair::Sort::Directory;
    if (!isDirectory && pair.there && pair.there->lease == 0 && !pair.there->timeToLive && time.seconds <= 0)
        return Write::save(*pair.there, pair.source.value);
    Write write = isDirectory ? Write::makeDirectory(pair.name, time)
                              : Write::create(pair.name, pair.source.value, LeaseChoice::detach(), time);
    write.expected = pair.there;
    write.hadExpiry = time.seconds > 0 && pair.source.lease == 0; // a v2 key has only the time left
    return write;
}

qint64 PairCounts::of(KeyPair::Standing standing) const
{
    const auto &counts = m_counts[size_t(standing)];
    return std::accumulate(counts.begin(), counts.end(), qint64(0));
}

qint64 PairCounts::all() const
{
    qint64 count = 0;
    for (size_t standing = 0; standing < KeyPair::standings; ++standing)
        count += of(KeyPair::Standing(standing));
    return count;
}

} // namespace etcdscope
