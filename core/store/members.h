// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"

#include <QString>
#include <QStringList>
#include <QUrl>

#include <vector>

namespace etcdscope {

/// A member, as the cluster lists it.
struct Member
{
    quint64 id = 0;
    QString name; ///< empty until the member was started for the first time
    QStringList peerUrls;
    QStringList clientUrls; ///< empty until the member was started for the first time
    bool isLearner = false;

    friend bool operator==(const Member &, const Member &) = default;
};

/// One change of the members or of their roles.
struct MemberChange
{
    enum class Kind { AddLearner, AddVoter, Promote, Update, Remove, MoveLeader };

    Kind kind = Kind::AddLearner;
    quint64 id = 0;            ///< 0 when a member is added; for MoveLeader, the new leader
    QStringList peerUrls = {}; ///< to add or to update

    [[nodiscard]] bool adds() const { return kind == Kind::AddLearner || kind == Kind::AddVoter; }
};

/// The members of a cluster.
class Members
{
public:
    virtual ~Members() = default;

    /// Asks `endpoint` as Maintenance::probe() would; empty = the endpoint in use.
    [[nodiscard]] virtual Call<std::vector<Member>> list(const QUrl &endpoint = {}) = 0;
    /// Sends the change once, to `endpoint` as Maintenance::probe() would; empty = the endpoint in use.
    /// MoveLeader must go to the leader. The v2 API has only AddVoter, Update and Remove.
    [[nodiscard]] virtual Call<void> change(const MemberChange &change, const QUrl &endpoint) = 0;
};

} // namespace etcdscope
