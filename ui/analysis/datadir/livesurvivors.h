// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/datadir/survivorcomparison.h"

#include <QObject>

#include <map>
#include <memory>

namespace etcdscope {

class Job;
class MemberDiff;
class Session;
class SurvivorList;

/// Adds a session's reachable members to a SurvivorList, and finds the keys in which they differ. A member
/// that stops stays in the list, because the first step of a recovery is to stop all members.
class LiveSurvivors final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LiveSurvivors)

public:
    /// `session` and `list` are borrowed. The session must have a ClusterMonitor.
    LiveSurvivors(Session &session, SurvivorList &list, QObject *parent);
    ~LiveSurvivors() override;

    /// Warns about unreachable members with newer data, and that signing in needs a quorum. May be empty.
    [[nodiscard]] QString warningText() const;
    [[nodiscard]] bool hasLeader() const;

    /// Reads all keys of each member that answers. changed() follows.
    void findDifferingKeys();
    void stopKeySearch();
    /// The job that findDifferingKeys() started. Null before that, and after a member's revision has changed.
    [[nodiscard]] const Job *keySearchJob() const;
    /// Fills `loss.keys` from the result of findDifferingKeys(), if both survivors are running members.
    void addLostKeys(SurvivorLoss &loss, const Survivor &source, const Survivor &chosen) const;

signals:
    void changed();
    void failed(const QString &sentence);

private:
    void updateSurvivors();

    Session &m_session;
    SurvivorList &m_list;
    std::map<quint64, Survivor> m_known;
    std::unique_ptr<MemberDiff> m_diff;
};

} // namespace etcdscope
