// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/usage/exactusage.h"
#include "ui/workspace/effectsheet.h"

#include <optional>

namespace etcdscope {

class Session;

/// Says what it costs to read a snapshot of the member in use. It cannot be confirmed before the disk is
/// known to have room.
class MeasureSheet final : public EffectSheet
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(MeasureSheet)

public:
    /// Both are borrowed.
    MeasureSheet(Session &session, WriteTarget &target);

    /// The size of the file of the member in use; 0 = it does not say.
    [[nodiscard]] static qint64 snapshotBytes(Session &session);

private:
    [[nodiscard]] Effect describe() const;

    Session &m_session;
    const qint64 m_bytes;
    std::optional<ExactUsage::Room> m_room;
};

} // namespace etcdscope
