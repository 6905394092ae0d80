// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/coordination/leaseboard.h"
#include "core/edit/writes/writeoutcome.h"
#include "ui/widgets/lists/listcell.h"

#include <QCoreApplication>

namespace etcdscope {

/// The words for a lease, wherever one is shown.
struct LeaseText
{
    Q_DECLARE_TR_FUNCTIONS(LeaseText)

public:
    /// The cells of the list: its first key with its id, its time left, and who keeps it alive.
    [[nodiscard]] static ListCell keys(const KnownLease &lease);
    [[nodiscard]] static ListCell remaining(const KnownLease &lease, const LeaseBoard &board);
    [[nodiscard]] static ListCell keeper(const KnownLease &lease, const LeaseBoard &board);

    /// "28 s", or why there is no such number: "overdue, waiting for the leader".
    [[nodiscard]] static QString left(const KnownLease &lease, const LeaseBoard &board);
    /// "Kubernetes events"; empty if its keys do not tell.
    [[nodiscard]] static QString purpose(const KnownLease &lease);
    /// "20 s", "12 min": the largest unit alone.
    [[nodiscard]] static QString roughly(qint64 milliseconds);
    /// As errorText(), for a call that names a lease.
    [[nodiscard]] static QString error(const Error &error);
};

} // namespace etcdscope
