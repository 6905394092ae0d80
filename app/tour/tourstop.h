// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/playground/sampledata.h"
#include "core/store/accounts.h"
#include "core/store/condition.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QString>

#include <functional>
#include <vector>

namespace etcdscope {

class Link;
class Workspace;

/// A program of the sample shop. It keeps a lease alive, and creates each of its keys on that lease whenever
/// the key does not exist. So it comes back after the user has broken its lock or revoked its lease.
struct SampleClient
{
    struct Key
    {
        QByteArray name;
        QByteArray value = {};
        bool isQueue = false; ///< `name` is that of a lock or an election, see etcdLockKey()
        /// With these, the key is written at every turn: `value` if they hold, else `otherValue`.
        std::vector<Condition> conditions = {};
        QByteArray otherValue = {};
    };

    int leaseSeconds = 0;
    std::vector<Key> keys;
};

/// The sample data that the playground has for one workspace.
struct TourStop
{
    QByteArray workspace; ///< as WorkspaceSpec::id
    /// A key that occurs several times gets these versions, in this order.
    std::vector<SampleKey> keys = {};
    QByteArrayList deletedKeys = {};        ///< they go in one step, after all `keys` are written
    QByteArrayList emptiedFolders = {};     ///< their keys go some seconds later, while the tab looks on
    std::vector<SampleKey> v2Keys = {};     ///< left out where the server has no v2 API
    std::vector<SampleClient> clients = {}; ///< they join their queues in this order
    AccountChanges accounts = {};
    /// Sets up what lives in the tab and not in the cluster. Called once, when the workspace has been made.
    std::function<void(Workspace &, Link &)> prepare = {};
};

/// The key that the playground opens on.
inline constexpr char limitsKey[] = "/config/payments/limits.json";
/// The key whose value is welcomeText().
inline constexpr char welcomeKey[] = "/welcome.txt";
/// The keys that change every second.
inline constexpr char livePrefix[] = "/live/";
/// The search that the tour proposes.
inline constexpr char sampleQuery[] = "zone = north and weight >= 50";
/// The password of all sample users, root included.
inline constexpr char samplePassword[] = "tea";

/// Returns the stops of the tour, in the order of the rail. Their `prepare` may put files into `folder`.
[[nodiscard]] std::vector<TourStop> tourStops(const QString &folder);

/// Returns a few lines about a playground with this many members; 0 = a snapshot of the sample keys.
[[nodiscard]] QString welcomeText(int members);

} // namespace etcdscope
