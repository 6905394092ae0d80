// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/coordination/leasecontents.h"
#include "ui/workspace/effectsheet.h"

#include <vector>

namespace etcdscope {

class FormatRules;
class LeaseKeyTable;

/// Asks whether to create the keys of an ended lease again, and for how long.
class PutBackSheet final : public EffectSheet
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(PutBackSheet)

public:
    /// restorable() leaves at least one entry of `all`. `seconds` is the suggested time to live; 0 = none.
    PutBackSheet(WriteTarget &target, const LeaseContents &all, qint64 seconds, const FormatRules &rules);

signals:
    void accepted(const std::vector<etcdscope::Write> &writes);

protected:
    void confirm() override;

private:
    LeaseKeyTable *m_keys;
    TimeToLiveField *m_timeToLive;
};

} // namespace etcdscope
