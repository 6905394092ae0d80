// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/store/entry.h"

#include <QByteArray>
#include <QtGlobal>

#include <optional>

namespace etcdscope {

/// A second interface that a KeyStore implements if its keys have TTLs of their own (v2). A read gives only
/// the time left, see Entry::timeToLive. The *whole TTL* is the one that was set, which a refresh restores.
class WholeTtlStore
{
    Q_DISABLE_COPY_MOVE(WholeTtlStore)

public:
    WholeTtlStore() = default;
    virtual ~WholeTtlStore() = default;

    /// Finds the whole TTL of a key or directory, in seconds. The answer is empty if the TTL is unknown for
    /// any reason, and is never an error. It only reads, and may take a few seconds.
    [[nodiscard]] virtual Call<std::optional<qint64>> findWholeTtl(const QByteArray &key) = 0;
    /// Tells the store that the write at `position` gave the key the time that was left of another TTL, as an
    /// undo or a copy does. That time is not taken for the whole TTL.
    virtual void markAsTimeLeft(const QByteArray &key, Position position) = 0;
};

} // namespace etcdscope
