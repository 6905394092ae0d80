// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/entry.h"

#include <optional>

namespace etcdscope {

class KeySpace;

enum class Author {
    Unknown, ///< possibly this program, but the journal has no entry for it yet
    You,     ///< this tab
    OtherClient,
    Expiry,   ///< its time to live or its lease is known to have run out
    LeaseEnd, ///< its lease was gone right after the deletion: it has expired, or was revoked
};

/// Returns who changed the key from `before` to `now`. An empty `now` means that the key was deleted. A
/// deleted key with a lease gives OtherClient, since only the server knows whether that lease has expired.
[[nodiscard]] Author authorOf(KeySpace &keys, const Entry &before, const std::optional<Entry> &now);

} // namespace etcdscope
