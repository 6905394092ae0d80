// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/usage/exactusage.h"
#include "ui/workspace/sheets/effectsheet.h"

#include <optional>

namespace etcdscope {

class Session;

/// Asks the user to confirm downloading a snapshot from the connected member, and explains the cost. It can
/// be confirmed only once the disk is known to have enough space.
class MeasureSheet final : public EffectSheet
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(MeasureSheet)

public:
    MeasureSheet(Session &session, WriteTarget &target);

    /// The DB size of the connected member; 0 = not known.
    [[nodiscard]] static qint64 snapshotBytes(Session &session);

private:
    [[nodiscard]] Effect describe() const;

    Session &m_session;
    const qint64 m_bytes;
    std::optional<ExactUsage::Room> m_room;
};

} // namespace etcdscope
