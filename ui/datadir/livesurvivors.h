// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/datadir/survivorcomparison.h"

#include <QObject>

#include <map>
#include <memory>

namespace etcdscope {

class Job;
class MemberDiff;
class Session;
class SurvivorList;

/// Adds the members of a session that answer to a SurvivorList, and finds the keys in which they differ. A
/// member that stops stays in the list, because the way out begins with stopping all of them.
class LiveSurvivors final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LiveSurvivors)

public:
    /// Both are borrowed. The session has a monitor.
    LiveSurvivors(Session &session, SurvivorList &list, QObject *parent);
    ~LiveSurvivors() override;

    /// What the state of the cluster means for the guide; may be empty.
    [[nodiscard]] QString note() const;
    [[nodiscard]] bool hasLeader() const;

    /// Reads all keys of each member that answers. changed() follows.
    void findKeys();
    void stopFinding();
    /// Null before findKeys(), and when a member has changed since.
    [[nodiscard]] const Job *finding() const;
    /// Gives a loss between two running members the keys that were found.
    void addKeys(SurvivorLoss &loss, const Survivor &source, const Survivor &chosen) const;

signals:
    void changed();
    void failed(const QString &sentence);

private:
    void follow();

    Session &m_session;
    SurvivorList &m_list;
    std::map<quint64, Survivor> m_known;
    std::unique_ptr<MemberDiff> m_diff;
};

} // namespace etcdscope
