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

/// A simulated etcd client in the playground. It keeps a lease alive, and creates each of its keys on that
/// lease whenever the key is missing. So it recovers after the user has broken its lock or revoked its lease.
struct SampleClient
{
    struct Key
    {
        QByteArray name;
        QByteArray value = {};
        bool isQueue = false; ///< `name` is a lock or an election, and the key is made by etcdLockKey()
        /// If not empty, the key is rewritten every turn: `value` if the conditions hold, else `otherValue`.
        std::vector<Condition> conditions = {};
        QByteArray otherValue = {};
    };

    int leaseSeconds = 0;
    std::vector<Key> keys;
};

/// The playground's sample data for one page of the window.
struct TourStop
{
    QByteArray workspace; ///< the page's WorkspaceSpec::id
    /// If a key occurs several times, each entry is one version of it, oldest first.
    std::vector<SampleKey> keys = {};
    QByteArrayList deletedKeys = {};    ///< deleted in one transaction, after all `keys` are written
    QByteArrayList emptiedFolders = {}; ///< deleted a few seconds after startup, while the tab is watching
    std::vector<SampleKey> v2Keys = {}; ///< left out where the server has no v2 API
    std::vector<SampleClient> clients = {}; ///< they queue for locks and elections in this order
    AccountChanges accounts = {};
    /// Sets up state of the tab, such as a watch or a filled form. Called once, when the page is created.
    std::function<void(Workspace &, Link &)> prepare = {};
};

/// The key that is selected when the playground opens.
inline constexpr char limitsKey[] = "/config/payments/limits.json";
inline constexpr char welcomeKey[] = "/welcome.txt";
/// The prefix of the keys that change every second.
inline constexpr char livePrefix[] = "/live/";
inline constexpr char sampleQuery[] = "zone = north and weight >= 50";
/// The password of all sample users, root included.
inline constexpr char samplePassword[] = "tea";

/// Returns the sample data of all pages, in page order. Each `prepare` may put files into `folder`.
[[nodiscard]] std::vector<TourStop> tourStops(const QString &folder);

/// Returns the value of `welcomeKey` for a playground with this many members; 0 = the sample snapshot.
[[nodiscard]] QString welcomeText(int members);

} // namespace etcdscope
