// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/leases.h"
#include "ui/workspace/remark.h"

namespace etcdscope {

/// Names the lease of a key in a snapshot, where no time runs and nothing can be changed. Hidden for a key
/// without a lease.
class LeaseNote final : public Remark
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LeaseNote)

public:
    /// `leases` is borrowed.
    LeaseNote(Leases &leases, QWidget *parent);

    void setLease(qint64 id); ///< 0 = none

private:
    Leases &m_leases;
    qint64 m_id = 0;
    Call<LeaseState> m_asking;
};

} // namespace etcdscope
