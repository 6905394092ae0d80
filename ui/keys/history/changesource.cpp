// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/history/changesource.h"

#include "core/edit/writes/keyspace.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

ChangeSource::ChangeSource(KeySpace &keys, HistoryScope scope)
    : m_keys(keys)
    , m_scope(std::move(scope))
{
}

bool ChangeSource::isStored(const KeyVersion &version) const
{
    return version.source == KeyVersion::Source::Store && m_keys.store().features().history;
}

const KeyVersion *ChangeSource::versionBefore(size_t place) const
{
    constexpr size_t maxDistance = 5'000; // it is searched for each row that is painted
    const std::vector<KeyVersion> &all = changes();
    const KeyVersion &version = all[place];
    if (!m_scope.isKey && isStored(version))
        return nullptr;
    for (size_t older = place; older-- > place - std::min(place, maxDistance);) {
        const KeyVersion &one = all[older];
        const bool leavesValue = one.source == KeyVersion::Source::Log &&
                                 (one.isVoid || one.keepsValue || (one.isDeletion && version.isDeletion));
        if (one.key == version.key && !leavesValue)
            return &one;
    }
    return nullptr;
}

PastValue ChangeSource::stateAfter(const KeyVersion &version) const
{
    using enum PastValue::State;
    if (version.value || version.isDeletion)
        return {Known, version.value, version.isDeletion ? KeyLease() : version.lease};
    return {isStored(version) ? Loading : Unknown};
}

KeyChange ChangeSource::changeAt(size_t place) const
{
    using enum PastValue::State;
    const KeyVersion &version = changes()[place];
    KeyChange change{version.key, version.revision, version.revision, {Known}, stateAfter(version)};
    if (version.version == 1 && !version.isDeletion)
        return change;
    const KeyVersion *const older = versionBefore(place);
    change.before = older ? stateAfter(*older) : PastValue();
    if (change.before.state == Loading && !isStored(version))
        change.before.state = Unknown;
    return change;
}

} // namespace etcdscope
