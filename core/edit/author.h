// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/entry.h"

#include <optional>

namespace etcdscope {

class KeySpace;

/// Who has changed or deleted a key.
enum class Author {
    Unknown, ///< this program may have, but its journal does not tell yet
    You,     ///< this tab
    OtherClient,
    Expiry, ///< its time to live or its lease has ended
};

/// Returns who has made `now` of the key that the user knew as `before`; empty = it is gone. For a deleted
/// key with a lease it gives OtherClient, since only the server knows whether that lease has ended.
[[nodiscard]] Author authorOf(KeySpace &keys, const Entry &before, const std::optional<Entry> &now);

} // namespace etcdscope
