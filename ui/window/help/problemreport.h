// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>
#include <QString>

namespace etcdscope {

class OperationLogModel;
class Session;

struct ReportedSession
{
    const Session *session;
    const OperationLogModel *log;
};

/// Describes the program, the system, and each session with its last errors, and adds the diagnosticLog().
/// The text is English, because it is for the developers.
///
/// It is made of numbers and of the program's own words. So it has no secret, no name of a key, a user or a
/// connection, no address, and none of a server's messages, which may quote all of these.
[[nodiscard]] QString problemReport(const QList<ReportedSession> &sessions);

} // namespace etcdscope
