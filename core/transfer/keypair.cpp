// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/keypair.h"

#include <numeric>

namespace etcdscope {

bool CopyChoices::takes(KeyPair::Standing standing, KeyPair::Sort sort) const
{
    using enum KeyPair::Standing;
    using Sort = KeyPair::Sort;
    const bool isWanted = standing == New || (standing == Changed && existing != Existing::Skip) ||
                          (standing == Conflicting && existing == Existing::Overwrite);
    return isWanted && (sort == Sort::Plain || (sort == Sort::Directory && keepsDirectories) ||
                        (sort == Sort::Expiring && expiring != Expiring::LeaveOut) ||
                        (sort == Sort::OnlyExpiry && expiring == Expiring::SameTime) ||
                        (sort == Sort::Ended && expiring == Expiring::Forever));
}

Write CopyChoices::writeOf(const KeyPair &pair) const
{
    const TimeToLive time = pair.seconds > 0 && expiring == Expiring::SameTime ? TimeToLive::of(pair.seconds)
                                                                               : TimeToLive::none();
    if (pair.source.kind == Entry::Kind::Directory && pair.sort != KeyPair::Sort::Directory)
        return Write::makeDirectory(pair.name, time);
    if (pair.there && pair.there->lease == 0 && !pair.there->timeToLive && time.seconds <= 0)
        return Write::save(*pair.there, pair.source.value);
    Write write = Write::create(pair.name, pair.source.value, LeaseChoice::detach(), time);
    write.expected = pair.there;
    return write;
}

qint64 PairCounts::of(KeyPair::Standing standing) const
{
    const auto &counts = m_counts[size_t(standing)];
    return std::accumulate(counts.begin(), counts.end(), qint64(0));
}

qint64 PairCounts::taken(const CopyChoices &choices, std::optional<KeyPair::Sort> sort) const
{
    qint64 count = 0;
    for (size_t standing = 0; standing < KeyPair::standings; ++standing) {
        for (size_t one = 0; one < KeyPair::sorts; ++one) {
            if ((!sort || size_t(*sort) == one) &&
                choices.takes(KeyPair::Standing(standing), KeyPair::Sort(one)))
                count += m_counts[standing][one];
        }
    }
    return count;
}

qint64 PairCounts::all() const
{
    qint64 count = 0;
    for (size_t standing = 0; standing < KeyPair::standings; ++standing)
        count += of(KeyPair::Standing(standing));
    return count;
}

} // namespace etcdscope
