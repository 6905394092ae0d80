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

/// What the playground has for one workspace: one thing to try, and everything that this needs.
struct TourStop
{
    QByteArray workspace; ///< as WorkspaceSpec::id
    QString title;        ///< translated
    QString hint;         ///< translated, for welcome.txt, in lines of at most 60 characters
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
/// The password of all sample users, root included.
inline constexpr char samplePassword[] = "tea";

/// Returns the stops of the tour, in the order of the rail. Their `prepare` may put files into `folder`.
[[nodiscard]] std::vector<TourStop> tourStops(const QString &folder);

/// Returns the introduction to a playground with this many members, with the hints of `stops`.
[[nodiscard]] QString welcomeText(const std::vector<TourStop> &stops, int members);
/// The same for a snapshot of the tour's keys.
[[nodiscard]] QString snapshotWelcomeText();

} // namespace etcdscope
