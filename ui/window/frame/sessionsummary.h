// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/text/alert.h"
#include "ui/widgets/statusdot.h"

#include <QString>

namespace etcdscope {

class Session;

/// The state of a session in words. If the session has keys of both APIs, the worse state counts, and
/// `detail` describes both.
struct SessionSummary
{
    using Level = StatusDot::State;

    Level level = Level::Idle;
    QString state;     ///< "live at revision 48,213", "v2: reconnecting"
    QString detail;    ///< the reason, in sentences; may be empty
    QString endpoint;  ///< "http://10.0.0.4:2379 (leader)"
    QString transport; ///< "gRPC", "gRPC and v2 API"; empty until known
    QString keys;      ///< "31,204 keys", "1,000 of 31,204 keys"; empty until known
    QString reads;     ///< "v2 reads from one member"; empty without v2 keys
    QString files;     ///< of a data directory: "218 MiB · written by etcd 3.5"
    QString unsaved;   ///< "2 unsaved edits, only in this window"; empty when there are none
    QString unsavedDetail;
    QString roundTrip; ///< "12 ms"; empty until known
    QString user;      ///< the user who is logged in; empty = nobody
    bool ages = false; ///< the words contain a time and must be updated regularly

    Alert alert; ///< the worst finding about the cluster; of() leaves it empty

    [[nodiscard]] static SessionSummary of(const Session &session);
};

} // namespace etcdscope
