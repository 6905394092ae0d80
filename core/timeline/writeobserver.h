// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>

#include <memory>

namespace etcdscope {

class Session;
class SessionUsage;
class Timeline;

/// Notes in a timeline what is written to the cluster of an open session: Burst, LargeDeletion, LeasesEnded,
/// ChangesMissed, Compacted, OwnWrites, OwnAction, the events of apps, and the figure WrittenBytes. It uses
/// the watches that the session has. Both the session and the timeline outlive it.
class WriteObserver final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(WriteObserver)

public:
    /// `usage` is borrowed; null = compactions are not followed.
    WriteObserver(Session &session, Timeline &timeline, SessionUsage *usage);
    ~WriteObserver() override;

private:
    class Private;
    std::unique_ptr<Private> d;
};

} // namespace etcdscope
