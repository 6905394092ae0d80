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
/// WrittenBytes. It uses the session's existing watches. Both the session and the timeline outlive it.
class WriteObserver final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(WriteObserver)

public:
    /// `usage` is borrowed. If it is null, compactions are not recorded.
    WriteObserver(Session &session, Timeline &timeline, SessionUsage *usage);
    ~WriteObserver() override;

private:
    class Private;
    std::unique_ptr<Private> d;
};

} // namespace etcdscope
