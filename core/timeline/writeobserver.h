// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>

#include <memory>

namespace etcdscope {

class Session;
class Timeline;

/// Notes in a timeline what is written to the cluster of an open session: Burst, LargeDeletion, LeasesEnded,
/// Compacted, OwnWrites, OwnAction, and the figure WrittenBytes. It uses the watches that the session has.
/// Both the session and the timeline outlive it.
class WriteObserver final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(WriteObserver)

public:
    WriteObserver(Session &session, Timeline &timeline);
    ~WriteObserver() override;

private:
    class Private;
    std::unique_ptr<Private> d;
};

} // namespace etcdscope
