// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.h"

#include <QString>

namespace etcdscope {

/// Whether a v2 entry in the raft log could crash a member. v2 writes and v2 quorum reads create such
/// entries. etcd 3.6 panics when it applies one, and again at every restart.
enum class V2Hazard {
    None,
    UnknownVersion, ///< a member's version is unknown, so it may be running or upgrading to 3.6
    NewerMember,    ///< a member runs 3.6 or later
};

/// The untranslated error detail with which a v2 write or quorum read is refused because of this hazard.
[[nodiscard]] inline QString v2RefusalOf(V2Hazard hazard)
{
    return hazard == V2Hazard::NewerMember
               ? QStringLiteral("a v2 entry would stop the members that run etcd 3.6 or later")
               : QStringLiteral("a v2 entry is not sent while a member's version is unknown");
}

/// The hazard for which a call was refused; None after any other error.
[[nodiscard]] inline V2Hazard v2HazardOf(const Error &error)
{
    for (const V2Hazard hazard : {V2Hazard::UnknownVersion, V2Hazard::NewerMember}) {
        if (error.kind == ErrorKind::ReadOnly && error.detail == v2RefusalOf(hazard))
            return hazard;
    }
    return V2Hazard::None;
}

} // namespace etcdscope
