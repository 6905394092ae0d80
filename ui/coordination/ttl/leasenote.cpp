// SPDX-License-Identifier: Apache-2.0
#include "ui/coordination/ttl/leasenote.h"

#include "ui/text/storetext.h"
#include "ui/widgets/messagebar.h"

#include <utility>

namespace etcdscope {

LeaseNote::LeaseNote(Leases &leases, QWidget *parent)
    : Remark(QStringLiteral("keyLease"), parent)
    , m_leases(leases)
{
}

void LeaseNote::setLease(qint64 id)
{
    if (std::exchange(m_id, id) == id)
        return;
    m_asking.cancel();
    if (id == 0)
        return setText({});
    m_asking = m_leases.state(id, false).then(this, [this](const Result<LeaseState> &lease) {
        if (lease && lease->exists())
            setText(tr("Lease granted for %1. Snapshots do not store the remaining TTL.")
                        .arg(timeLeftText(lease->granted * 1'000)),
                    tr("Show Lease"), ToLease{m_id});
        else
            setText(tr("Its lease %1 is not in the snapshot.").arg(leaseText(m_id)));
    });
}

} // namespace etcdscope
