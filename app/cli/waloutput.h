// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/datadir/loggedrequest.h"
#include "core/analysis/datadir/raftlog.h"
#include "core/analysis/datadir/requestfilter.h"
#include "core/analysis/datadir/requestoutcome.h"

#include <QByteArray>

namespace etcdscope {

struct WalRow
{
    RaftLog::Entry entry = {};
    LoggedRequest request = {};
    RequestStatus status = RequestStatus::NotKnown;
    RequestOutcome outcome = {};
};

// Each function returns one line, including its line feed.
[[nodiscard]] QByteArray walTableHead();
[[nodiscard]] QByteArray walTableLine(const WalRow &row, const RequestStepTest &matches);
[[nodiscard]] QByteArray walJsonLine(const WalRow &row);

} // namespace etcdscope
