// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>

#include <memory>

namespace etcdscope {

class Session;
class SessionUsage;
class Timeline;

/// Records in a timeline what is written to the cluster of an open session: Burst, LargeDeletion,
/// LeasesEnded, ChangesMissed, Compacted, OwnWrites, OwnAction, the events of apps, and the chart
/// WrittenBytes. It uses the session's existing watches. Destroy the result to stop, before the session and
/// the timeline end. `usage` is borrowed. If it is null, compactions are not recorded.
[[nodiscard]] std::unique_ptr<QObject> observeWrites(Session &session, Timeline &timeline,
                                                     SessionUsage *usage);

} // namespace etcdscope
