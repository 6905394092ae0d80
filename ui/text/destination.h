// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/language/querytext.h"
#include "core/store/api.h"
#include "core/store/keyrange.h"
#include "core/store/keyranges.h"

#include <QByteArray>
#include <QList>

#include <memory>
#include <variant>

namespace etcdscope {

class CopiedKeys;
struct TransferRequest;

// Each struct below is a navigation target. Its `page` is the WorkspaceSpec::id of the page that shows it.

struct ToKey
{
    enum class Show { Value, History, Conflicts };

    static constexpr const char *page = "keys";
    QByteArray key = {}; ///< empty = open the New Key form, if it has unsaved input
    Api api = Api::V3;
    Show show = Show::Value;
};

struct ToFolder
{
    static constexpr const char *page = "keys";
    QByteArray prefix = {};
    Api api = Api::V3;
};

struct ToResults
{
    static constexpr const char *page = "keys";
    QueryText query = {};
    Api api = Api::V3;
};

/// Shows the keys as they were at an earlier revision.
struct ToPast
{
    static constexpr const char *page = "keys";
    QByteArray item = {}; ///< the key to select, or the folder to which the view is confined
    Api api = Api::V3;
    qint64 revision = 0; ///< 0 = the revision before the most recent change
    bool isFolder = false;
    QueryText query = {};
};

/// Shows the History of a folder. For that of a key, see ToKey.
struct ToFolderHistory
{
    enum class View { EachChange, Summary };

    static constexpr const char *page = "keys";
    QByteArray folder = {}; ///< empty = all keys
    Api api = Api::V3;
    View view = View::EachChange;
    /// For EachChange, the revision to select. For Summary, the one to restore; 0 = that of the last visit.
    qint64 revision = 0;
    QByteArray key = {};       ///< the row to select in a Summary; for EachChange, the filter
    bool keepsChoices = false; ///< the view, the baseline and the filter stay as they are
};

/// Finishes a move: after the keys were copied, asks the user whether to delete the originals.
struct ToOriginals
{
    static constexpr const char *page = "keys";
    KeyRanges ranges = {}; ///< the source of the copy
    std::shared_ptr<const CopiedKeys> copied = {};
    Api api = Api::V3;
};

struct ToWatch
{
    static constexpr const char *page = "watch";
    QByteArray item = {};
    Api api = Api::V3;
    bool isFolder = false;
    QueryText query = {};
    QList<KeyRange> several = {}; ///< keys and folders that get one watch each, in place of `item`
};

struct ToLease
{
    enum class Task { Show, KeepAlive, Revoke };

    static constexpr const char *page = "leases";
    qint64 id = 0;
    Task task = Task::Show;
};

struct ToLock
{
    static constexpr const char *page = "locks";
    QByteArray id = {};
};

struct ToStage
{
    static constexpr const char *page = "changes";
    QByteArray key = {}; ///< the key whose staged change is selected
    Api api = Api::V3;
};

struct ToUndo
{
    static constexpr const char *page = "changes";
    quint64 run = 0; ///< the journal's ID of the writes to undo
    Api api = Api::V3;
};

struct ToCluster
{
    enum class Task { Timeline, Compact, Defragment, Recover, RecoverQuorum };

    static constexpr const char *page = "cluster";
    Task task = Task::Timeline;
    qint64 keepSince = 0; ///< the revision to prefill in the compaction form; 0 = the default
};

/// A row of the WAL of a data directory.
struct ToWalEntry
{
    static constexpr const char *page = "cluster";
    qint64 row = 0;
};

struct ToUsage
{
    static constexpr const char *page = "usage";
    QByteArray item = {};
    bool isFolder = false;
};

struct ToTransfer
{
    static constexpr const char *page = "transfer";
    std::shared_ptr<const TransferRequest> request = {};
    Api api = Api::V3;
};

/// A navigation target on a page of the same session. A page ignores the kinds that it does not know.
using Destination =
    std::variant<ToKey, ToFolder, ToResults, ToPast, ToFolderHistory, ToOriginals, ToWatch, ToLease, ToLock,
                 ToStage, ToUndo, ToCluster, ToWalEntry, ToUsage, ToTransfer>;

[[nodiscard]] inline QByteArray pageOf(const Destination &destination)
{
    return std::visit([](const auto &to) { return to.page; }, destination);
}

} // namespace etcdscope
