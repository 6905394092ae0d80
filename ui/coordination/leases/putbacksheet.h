// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/coordination/leasecontents.h"
#include "ui/edit/review/changesetsheet.h"

namespace etcdscope {

class LeaseKeyTable;

/// Asks whether to create the keys of an ended lease again, and for how long.
class PutBackSheet final : public ChangeSetSheet
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(PutBackSheet)

public:
    /// restorable() leaves at least one entry of `all`. `seconds` is the suggested time to live; 0 = none.
    PutBackSheet(KeySpace &keys, WriteTarget &target, const LeaseContents &all, qint64 seconds);

protected:
    void confirm() override;

private:
    void showKeys();

    LeaseKeyTable *m_keys;
    TimeToLiveField *m_timeToLive;
};

} // namespace etcdscope
